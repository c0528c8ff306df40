// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// Gives the lines in view their hints: hardware, prices, schedules, what decides a value, and the
/// consequences of changed values.
class LineHints : public QObject
{
    Q_OBJECT

public:
    explicit LineHints(Workspace *workspace);

private:
    void refresh();
    void addChanges(const QTextDocument &text);
    void addDecidedValues();
    void addInstance(const model::Instance &instance);
    bool isInView(const Location &where) const;
    void add(const Location &where, const QString &hint);
    static QString consequence(const pending::Pending &item, const SettingChange &change);

    Workspace *m_workspace;
    Location m_view; ///< the visible lines, as Workspace::verdict() counts them
    QMap<int, QStringList> m_hints;
    QSet<int> m_links; ///< the lines whose hint leads somewhere
    int m_caretLine = -1;
};

} // namespace csis::shell
