// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/welcome/projectwizard.h"
#include "workers/live/runclient.h"

#include <QObject>

namespace csis::studio {

/// Discovers the account and creates the project for a ProjectWizard, which owns the controller.
class WizardController : public QObject
{
    Q_OBJECT
public:
    WizardController(shell::ProjectWizard *wizard, const QString &commandLine);
    void readProfiles();

Q_SIGNALS:
    void created(const QString &directory, bool hasProfile);

private:
    live::RunClient m_client;
    QByteArray m_errors;
    bool m_hasProfile = false;
};

} // namespace csis::studio
