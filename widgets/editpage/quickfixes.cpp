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

/// The action that runs the command which a problem's message names. Empty if there is none.
QString actionFor(const Diagnostic &problem, const config::Configuration *project)
{
    static const QHash<QString, QString> actions{{u"modules.outdated"_s, u"command.upgrade-modules"_s},
                                                 {u"account.not-ready"_s, u"tools.bootstrap"_s},
                                                 {u"account.role-parameters"_s, u"tools.bootstrap"_s},
                                                 {u"account.unavailable"_s, u"command.sign-in"_s},
                                                 {u"state.report"_s, u"state.drift"_s}};
    if (project && project->defaultsVersion == 1 &&
        (problem.id == "user.admin"_L1 || problem.id == "instance.gpu-driver"_L1))
        return u"command.upgrade-defaults"_s;
    if (project && (problem.id == "image.no-source"_L1 || problem.id == "image.bake"_L1))
        return project->settings.config.bakeImages ? u"run.bake"_s : u"command.image-register"_s;
    return actions.value(problem.id);
}

// A fix that looks at the whole project, for a free name or for references, must not see only a part of it.
bool isFullyRead(const rules::VerdictPtr &verdict)
{
    return verdict && std::ranges::none_of(verdict->loaded.diagnostics, config::losesText);
}

} // namespace

QuickFixes::QuickFixes(Workspace *workspace, ResourceOperations *operations)
    : QObject(workspace), m_workspace(workspace), m_operations(operations)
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
    return source;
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
    QString title;
    if (item && problem.id == "launch.immutable"_L1) {
        title = tr("Replace instance %1…").arg(item->name);
        m_offered.insert(title, [this, ref = item->ref()] { m_operations->start(Operation::Replace, ref); });
    } else if (problem.id == "state.moved"_L1) {
        const QString root = problem.arguments.value(u"root"_s);
        title = tr("Migrate the state of %1…").arg(root);
        m_offered.insert(title, [this, root] { Q_EMIT m_workspace->migrationAsked(root); });
    } else if (const QString id = actionFor(problem, project.get()); !id.isEmpty()) {
        QAction *action = m_workspace->action(id);
        title = action->text().remove(u'&');
        m_offered.insert(title, [action] { action->trigger(); });
    } else {
        return {};
    }
    return {Fix{title, {}}};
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
