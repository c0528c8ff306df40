// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/deletedfiles.h"

#include "core/lifecycle/removals.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editorview.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace csis::shell {

DeletedFiles::DeletedFiles(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    connect(workspace, &Workspace::verdictChanged, this, &DeletedFiles::compare);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_previous.reset();
        m_files.clear();
        m_reported.clear();
    });
}

void DeletedFiles::compare()
{
    const rules::VerdictPtr now = m_workspace->latest();
    if (!m_workspace->isCurrent())
        return;
    const rules::VerdictPtr before = std::exchange(m_previous, now);
    for (const QString &file : std::exchange(m_files, m_workspace->files())) {
        if (!now->tree.files.contains(file) && before->tree.files.contains(file))
            report(file, *before);
    }
    m_reported.removeIf([&](const QString &file) {
        const editor::EditorView *view = m_workspace->tabs()->view(file);
        if (view && now->tree.files.contains(file))
            view->messageBar()->dismiss();
        return now->tree.files.contains(file);
    });
    if (m_reported.isEmpty())
        m_workspace->message(Topic::DeletedFile)->dismiss();
}

void DeletedFiles::report(const QString &file, const rules::Verdict &before)
{
    EditorTabs *tabs = m_workspace->tabs();
    const auto project = m_workspace->latest()->loaded.configuration;
    const auto close = [tabs](const QString &name) {
        if (tabs->view(name))
            Q_EMIT tabs->tabCloseRequested(tabs->indexOf(tabs->view(name)));
    };
    if (file == model::singleFile && project && m_workspace->verdict()->emitted) { // it became separate files
        close(model::impliedFile);
        close(file);
        return;
    }
    QStringList lost;
    for (const model::ItemRef &item : lifecycle::deployedItems(m_workspace->verdict()->meta)) {
        const model::Item *entry =
            before.loaded.configuration ? before.loaded.configuration->item(item) : nullptr;
        if (entry && entry->file == file && !(project && project->item(item)))
            lost.append(item.name);
    }
    if (lost.isEmpty() && !tabs->view(file))
        return;

    const QByteArray bytes = before.tree.files.value(file);
    auto *restore = new QAction(tr("Restore the file"), this);
    connect(restore, &QAction::triggered, this, [this, tabs, file, bytes] {
        Q_EMIT tabs->edited(file, bytes);
        Q_EMIT m_workspace->saveAsked(file, false);
        Q_EMIT m_workspace->rescanAsked();
    });
    const QString text = lost.isEmpty()
                             ? tr("%1 was deleted from the disk.").arg(file)
                             : tr("%1 was deleted from the disk. It declared these deployed items: %2.")
                                   .arg(file, lost.join(u", "_s));
    const editor::EditorView *view = tabs->view(file);
    m_reported.insert(file);
    if (view) {
        view->messageBar()->showMessage(look::MessageBar::Kind::Warning, text, {restore}, false);
    }
    if (!lost.isEmpty() && !(view && view->isVisible()))
        m_workspace->message(Topic::DeletedFile)
            ->showMessage(look::MessageBar::Kind::Warning, text, {restore});
}

} // namespace csis::shell

#include "moc_deletedfiles.cpp"
