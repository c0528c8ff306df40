// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/editsheet.h"
#include "widgets/operations/guided.h"
#include "widgets/workspace/palette.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// Operations on storages and instances that depend on what is deployed: attach, detach, archive, replace and
/// so on.
class ResourceOperations : public QObject
{
    Q_OBJECT
public:
    explicit ResourceOperations(Workspace *workspace);
    void start(csis::shell::Operation operation, const csis::model::ItemRef &item);
    /// Either name may be empty, and the user then chooses it. Returns the dialog, if one has opened.
    EditSheet *attach(const QString &storage, const QString &instance, const QString &proposedInstance = {});
    /// Carries out a remedy that is a command, with Studio's own dialog for its task if there is one.
    void perform(const Remedy &remedy);
    void confirmUnmount(const QString &instance, const QString &storage);
    /// The operations on `item`, for menus and the palette.
    QList<PaletteEntry> entries(const model::ItemRef &item);
    /// Reports the result of recordsAsked().
    void recordsChanged(const QStringList &lines, const QString &error);
Q_SIGNALS:
    void recordsAsked(csis::shell::Operation operation, const QString &instance, const QString &build);

private:
    void guideMove(const QString &name);
    void guideDetach(const QString &instance);
    void guideStorage(Operation operation, const model::ItemRef &thing);
    void guideRecords(Operation operation, const QString &name);
    void guideReplacement(Operation operation, const QString &name);
    void openWithNews(EditSheet *sheet, const QString &text);

    Workspace *m_workspace;
};

} // namespace csis::shell
