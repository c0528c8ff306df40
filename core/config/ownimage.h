// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace csis::config {

/// An `image` in csis.yaml that is an AMI ID or an SSM parameter. It implies an image with that stock image.
struct OwnImage
{
    QString name;   ///< of the implied image; deployed projects depend on it
    QString source; ///< the ID, or the parameter's name

    static std::optional<OwnImage> written(const QString &value);
    static bool isNamed(const QString &imageName);
    /// The value of `stock_image`, as YAML.
    QString stockImage() const;
};

} // namespace csis::config
