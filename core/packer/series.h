// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/stockimage.h"
#include "core/model/awsruntime.h"

namespace csis::packer {

/// How a base image finds the vendor's AMI.
struct VendorImage
{
    aws::StockImage stock; ///< for a `query`, its name and first owner
    QStringList owners;
    QMap<QString, QStringList> filters; ///< empty unless it is a `query`
};

/// An OS builder or an image on one runtime. It points into its configuration.
struct Series
{
    const model::OsBuilder *os = nullptr; ///< the series itself, or its first ancestor
    const model::Image *image = nullptr;  ///< null for a base image
    const model::ImageBuilder *builder = nullptr;
    const model::AwsRuntime *runtime = nullptr;
    yaml::Node entry;     ///< its entry of `runtimes`
    yaml::Node baseEntry; ///< that of `os`
    QString parent;       ///< the parent's name; empty for a base image

    const model::Item &item() const;
    QString key() const { return item().name + u'@' + runtime->name; }
    QString parentKey() const { return parent + u'@' + runtime->name; }

    VendorImage vendorImage() const;
    QString machineType() const;
    QString sshUser() const;
    /// In GiB, as written. Empty keeps the size of the source AMI.
    QString diskSize() const;
    QString updatePolicy() const;
    yaml::Node tests() const;
    model::Tags tags() const;
    /// The instance profile with which Packer connects through SSM; empty if it uses plain SSH.
    QString sessionProfile() const;
};

/// The series that `bake` can build, parents first. Empty without `bake_images`. An image that has its own
/// `stock_image` and no modifications is not among them.
QList<Series> allSeries(const config::Configuration &configuration);

/// The texts of a list, or of a single value.
QStringList textsOf(const yaml::Node &node);
/// The text of a scalar; empty for null.
QString scalarOf(const yaml::Node &node);

} // namespace csis::packer
