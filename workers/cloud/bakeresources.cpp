// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/bakeresources.h"

#include "core/packer/buildtemplate.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

/// Removes what one build left, and goes on after an error so that as little as possible stays.
class BakeSweep
{
public:
    BakeSweep(const AwsClient &client, QString token) : m_client(client), m_token(std::move(token)) {}

    Result<QStringList> run(const QStringList &keptImages)
    {
        for (const QString &id : liveInstances())
            remove(u"TerminateInstances"_s, u"InstanceId.1"_s, id);
        for (const live::Element &key : tagged(u"DescribeKeyPairs"_s, "keySet"_L1))
            remove(u"DeleteKeyPair"_s, u"KeyName"_s, key["keyName"_L1].text);
        removeImages(keptImages);
        const QList<live::Element> groups = tagged(u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1);
        // A group is in use until its instance has terminated.
        std::ignore = waitUntil(m_client, {std::chrono::minutes(5)}, [&] {
            return groups.isEmpty() || !m_failures.isEmpty() || liveInstances().isEmpty();
        });
        for (const live::Element &group : groups)
            remove(u"DeleteSecurityGroup"_s, u"GroupId"_s, group["groupId"_L1].text);
        if (m_failures.isEmpty())
            return m_removed;
        m_failures.removeDuplicates();
        return failure(u"bake.leftovers"_s, m_failures.join("; "_L1));
    }

private:
    QueryParameters ownTag() const { return ec2Filters({{u"tag:"_s + packer::bakeTag, m_token}}); }

    QList<live::Element> listed(const Result<QList<live::Element>> &found)
    {
        if (!found)
            m_failures.append(found.error().message);
        return found.value_or(QList<live::Element>());
    }

    // An endpoint that ignores the filter must not make this delete another bake's resources.
    bool isOurs(const live::Element &resource) const
    {
        return resource["tagSet"_L1].tags().value(packer::bakeTag) == m_token;
    }

    QList<live::Element> tagged(const QString &action, QLatin1StringView set,
                                const QueryParameters &more = {})
    {
        QList<live::Element> found = listed(describe(m_client, action, set, ownTag() + more));
        found.removeIf([this](const live::Element &resource) { return !isOurs(resource); });
        return found;
    }

    QStringList liveInstances()
    {
        QStringList ids;
        for (const live::Element &instance : listed(describeInstances(m_client, ownTag()))) {
            if (isOurs(instance) && instance["instanceState"_L1]["name"_L1].text != "terminated"_L1)
                ids.append(instance["instanceId"_L1].text);
        }
        return ids;
    }

    void removeImages(const QStringList &kept)
    {
        for (const live::Element &image :
             tagged(u"DescribeImages"_s, "imagesSet"_L1, {{u"Owner.1"_s, u"self"_s}})) {
            if (kept.contains(image["imageId"_L1].text))
                return;
            remove(u"DeregisterImage"_s, u"ImageId"_s, image["imageId"_L1].text);
        }
        if (!m_failures.isEmpty())
            return;
        for (const live::Element &snapshot :
             tagged(u"DescribeSnapshots"_s, "snapshotSet"_L1, {{u"Owner.1"_s, u"self"_s}}))
            remove(u"DeleteSnapshot"_s, u"SnapshotId"_s, snapshot["snapshotId"_L1].text);
    }

    void remove(const QString &action, const QString &parameter, const QString &id)
    {
        const Result<QByteArray> done = m_client.ask({u"ec2"_s, action, {{parameter, id}}});
        if (done)
            m_removed.append(id);
        else if (!done.error().code.endsWith(".NotFound"_L1))
            m_failures.append(tr("%1 is left: %2").arg(id, done.error().message));
    }

    const AwsClient &m_client;
    QString m_token;
    QStringList m_removed;
    QStringList m_failures;
};

} // namespace

Result<BakeImage> describeBakeImage(const AwsClient &client, const QString &id)
{
    const auto images = describe(client, u"DescribeImages"_s, "imagesSet"_L1, {{u"ImageId.1"_s, id}});
    if (!images)
        return std::unexpected(images.error());
    if (images->isEmpty())
        return failure(u"image.not-found"_s, tr("%1 does not exist in %2").arg(id, client.region()));
    const live::Element &image = images->first();
    return BakeImage{id, image["name"_L1].text, image["architecture"_L1].text,
                     image["rootDeviceName"_L1].text};
}

Result<QString> findVendorImage(const AwsClient &client, const packer::VendorImage &vendor)
{
    if (vendor.filters.isEmpty())
        return findAmi(client, vendor.stock).transform([](const Ami &ami) { return ami.id; });
    QMap<QString, QStringList> filters = vendor.filters;
    filters.insert(u"state"_s, {u"available"_s});
    QueryParameters parameters;
    int number = 0;
    for (const auto &[name, values] : filters.asKeyValueRange()) {
        parameters.append({u"Filter.%1.Name"_s.arg(++number), name});
        for (qsizetype i = 0; i < values.size(); ++i)
            parameters.append({u"Filter.%1.Value.%2"_s.arg(number).arg(i + 1), values[i]});
    }
    for (qsizetype i = 0; i < vendor.owners.size(); ++i)
        parameters.append({u"Owner.%1"_s.arg(i + 1), vendor.owners[i]});
    const auto images = describe(client, u"DescribeImages"_s, "imagesSet"_L1, parameters);
    if (!images)
        return std::unexpected(images.error());
    if (images->isEmpty())
        return failure(u"image.not-found"_s, tr("no available AMI matches in %1").arg(client.region()));
    return std::ranges::max(
               *images, {},
               [](const live::Element &image) { return image["creationDate"_L1].text; })["imageId"_L1]
        .text;
}

Result<QStringList> removeBakeResources(const AwsClient &client, const QString &token,
                                        const QStringList &keptImages)
{
    return BakeSweep(client, token).run(keptImages);
}

} // namespace csis::cloud
