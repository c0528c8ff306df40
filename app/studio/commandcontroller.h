// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/invocation.h"
#include "widgets/operations/commanddialog.h"
#include "workers/live/runclient.h"

#include <QObject>

namespace csis::studio {

/// Runs one command for a CommandDialog, which owns the controller.
class CommandController : public QObject
{
    Q_OBJECT
public:
    CommandController(shell::CommandDialog *dialog, Invocation invocation);
    void start();
Q_SIGNALS:
    void finished(int exitCode);

private:
    shell::CommandDialog *m_dialog;
    Invocation m_invocation;
    live::RunClient m_client;
};

} // namespace csis::studio
