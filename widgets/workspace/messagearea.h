// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"

#include <QMap>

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
    Backend,
    Command,
    Prepared, ///< a change waits for its review; the message ends with the next run or change of target
    SandboxSnapshot,
    Guide,
};

/// The messages above the pages, with at most one for each topic.
class MessageArea : public QWidget
{
public:
    explicit MessageArea(QWidget *parent);

    look::MessageBar *bar(Topic topic);
    void clear();
    /// A line for each message that is shown.
    QString text() const;

private:
    QMap<Topic, look::MessageBar *> m_bars;
};

} // namespace csis::shell
