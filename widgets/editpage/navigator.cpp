// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/navigator.h"

#include "core/rules/decidedvalues.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/look/icons.h"
#include "widgets/operations/itemedits.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/editortabs.h"
#include "widgets/workspace/elsewhere.h"

#include <QHash>
#include <QKeySequence>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace csis::shell {

Navigator::Navigator(Workspace *workspace, ReferencesView *references)
    : QObject(workspace), m_workspace(workspace), m_references(references)
{
    workspace->tabs()->setAssist(&m_assist);
    connect(workspace, &Workspace::projectChanged, this, [this] { m_assist.setTree(nullptr); });
    connect(workspace, &Workspace::verdictChanged, this, [this] {
        m_assist.setTree({m_workspace->verdict(), &m_workspace->verdict()->loaded});
        m_assist.setLineMap(m_workspace->shown().fromText);
        m_assist.setMachineTypes(m_workspace->views()->machineTypes);
    });
    connect(workspace->tabs(), &EditorTabs::definitionAsked, this, &Navigator::definition);
    connect(workspace->tabs(), &EditorTabs::referencesAsked, this, &Navigator::referencesAt);
    connect(references, &ReferencesView::jump, workspace, &Workspace::showSource);
    connect(m_workspace->tabs(), &EditorTabs::visitsChanged, this, [this](bool back, bool forward) {
        m_workspace->action(u"go.back"_s)->setEnabled(back);
        m_workspace->action(u"go.forward"_s)->setEnabled(forward);
    });
    Actions *actions = workspace->actions();
    actions->add(u"go.next-problem"_s, u"chevron-down"_s, tr("&Next problem"), {QKeySequence(Qt::Key_F8)},
                 [this] { nextProblem(true); });
    actions->add(u"go.previous-problem"_s, u"chevron-up"_s, tr("&Previous problem"),
                 {QKeySequence(Qt::SHIFT | Qt::Key_F8)}, [this] { nextProblem(false); });
    actions->add(u"go.definition"_s, {}, tr("&Definition"), {QKeySequence(Qt::Key_F12)}, [this] {
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            definition(m_workspace->tabs()->currentFile(), shown->editor()->caretLine(),
                       shown->editor()->caretColumn());
    });
    actions->add(u"go.back"_s, u"chevron-left"_s, tr("&Back"), {QKeySequence(Qt::ALT | Qt::Key_Left)},
                 [this] {
                     Q_EMIT m_workspace->editorNeeded();
                     m_workspace->tabs()->goBack();
                 });
    actions->add(u"go.forward"_s, u"chevron-right"_s, tr("&Forward"), {QKeySequence(Qt::ALT | Qt::Key_Right)},
                 [this] {
                     Q_EMIT m_workspace->editorNeeded();
                     m_workspace->tabs()->goForward();
                 });
}

std::optional<Mention> Navigator::mentionAt(const QString &file, int line, int column) const
{
    const yaml::Node root = yaml::read({file, m_workspace->tabs()->document(file)->bytes()}).root;
    return config::mentionAt(m_workspace->verdict()->loaded, file, root, line, column);
}

Location Navigator::sourceOfValue(const QString &file, int line) const
{
    const rules::Verdict &verdict = *m_workspace->verdict();
    const Location shown = m_workspace->shown().fromText.map({file, {{line}, {line}}});
    for (const rules::DecidedValue &value : rules::decidedValues(verdict.loaded, verdict.meta, shown)) {
        if (!value.source.file.isEmpty())
            return value.source;
    }
    return {};
}

void Navigator::definition(const QString &file, int line, int column)
{
    if (!m_workspace->verdict() || !m_workspace->verdict()->loaded.configuration)
        return;
    const std::optional<Mention> mention = mentionAt(file, line, column);
    Location where =
        mention ? config::declarationOf(m_workspace->verdict()->loaded, mention->to) : Location();
    // A click on a hint puts the cursor at the end of the line.
    const bool isAtHint =
        column >= m_workspace->tabs()->document(file)->text().section(u'\n', line, line).size();
    if (const Location source = sourceOfValue(file, line);
        !source.file.isEmpty() && (isAtHint || where.file.isEmpty()))
        where = source;
    if (where.file.isEmpty())
        m_workspace->showStatus(tr("No definition here"));
    else
        m_workspace->showSource(where);
}

void Navigator::referencesAt(const QString &file, int line, int column)
{
    if (!m_workspace->verdict() || !m_workspace->verdict()->loaded.configuration)
        return;
    // Prefer the item that the cursor refers to over the one that contains it.
    if (const std::optional<Mention> mention = mentionAt(file, line, column);
        mention && !config::declarationOf(m_workspace->verdict()->loaded, mention->to).file.isEmpty())
        return showMentions(mention->to);
    if (const model::Item *item = m_workspace->verdict()->loaded.configuration->itemAt(
            file, m_workspace->shown().fromText.line(file, line)))
        showMentions(item->ref());
    else
        m_workspace->showStatus(tr("No item here"));
}

void Navigator::showMentions(const model::ItemRef &item)
{
    if (!m_workspace->verdict() || !m_workspace->verdict()->loaded.configuration)
        return;

    struct Found
    {
        QList<FoundPlace> places;
        int mentions = 0;
    };

    // This searches every file, so it runs off the UI thread.
    const auto look = [verdict = m_workspace->verdict(), item] {
        Found found;
        QHash<QString, QStringList> lines;
        const auto lineOf = [&](const Location &where) {
            auto it = lines.find(where.file);
            if (it == lines.end())
                it = lines.insert(where.file,
                                  QString::fromUtf8(verdict->tree.files.value(where.file)).split(u'\n'));
            return it->value(where.range.begin.line);
        };
        const QList<Mention> mentions = mentionsOf(verdict->loaded, item);
        found.mentions = int(mentions.size());
        for (const Mention &mention : mentions)
            found.places.append({mention.where, lineOf(mention.where),
                                 mention.byTemplate ? tr("%1, by a template").arg(mentionText(mention))
                                                    : mentionText(mention)});
        const Location declared = config::declarationOf(verdict->loaded, item);
        if (!declared.file.isEmpty()) {
            const auto before = std::ranges::find_if(
                found.places, [&](const FoundPlace &place) { return place.where.file >= declared.file; });
            found.places.insert(before, {{declared.file, {declared.range.begin, declared.range.begin}},
                                         lineOf(declared),
                                         tr("declared here")});
        }
        return found;
    };
    workElsewhere(this, look,
                  [this, item, root = m_workspace->root()](const std::shared_ptr<const Found> &found) {
                      if (root != m_workspace->root())
                          return;
                      m_references->show(tr("%1 %2").arg(kindWord(item.kind), item.name), found->mentions,
                                         found->places);
                      Q_EMIT referencesFound();
                  });
}

void Navigator::nextProblem(bool forward)
{
    if (!m_workspace->verdict())
        return;
    // Search the whole project, starting at the cursor.
    QList<Location> places;
    for (const Diagnostic &finding : m_workspace->latest()->allProblems()) {
        if (!finding.where.file.isEmpty())
            places.append(finding.where);
    }
    if (places.isEmpty())
        return;
    const QString file = m_workspace->tabs()->currentFile();
    const editor::EditorView *shown = m_workspace->tabs()->currentView();
    const auto before = [](const Location &a, const Location &b) {
        return std::tuple(a.file, a.range.begin.line, a.range.begin.column) <
               std::tuple(b.file, b.range.begin.line, b.range.begin.column);
    };
    Location here{file, {}};
    if (shown)
        here.range.begin = {shown->editor()->caretLine(), shown->editor()->caretColumn(), 0};
    Location next = forward ? places.first() : places.last();
    if (forward) {
        const auto it =
            std::ranges::find_if(places, [&](const Location &place) { return before(here, place); });
        if (it != places.cend())
            next = *it;
    } else {
        for (const Location &place : std::as_const(places)) {
            if (before(place, here))
                next = place;
        }
    }
    m_workspace->jump(next);
}

QList<PaletteEntry> Navigator::destinations()
{
    QList<PaletteEntry> entries;
    if (m_workspace->verdict() && m_workspace->verdict()->loaded.configuration) {
        const config::Configuration &tree = *m_workspace->verdict()->loaded.configuration;
        const auto add = [&](const model::Item &item) {
            const Location where = tree.locate(item.ref());
            entries.append({item.kind + u':' + item.name, item.displayName,
                            u"%1:%2"_s.arg(where.file).arg(where.range.begin.line + 1),
                            look::icon(look::kindIcon(item.kind)),
                            [this, where] { m_workspace->showSource(where); }});
        };
        for (const auto &item : tree.storages)
            add(item);
        for (const auto &item : tree.instances)
            add(item);
        for (const auto &item : tree.images)
            add(item);
        for (const auto &item : tree.groups)
            add(item);
        for (const auto &item : tree.users)
            add(item);
        for (const QList<config::BuilderPtr> &builders : tree.builders) {
            for (const config::BuilderPtr &builder : builders)
                add(*builder);
        }
    }
    for (const QString &file : std::as_const(m_workspace->files()))
        entries.append({file, file.section(u'/', -1), file, look::icon(u"file"_s),
                        [this, file] { m_workspace->jump({file, {}}); }});
    return entries;
}

} // namespace csis::shell

#include "moc_navigator.cpp"
