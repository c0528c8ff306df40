// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/editsheet.h"
#include "widgets/workspace/palette.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// Opens a sheet that previews an edit and applies it to the workspace's documents.
EditSheet *makeEditSheet(Workspace *workspace, const QString &title, const QString &explanation);

/// Edits of whole YAML items. Each is previewed in a sheet and applied as one undo step.
class ItemOperations : public QObject
{
    Q_OBJECT
public:
    explicit ItemOperations(Workspace *workspace);
    void startAdd(const QString &kind);
    /// `proposal` is a new name to start with.
    void startRename(const model::ItemRef &item, const QString &proposal = {});
    void startDuplicate(const model::ItemRef &item);
    void startDelete(const model::ItemRef &item);
    /// With an empty `file`, the user chooses one.
    void startMove(const model::ItemRef &item, const QString &file);
    /// The operations on `item`, for menus and the palette.
    QList<PaletteEntry> entries(const model::ItemRef &item);
    QList<PaletteEntry> addEntries();

private:
    void showOnceValidated(const model::ItemRef &item);

    Workspace *m_workspace;
    QAction *m_addUserList;
};

} // namespace csis::shell
