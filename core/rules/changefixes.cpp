// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Quick fixes for edits that do not do what their author meant.
#include "core/base/settingchange.h"
#include "core/config/itemdeletion.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/renameedits.h"
#include "core/pending/pendingchanges.h"
#include "core/rules/mending.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::ProjectEdit;

void fixMissingEntry(Mending &m, const meta::MetaState &meta, const pending::Pending &item)
{
    constexpr qsizetype mostNames = 4;
    for (const QString &name : item.possibleNames.mid(0, mostNames)) {
        m.offer(FixWords::tr("Treat as a rename to '%1'").arg(name), [&](ProjectEdit &edit) {
            edit.append(edit.entry({item.kind, name}) / u"moved_from", yaml::writeScalar(item.name));
            if (item.kind == "storages"_L1)
                lifecycle::keepMountPoints(edit, meta, name, item.name);
        });
    }
    if (const Result<model::RemovalRequest> request =
            lifecycle::requestRemoval(m.configuration, meta, item.ref());
        request && item.needsRemovalRequest)
        m.offer(FixWords::tr("Request its removal"),
                [&](ProjectEdit &edit) { config::addRequest(edit, *request); });
}

void fixBlockedChange(Mending &m)
{
    const meta::MetaState meta = lifecycle::withDeclaredMoves(m.configuration, m.meta());
    const pending::PendingChanges pending = pending::pendingChanges(m.configuration, meta);
    if (const pending::Pending *item = pending.find({m.argument(u"kind"_s), m.argument(u"name"_s)}))
        fixMissingEntry(m, meta, *item);
}

void fixNearMiss(Mending &m)
{
    if (!m.item() || m.path().isEmpty())
        return;
    const auto offer = [&](const QString &title, const QString &key, bool value) {
        m.offer(title, [&](ProjectEdit &edit) {
            const config::Place entry = edit.entry(m.item()->ref());
            edit.setYaml(entry / key, flagValue(value));
            if (m.path().last().key != key)
                edit.remove(entry / m.path().last().key);
        });
    };
    if (m.item()->kind == "users"_L1)
        offer(FixWords::tr("End the access with `is_enabled: false`"), u"is_enabled"_s, false);
    else
        offer(FixWords::tr("Write `protect: true`"), u"protect"_s, true);
}

void fixIdleKey(Mending &m)
{
    const config::Place key{m.file(), m.path()};
    if (key.path.isEmpty() || key.path.last().index >= 0)
        return;
    if (const QString name = m.argument(u"suggestion"_s); !name.isEmpty())
        m.offer(FixWords::tr("Rename to '%1'").arg(name),
                [&](ProjectEdit &edit) { edit.renameKey(key, name); });
    m.offer(FixWords::tr("Remove it"), [&](ProjectEdit &edit) { edit.remove(key); });
}

void fixStateBucket(Mending &m)
{
    m.offer(FixWords::tr("Write `state: s3`"),
            [](ProjectEdit &edit) { edit.set(edit.setting(u"state"_s), u"s3"_s); });
    fixIdleKey(m);
}

void fixJoinedKeys(Mending &m)
{
    static const QRegularExpression between(uR"([\s,]+(?=(ssh-|ecdsa-|sk-)\S+ AAAA))"_s);
    if (!m.item())
        return;
    m.offer(FixWords::tr("Write them as a list"), [&](ProjectEdit &edit) {
        const config::Place list = edit.entry(m.item()->ref()) / u"public_keys";
        const QList<yaml::Node> written = yaml::asList(edit.at(list));
        edit.remove(list);
        for (const yaml::Node &text : written) {
            for (const QString &key : text.text().split(between))
                edit.append(list, yaml::writeScalar(key.trimmed()));
        }
    });
}

void fixHomeBackup(Mending &m)
{
    m.setKey(FixWords::tr("Turn on backups"), m.itemPath(), u"backup"_s, flagValue(true),
             yaml::Writing::Plain);
}

} // namespace

const QHash<QString, Mend> &changeFixes()
{
    static const QHash<QString, Mend> fixes{
        {u"change.blocked"_s, fixBlockedChange},     {u"config.near-miss"_s, fixNearMiss},
        {u"config.unread-key"_s, fixIdleKey},        {u"project.empty-key"_s, fixIdleKey},
        {u"project.state-bucket"_s, fixStateBucket}, {u"user.joined-keys"_s, fixJoinedKeys},
        {u"storage.home-backup"_s, fixHomeBackup}};
    return fixes;
}

} // namespace csis::rules
