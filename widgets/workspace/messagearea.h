// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"

#include <QMap>

class QToolButton;
class QVBoxLayout;

namespace csis::shell {

/// Who owns a message. Only a newer message of the same topic replaces it, and its owner ends it.
enum class Topic {
    Reply, ///< to the last thing that the user tried; it ends with the next edit, run or change of target
    Run,
    Closing,
    Recovery,
    Folder,
    DeletedFile,
    Sharing,
    Environment,
    Prepared, ///< a change waits for its review; the message ends with the next run or change of target
    SandboxSnapshot,
    Guide,
    Attention, ///< the Overview's first problem, on the other pages
};

/// The messages above the pages, with at most one for each topic. Besides a reply, only the most serious is
/// in view, and a button shows the others.
class MessageArea : public QWidget
{
    Q_OBJECT

public:
    explicit MessageArea(QWidget *parent);

    look::MessageBar *bar(Topic topic);
    void clear();
    /// A line for each message that is shown.
    QString text() const;

private:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void arrange();

    QMap<Topic, look::MessageBar *> m_bars;
    QList<look::MessageBar *> m_order; ///< the newest first
    QVBoxLayout *m_column;
    QToolButton *m_more;
};

} // namespace csis::shell
