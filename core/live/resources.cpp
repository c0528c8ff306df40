// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/resources.h"

#include "core/live/awselement.h"
#include "core/live/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

Result<QJsonObject> objectOf(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    if (!document.isObject())
        return failure(u"aws.answer"_s, tr("the response is not valid JSON"));
    return document.object();
}

QMap<QString, QString> settingsIn(const Element &item, std::initializer_list<std::pair<QLatin1StringView, QLatin1StringView>> elementByKey)
{
    QMap<QString, QString> settings;
    for (const auto &[key, element] : elementByKey) {
        if (!item[element].isMissing())
            settings.insert(key, item[element].text);
    }
    return settings;
}

} // namespace

Result<Page<Machine>> readMachines(const QByteArray &xml)
{
    const Result<Element> answer = parse(xml, "DescribeInstancesResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    const Element &reservations = (*answer)["reservationSet"_L1];
    if (reservations.isMissing())
        return noList("reservationSet"_L1);
    Page<Machine> page;
    for (const Element &reservation : reservations.children) {
        for (const Element &item : reservation["instancesSet"_L1].children) {
            if (item["instanceId"_L1].text.isEmpty())
                return noId("instanceId"_L1);
            page.items.append({item["instanceId"_L1].text, item["imageId"_L1].text, item["instanceState"_L1]["name"_L1].text,
                               item["privateDnsName"_L1].text, item["tagSet"_L1].tags(), settingsIn(item, {{"machine_type"_L1, "instanceType"_L1}, {"address"_L1, "privateIpAddress"_L1}}),
                               item["stateReason"_L1]["code"_L1].text, item["launchTime"_L1].text, item["instanceLifecycle"_L1].text == "spot"_L1});
            for (const Element &disk : item["blockDeviceMapping"_L1].children) {
                if (disk["deviceName"_L1].text == item["rootDeviceName"_L1].text)
                    page.items.last().rootVolume = disk["ebs"_L1]["volumeId"_L1].text;
            }
        }
    }
    return page;
}

Result<Page<Resource>> readVolumes(const QByteArray &xml)
{
    return readPage<Resource>(xml, "DescribeVolumesResponse"_L1, "volumeSet"_L1, "volumeId"_L1, [](const Element &item) {
        return Resource{item["volumeId"_L1].text, item["status"_L1].text, item["size"_L1].text.toInt(), item["tagSet"_L1].tags(), {},
                        settingsIn(item, {{"size"_L1, "size"_L1}, {"volume_type"_L1, "volumeType"_L1}, {"iops"_L1, "iops"_L1}, {"throughput"_L1, "throughput"_L1},
                                          {"encrypted"_L1, "encrypted"_L1}, {"availability_zone"_L1, "availabilityZone"_L1}})};
    });
}

Result<Page<Resource>> readSnapshots(const QByteArray &xml)
{
    return readPage<Resource>(xml, "DescribeSnapshotsResponse"_L1, "snapshotSet"_L1, "snapshotId"_L1, [](const Element &item) {
        return Resource{item["snapshotId"_L1].text, item["status"_L1].text, item["volumeSize"_L1].text.toInt(), item["tagSet"_L1].tags(), {},
                        settingsIn(item, {{"volume"_L1, "volumeId"_L1}, {"started"_L1, "startTime"_L1}, {"encrypted"_L1, "encrypted"_L1}})};
    });
}

Result<Page<OwnImage>> readOwnImages(const QByteArray &xml)
{
    return readPage<OwnImage>(xml, "DescribeImagesResponse"_L1, "imagesSet"_L1, "imageId"_L1, [](const Element &item) {
        OwnImage image{item["imageId"_L1].text, item["name"_L1].text, item["imageState"_L1].text, item["creationDate"_L1].text,
                       item["tagSet"_L1].tags()};
        for (const Element &disk : item["blockDeviceMapping"_L1].children) {
            if (const QString snapshot = disk["ebs"_L1]["snapshotId"_L1].text; !snapshot.isEmpty())
                image.snapshots.append(snapshot);
        }
        return image;
    });
}

Result<Page<Resource>> readFileSystems(const QByteArray &json)
{
    const Result<QJsonObject> answer = objectOf(json);
    if (!answer)
        return std::unexpected(answer.error());
    if (!(*answer)["FileSystems"_L1].isArray())
        return noList("FileSystems"_L1);
    Page<Resource> page;
    for (const QJsonValue &value : (*answer)["FileSystems"_L1].toArray()) {
        const QString id = value["FileSystemId"_L1].toString();
        if (id.isEmpty())
            return noId("FileSystemId"_L1);
        Resource found{id, value["LifeCycleState"_L1].toString(), 0, {}, {}};
        for (const QJsonValue &tag : value["Tags"_L1].toArray())
            found.tags.insert(tag["Key"_L1].toString(), tag["Value"_L1].toString());
        if (const QString name = value["Name"_L1].toString(); !name.isEmpty() && !found.tags.contains(u"Name"_s))
            found.tags.insert(u"Name"_s, name);
        found.settings = {{u"encrypted"_s, value["Encrypted"_L1].toBool() ? u"true"_s : u"false"_s},
                          {u"performance_mode"_s, value["PerformanceMode"_L1].toString()},
                          {u"mount_targets"_s, value["NumberOfMountTargets"_L1].toInt() > 0 ? u"existing"_s : u"create"_s}};
        page.items.append(found);
    }
    return page;
}

Result<bool> readFileSystemLifecycle(const QByteArray &json)
{
    const Result<QJsonObject> answer = objectOf(json);
    if (!answer)
        return std::unexpected(answer.error());
    return !(*answer)["LifecyclePolicies"_L1].toArray().isEmpty();
}

Result<AwsTags> readBucketTags(const QByteArray &xml)
{
    const Result<Element> answer = parse(xml, "Tagging"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    AwsTags tags;
    for (const Element &tag : (*answer)["TagSet"_L1].children)
        tags.insert(tag["Key"_L1].text, tag["Value"_L1].text);
    return tags;
}

} // namespace csis::live
