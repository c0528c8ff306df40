// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "widgets/statepage/deployedview.h"

#include <QObject>

namespace csis::studio {

/// Reads the live status for the State page with `status --all`.
class StatusController : public QObject
{
public:
    StatusController(shell::DeployedView *view, InvocationFactory invocation);

private:
    BackgroundCommand m_command;
    QByteArray m_output;
};

} // namespace csis::studio
