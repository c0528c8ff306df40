// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/itemcomparison.h"

#include "core/aws/addresses.h"
#include "core/aws/membertags.h"
#include "core/base/remedies.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/intent.h"
#include "core/meta/preparedaccount.h"
#include "core/model/singlefile.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::pending {

ItemComparison::ItemComparison(const config::Configuration &configuration, const meta::MetaState &meta,
                               Pending &pending)
    : m_configuration(configuration), m_pending(pending),
      m_recorded(meta::Resources(meta).find(pending.kind, pending.name), configuration.opened.get()),
      m_hasUnknown(!m_recorded.record().unconfirmed.isEmpty()),
      m_hasAccount(meta.files.value(meta::file::applied).has(meta::accountsSection))
{
    pending.formerName = m_recorded.record().movedFrom.value(0);
    if (!pending.formerName.isEmpty())
        add({u"name"_s, pending.formerName, pending.name});
    // A project in one file writes the kind of storage under `type`, and never a builder's name.
    const bool namesKind = configuration.isSingleFile && pending.kind == aws::storagesKind;
    if (const QString &root = m_recorded.record().root; !root.isEmpty() && root != pending.root)
        add({u"type"_s, namesKind ? meta.storageState.value(pending.name).facts.value(u"type"_s) : root,
             namesKind ? pending.type : pending.root,
             m_recorded.record().retained ? Consequence::InPlace : Consequence::Replacement});
}

void ItemComparison::add(SettingChange change, terraform::SourceList sources)
{
    if (change.before == change.after)
        return;
    if (m_pending.kind == aws::instancesKind && change.consequence == Consequence::Replacement &&
        !change.obstacle.isEmpty() && change.advice.isEmpty())
        change.advice.remedies = {Remedies::replace(m_pending.name)};
    if (sources.isEmpty())
        sources.append({m_pending.ref(), change.key});
    change.location = m_configuration.locate(m_pending.ref());
    for (const terraform::Source &source : std::as_const(sources)) {
        const Location where = m_configuration.locate(source.item, source.key);
        if (where != m_configuration.locate(source.item) && where.file != model::impliedFile)
            change.location = where;
    }
    const bool isSecret = lifecycle::encryptedSource(m_configuration, sources) != nullptr;
    for (QString *value : {&change.before, &change.after}) {
        if (isSecret || aws::hasEncryptedPart(*value) || !lifecycle::isPublicSetting(m_configuration, *value))
            *value = hiddenValue;
    }
    m_pending.settings.append(change);
}

bool ItemComparison::differs(const QString &stored, const QString &declared)
{
    if (stored == declared)
        return false;
    const QString applied = m_recorded.decrypted(stored);
    const bool isKnown = !applied.isEmpty() && !aws::hasEncryptedPart(declared);
    m_hasUnknown |= !isKnown;
    return isKnown && applied != declared;
}

QString ItemComparison::replacementAdvice() const
{
    if (m_pending.action == Pending::Action::Replace)
        return {};
    if (m_pending.kind == aws::storagesKind)
        return tr("AWS cannot change that, and the gate blocks creating the storage again empty. Undo the "
                  "edit, or declare a new storage and copy the data.");
    return offering({tr("That takes a new instance. Undo the edit, or replace the instance."),
                     {Remedies::replace(m_pending.name)}});
}

template<typename Call>
void ItemComparison::compareTable(const QList<aws::Setting<Call>> &rows, const Call &call)
{
    for (const aws::Setting<Call> &row : rows) {
        for (const aws::Tracked<Call> &tracked : row.tracked) {
            const QString declared = tracked.declared(call);
            const bool isOfAccount = m_hasAccount && (tracked.key.startsWith("access"_L1) ||
                                                      tracked.key == "permissions_boundary"_L1);
            const QString stored = tracked.isOptional ? valueOrUnset(m_recorded.stored(tracked.key))
                                                      : m_recorded.stored(tracked.key);
            if (declared.isEmpty() || isOfAccount || !differs(stored, declared))
                continue;
            SettingChange change{tracked.key, stored, declared};
            const QString applied = m_recorded.value(tracked.key);
            const bool isLeftAlone = tracked.isLeftAlone && tracked.isLeftAlone(call);
            if (isLeftAlone && applied == unsetValue) // AWS chooses it
                continue;
            if (!tracked.when || tracked.when(applied, declared))
                change.consequence = tracked.consequence;
            if (tracked.key == "availability_zone"_L1 && !replacementAdvice().isEmpty()) {
                change.advice = {tr("To leave it where it is, write `availability_zone: %1` in its entry. "
                                    "Moving an instance takes its volumes along.")
                                     .arg(change.before),
                                 m_pending.kind == aws::instancesKind ? QList{Remedies::move(m_pending.name)}
                                                                      : QList<Remedy>()};
                change.obstacle = offering(change.advice);
            } else if (change.consequence == Consequence::Replacement) {
                change.obstacle = replacementAdvice();
            } else if (isLeftAlone && m_pending.action == Pending::Action::Update)
                change.obstacle =
                    tr("Without `%1`, AWS keeps the value that it has. Write the value that you want.")
                        .arg(tracked.key);

            add(change, sourcesOf(row, tracked, call));
        }
    }
}

template void ItemComparison::compareTable(const QList<aws::Setting<aws::InstanceCall>> &,
                                           const aws::InstanceCall &);
template void ItemComparison::compareTable(const QList<aws::Setting<aws::StorageCall>> &,
                                           const aws::StorageCall &);

void ItemComparison::compareTags(const model::Tags &declared, const model::AwsRuntime &runtime)
{
    const meta::ResourceRecord &record = m_recorded.record();
    if (record.tags.isEmpty() && !record.settings.contains(u"backup"_s)) { // a bucket can have no tags
        m_hasUnknown = true;
        return;
    }
    const auto compare = [&](const QString &key, const QString &stored, const QString &wanted) {
        // The other tags of this program follow from settings that have their own names.
        const bool isDerived = key == aws::internetTag || key.startsWith(aws::memberTagPrefix) ||
                               key == "csis_backup"_L1 || key == "csis_schedule"_L1;
        if (isDerived || aws::isUnmanagedTag(runtime, key) || !differs(stored, wanted))
            return;
        const model::Item *item = m_configuration.item(m_pending.ref());
        terraform::SourceList sources;
        if (runtime.defaultTags.contains(key) && !(item && item->tags.contains(key)))
            sources.append({runtime.ref(), u"default_tags."_s + key});
        add({u"tags."_s + key, stored, wanted.isEmpty() ? u"\"\""_s : wanted}, sources);
    };
    // Beside an absent tag, the text "none" needs quotes to differ.
    const auto present = [](const QString &value) -> QString {
        return value == unsetValue ? u'"' + value + u'"' : value;
    };
    for (const auto &[key, value] : declared.asKeyValueRange())
        compare(key, record.tags.value(key, unsetValue), record.tags.contains(key) ? value : present(value));
    for (const auto &[key, value] : record.tags.asKeyValueRange()) {
        const bool isDefaultName =
            key == "Name"_L1 &&
            (value == m_pending.name || value == record.createdAs || record.movedFrom.contains(value));
        if (!declared.contains(key) && !record.moduleTags.contains(key) && !isDefaultName)
            compare(key, value.isEmpty() ? hiddenValue : present(value), unsetValue);
    }
}

void ItemComparison::compareRole(const QString &tag, const QString &role)
{
    if (const QString stored = m_recorded.record().tags.value(tag);
        !stored.isEmpty() && !stored.startsWith(role))
        add({u"tags."_s + tag, stored, role + stored.mid(stored.section(u'/', 0, 0).size())},
            {{terraform::settingsRef(), u"original_id"_s}});
}

void ItemComparison::comparePolicy(const model::RemovalPolicy &policy, bool takesFinalSnapshot)
{
    const meta::ResourceRecord &record = m_recorded.record();
    const auto compare = [&](const QString &key, bool had, bool has, auto text) {
        if (had != has)
            add({key, text(had), text(has), had ? Consequence::LostProtection : Consequence::InPlace});
    };
    compare(u"protect"_s, record.protect, policy.protect, flagValue);
    compare(u"on_remove"_s, record.retain, policy.onRemove == "retain"_L1,
            [](bool retains) { return retains ? u"retain"_s : u"destroy"_s; });
    compare(u"final_snapshot"_s, record.finalSnapshot, takesFinalSnapshot, flagValue);
}

} // namespace csis::pending
