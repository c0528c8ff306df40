// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::studio {

/// Reads key files and lists of people, and fetches published keys, for the forms and sheets of a workspace.
class KeyController
{
    Q_DECLARE_TR_FUNCTIONS(csis::studio::KeyController)

public:
    static void serve(shell::Workspace *workspace);

private:
    static void chooseKeyFile(shell::Workspace *workspace, QObject *owner,
                              const std::function<void(const QString &)> &then);
    static void chooseUserList(QWidget *window, QObject *owner,
                               const std::function<void(const Result<QString> &)> &then);
    static void fetchKeys(QObject *owner, const QList<rules::KeyAccount> &accounts,
                          const rules::KeysFetched &report);
};

} // namespace csis::studio
