// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/statusline.h"

#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/look/look.h"
#include "widgets/workspace/editortabs.h"

#include <algorithm>
#include <QAccessible>
#include <QTextDocument>

using namespace Qt::StringLiterals;

namespace csis::shell {

StatusLine::StatusLine(Workspace *workspace) : m_workspace(workspace)
{
    const auto label = [this](const QString &name, bool right) {
        auto *made = new QLabel;
        made->setTextFormat(Qt::PlainText);
        made->setAccessibleName(name);
        made->setContentsMargins(look::spaceTiny, 0, look::spaceTiny, 0);
        if (right)
            addPermanentWidget(made);
        else
            addWidget(made);
        return made;
    };
    m_place = label(tr("Cursor position"), false);
    m_text = label(tr("Encoding and line endings"), false);
    m_saved = label(tr("Save status"), false);
    m_news->setTextFormat(Qt::PlainText);
    m_news->setAccessibleName(tr("News"));
    m_news->setForegroundRole(QPalette::Link);
    addWidget(m_news, 1);
    m_validation = label(tr("Validation status"), true);
    m_running = label(tr("Run status"), true);
    m_sharing->setAutoRaise(true);
    m_sharing->setAccessibleName(tr("Sharing"));
    m_sharing->hide();
    addPermanentWidget(m_sharing);
    connect(m_sharing, &QToolButton::clicked, this,
            [this] { m_workspace->action(m_isBehind ? u"team.get"_s : u"team.share"_s)->trigger(); });
    connect(workspace, &Workspace::projectChanged, m_sharing, &QWidget::hide);
    // Fast validations show no progress text.
    m_validationSoon.setSingleShot(true);
    m_validationSoon.setInterval(200);
    connect(&m_validationSoon, &QTimer::timeout, this, &StatusLine::refreshStatus);
    for (const auto signal : {&Workspace::projectChanged, &Workspace::verdictChanged,
                              &Workspace::unsavedChanged, &Workspace::typingEnded})
        connect(workspace, signal, this, &StatusLine::refreshStatus);
    connect(m_workspace->tabs(), &EditorTabs::caretMoved, this, &StatusLine::refreshPlace);
    connect(m_workspace->tabs(), &EditorTabs::currentFileChanged, this, &StatusLine::refreshPlace);
    m_newsExpiry.setSingleShot(true);
    connect(&m_newsExpiry, &QTimer::timeout, m_news, &QLabel::clear);
    connect(workspace, &Workspace::projectChanged, m_news, &QLabel::clear);
    connect(workspace, &Workspace::statusShown, this, [this](const QString &text) {
        m_news->setText(text);
        m_newsExpiry.start(std::chrono::seconds(20));
        QAccessibleAnnouncementEvent announcement(m_news, text);
        QAccessible::updateAccessibility(&announcement);
    });
}

void StatusLine::setBusy(bool busy)
{
    m_busy = busy;
    if (busy) {
        if (!m_validationSoon.isActive())
            m_validationSoon.start();
    } else {
        m_validationSoon.stop();
        refreshStatus();
    }
}

void StatusLine::setSharing(const desk::SharingStatus &status)
{
    QStringList parts;
    if (status.behind > 0)
        parts.append(tr("%n change(s) to get", nullptr, status.behind));
    if (!status.isRepository || status.remote.isEmpty())
        parts.append(tr("not shared"));
    else if (status.hasUnshared())
        parts.append(tr("changes to share"));
    else if (parts.isEmpty())
        parts.append(status.problem.isEmpty() ? tr("all shared") : tr("repository not reached"));
    m_isBehind = status.behind > 0;
    m_sharing->setText(parts.join(u" · "_s));
    m_sharing->setToolTip(Qt::convertFromPlainText(status.problem.isEmpty() ? status.remote : status.problem,
                                                   Qt::WhiteSpaceNormal));
    m_sharing->setAccessibleDescription(m_sharing->text());
    m_sharing->show();
}

QString StatusLine::statusText() const
{
    return QStringList{m_place->text(), m_text->text(),       m_saved->text(),
                       m_news->text(),  m_validation->text(), m_running->text()}
        .join(u" · "_s);
}

void StatusLine::refreshPlace()
{
    const QString file = m_workspace->tabs()->currentFile();
    if (const editor::EditorView *shown = m_workspace->tabs()->currentView()) {
        m_place->setText(u"%1 %2:%3"_s.arg(file.section(u'/', -1))
                             .arg(shown->editor()->caretLine() + 1)
                             .arg(shown->editor()->caretColumn() + 1));
        const editor::EditorDocument *document = shown->editorDocument();
        const QString end = document->lineEnd() == yaml::LineEnd::CrLf    ? u"CRLF"_s
                            : document->lineEnd() == yaml::LineEnd::Cr    ? u"CR"_s
                            : document->lineEnd() == yaml::LineEnd::Mixed ? tr("mixed line endings")
                                                                          : u"LF"_s;
        m_text->setText(document->hasByteOrderMark() ? u"Unicode BOM · "_s + end : u"UTF-8 · "_s + end);
        if (!document->readOnlyReason().isEmpty())
            m_text->setText(tr("read-only"));
        m_saved->setText(m_workspace->unsaved().contains(file) ? tr("not saved") : tr("saved"));
        if (document->readOnlyReason().isEmpty() && !m_workspace->files().contains(file) &&
            m_workspace->bytes(file).isEmpty())
            m_saved->setText(tr("deleted"));
    } else {
        m_place->clear();
        m_text->clear();
        m_saved->clear();
    }
}

void StatusLine::refreshStatus()
{
    refreshPlace();
    const bool isWaiting = !m_workspace->verdict() || (m_busy && !m_workspace->isCurrent());
    m_validation->setText(isWaiting && !m_workspace->root().isEmpty() ? tr("validating…")
                                                                      : m_workspace->retentionNote());
}

} // namespace csis::shell

#include "moc_statusline.cpp"
