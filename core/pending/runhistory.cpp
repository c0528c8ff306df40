// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/runhistory.h"

#include "core/meta/applied.h"

#include <algorithm>
#include <array>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

using yaml::Record;

// As stored, in the order of the enumerators.
constexpr std::array storedResults{"unknown"_L1,      "succeeded"_L1, "generated"_L1, "planned"_L1,
                                   "applied"_L1,      "declined"_L1,  "blocked"_L1,   "stopped"_L1,
                                   "unsuccessful"_L1, "failed"_L1};
constexpr std::array storedVerbs{"delete"_L1,  "replace"_L1,           "roll-back"_L1,        "move"_L1,
                                 "archive"_L1, "stop-managing"_L1,     "rename"_L1,           "grow"_L1,
                                 "update"_L1,  "restore"_L1,           "create"_L1,           "import"_L1,
                                 "prepare"_L1, "launch-and-remove"_L1, "verify-and-remove"_L1};
static_assert(storedResults.size() == std::size_t(RunResult::Failed) + 1);
static_assert(storedVerbs.size() == std::size_t(Verb::VerifyAndRemove) + 1);

template<class Enum> Enum storedAs(const auto &names, const Record &stored, Enum fallback)
{
    const auto found = std::ranges::find(names, stored.text());
    return found == names.end() ? fallback : Enum(found - names.begin());
}

QStringList storedTexts(const Record &list)
{
    QStringList texts;
    for (const Record &text : list.list())
        texts.append(text.text());
    return texts;
}

void storeIfSet(Record &record, const QString &key, const QStringList &texts)
{
    if (!texts.isEmpty())
        record.set(key, Record::List(texts.begin(), texts.end()));
}

void storeIfSet(Record &record, const QString &key, const QString &text)
{
    if (!text.isEmpty())
        record.set(key, text);
}

void storeOrigin(Record &record, const RunOrigin &origin)
{
    record.set(u"at"_s, origin.at);
    record.set(u"who"_s, origin.who);
    if (origin.isCi)
        record.set(u"ci"_s, true);
    storeIfSet(record, u"commit"_s, origin.commit);
    storeIfSet(record, u"overlays"_s, origin.overlays);
    storeIfSet(record, u"requested"_s, origin.lifecycles);
    storeIfSet(record, u"scope"_s, origin.scope);
}

std::optional<RunOrigin> storedOrigin(const Record &record)
{
    if (!record.has(u"who"_s))
        return std::nullopt;
    return RunOrigin{record[u"at"_s].text(),
                     record[u"who"_s].text(),
                     record[u"ci"_s].boolean(),
                     record[u"commit"_s].text(),
                     storedTexts(record[u"overlays"_s]),
                     storedTexts(record[u"requested"_s]),
                     storedTexts(record[u"scope"_s])};
}

Record recordOfApply(const HistoryEntry &apply)
{
    Record record;
    record.set(u"result"_s, QString(storedResults.at(std::size_t(apply.result))));
    storeIfSet(record, u"allowed"_s, apply.allowed);
    Record::List changes;
    for (const AppliedChange &change : apply.changes) {
        Record &stored = changes.emplace_back();
        storeIfSet(stored, u"kind"_s, change.item.kind);
        stored.set(u"name"_s, change.item.name);
        stored.set(u"action"_s, QString(storedVerbs.at(std::size_t(change.verb))));
        storeIfSet(stored, u"keys"_s, change.keys);
        storeIfSet(stored, u"from"_s, change.formerName);
        if (change.isUnfinished)
            stored.set(u"unfinished"_s, true);
    }
    record.set(u"changes"_s, changes);
    return record;
}

HistoryEntry storedApply(const QString &run, const QString &root, const Record &record,
                         const std::optional<RunOrigin> &origin)
{
    HistoryEntry apply{run, root, storedAs(storedResults, record[u"result"_s], RunResult::Unknown), origin};
    apply.allowed = storedTexts(record[u"allowed"_s]);
    for (const Record &change : record[u"changes"_s].list())
        apply.changes.append({{change[u"kind"_s].text(), change[u"name"_s].text()},
                              storedAs(storedVerbs, change[u"action"_s], Verb::Update),
                              storedTexts(change[u"keys"_s]),
                              change[u"from"_s].text(),
                              change[u"unfinished"_s].boolean()});
    return apply;
}

bool hasLifecycleOutcome(const Record &run, QLatin1StringView outcome)
{
    return std::ranges::any_of(run[u"apply"_s].map(),
                               [&](const auto &lifecycle) { return lifecycle.second.text() == outcome; });
}

QList<HistoryEntry> appliesOfRun(const Record &run)
{
    const HistoryEntry whole{run[u"run"_s].text(), {}, resultOf(run), storedOrigin(run)};
    QList<HistoryEntry> applies;
    for (const auto &[root, apply] : run[u"roots"_s].map())
        applies.append(storedApply(whole.run, root, apply, whole.origin));
    const bool isApply = whole.origin || run[u"step_failed"_s].boolean() ||
                         hasLifecycleOutcome(run, "executed"_L1) || hasLifecycleOutcome(run, "failed"_L1);
    if (isApply && !std::ranges::contains(applies, whole.result, &HistoryEntry::result))
        applies.append(whole);
    return applies;
}

} // namespace

// A run's ID begins with its local time.
QDateTime HistoryEntry::time() const
{
    constexpr qsizetype dateLength = 10;
    constexpr qsizetype timeLength = 8;
    return QDateTime::fromString(origin ? origin->at
                                        : run.left(dateLength).replace(u'_', u'-') + u'T' +
                                              run.mid(dateLength + 1, timeLength).replace(u'_', u':'),
                                 Qt::ISODate);
}

bool HistoryEntry::concerns(const model::ItemRef &item) const
{
    return std::ranges::any_of(changes, [&](const AppliedChange &change) { return change.concerns(item); });
}

RunResult resultOf(const Record &run)
{
    using enum RunResult;
    if (run.has(u"result"_s))
        return storedAs(storedResults, run[u"result"_s], Unknown);
    if (!run[u"ok"_s].boolean())
        return run[u"step_failed"_s].boolean() ? Failed : Unsuccessful;
    return hasLifecycleOutcome(run, "executed"_L1) ? Applied : Succeeded;
}

QList<HistoryEntry> applyHistory(const meta::MetaState &meta)
{
    QMap<QString, QList<HistoryEntry>> byRun;
    for (const Record &run : meta.runs[u"runs"_s].list())
        byRun.insert(run[u"run"_s].text(), appliesOfRun(run));
    const QStringList journal = byRun.keys();
    const meta::AppliedRoots roots = meta::appliedRoots(meta);
    for (const auto &[root, applied] : roots.asKeyValueRange()) {
        const Record &shared = applied.raw[u"history"_s];
        for (const auto &[run, apply] : shared.map()) {
            if (!journal.contains(run))
                byRun[run].append(storedApply(run, root, apply, storedOrigin(apply)));
        }
        if (!applied.run.isEmpty() && !shared.has(applied.run) && !journal.contains(applied.run))
            byRun[applied.run].append({applied.run, root});
    }
    QList<std::pair<QDateTime, QList<HistoryEntry>>> runs;
    for (QList<HistoryEntry> &applies : byRun) {
        std::ranges::stable_sort(applies, std::ranges::greater(), &HistoryEntry::result);
        if (!applies.isEmpty())
            runs.emplace_back(applies.first().time(), applies);
    }
    std::ranges::stable_sort(runs, [](const auto &a, const auto &b) { return a.first < b.first; });
    QList<HistoryEntry> history;
    for (const auto &[time, applies] : runs | std::views::reverse)
        history += applies;
    return history;
}

void describeRun(Record &run, RunResult result, const std::optional<RunOrigin> &origin,
                 const QList<HistoryEntry> &applies)
{
    run.set(u"result"_s, QString(storedResults.at(std::size_t(result))));
    if (origin)
        storeOrigin(run, *origin);
    Record roots;
    for (const HistoryEntry &apply : applies)
        roots.set(apply.root, recordOfApply(apply));
    if (!roots.isNull())
        run.set(u"roots"_s, roots);
}

QByteArray withApply(const meta::MetaState &meta, const HistoryEntry &apply)
{
    // Every write of the state carries them.
    constexpr std::size_t keptApplies = 30;
    meta::AppliedRoots roots = meta::appliedRoots(meta);
    Record &entry = roots[apply.root].raw;
    Record::Map history = entry[u"history"_s].map();
    history.erase(apply.run);
    while (history.size() >= keptApplies)
        history.erase(std::ranges::min_element(
            history, {}, [](const Record::Map::value_type &one) { return one.second[u"at"_s].text(); }));
    Record &stored = history[apply.run] = recordOfApply(apply);
    if (apply.origin)
        storeOrigin(stored, *apply.origin);
    entry.set(u"history"_s, history);
    return meta::encodeApplied(roots, meta.files.value(meta::file::applied));
}

} // namespace csis::pending
