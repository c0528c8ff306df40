// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/quickfixes.h"

#include "core/config/syntaxerrors.h"
#include "core/rules/fixes.h"
#include "widgets/look/messagebar.h"
#include "widgets/operations/guided.h"
#include "widgets/workspace/elsewhere.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

// Several problems can share a line, and a fix is known by its title. "Delete it" must say what it deletes.
QString titleOf(const Remedy &remedy, const QString &item)
{
    const bool isClear = item.isEmpty() || !remedy.task.isEmpty() || remedy.kind == Remedy::Kind::Bootstrap ||
                         remedy.title.split(u' ').contains(item);
    return isClear ? remedy.title : u"%1: %2"_s.arg(item, remedy.title);
}

// A fix that looks at the whole project, for a free name or for references, must not see only a part of it.
bool isFullyRead(const rules::VerdictPtr &verdict)
{
    return verdict && std::ranges::none_of(verdict->loaded.diagnostics, config::losesText);
}

} // namespace

QuickFixes::QuickFixes(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_verdict.reset();
        m_offered.clear();
    });
}

FixSource QuickFixes::source()
{
    FixSource source;
    source.make = [this](const QList<Diagnostic> &problems, const FixSource::ThenCures &then) {
        collect(problems, then);
    };
    source.alike = [this](const Diagnostic &problem) {
        return (isFullyRead(m_verdict) || (m_verdict && config::losesText(problem))) &&
                       operationsFor(problem).isEmpty()
                   ? int(std::ranges::count(m_verdict->diagnostics, problem.id, &Diagnostic::id))
                   : 0;
    };
    source.makeAll = [this](const Diagnostic &problem, const FixSource::Then &then) {
        if (!m_verdict)
            return;
        workElsewhere(
            this, [verdict = m_verdict, id = problem.id] { return rules::fixAllOf(*verdict, id).fix; },
            [this, then, verdict = m_verdict](const auto &fix) {
                if (verdict == m_verdict)
                    then(*fix);
                else
                    reportOutdated();
            });
    };
    source.advice = [this](int line) { return adviceAt(line); };
    return source;
}

QList<Fix> QuickFixes::adviceAt(int line)
{
    const rules::VerdictPtr verdict = m_workspace->validated();
    const model::Item *item =
        verdict && verdict->loaded.configuration
            ? verdict->loaded.configuration->itemAt(m_workspace->tabs()->currentFile(), line)
            : nullptr;
    QList<Fix> fixes;
    for (const overview::Attention &one : m_workspace->live()->summary()->attention) {
        if (!item || one.item != item->ref() || one.level != overview::Attention::Level::Advice)
            continue;
        fixes.append({one.buttons.first().title, {}});
        m_offered.insert(fixes.last().title, [this, one] { Q_EMIT m_workspace->adviceAccepted(one); });
    }
    return fixes;
}

void QuickFixes::collect(const QList<Diagnostic> &problems, const FixSource::ThenCures &then)
{
    if (!isFullyRead(m_verdict)) {
        FixSource().of(problems, then);
        return;
    }
    const auto find = [verdict = m_verdict, problems] {
        FixSource::Cures fixes;
        for (const Diagnostic &problem : problems)
            fixes.append(rules::fixesOf(*verdict, problem));
        return fixes;
    };
    workElsewhere(this, find, [this, then, problems, verdict = m_verdict](const auto &found) {
        if (verdict != m_verdict)
            return;
        FixSource::Cures fixes = *found;
        for (qsizetype i = 0; i < problems.size(); ++i)
            fixes[i] += operationsFor(problems[i]);
        then(fixes);
    });
}

QList<Fix> QuickFixes::operationsFor(const Diagnostic &problem)
{
    const auto &project = m_verdict->loaded.configuration;
    const model::Item *item =
        project ? project->itemAt(problem.where.file, problem.where.range.begin.line) : nullptr;
    QList<Fix> fixes;
    const auto offer = [&](const QString &title, const std::function<void()> &start) {
        m_offered.insert(title, start);
        fixes.append({title, {}});
    };
    if (problem.id == "state.moved"_L1) {
        const QString root = problem.arguments.value(u"root"_s);
        offer(project && project->isSingleFile ? tr("Migrate the state…")
                                               : tr("Migrate the state of %1…").arg(root),
              [this, root] { Q_EMIT m_workspace->migrationAsked(root); });
    }
    for (const Remedy &remedy : problem.advice.remedies)
        offer(titleOf(remedy, problem.arguments.value(u"name"_s, item ? item->name : QString())),
              [this, remedy] { Q_EMIT m_workspace->remedyAsked(remedy); });
    return fixes;
}

void QuickFixes::apply(const Fix &fix)
{
    if (fix.edits.isEmpty() && m_offered.contains(fix.title))
        m_offered.value(fix.title)();
    else if (!m_verdict || !m_workspace->applyEdits(fix.edits, fix.title, [this](const QString &file) {
                 return m_verdict->tree.files.value(file);
             }))
        reportOutdated();
}

void QuickFixes::reportOutdated()
{
    m_workspace->showMessage(
        look::MessageBar::Kind::Warning,
        tr("Nothing was edited: the file has changed since this fix was offered. Choose it again."));
}

} // namespace csis::shell

#include "moc_quickfixes.cpp"
