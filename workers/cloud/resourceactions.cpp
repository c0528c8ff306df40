// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/resourceactions.h"

#include "core/live/awselement.h"
#include "core/secrets/archives.h"
#include "workers/cloud/say.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::cloud {
namespace {

Result<live::Element> askEc2(const AwsClient &client, const QString &action,
                             const QList<std::pair<QString, QString>> &parameters)
{
    return client.query({u"ec2"_s, action, parameters});
}

bool isNotFound(const Error &error)
{
    return error.code.endsWith(".NotFound"_L1) || error.code == "NoSuchBucket"_L1;
}

Result<live::Element> askS3(const AwsClient &client, const live::AwsCall &call)
{
    return client.call(call).and_then([](const QByteArray &body) { return live::parse(body, {}); });
}

// A failed snapshot is not the one that the request began.
Result<QString> snapshotNamed(const AwsClient &client, const QString &volume, const QString &name)
{
    return describe(client, u"DescribeSnapshots"_s, "snapshotSet"_L1,
                    ec2Filters({{u"volume-id"_s, volume}, {u"tag:Name"_s, name}}))
        .transform([](QList<live::Element> found) {
            found.removeIf([](const live::Element &one) { return one["status"_L1].text == "error"_L1; });
            return found.value(0)["snapshotId"_L1].text;
        });
}

// S3 reports an error for each key that it did not delete, and expects the transient ones to be retried.
Result<qsizetype> countRetryable(const live::Element &result, const QString &bucket, bool mayRetry)
{
    qsizetype count = 0;
    for (const live::Element &error : result.children) {
        if (error.name != "Error"_L1)
            continue;
        if (!mayRetry || !isTransient({{}, {}, error["Code"_L1].text}))
            return failure(u"bucket.not-empty"_s,
                           tr("Cannot delete %1 from bucket %2: %3")
                               .arg(error["Key"_L1].text, bucket, error["Message"_L1].text));
        ++count;
    }
    return count;
}

// White space is written as character references, because an XML parser would normalize it.
QByteArray xmlText(const QString &text)
{
    QString escaped;
    for (const QChar c : text.toHtmlEscaped())
        escaped += c.unicode() <= u' ' ? u"&#%1;"_s.arg(int(c.unicode())) : QString(c);
    return escaped.toUtf8();
}

QByteArrayList objectsIn(const live::Element &listing)
{
    const bool encoded = listing["EncodingType"_L1].text == "url"_L1;
    QByteArrayList objects;
    for (const live::Element &entry : listing.children) {
        if (entry.name != "Version"_L1 && entry.name != "DeleteMarker"_L1)
            continue;
        const QString &listed = entry["Key"_L1].text;
        const QString key = encoded ? QUrl::fromPercentEncoding(listed.toUtf8().replace('+', ' ')) : listed;
        objects.append("<Object><Key>" + xmlText(key) + "</Key><VersionId>" +
                       xmlText(entry["VersionId"_L1].text) + "</VersionId></Object>");
    }
    return objects;
}

} // namespace

Result<void> requireDetached(const AwsClient &client, const QString &volume)
{
    const Result<live::Element> answer = askEc2(client, u"DescribeVolumes"_s, {{u"VolumeId.1"_s, volume}});
    if (!answer)
        return std::unexpected(answer.error());
    const live::Element &item = (*answer)["volumeSet"_L1]["item"_L1];
    const QString &status = item["status"_L1].text;
    if (status == "available"_L1 || status == "error"_L1)
        return {};
    return failure(u"volume.attached"_s,
                   tr("Volume %1 is %2 (instance %3). Unmount and detach it, then run again.")
                       .arg(volume, status, item["attachmentSet"_L1]["item"_L1]["instanceId"_L1].text));
}

Result<void> detachVolume(const AwsClient &client, const QString &volume, const QString &instance,
                          const Progress &progress)
{
    const Error timeout{u"volume.attached"_s,
                        tr("Volume %1 was not detached within 10 minutes. Stop instance %2, and apply again.")
                            .arg(volume, instance)};
    bool requested = false;
    return waitUntil(client, {10min, timeout, progress}, [&]() -> Result<bool> {
        const Result<void> detached = requireDetached(client, volume);
        if (detached || detached.error().id != timeout.id || instance.isEmpty())
            return detached.transform([] { return true; });
        if (requested)
            return false;
        // After an unclear answer, the next round looks at the volume first. EC2 gives IncorrectState for a
        // volume that has become free since.
        const Result<QByteArray> answer = client.ask(
            {u"ec2"_s, u"DetachVolume"_s, {{u"VolumeId"_s, volume}, {u"InstanceId"_s, instance}}, false});
        requested = answer || answer.error().code == "IncorrectState"_L1;
        return requested ? Result<bool>(false) : std::unexpected(answer.error());
    });
}

Result<void> requireRestored(const AwsClient &client, const QString &snapshot)
{
    const auto volumes =
        describe(client, u"DescribeVolumes"_s, "volumeSet"_L1, ec2Filters({{u"snapshot-id"_s, snapshot}}));
    if (!volumes)
        return std::unexpected(volumes.error());
    for (const live::Element &volume : *volumes) {
        if (volume["status"_L1].text == "available"_L1 || volume["status"_L1].text == "in-use"_L1)
            return {};
    }
    return failure(
        u"snapshot.needed"_s,
        tr("No volume has been restored from snapshot %1 yet, so it is kept. Apply the plan first.")
            .arg(snapshot));
}

Result<QString> startSnapshot(const AwsClient &client, const QString &volume, const live::AwsTags &tags)
{
    QList<std::pair<QString, QString>> parameters{{u"VolumeId"_s, volume},
                                                  {u"TagSpecification.1.ResourceType"_s, u"snapshot"_s}};
    int index = 0;
    for (const auto &[key, value] : tags.asKeyValueRange()) {
        const QString tag = u"TagSpecification.1.Tag.%1."_s.arg(++index);
        parameters.append({tag + u"Key"_s, key});
        parameters.append({tag + u"Value"_s, value});
    }
    // CreateSnapshot has no client token. After an unclear answer, it is sent again only if the snapshot has
    // not appeared in the time that EC2 may need to list it.
    const auto listingDelay =
        std::min<std::chrono::milliseconds>(10s, client.connection().retries().longestPause);
    std::optional<QDeadlineTimer> appears;
    Result<QString> id = QString();
    const auto isStarted = [&]() -> Result<bool> {
        if (appears) {
            id = snapshotNamed(client, volume, tags.value(u"Name"_s));
            if (id != QString() || !appears->hasExpired())
                return id.transform([](const QString &found) { return !found.isEmpty(); });
        }
        id = client.query({u"ec2"_s, u"CreateSnapshot"_s, parameters, false})
                 .and_then([](const live::Element &answer) {
                     const QString &made = answer["snapshotId"_L1].text;
                     return made.isEmpty() ? Result<QString>(live::noId("snapshotId"_L1)) : made;
                 });
        // EC2 allows a volume one snapshot in about 15 seconds, and a backup may just have taken that.
        if (!id && id.error().code == "SnapshotCreationPerVolumeRateExceeded"_L1)
            return false;
        if (!id && isTransient(id.error()))
            appears.emplace(listingDelay);
        return id.transform([](const QString &) { return true; });
    };
    const Error timeout{u"snapshot.failed"_s,
                        tr("EC2 did not start a snapshot of %1 within two minutes. The volume is untouched; "
                           "run again to retry.")
                            .arg(volume)};
    return waitUntil(client, {2min, timeout}, isStarted).and_then([&] { return id; });
}

Result<void> awaitSnapshot(const AwsClient &client, const QString &snapshot, const Progress &progress)
{
    const QDeadlineTimer becomesVisible(1min);
    QString shown;
    return waitUntil(client, {.progress = progress}, [&]() -> Result<bool> {
        const auto answer =
            describe(client, u"DescribeSnapshots"_s, "snapshotSet"_L1, {{u"SnapshotId.1"_s, snapshot}});
        if (!answer && isNotFound(answer.error()) && !becomesVisible.hasExpired())
            return false;
        if (!answer)
            return std::unexpected(answer.error());
        const live::Element item = answer->value(0);
        const QString &status = item["status"_L1].text;
        if (status == "completed"_L1)
            return true;
        if (status != "pending"_L1)
            return failure(u"snapshot.failed"_s,
                           tr("Snapshot %1 failed (%2). The volume is untouched; run again to retry.")
                               .arg(snapshot, status + u' ' + item["statusMessage"_L1].text));
        if (std::exchange(shown, item["progress"_L1].text) != item["progress"_L1].text)
            progress(tr("Snapshot %1: %2").arg(snapshot, shown));
        return false;
    });
}

Result<void> deleteSnapshot(const AwsClient &client, const QString &snapshot)
{
    const Result<live::Element> answer = askEc2(client, u"DeleteSnapshot"_s, {{u"SnapshotId"_s, snapshot}});
    if (!answer && !isNotFound(answer.error()))
        return std::unexpected(answer.error());
    return {};
}

Result<void> rebootInstance(const AwsClient &client, const QString &instance)
{
    return askEc2(client, u"RebootInstances"_s, {{u"InstanceId.1"_s, instance}})
        .transform([](const live::Element &) {});
}

Result<QString> consoleOutputOf(const AwsClient &client, const QString &instance)
{
    const auto read = [&](const QString &latest) {
        return askEc2(client, u"GetConsoleOutput"_s, {{u"InstanceId"_s, instance}, {u"Latest"_s, latest}})
            .transform([](const live::Element &answer) {
                return QString::fromUtf8(QByteArray::fromBase64(answer["output"_L1].text.toLatin1()));
            });
    };
    // Only Nitro instances have the latest output. EC2 saves that of the others after a change of state.
    const Result<QString> latest = read(u"true"_s);
    return latest && !latest->isEmpty() ? latest : read(u"false"_s);
}

Result<QString> launchScriptOf(const AwsClient &client, const QString &instance)
{
    return askEc2(client, u"DescribeInstanceAttribute"_s,
                  {{u"InstanceId"_s, instance}, {u"Attribute"_s, u"userData"_s}})
        .transform([](const live::Element &answer) {
            const QByteArray bytes =
                QByteArray::fromBase64(answer["userData"_L1]["value"_L1].text.toLatin1());
            return QString::fromUtf8(
                secrets::membersOf(bytes).value(0, {{}, bytes}).bytes); // it may be compressed
        });
}

Result<void> emptyBucket(const AwsClient &client, const QString &bucket, const QString &owner,
                         const Progress &progress)
{
    const QByteArray expectedOwner = "x-amz-expected-bucket-owner: " + QUrl::toPercentEncoding(owner);
    const QString path = QString::fromLatin1(QUrl::toPercentEncoding(bucket));
    const RetryPolicy &retries = client.connection().retries();
    QByteArrayList previous;
    int fruitlessRounds = 0;
    // Each round deletes the first page, so no marker has to survive an interruption.
    for (qsizetype deleted = 0;;) {
        const auto listing = askS3(client, {.service = u"s3"_s,
                                            .name = u"ListObjectVersions"_s,
                                            .path = path + u"?encoding-type=url&versions="_s,
                                            .headers = {expectedOwner}});
        if (!listing)
            return isNotFound(listing.error()) ? Result<void>() : std::unexpected(listing.error());
        const QByteArrayList objects = objectsIn(*listing);
        if (objects.isEmpty())
            return {};
        if (objects == std::exchange(previous, objects))
            return failure(u"bucket.not-empty"_s, tr("Objects in bucket %1 reappear after they are deleted. "
                                                     "Stop whatever writes to it, then run again.")
                                                      .arg(bucket));
        const QByteArray body = "<Delete><Quiet>true</Quiet>" + objects.join() + "</Delete>";
        const QByteArray checksum =
            "Content-MD5: " + QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64();
        const auto result = askS3(client, {.service = u"s3"_s,
                                           .name = u"DeleteObjects"_s,
                                           .method = "POST",
                                           .path = path + u"?delete="_s,
                                           .body = body,
                                           .contentType = "application/xml",
                                           .headers = {expectedOwner, checksum}});
        const Result<qsizetype> failed = result.and_then([&](const live::Element &answer) {
            return countRetryable(answer, bucket, fruitlessRounds + 1 < retries.throttledAttempts);
        });
        if (!failed)
            return std::unexpected(failed.error());
        fruitlessRounds = *failed < objects.size() ? 0 : fruitlessRounds + 1;
        if (*failed > 0) {
            previous.clear();
            client.pause(
                std::min(retries.pause * (1 << std::min(fruitlessRounds, 10)), retries.longestPause));
        }
        deleted += objects.size() - *failed;
        progress(tr("Objects deleted from %1: %2").arg(bucket, QString::number(deleted)));
    }
}

} // namespace csis::cloud
