// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/ownimage.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {

std::optional<OwnImage> OwnImage::written(const QString &value)
{
    static const QRegularExpression amiId(uR"(\Aami-[0-9a-f]{8}(?:[0-9a-f]{9})?\z)"_s);
    // EC2's own syntax has the prefix.
    static const QRegularExpression parameter(uR"(\A(?:resolve:ssm:)?(/[A-Za-z0-9][\w./-]{0,199})\z)"_s);
    static const QRegularExpression notInNames(uR"(\A/(?:aws/service/)?|[^a-z0-9.]+)"_s);
    if (value.startsWith("ami-"_L1))
        return value.contains(amiId) ? std::optional(OwnImage{value, value}) : std::nullopt;
    const QString source = value.contains(u'/') ? parameter.match(value).captured(1) : QString();
    if (source.isEmpty())
        return std::nullopt;
    return OwnImage{u"ssm"_s + source.toLower().replace(notInNames, u"-"_s), source};
}

bool OwnImage::isNamed(const QString &imageName)
{
    return imageName.startsWith("ami-"_L1) || imageName.startsWith("ssm-"_L1);
}

QString OwnImage::stockImage() const
{
    if (source == name)
        return u"{ami_id: %1, detect_os: true}"_s.arg(source);
    const bool isAmazonLinux = source.startsWith("/aws/service/"_L1) && source.contains("amazon-linux"_L1);
    return u"{ssm_parameter: %1%2}"_s.arg(source, isAmazonLinux ? QString() : u", detect_os: true"_s);
}

} // namespace csis::config
