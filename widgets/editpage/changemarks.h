// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// Marks the YAML that differs from the last apply, and reverts the change at the cursor.
class ChangeMarks : public QObject
{
    Q_OBJECT
public:
    explicit ChangeMarks(Workspace *workspace);

    /// As in "size: 20 → 30 (not applied yet)".
    static QString describe(const SettingChange &change);
    /// Before the first apply everything is new, and nothing is marked.
    static bool isMarkedAsNew(const rules::Verdict &verdict, const pending::Pending &item);
    /// The lines of `text` that a change is marked on: the entries that a list has gained, or else its key.
    static QList<int> linesOf(const pending::Pending &item, const SettingChange &change,
                              const LineMap &toText, const QTextDocument &text);

private:
    using Change = std::pair<model::ItemRef, SettingChange>;

    void refresh();
    std::optional<Change> changeAtCursor() const;
    void revert();

    Workspace *m_workspace;
    QAction *m_revert;
};

} // namespace csis::shell
