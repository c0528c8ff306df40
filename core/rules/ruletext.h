// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::rules {

/// The translation context of the rules' messages. The CLI loads a catalog only when Studio starts it, so
/// scripts always get the English text.
struct RuleText
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules)
};

} // namespace csis::rules
