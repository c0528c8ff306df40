// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelessoptions.h"
#include "core/desk/statelessreport.h"

#include <QDialog>

namespace csis::stateless {

/// Asks whether to apply a plan. If it destroys or exposes anything, the user must type the estate's name.
class ApplyDialog : public QDialog
{
    Q_OBJECT
public:
    ApplyDialog(const desk::StatelessPlan &plan, const desk::StatelessOptions &options, QWidget *parent);
};

} // namespace csis::stateless
