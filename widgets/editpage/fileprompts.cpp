// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/fileprompts.h"

#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editpage/mergedialog.h"
#include "widgets/look/messagebar.h"
#include "widgets/workspace/editortabs.h"

#include <QAction>
#include <QTime>

using namespace Qt::StringLiterals;

namespace csis::shell {

FilePrompts::FilePrompts(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    connect(m_workspace->tabs(), &EditorTabs::closeAsked, this, [this](const QString &file) {
        editor::EditorView *shown = m_workspace->tabs()->view(file);
        auto *save = new QAction(tr("Save"), shown);
        const auto close = [tabs = m_workspace->tabs(), shown] {
            if (tabs->indexOf(shown) >= 0)
                Q_EMIT tabs->tabCloseRequested(tabs->indexOf(shown));
        };
        connect(save, &QAction::triggered, this, [this, file, shown, close] {
            connect(shown->messageBar(), &look::MessageBar::dismissed, shown, close,
                    Qt::SingleShotConnection);
            Q_EMIT m_workspace->saveAsked(file, false);
        });
        auto *discard = new QAction(tr("Discard"), shown);
        connect(discard, &QAction::triggered, this, [this, file, close] {
            Q_EMIT m_workspace->reloadAsked(file);
            close();
        });
        shown->messageBar()->showMessage(look::MessageBar::Kind::Warning,
                                         tr("This file is not saved. Save it before closing?"),
                                         {save, discard});
    });
    connect(m_workspace->tabs(), &EditorTabs::leftBehind, this, [this](const QStringList &files) {
        m_workspace->showMessage(look::MessageBar::Kind::Warning,
                                 tr("This edit spans several files. Undo your later changes in %1 first.")
                                     .arg(files.join(u", "_s)));
    });
}

void FilePrompts::recoveryConflict(const QString &file, const QByteArray &base)
{
    m_workspace->tabs()->document(file)->setBase(base);
    diskBar(file, m_workspace->diskBytes(file),
            tr("The restored text conflicts with later changes to %1 on disk.").arg(file));
}

void FilePrompts::fileSaved(const QString &file, const QByteArray &bytes)
{
    m_workspace->tabs()->fileSaved(file, bytes);
    m_workspace->message(Topic::Folder)->dismiss();
    if (const editor::EditorView *shown = m_workspace->tabs()->view(file))
        shown->messageBar()->dismiss();
    m_workspace->log()->note(tr("%1 saved %2").arg(QTime::currentTime().toString(u"HH:mm:ss"_s), file));
}

void FilePrompts::fileNotSaved(const QString &file, const QString &message)
{
    editor::EditorView *shown = m_workspace->tabs()->openFile(file);
    Q_EMIT m_workspace->editorNeeded();
    auto *again = new QAction(tr("Try again"), shown);
    connect(again, &QAction::triggered, this, [this, file] { Q_EMIT m_workspace->saveAsked(file, false); });
    shown->messageBar()->showMessage(look::MessageBar::Kind::Error, message, {again});
    m_workspace->log()->note(u"%1 %2"_s.arg(QTime::currentTime().toString(u"HH:mm:ss"_s), message));
}

void FilePrompts::fileChangedOnDisk(const QString &file)
{
    diskBar(file, m_workspace->diskBytes(file),
            tr("%1 changed on disk while you have unsaved edits.").arg(file));
}

void FilePrompts::fileConflict(const QString &file, const QByteArray &onDisk)
{
    Q_EMIT m_workspace->editorNeeded();
    diskBar(file, onDisk, tr("Not saved: %1 was changed on disk by someone else.").arg(file));
}

void FilePrompts::diskBar(const QString &file, const QByteArray &onDisk, const QString &text)
{
    editor::EditorView *shown = m_workspace->tabs()->openFile(file);
    auto *reload = new QAction(tr("Reload"), shown);
    reload->setObjectName(u"reload"_s);
    reload->setToolTip(tr("Load the file from disk. You can undo this."));
    connect(reload, &QAction::triggered, this, [this, file, shown] {
        shown->messageBar()->dismiss();
        Q_EMIT m_workspace->reloadAsked(file);
    });
    auto *compare = new QAction(tr("Compare"), shown);
    compare->setObjectName(u"compare"_s);
    compare->setEnabled(EditorTabs::readOnlyReason(onDisk).isEmpty());
    connect(compare, &QAction::triggered, this, [this, file, onDisk] { compareWithDisk(file, onDisk); });
    auto *keep = new QAction(tr("Overwrite"), shown);
    keep->setObjectName(u"keep"_s);
    keep->setToolTip(tr("Replace the file on disk with your version"));
    connect(keep, &QAction::triggered, this, [this, file, shown] {
        shown->messageBar()->dismiss();
        m_workspace->tabs()->flush();
        Q_EMIT m_workspace->saveAsked(file, true);
    });
    shown->messageBar()->showMessage(look::MessageBar::Kind::Warning, text, {reload, compare, keep});
}

void FilePrompts::compareWithDisk(const QString &file, const QByteArray &onDisk)
{
    m_workspace->tabs()->flush();
    const editor::EditorDocument *document = m_workspace->tabs()->document(file);
    const int revision = document->revision();
    for (MergeDialog *older : m_workspace->window()->findChildren<MergeDialog *>()) { // one window per file
        if (older->file() == file)
            delete older;
    }
    auto *window = new MergeDialog(file, document->baseBytes(), document->text().toUtf8(), onDisk,
                                   m_workspace->window());
    m_workspace->closeWithProject(window);
    connect(window, &MergeDialog::taken, this, [this, file, onDisk, revision](const QString &text) {
        editor::EditorDocument *now = m_workspace->tabs()->document(file);
        if (now->revision() != revision) {
            m_workspace->showMessage(look::MessageBar::Kind::Warning,
                                     tr("%1 has changed since it was compared; compare again.").arg(file));
            return;
        }
        now->take(text, tr("merge with the disk"));
        // The text now includes the changes on disk, so saving it is no longer a conflict.
        now->setDiskBytes(onDisk);
        now->setBase(onDisk);
        if (editor::EditorView *shown = m_workspace->tabs()->view(file))
            shown->messageBar()->dismiss();
        Q_EMIT m_workspace->diskAccepted(file, onDisk);
        m_workspace->tabs()->flush();
    });
    window->show();
}

void FilePrompts::folderMissing()
{
    auto *locate = new QAction(tr("Locate…"), m_workspace->project());
    connect(locate, &QAction::triggered, this, &FilePrompts::locateAsked);
    m_workspace->message(Topic::Folder)
        ->showMessage(
            look::MessageBar::Kind::Error,
            tr("The folder %1 was moved or deleted, so nothing can be saved. Your edits are still here.")
                .arg(m_workspace->root()),
            {locate}, false);
}

void FilePrompts::offerRecovered(const QStringList &files)
{
    auto *restore = new QAction(tr("Restore"), this);
    restore->setObjectName(u"restore"_s);
    auto *discard = new QAction(tr("Discard"), this);
    connect(restore, &QAction::triggered, this, [this, files] {
        m_workspace->message(Topic::Recovery)->dismiss();
        Q_EMIT recoverAsked(true);
        for (const QString &file : files)
            m_workspace->tabs()->openFile(file);
    });
    connect(discard, &QAction::triggered, this, [this] {
        m_workspace->message(Topic::Recovery)->dismiss();
        Q_EMIT recoverAsked(false);
    });
    m_workspace->message(Topic::Recovery)
        ->showMessage(look::MessageBar::Kind::Warning,
                      tr("The last session ended without saving: %1.").arg(files.join(u", "_s)),
                      {restore, discard}, false);
}

} // namespace csis::shell

#include "moc_fileprompts.cpp"
