// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/statefile.h"

#include "core/stateless/argumentstag.h"
#include "core/stateless/records.h"
#include "core/stateless/say.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {

Result<QList<LiveObject>> objectsInState(const QByteArray &json, const QString &estate)
{
    const Result<Records> records = recordsInState(json);
    if (!records)
        return std::unexpected(records.error());
    QList<LiveObject> objects;
    for (auto one = records->begin(); one != records->end(); ++one) {
        const Seed seed = seedOfRecord(addressOfRecord(one.key()).value_or(Address()), *one);
        if (!seed.deposed.isEmpty() || seed.isTainted)
            return failure(u"stateless.import"_s, tr("%1 is tainted or has a deposed object. Finish its replacement with the state first.").arg(seed.address.text()));
        const TypeRow *row = rowOf(seed.address.type);
        if (!row || !row->isTaggable() || seed.id.isEmpty())
            continue;
        Result<Tags> tags = markerTags(estate, seed.address);
        if (!tags)
            return std::unexpected(tags.error());
        const QJsonValue stored = seed.record["instance"_L1]["attributes"_L1];
        setArgumentsTag(*tags, *row, stored.toObject());
        QJsonObject attributes;
        for (const QString &name : row->seeds + row->listings.value(0).attributes.keys())
            attributes.insert(name, stored[name]);
        objects.append({row->type, seed.id, {}, seed.provider, *tags, true, attributes});
    }
    return objects;
}

} // namespace csis::stateless
