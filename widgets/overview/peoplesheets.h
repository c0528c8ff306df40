// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::shell {

/// The sheets that edit declared users. Each previews its edit, and makes it one undo step.
class PeopleSheets
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::PeopleSheets)

public:
    static void setLastDay(Workspace *workspace, const QStringList &names);
    static void clearLastDay(Workspace *workspace, const QStringList &names);
    static void setSudo(Workspace *workspace, const QStringList &names, bool hasSudo);
    static void addKey(Workspace *workspace, const QString &name);
};

} // namespace csis::shell
