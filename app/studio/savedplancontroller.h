// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "widgets/editpage/planonsave.h"

#include <QObject>

namespace csis::studio {

/// Runs `plan --speculative` for PlanOnSave.
class SavedPlanController : public QObject
{
public:
    SavedPlanController(shell::PlanOnSave *plans, InvocationFactory invocation);

private:
    BackgroundCommand m_command;
};

} // namespace csis::studio
