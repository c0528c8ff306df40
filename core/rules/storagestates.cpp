// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/sandboxsources.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/terraform/declarations.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool isLegal(const QString &from, const QString &to)
{
    if (from == to || from == "active"_L1)
        return true;
    if (from == "archived"_L1)
        return to == "active"_L1 || to == "destroyed"_L1;
    return to == "active"_L1; // destroyed: only a new generation
}

void judgeStates(const Subject &subject, Findings &findings)
{
    for (const model::Storage &storage : subject.configuration.storages) {
        if (storage.state != "active"_L1 && storage.state != "archived"_L1 && storage.state != "destroyed"_L1)
            continue; // it is none, which the loader has said
        const auto record = subject.meta.storageState.constFind(storage.name);
        const bool applied = record != subject.meta.storageState.cend();
        const QString current = applied ? record->state : QString();
        if (!applied && storage.state == "active"_L1)
            continue; // a new one, as it must be
        const QStringList attached = subject.facts->userNames(storage);
        const model::StorageBuilder *builder = subject.facts->of(storage).builder;
        const auto add = [&](const QString &text) { findings.add(storage.ref(), u"state"_s, RuleText::tr("storage: %1").arg(text)); };

        if (!attached.isEmpty() && storage.state != "active"_L1)
            add(RuleText::tr("instances %1 attach storage '%2' which is %3. Detach it, or make it active.").arg(terraform::listOfNames(attached), storage.name, storage.state));
        if (storage.state == "archived"_L1 && builder && !builder->traits().archives) {
            add(RuleText::tr("storage '%1' (%2) requests archived, which its builder does not realize (snapshot + restore); only "
                "builders that support archiving may. Only EBS volumes can be archived.").arg(storage.name, builder->name));
            findings.rewordForSingleFile(RuleText::tr("Storage '%1' cannot be archived. Only EBS volumes can.").arg(storage.name));
            continue;
        }
        if (!applied) {
            // A storage that was deployed for real is not new, even if the sandbox has never had it.
            if (subject.meta.files.value(config::cloudStorageState)[u"storages"_s][storage.name].isNull())
                add(RuleText::tr("storage '%1' has never been applied; a new storage must start 'active', not '%2'").arg(storage.name, storage.state));
        } else if (!isLegal(current, storage.state)) {
            add(RuleText::tr("storage '%1': transition %2 -> %3 is not legal").arg(storage.name, current, storage.state));
            continue;
        }
        if (!attached.isEmpty() && storage.state != "active"_L1)
            add(RuleText::tr("storage '%1' cannot move %2 -> %3 while attached by %4 (detach in one run, transition in the next)")
                    .arg(storage.name, applied ? current : u"new"_s, storage.state, terraform::listOfNames(attached)));
    }
}

void judgeOrphans(const Subject &subject, Findings &findings)
{
    for (auto it = subject.meta.storageState.cbegin(); it != subject.meta.storageState.cend(); ++it) {
        if (it->state == "destroyed"_L1 || subject.configuration.storage(it.key()))
            continue;
        const QString recorded = subject.meta.storage[u"storages"_s][it.key()][u"builder"_s].text();
        if (it->facts.value(u"builder"_s).isEmpty() && recorded.isEmpty())
            findings.add(RuleText::tr("storage: storage '%1' is recorded %2 but no longer declared, and its record names no storage "
                         "builder: re-declare it (or record it with `state import`) so the destroy can be planned")
                             .arg(it.key(), it->state));
    }
}

} // namespace

QList<Rule> storageStateRules()
{
    return {
        {u"storage.state"_s, Severity::Error, judgeStates},
        {u"storage.orphan"_s, Severity::Error, judgeOrphans},
    };
}

} // namespace csis::rules
