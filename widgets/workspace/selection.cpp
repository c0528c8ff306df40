// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/selection.h"

#include "core/config/projectedit.h"
#include "core/config/singlefileloader.h"
#include "core/model/registry.h"
#include "core/yaml/lineshape.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/workspace/workspace.h"

#include <QScopedValueRollback>
#include <QTextBlock>

namespace csis::shell {
namespace {

// An implied home has no entry, so its instance is shown.
Location entryOf(const config::Configuration &project, const model::ItemRef &item)
{
    for (const model::Instance &instance : project.instances) {
        const model::Storage *home =
            instance.home == item.name ? config::impliedHomeOf(project, instance.ref()) : nullptr;
        if (home && home->ref() == item)
            return project.locate(instance.ref());
    }
    return project.locate(item);
}

// Whether the nearest top-level key is one of the project's settings, rather than a list of items.
bool isAmongSettings(const QString &file, QTextBlock line)
{
    const schema::Kind *document = model::documentKindOf(file);
    for (; document && line.isValid(); line = line.previous()) {
        const QString text = line.text();
        const schema::Field *field =
            text.startsWith(u' ') ? nullptr : document->field(yaml::shapeOf(text).key);
        if (field)
            return field->type != schema::FieldType::ObjectList;
    }
    return true;
}

// The last entry that starts before the cursor. Null if there is none.
const yaml::Entry *entryAtCursor(const yaml::Node &mapping, int line, int column)
{
    const yaml::Entry *found = nullptr;
    int previousLine = -1;
    for (const yaml::Entry &entry : mapping.entries()) {
        const Position &at = entry.key.range().begin;
        // The indentation belongs to the first key of a line.
        const int start = std::exchange(previousLine, at.line) == at.line ? at.column : 0;
        if (std::pair(at.line, start) <= std::pair(line, column))
            found = &entry;
    }
    return found;
}

Selection::Setting settingAtCursor(const QString &file, const yaml::Node &root, int line, int column)
{
    const schema::Kind *document = model::documentKindOf(file);
    const yaml::Entry *entry = entryAtCursor(root, line, column);
    const schema::Field *field = document && entry ? document->field(entry->key.text()) : nullptr;
    if (!field || field->type == schema::FieldType::ObjectList)
        return {};
    QString key = field->name;
    if (const yaml::Entry *inner = key == "config"_L1 ? entryAtCursor(entry->value, line, column) : nullptr) {
        key += u'.' + inner->key.text();
        entry = inner;
    }
    return {key, {file, {entry->key.range().begin, entry->value.range().end}}};
}

} // namespace

Selection::Selection(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    connect(workspace->tabs(), &EditorTabs::caretMoved, this, &Selection::followCursor);
    connect(workspace->tabs(), &EditorTabs::currentFileChanged, this, &Selection::followCursor);
    connect(workspace, &Workspace::verdictChanged, this, &Selection::update);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_item = {};
        m_setting = {};
        m_isChosen = false;
    });
}

void Selection::select(const model::ItemRef &item)
{
    m_workspace->commitEdits(); // what is being typed belongs to the previous item
    m_item = item;
    m_key.clear();
    m_setting = {};
    m_isChosen = true;
    m_workspace->whenValidated([this, item] {
        if (const auto project = m_workspace->configuration(); project && m_isChosen && m_item == item)
            keepDuring([&] {
                m_workspace->tabs()->jump(m_workspace->shown().toText.map(entryOf(*project, item)), false);
            });
        m_file = m_workspace->tabs()->currentFile();
        Q_EMIT changed();
    });
}

void Selection::keepDuring(const std::function<void()> &work)
{
    const QScopedValueRollback ignoring(m_ignoresCursor, true);
    m_isChosen = !m_item.name.isEmpty();
    work();
}

void Selection::followCursor()
{
    if (m_ignoresCursor)
        return;
    m_isChosen = false;
    update();
}

void Selection::update()
{
    const EditorTabs *tabs = m_workspace->tabs();
    const auto project = m_workspace->configuration();
    // Lines are known only for a text that has been validated.
    if (!project || !m_workspace->isCurrent() || tabs->isUntold() || (m_isChosen && project->item(m_item)))
        return;
    const editor::YamlEditor *editor = tabs->currentView() ? tabs->currentView()->editor() : nullptr;
    const QString file = tabs->currentFile();
    const ShownProject &shown = m_workspace->shown();
    const int line = editor ? shown.fromText.line(file, editor->caretLine()) : 0;
    const model::Item *item = editor ? project->itemAt(file, line) : nullptr;
    m_isChosen = false;
    // A half-typed name hides its item for a moment.
    const bool canStay =
        std::exchange(m_file, file) == file && editor && (project->item(m_item) || !shown.loads);
    if (canStay && (!item || item->name.isEmpty()) && !isAmongSettings(file, editor->textCursor().block())) {
        Q_EMIT changed();
        return;
    }
    m_item = item ? item->ref() : model::ItemRef();
    m_key.clear();
    m_setting = {};
    const auto &documents = m_workspace->verdict()->loaded.documents;
    if (item) {
        const yaml::Node root = documents.value(item->file).root;
        const yaml::Node written = yaml::at(root, config::entryPath(root, m_item));
        if (const yaml::Entry *entry = entryAtCursor(written, line, editor->caretColumn()))
            m_key = entry->key.text();
    } else if (editor && isAmongSettings(file, editor->textCursor().block())) {
        m_setting = settingAtCursor(file, documents.value(file).root, line, editor->caretColumn());
    }
    Q_EMIT changed();
}

} // namespace csis::shell

#include "moc_selection.cpp"
