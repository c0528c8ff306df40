// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/launchsources.h"

#include "workers/cloud/lookups.h"
#include "workers/cloud/requests.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

// The list includes public snapshots, and those that another account shares.
Result<bool> isSnapshotAvailable(const AwsClient &client, const QString &snapshot)
{
    const auto found =
        describe(client, u"DescribeSnapshots"_s, "snapshotSet"_L1, {{u"SnapshotId.1"_s, snapshot}});
    if (!found && found.error().code.startsWith("InvalidSnapshot"_L1))
        return false;
    return found.transform([](const QList<live::Element> &snapshots) {
        return !snapshots.isEmpty() && snapshots.first()["status"_L1].text != "error"_L1;
    });
}

} // namespace

Result<bool> isAmiAvailable(const AwsClient &client, const QString &ami)
{
    const Result<Ami> found = findAmi(client, {.amiId = ami});
    if (found || found.error().id == "image.not-found"_L1 ||
        found.error().code.startsWith("InvalidAMIID."_L1))
        return found.has_value();
    return std::unexpected(found.error());
}

Result<QStringList> absentSources(const AwsClient &client, const QList<lifecycle::LaunchSource> &sources,
                                  const QString &runtime)
{
    QStringList absent;
    QSet<QString> asked;
    for (const lifecycle::LaunchSource &source : sources) {
        if (source.runtime != runtime || asked.contains(source.id))
            continue;
        asked.insert(source.id);
        const Result<bool> exists = source.id.startsWith("ami-"_L1) ? isAmiAvailable(client, source.id)
                                                                    : isSnapshotAvailable(client, source.id);
        if (!exists)
            return std::unexpected(exists.error());
        if (!*exists)
            absent.append(source.id);
    }
    return absent;
}

} // namespace csis::cloud
