// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/knownresources.h"

#include "core/aws/addresses.h"
#include "core/meta/resources.h"
#include "core/stateless/identity.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// Meta-state has no IDs for the parts of a bucket, because its name may be encrypted.
void identifyPart(Seed &seed, const QString &bucket)
{
    if (seed.address.type == "aws_volume_attachment"_L1) {
        const QStringList parts = seed.id.split(u':');
        seed.attributes = {{u"device_name"_s, parts.value(0)},
                           {u"volume_id"_s, parts.value(1)},
                           {u"instance_id"_s, parts.value(2)}};
    } else if (seed.address.type.startsWith("aws_s3_"_L1) && !bucket.isEmpty()) {
        seed.id = bucket;
        seed.attributes = {{u"bucket"_s, bucket}};
        if (const auto *group =
                std::get_if<QString>(&seed.address.key)) { // the object that marks a group's prefix
            seed.id += u'/' + *group + u'/';
            seed.attributes.insert("key"_L1, QString(*group + u'/'));
        }
    }
}

} // namespace

KnownResources knownResources(const meta::MetaState &meta, const QString &builder)
{
    const meta::Resources resources(meta);
    KnownResources known;
    const auto add = [&](const model::ItemRef &item, const QString &bucket) {
        const meta::ResourceRecord record = resources.find(item.kind, item.name);
        if (record.root != builder || record.retained)
            return;
        for (const QString &earlier : record.movedFrom)
            known.moves.append({aws::moduleAddress({item.kind, earlier}), aws::moduleAddress(item)});
        for (const auto &[part, id] : record.parts.asKeyValueRange()) {
            const Address address =
                parseAddress(QString(aws::moduleAddress(item) + u'.' + part)).value_or(Address());
            const TypeRow *row = rowOf(address.type);
            if (!row)
                continue;
            Seed seed{address, id, superSafeName(builder), row->schemaVersion, {}, {}};
            identifyPart(seed, bucket);
            if (!seed.id.isEmpty())
                known.seeds.append(seed);
        }
    };
    for (const auto &[name, storage] : meta.storageState.asKeyValueRange())
        add({aws::storagesKind, name}, storage.facts.value(u"bucket_name"_s));
    for (const QString &name : meta.launchParams.keys())
        add({aws::instancesKind, name}, {});
    return known;
}

} // namespace csis::stateless
