// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/statetables.h"

#include "core/base/names.h"
#include "core/base/plainmessage.h"
#include "core/meta/fields.h"
#include "core/pending/changetext.h"
#include "core/pending/historytext.h"
#include "core/pending/rowtext.h"
#include "widgets/effect/effect.h"
#include "widgets/statepage/nextsteptext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

struct StateWords {
    Q_DECLARE_TR_FUNCTIONS(csis::shell::StateView)
};

QString recordText(const yaml::Record &record)
{
    return record.isNull() ? QString() : QString::fromUtf8(yaml::writeRecord(record)).trimmed();
}

// Run IDs begin with their start time. Anything that is not a time is returned unchanged.
QString dateText(const QString &recorded)
{
    const QLocale locale;
    const auto text = [&](QDate day, QTime time) -> QString { return locale.toString(day, u"d MMM yyyy, "_s) + locale.toString(time, u"HH:mm"_s); };
    // A run's ID is in local time already. Parsing it with a format would look up the time zone many times.
    if (recorded.size() >= 19 && recorded.at(10) == u't') {
        const QDate day = QDate::fromString(recorded.first(10).replace(u'_', u'-'), Qt::ISODate);
        if (const QTime time = QTime::fromString(recorded.sliced(11, 8).replace(u'_', u':'), Qt::ISODate); day.isValid() && time.isValid())
            return text(day, time);
    }
    const QDateTime time = QDateTime::fromString(recorded, Qt::ISODate).toLocalTime();
    return time.isValid() ? text(time.date(), time.time()) : recorded;
}

QString joined(const yaml::Record &list)
{
    QStringList texts;
    for (const yaml::Record &entry : list.list())
        texts.append(entry.text());
    return texts.join(u", "_s);
}

QString section(const QString &title, const QString &text)
{
    return text.isEmpty() ? QString() : u"%1\n%2\n\n"_s.arg(title, text);
}

// The entry that `moved_from` ties to a recorded name.
template<class T> const T *renamedFrom(const QList<T> &items, const auto &recorded, const QString &name)
{
    const auto found = std::ranges::find_if(items, [&](const T &item) {
        return !item.movedFrom.isEmpty() && !recorded(item.name) && std::ranges::contains(item.movedFrom, name, [](const QString &one) { return safeName(one); });
    });
    return found == items.end() ? nullptr : &*found;
}

void describeRename(StateRow &row, const model::Item &renamed)
{
    row.item = renamed.ref();
    row.may = StateWords::tr("The next apply renames it to %1 and keeps its data.").arg(renamed.displayName);
}

StateTable storages(const meta::MetaState &state, const config::Configuration *tree, const std::optional<NextStepText> &next)
{
    StateTable table{u"storages"_s, StateWords::tr("Storages"),
                     {StateWords::tr("Name"), StateWords::tr("State"), StateWords::tr("Declared"),
                         StateWords::tr("Generation"), StateWords::tr("Builder"), StateWords::tr("Last run")}, {}};
    for (auto it = state.storageState.cbegin(); it != state.storageState.cend(); ++it) {
        const model::Storage *declared = tree ? tree->storage(it.key()) : nullptr;
        StateRow row;
        row.cells = {it.key(), it->state, declared ? declared->state : StateWords::tr("not declared"), QString::number(it->generation),
                     it->facts.value(u"builder"_s), it->history.isEmpty() ? QString() : dateText(it->history.last().run)};
        if (tree && (!declared ? it->state != "destroyed"_L1 : declared->state != it->state)) {
            row.role = look::Role::Change;
            row.icon = u"pending"_s;
        }
        if (declared)
            row.item = declared->ref();
        if (next)
            row.may = next->of({u"storages"_s, it.key()});
        const auto isRecorded = [&](const QString &name) { return state.storageState.contains(name); };
        if (const auto *renamed = tree && !declared && it->state != "destroyed"_L1 ? renamedFrom(tree->storages, isRecorded, it.key()) : nullptr) {
            describeRename(row, *renamed);
            row.cells[2] = StateWords::tr("as %1").arg(renamed->displayName);
        }
        row.thing = {u"storages"_s, it.key()};
        row.details = [name = it.key()](const meta::MetaState &now) {
            const meta::StorageRecord record = now.storageState.value(name);
            QStringList history;
            for (const meta::StorageTransition &step : record.history | std::views::reverse) {
                history.append(StateWords::tr("%1: %2 → %3, generation %4")
                                   .arg(dateText(step.run), step.from.value_or(StateWords::tr("nothing")), step.to)
                                   .arg(step.generation)
                                   + (step.action.isEmpty() ? QString() : u" (%1)"_s.arg(step.action)));
            }
            return section(StateWords::tr("History, newest first"), history.join(u'\n'))
                + section(StateWords::tr("As recorded"), recordText(record.raw));
        };
        table.rows.append(row);
    }
    return table;
}

StateTable instances(const meta::MetaState &state, const config::Configuration *tree, const std::optional<NextStepText> &next)
{
    StateTable table{u"instances"_s, StateWords::tr("Instances"),
                     {StateWords::tr("Name"), StateWords::tr("Image"), StateWords::tr("Build"),
                         StateWords::tr("Machine type"), StateWords::tr("Storages"),
                      StateWords::tr("Generations"), StateWords::tr("Launched")}, {}};
    for (auto it = state.launchParams.cbegin(); it != state.launchParams.cend(); ++it) {
        QStringList mounts;
        for (const meta::LaunchMount &mount : it->mounts)
            mounts.append(mount.storage);
        const auto generations = state.instanceState.constFind(it.key());
        const bool known = generations != state.instanceState.cend();
        StateRow row;
        row.cells = {it.key(), it->image, it->build, it->machineType, mounts.join(u", "_s),
                     known ? QString::number(generations->durable + generations->ephemeral) : QString(),
                     it->launched ? (it->launchedRun.isEmpty() ? StateWords::tr("yes") : dateText(it->launchedRun)) : StateWords::tr("no")};
        if (next)
            row.may = next->of({u"instances"_s, it.key()});
        if (const model::Instance *declared = tree ? tree->instance(it.key()) : nullptr) {
            row.item = declared->ref();
        } else if (tree && it->launched) {
            row.role = look::Role::Change;
            row.icon = u"pending"_s;
            if (const auto *renamed = renamedFrom(tree->instances, [&](const QString &name) { return state.launchParams.value(name).launched; }, it.key()))
                describeRename(row, *renamed);
        }
        row.thing = {u"instances"_s, it.key()};
        row.details = [name = it.key()](const meta::MetaState &now) {
            QStringList history;
            const meta::InstanceGenerations generations = now.instanceState.value(name);
            for (const yaml::Record &entry : generations.raw[u"history"_s].list() | std::views::reverse)
                history.append(recordText(entry));
            return section(StateWords::tr("Generations, newest first"), history.join(u"\n\n"_s))
                   + section(StateWords::tr("As recorded"), recordText(meta::encode(now.launchParams.value(name))));
        };
        table.rows.append(row);
    }
    return table;
}

StateTable pendingTable(const pending::PendingChanges &pending)
{
    StateTable table{u"parameters"_s, StateWords::tr("Pending changes"),
                     {StateWords::tr("Item"), StateWords::tr("Key"), StateWords::tr("In effect"), StateWords::tr("Declared")}, {}};
    for (const pending::Pending &item : pending.items) {
        for (const SettingChange &change : item.settings) {
            StateRow row;
            row.cells = {item.name, pending::ChangeText::key(change), change.before, change.after};
            row.role = look::Role::Change;
            row.icon = u"chip-change"_s;
            row.item = item.ref();
            row.may = pending::RowText::describe(item);
            row.details = [change](const meta::MetaState &) {
                return section(StateWords::tr("In effect"), change.before) + section(StateWords::tr("Declared"), change.after);
            };
            table.rows.append(row);
        }
    }
    return table;
}

StateTable pins(const meta::MetaState &state)
{
    StateTable table{u"pins"_s, StateWords::tr("Pins"), {StateWords::tr("What"), StateWords::tr("Name"),
        StateWords::tr("Build"), StateWords::tr("To be replaced by")}, {}};
    const auto historyOf = [](const QString &kind, const QString &name) {
        return [kind, name](const meta::MetaState &now) {
            QStringList lines;
            for (const yaml::Record &entry : now.pins.upgrades.list() | std::views::reverse) {
                if (entry[u"kind"_s].text() == kind && entry[u"name"_s].text() == name)
                    lines.append(StateWords::tr("%1: %2 %3 → %4").arg(dateText(entry[u"run"_s].text()), entry[u"op"_s].text(),
                        entry[u"from"_s].text(u"–"_s), entry[u"to"_s].text(u"–"_s)));
            }
            return section(StateWords::tr("History, newest first"), lines.join(u'\n'));
        };
    };
    for (auto it = state.pins.instances.cbegin(); it != state.pins.instances.cend(); ++it) {
        const QString pending = state.pins.pendingReplacements.value(it.key());
        table.rows.append({{StateWords::tr("instance"), it.key(), *it, pending},
                           pending.isEmpty() ? look::Role::Text : look::Role::Replace,
                           pending.isEmpty() ? QString() : u"chip-replace"_s,
                           {u"instances"_s, it.key()},
                           historyOf(u"instance"_s, it.key())});
    }
    for (auto it = state.pins.images.cbegin(); it != state.pins.images.cend(); ++it) {
        const QString image = it.key().section(u'@', 0, 0);
        table.rows.append({{StateWords::tr("image"), it.key(), *it, {}}, look::Role::Text, {}, {u"images"_s, image}, historyOf(u"image"_s, image)});
    }
    return table;
}

StateTable builds(const meta::MetaState &state)
{
    StateTable table{u"builds"_s, StateWords::tr("Builds"), {StateWords::tr("Image"), StateWords::tr("Build"),
        StateWords::tr("Runtime"), StateWords::tr("Run")}, {}};
    for (qsizetype at = state.lineage.size() - 1; at >= 0; --at) {
        const meta::BuildRecord &build = state.lineage.at(at);
        table.rows.append({{build.series, build.buildId, build.runtime.isEmpty() ? StateWords::tr("any") : build.runtime, dateText(build.raw[u"run"_s].text())},
                           look::Role::Text, {}, {u"images"_s, build.series},
                           [at](const meta::MetaState &now) { return section(StateWords::tr("As recorded"),
                               recordText(now.lineage.value(at).raw)); }});
    }
    return table;
}

StateTable locations(const meta::MetaState &state)
{
    StateTable table{u"locations"_s, StateWords::tr("State locations"), {StateWords::tr("Root module"),
        StateWords::tr("Backend"), StateWords::tr("Location"), StateWords::tr("Run")}, {}};
    for (const auto &[name, entry] : state.stateLocations[u"workspaces"_s].map()) {
        table.rows.append({{name, entry[u"backend"_s].text(), entry[u"location"_s].text(), dateText(entry[u"run"_s].text())}, look::Role::Text, {}, {},
                           [name](const meta::MetaState &now) {
                               QStringList moves;
                               for (const yaml::Record &move : now.stateLocations[u"migrations"_s].list()) {
                                   if (move[u"workspace"_s].text() == name)
                                       moves.append(recordText(move));
                               }
                               return section(StateWords::tr("Migrations"), moves.join(u"\n\n"_s))
                                      + section(StateWords::tr("As recorded"), recordText(now.stateLocations[u"workspaces"_s][name]));
                           }});
    }
    return table;
}

const yaml::Record &runList(const meta::MetaState &state)
{
    return state.runs.isList() ? state.runs : state.runs[u"runs"_s];
}

StateTable runs(const meta::MetaState &state)
{
    StateTable table{u"runs"_s, StateWords::tr("Runs"), {StateWords::tr("Run"), StateWords::tr("Lifecycles"),
        StateWords::tr("Kind"), StateWords::tr("Result"), StateWords::tr("Reason")}, {}};
    const yaml::Record::List &list = runList(state).list();
    for (std::size_t at = list.size(); at-- > 0;) {
        const yaml::Record &entry = list[at];
        const pending::RunResult result = pending::resultOf(entry);
        const bool ok = entry[u"ok"_s].boolean();
        const bool isEndedByUser = result == pending::RunResult::Declined || result == pending::RunResult::Stopped;
        table.rows.append({{dateText(entry[u"run"_s].text()), joined(entry[u"requested"_s]), entry[u"dry_run"_s].boolean()
            ? StateWords::tr("dry run") : StateWords::tr("real"),
                            pending::HistoryText::result(result),
                            isEndedByUser ? QString() : withoutRunErrorPrefix(entry[u"error"_s].text())},
                           ok ? look::Role::Ok : isEndedByUser ? look::Role::Muted : look::Role::Error,
                           ok ? u"ok"_s : isEndedByUser ? u"stop"_s : u"error"_s, {}, [at](const meta::MetaState &now) {
                               const yaml::Record::List &all = runList(now).list();
                               return at < all.size() ? section(StateWords::tr("As recorded"), recordText(all[at])) : QString();
                           }});
    }
    return table;
}

const yaml::Record::List &verificationList(const meta::MetaState &state)
{
    static const yaml::Record none;
    const auto file = state.files.constFind(u"verifications.yaml"_s);
    return (file == state.files.cend() ? none : *file)[u"verifications"_s].list();
}

StateTable verifications(const meta::MetaState &state)
{
    StateTable table{u"verifications"_s, StateWords::tr("Verifications"), {StateWords::tr("Instance"),
        StateWords::tr("When"), StateWords::tr("Result"), StateWords::tr("Failed checks")}, {}};
    const yaml::Record::List &list = verificationList(state);
    for (std::size_t at = list.size(); at-- > 0;) {
        const yaml::Record &entry = list[at];
        QStringList failed;
        for (const yaml::Record &check : entry[u"checks"_s].list()) {
            if (!check[u"ok"_s].boolean())
                failed.append(check[u"name"_s].text());
        }
        const bool ok = entry[u"ok"_s].boolean();
        const bool simulated = entry[u"simulated"_s].boolean();
        const QString result = ok ? StateWords::tr("ok") : StateWords::tr("failed");
        table.rows.append({{entry[u"instance"_s].text(), dateText(entry[u"time"_s].text()),
                            simulated ? StateWords::tr("%1 (simulated)").arg(result) : result, failed.join(u", "_s)},
                           !ok ? look::Role::Error : simulated ? look::Role::Sandbox : look::Role::Ok,
                           !ok ? u"error"_s : simulated ? u"sandbox"_s : u"ok"_s, {u"instances"_s, entry[u"instance"_s].text()},
                           [at](const meta::MetaState &now) {
                               const yaml::Record::List &all = verificationList(now);
                               return at < all.size() ? section(StateWords::tr("As recorded"), recordText(all[at])) : QString();
                           }});
    }
    return table;
}

} // namespace

QList<StateTable> stateTables(const meta::MetaState &state, const config::Configuration *tree, const pending::PendingChanges &pending,
                              const QList<lifecycle::Root> &roots)
{
    const auto next = tree ? std::optional(NextStepText(*tree, state, pending, roots)) : std::nullopt;
    return {storages(state, tree, next), instances(state, tree, next), pendingTable(pending), pins(state),
        builds(state), locations(state), runs(state),
            verifications(state)};
}

} // namespace csis::shell
