// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/distributions.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

const QList<Distribution> &allDistributions()
{
    // clang-format off
    static const QList<Distribution> all{
        {u"amazon-linux-2023"_s, u"amazon"_s, u"/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-%1"_s, u"x86_64"_s},
        {u"ubuntu-24.04"_s, u"ubuntu"_s, u"/aws/service/canonical/ubuntu/server/24.04/stable/current/%1/hvm/ebs-gp3/ami-id"_s, u"amd64"_s},
        {u"debian-13"_s, u"debian"_s, u"/aws/service/debian/release/13/latest/%1"_s, u"amd64"_s},
        {u"gpu"_s, u"amazon"_s, u"/aws/service/deeplearning/ami/%1/base-oss-nvidia-driver-gpu-amazon-linux-2023/latest/ami-id"_s, u"x86_64"_s, true},
    };
    // clang-format on
    return all;
}

} // namespace

const Distribution *distribution(const QString &name)
{
    const auto found = std::ranges::find(allDistributions(), name, &Distribution::name);
    return found == allDistributions().end() ? nullptr : &*found;
}

QStringList distributionNames()
{
    QStringList names;
    for (const Distribution &one : allDistributions())
        names.append(one.name);
    return names;
}

} // namespace csis::model
