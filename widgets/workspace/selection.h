// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

#include <QObject>

namespace csis::shell {

class Workspace;

/// The item that the Edit page shows. It is the one that the user chose, wherever edits move its lines, until
/// they move the cursor. Then it is the one that the cursor has entered last, or none among the project's
/// settings.
class Selection : public QObject
{
    Q_OBJECT
public:
    /// A key of the project itself, such as `region` or `config.live_updates`.
    struct Setting
    {
        QString key;
        Location where;
    };

    explicit Selection(Workspace *workspace);

    /// Puts the cursor on the item once its line is known, and leaves the focus where it is.
    void select(const model::ItemRef &item);
    const model::ItemRef &item() const { return m_item; }
    /// The item's key at the cursor. Empty if the item was chosen as a whole.
    const QString &key() const { return m_key; }
    /// The project key at the cursor. It has no key while an item is selected.
    const Setting &setting() const { return m_setting; }
    void followCursor();
    /// Runs something that moves the cursor without choosing another item.
    void keepDuring(const std::function<void()> &work);

Q_SIGNALS:
    void changed();

private:
    void update();

    Workspace *m_workspace;
    model::ItemRef m_item;
    QString m_key;
    Setting m_setting;
    QString m_file; ///< in which the item was selected
    bool m_isChosen = false;
    bool m_ignoresCursor = false;
};

} // namespace csis::shell
