// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/itemoperations.h"

namespace csis::shell {

/// Leads from local state to a state that a team can share: declare the backend, create its bucket, migrate.
class SharedStateGuide : public QObject
{
    Q_OBJECT

public:
    SharedStateGuide(Workspace *workspace, ItemOperations *items);

    /// Whether no root module keeps its state in the project's directory.
    static bool isShared(const config::Configuration &project);
    /// Offers the steps that remain after the backend is declared. Returns false if no state has to move.
    bool offerMigration();

private:
    void start();
    void declareBucket();

    Workspace *m_workspace;
    ItemOperations *m_items;
    bool m_awaitsValidation = false;
};

} // namespace csis::shell
