// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/commandform.h"

#include <QCoreApplication>

namespace csis::shell {

/// The words for the options that a command's dialog has under Advanced. The command's own help is English,
/// and written for a terminal.
class AdvancedOptions
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::AdvancedOptions)

public:
    /// An option that has no words here gets those of its help.
    static CommandField fieldFor(const desk::CommandDeclaration::Option &option);
};

} // namespace csis::shell
