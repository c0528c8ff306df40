// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/shownproject.h"

#include "core/config/singlefileloader.h"
#include "core/config/syntaxerrors.h"
#include "core/lifecycle/moves.h"
#include "core/model/singlefile.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

// Valid YAML can hide entries too, such as a half-typed key that takes over the rest of a list.
bool losesUntouchedItem(const config::Configuration &before, const config::Configuration &now,
                        const LineMap &edits)
{
    const auto isLost = [&](const model::Item &item) {
        const SourceRange &range = item.node.range();
        const model::Storage *home = config::impliedHomeOf(before, item.ref());
        return item.file != model::impliedFile &&
               (!now.item(item.ref()) || (home && !now.item(home->ref()))) &&
               !edits.isEdited(item.file, range.begin.line, range.end.line);
    };
    const auto losesOneOf = [&](const auto &...lists) { return (std::ranges::any_of(lists, isLost) || ...); };
    return before.overlays == now.overlays &&
           losesOneOf(before.instances, before.storages, before.users, before.images, before.groups);
}

bool isAboutAKeyName(const Diagnostic &problem)
{
    return problem.severity == Severity::Error &&
           (problem.id == "schema.unknown-key"_L1 || problem.id == "items.no-name"_L1);
}

// Whether a line that could be read now has an unknown key, so that its value is lost. A new line with such a
// key takes nothing away.
bool misspellsKey(const rules::Verdict &earlier, const rules::Verdict &latest, const LineMap &edits)
{
    const LineMap back = edits.reversed();
    return std::ranges::any_of(latest.loaded.diagnostics, [&](const Diagnostic &problem) {
        const QString &file = problem.where.file;
        const int line = problem.where.range.begin.line;
        if (!isAboutAKeyName(problem) || !back.isEdited(file, line, line))
            return false;
        const int was = back.line(file, line);
        const auto wasThere = [&](const Diagnostic &old) {
            return isAboutAKeyName(old) && old.where.file == file && old.where.range.begin.line == was;
        };
        return edits.isEdited(file, was, was) &&
               earlier.tree.files.value(file).split('\n').value(was).contains(':') &&
               std::ranges::none_of(earlier.loaded.diagnostics, wasThere);
    });
}

bool hasSameRecords(const rules::Verdict &one, const rules::Verdict &other)
{
    return one.onDisk == other.onDisk || (one.onDisk && other.onDisk && *one.onDisk == *other.onDisk);
}

pending::PendingChanges earlierChanges(const rules::Verdict &earlier, const rules::Verdict &latest)
{
    if (hasSameRecords(earlier, latest))
        return earlier.pending;
    const config::Configuration &project = *earlier.loaded.configuration;
    return earlier.loaded.loads
               ? pending::pendingChanges(project, lifecycle::withDeclaredMoves(project, latest.meta))
               : pending::PendingChanges();
}

} // namespace

LineMap::LineMap(const rules::Verdict &from, const rules::Verdict &to)
{
    const auto linesOf = [](const QByteArray &bytes) { return QString::fromUtf8(bytes).split(u'\n'); };
    for (const auto &[file, document] : from.loaded.documents.asKeyValueRange()) {
        const QByteArray before = from.tree.files.value(file);
        if (const QByteArray now = to.tree.files.value(file); now != before)
            m_hunks.insert(file, diffLines(linesOf(before), linesOf(now)));
    }
}

LineMap LineMap::reversed() const
{
    LineMap other = *this;
    for (QList<Hunk> &hunks : other.m_hunks) {
        for (Hunk &hunk : hunks)
            hunk = {hunk.newBegin, hunk.newEnd, hunk.oldBegin, hunk.oldEnd};
    }
    return other;
}

bool LineMap::isEdited(const QString &file, int first, int last) const
{
    return std::ranges::any_of(
        m_hunks.value(file), [&](const Hunk &hunk) { return hunk.oldBegin <= last && first < hunk.oldEnd; });
}

int LineMap::line(const QString &file, int line) const
{
    int shift = 0;
    for (const QList<Hunk> hunks = m_hunks.value(file); const Hunk &hunk : hunks) {
        if (line < hunk.oldBegin)
            break;
        if (line < hunk.oldEnd)
            return std::max(0, std::min(line + shift, hunk.newEnd - 1));
        shift = hunk.newEnd - hunk.oldEnd;
    }
    return line + shift;
}

Location LineMap::map(Location where) const
{
    for (Position *position : {&where.range.begin, &where.range.end})
        position->line = line(where.file, position->line);
    return where;
}

ShownProject shownProject(const rules::Verdict &latest, const ShownProject &before)
{
    const auto verdict = std::make_shared<rules::Verdict>(latest);
    ShownProject shown{verdict};
    shown.parses =
        latest.loaded.configuration && std::ranges::none_of(latest.loaded.diagnostics, config::losesText);
    shown.loads =
        shown.parses && std::ranges::none_of(latest.loaded.diagnostics, [](const Diagnostic &problem) {
            return problem.severity == Severity::Error && problem.id != "secrets.no-identity"_L1;
        });
    if (shown.loads || !(before.parses || before.isRetained))
        return shown;

    const rules::Verdict &earlier = *before.verdict;
    const LineMap edits(earlier, latest);
    verdict->pending = earlierChanges(earlier, latest);
    shown.parses = shown.parses && !misspellsKey(earlier, latest, edits);
    shown.isRetained = !shown.parses ||
                       losesUntouchedItem(*earlier.loaded.configuration, *latest.loaded.configuration, edits);
    if (shown.isRetained) {
        shown.toText = edits;
        shown.fromText = edits.reversed();
        verdict->loaded = earlier.loaded;
        verdict->tree = earlier.tree;
        for (Diagnostic &problem : verdict->diagnostics) {
            problem.where = shown.fromText.map(problem.where);
            problem.fixes.clear();
        }
        return shown;
    }
    verdict->pending.items.removeIf([&](const pending::Pending &item) {
        return item.location.file.isEmpty() == (latest.loaded.configuration->item(item.ref()) != nullptr);
    });
    for (pending::Pending &item : verdict->pending.items) {
        const Location entry = std::exchange(item.location, latest.loaded.configuration->locate(item.ref()));
        for (SettingChange &change : item.settings)
            change.location = change.location == entry ? item.location : edits.map(change.location);
    }
    return shown;
}

} // namespace csis::shell
