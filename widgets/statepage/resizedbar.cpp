// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/resizedbar.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace csis::shell {

ResizedBar::ResizedBar(Workspace *workspace) : m_workspace(workspace)
{
    connect(workspace->live(), &LiveStatus::changed, this, &ResizedBar::refresh);
}

void ResizedBar::refresh()
{
    constexpr qsizetype most = 3; // the rows have the others
    const QList<operations::ResizedItem> resized = m_workspace->live()->status().resized.mid(0, most);
    if (std::exchange(m_shown, resized) == resized)
        return;
    dismiss();
    for (QAction *action : std::exchange(m_keepActions, {}))
        action->deleteLater();
    QStringList sentences;
    for (const operations::ResizedItem &one : resized) {
        sentences.append(one.text());
        const QString title = tr("Keep %1 for %2").arg(one.actual, one.item.name);
        auto *keep = m_keepActions.emplace_back(new QAction(QString(title).replace(u'&', u"&&"_s), this));
        connect(keep, &QAction::triggered, this, [this, one, title] {
            Q_EMIT m_workspace->valueAsked(one.item, one.key(), one.actual, title);
        });
    }
    if (!resized.isEmpty())
        showMessage(Kind::Warning, sentences.join(u'\n'),
                    m_keepActions + QList{m_workspace->action(u"run.apply"_s)}, false);
}

} // namespace csis::shell

#include "moc_resizedbar.cpp"
