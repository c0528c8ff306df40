// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::terraform {

/// The translation context of this module's free functions.
struct Say
{
    Q_DECLARE_TR_FUNCTIONS(csis::terraform)
};

} // namespace csis::terraform
