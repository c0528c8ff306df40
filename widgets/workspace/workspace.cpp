// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/workspace.h"

#include "core/config/impliedvalues.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"

#include <QTime>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {

bool isInView(const QWidget *widget)
{
    return widget->isVisible() &&
           (widget->isWindow() || widget->parentWidget()->rect().intersects(widget->geometry()));
}

Workspace::Workspace(QWidget *window)
    : QObject(window), m_window(window), m_actions(new Actions(window)), m_tabs(new EditorTabs(window)),
      m_refresher(new Refresher(isInView, this)), m_messages(new look::MessageBar(window)),
      m_log(new log::LogDocument(this))
{
    connect(m_tabs, &EditorTabs::edited, this, [this] { m_current = false; });
    connect(m_tabs, &EditorTabs::conversionAsked, this,
            [this] { action(u"command.write-defaults"_s)->trigger(); });
}

void Workspace::setProject(const QString &root, const QStringList &files)
{
    qDeleteAll(std::exchange(m_projectWindows, {}));
    m_tabs->closeAll();
    m_root = root;
    m_files = files;
    m_unsaved.clear();
    m_verdict.reset();
    m_views.reset();
    m_current = false;
    m_refresher->clear();
    m_live->clear();
    m_messages->dismiss();
    for (QAction *one : m_actions->all())
        one->setEnabled(!root.isEmpty() || one->property("always").toBool());
    Q_EMIT projectChanged();
}

void Workspace::closeWithProject(QWidget *window)
{
    m_projectWindows.removeAll(nullptr);
    m_projectWindows.append(window);
}

void Workspace::setTarget(run::Target target)
{
    if (std::exchange(m_target, target) == target)
        return;
    m_current = false;
    m_live->clear();
    Q_EMIT targetChanged();
}

QString Workspace::targetDirectory() const
{
    return m_target == run::Target::Sandbox ? u".csis/sandbox/"_s : QString();
}

void Workspace::setSources(const FileReader &bytes, const FileReader &disk)
{
    const auto withImplied = [bytes](const FileReader &read) -> FileReader {
        return [bytes, read](const QString &file) {
            return file == model::impliedFile ? config::impliedText(bytes(model::singleFile)) : read(file);
        };
    };
    m_bytes = withImplied(bytes);
    m_disk = withImplied(disk);
    m_tabs->setSource(m_bytes);
    m_tabs->setDiskSource(m_disk);
}

void Workspace::setModified(const QString &file, bool modified)
{
    m_unsaved.removeAll(file);
    if (modified)
        m_unsaved.append(file);
    m_tabs->setModified(file, modified);
    m_refresher->mark(u"unsaved"_s);
    Q_EMIT unsavedChanged();
}

void Workspace::fileReloaded(const QString &file)
{
    m_current = false;
    m_tabs->reload(file);
}

void Workspace::showMessage(look::MessageBar::Kind kind, const QString &text)
{
    m_messages->showMessage(kind, text);
    m_log->note(u"%1 %2"_s.arg(QTime::currentTime().toString(u"HH:mm:ss"_s), text));
}

void Workspace::jump(const Location &where)
{
    if (!m_files.contains(where.file) && bytes(where.file).isEmpty())
        return;
    Q_EMIT editorNeeded();
    m_tabs->jump(where);
}

void Workspace::showItem(const model::ItemRef &item)
{
    if (const auto project = configuration(); project && project->item(item))
        jump(project->locate(item));
    else
        showMessage(look::MessageBar::Kind::Info, tr("%1 is no longer declared.").arg(item.name));
}

void Workspace::commitEdits()
{
    Q_EMIT aboutToCommit();
    m_tabs->flush();
}

bool Workspace::applyEdits(const QList<FileEdit> &edits, const QString &undoText, const FileReader &madeFor)
{
    m_tabs->flush();
    if (std::ranges::contains(edits, model::impliedFile, &FileEdit::file))
        return false;
    // Edit positions are valid only in the text that they were computed from.
    const bool same = std::ranges::all_of(edits, [&](const FileEdit &edit) {
        return m_tabs->document(edit.file)->bytes() == madeFor(edit.file);
    });
    const QString inSight = m_tabs->currentFile();
    if (!same || !m_tabs->apply(edits, undoText))
        return false;
    if (!inSight.isEmpty() && std::ranges::contains(edits, inSight, &FileEdit::file))
        m_tabs->openFile(inSight); // stay in the file that was shown
    if (edits.size() > 1)
        showStatus(tr("Edited %n file(s). One Undo reverts them all.", nullptr, int(edits.size())));
    return true;
}

rules::VerdictPtr Workspace::validated()
{
    // Positions from an older validation would edit the wrong text.
    m_tabs->flush();
    return m_verdict && m_current && m_verdict->loaded.configuration ? m_verdict : nullptr;
}

bool Workspace::requireValidated()
{
    if (validated())
        return true;
    showMessage(look::MessageBar::Kind::Info, tr("The text is still being validated; try again."));
    return false;
}

void Workspace::setVerdict(const rules::VerdictPtr &verdict, bool current, const ViewsPtr &views)
{
    m_verdict = verdict;
    m_views = views ? views : viewsOf(*verdict, m_files, m_views);
    m_current = current;
    if (m_tabs->view(model::impliedFile) &&
        m_tabs->document(model::impliedFile)->bytes() != bytes(model::impliedFile))
        m_tabs->reload(model::impliedFile);
    m_refresher->markAll();
    Q_EMIT verdictChanged();
}

} // namespace csis::shell

#include "moc_workspace.cpp"
