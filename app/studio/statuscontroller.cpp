// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/statuscontroller.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::studio {

StatusController::StatusController(shell::DeployedView *view, InvocationFactory invocation) : QObject(view)
{
    connect(view, &shell::DeployedView::readAsked, this, [this, invocation = std::move(invocation)] {
        m_output.clear();
        m_command.start(invocation({u"status"_s, u"--all"_s, u"--billed"_s, u"--json"_s}));
    });
    connect(view, &shell::DeployedView::cancelAsked, &m_command, &BackgroundCommand::cancel);
    connect(&m_command, &BackgroundCommand::output, this,
            [this](const QByteArray &bytes) { m_output += bytes; });
    // The command also prints a status when it fails to read a part of it.
    connect(&m_command, &BackgroundCommand::finished, this, [this, view](int, const QString &errorOutput) {
        Result<operations::DeploymentStatus> status = operations::deploymentStatusFromJson(m_output);
        if (!status && !errorOutput.isEmpty())
            status.error().message = errorOutput;
        view->setStatus(status);
    });
}

} // namespace csis::studio
