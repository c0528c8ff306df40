// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/wishfixes.h"

#include "core/config/itemdeletion.h"
#include "core/model/accountkeys.h"
#include "core/rules/recordnames.h"
#include "core/schema/scalars.h"

using namespace Qt::StringLiterals;

namespace csis::rules {

void offerReadAccess(Mending &mending)
{
    const auto *storage = mending.itemAs<model::Storage>();
    // With separate files, `access` belongs to a group. Deleting a deployed storage is no quick fix.
    if (!storage || mending.path().size() != 3 || mending.path().last().key != "read_only"_L1 ||
        !mending.configuration.isSingleFile || !recordsNaming(mending.meta(), storage->ref()).isEmpty())
        return;
    const yaml::Node entry = yaml::at(mending.root(), mending.itemPath());
    const QString bucket = entry.find(entry.entry(u"bucket") ? u"bucket" : u"bucket_name").text();
    const QString url = bucket.startsWith("s3://"_L1) ? bucket : u"s3://"_s + bucket;
    if (!schema::booleanWord(entry.find(u"read_only").text()).value_or(false) ||
        !model::accessKind().field(u"read")->check({}, url).isEmpty())
        return;
    mending.offer(FixWords::tr("Read %1 through `access` instead").arg(url), [&](config::ProjectEdit &edit) {
        edit.take(config::deleteItems(edit.loaded(), {storage->ref()}, [&](const QString &file) {
            return edit.contents(file).value_or(QByteArray());
        }));
        edit.append(edit.setting(u"access"_s) / u"read", yaml::writeScalar(url));
    });
}

} // namespace csis::rules
