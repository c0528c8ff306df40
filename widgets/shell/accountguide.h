// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/welcome/projectwizard.h"
#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// Leads a one-file project from the sandbox to AWS, with the first page of the wizard.
class AccountGuide : public QObject
{
    Q_OBJECT
public:
    explicit AccountGuide(Workspace *workspace);

Q_SIGNALS:
    /// It needs a controller, which reads the profiles and the account.
    void wizardOpened(csis::shell::ProjectWizard *wizard);

private:
    bool lacksAccount() const;
    void start();
    void previewEdit(const live::StarterValues &account);

    Workspace *m_workspace;
};

} // namespace csis::shell
