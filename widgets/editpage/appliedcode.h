// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// The generated files of each changed item, as they are without its pending changes. The files on disk
/// cannot tell, because a plan rewrites them and a new clone has none. They are kept from before the edit, or
/// else generated in the background with the changes reverted.
class AppliedCode : public QObject
{
    Q_OBJECT
public:
    AppliedCode(Workspace *workspace, QObject *parent);

    /// These two belong to the last text without errors. The views are null if there was none.
    const ViewsPtr &views() const { return m_state.views; }
    const pending::PendingChanges &pending() const { return m_state.pending; }

    /// Empty if it is not known. If that can change, found() follows.
    QByteArray text(const model::ItemRef &item, const QString &path);

Q_SIGNALS:
    void found();

private:
    void update();
    void regenerate(const model::ItemRef &item);

    /// Holds for one project and one meta-state.
    struct State
    {
        ViewsPtr views;
        pending::PendingChanges pending;
        QList<QByteArray> records;
        QSet<model::ItemRef> changed;
        QHash<model::ItemRef, preview::ComparisonPtr> files; ///< null where regenerating failed
    };

    Workspace *m_workspace;
    State m_state;
    bool m_isRegenerating = false;
};

} // namespace csis::shell
