// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/launchsources.h"

#include "workers/cloud/lookups.h"
#include "workers/cloud/requests.h"

#include <QHash>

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

// Nothing if it is not available.
Result<std::optional<Ami>> availableAmi(const AwsClient &client, const QString &source)
{
    const Result<Ami> found =
        findAmi(client, source.startsWith(u'/') ? aws::StockImage{.ssmParameter = source}
                                                : aws::StockImage{.amiId = source});
    if (found)
        return *found;
    const Error &error = found.error();
    if (error.id == "image.not-found"_L1 || error.code.startsWith("InvalidAMIID."_L1) ||
        error.code == "ParameterNotFound"_L1)
        return std::nullopt;
    return std::unexpected(error);
}

// Nothing if it is not available, and empty for a snapshot.
Result<std::optional<QString>> architectureOf(const AwsClient &client, const QString &source)
{
    if (source.startsWith("snap-"_L1))
        return isSnapshotAvailable(client, source).transform([](bool exists) {
            return exists ? std::optional(QString()) : std::nullopt;
        });
    return availableAmi(client, source).transform([](const std::optional<Ami> &ami) {
        return ami ? std::optional(ami->architecture) : std::nullopt;
    });
}

} // namespace

Result<bool> isAmiAvailable(const AwsClient &client, const QString &ami)
{
    return availableAmi(client, ami).transform([](const std::optional<Ami> &found) {
        return found.has_value();
    });
}

Result<live::UnusableSources> unusableSources(const AwsClient &client,
                                              const QList<lifecycle::LaunchSource> &sources,
                                              const QString &runtime)
{
    live::UnusableSources unusable;
    QHash<QString, std::optional<QString>> answers;
    for (const lifecycle::LaunchSource &source : sources) {
        if (source.runtime != runtime)
            continue;
        if (!answers.contains(source.id)) {
            const Result<std::optional<QString>> answer = architectureOf(client, source.id);
            if (!answer)
                return std::unexpected(answer.error());
            answers.insert(source.id, *answer);
        }
        const std::optional<QString> found = answers.value(source.id);
        if (!found || (!found->isEmpty() && !source.architecture.isEmpty() && *found != source.architecture))
            unusable.insert(source.id, found.value_or(QString()));
    }
    return unusable;
}

} // namespace csis::cloud
