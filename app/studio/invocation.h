// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/preferences.h"

#include <QStringList>

#include <functional>

namespace csis::studio {

/// One start of `cs-image-system`.
struct Invocation
{
    QString program;
    QStringList arguments;
    QString directory;
    desk::Preferences preferences;
};

/// Adds the open project, its overlays and the selected target to a command.
using InvocationFactory = std::function<Invocation(const QStringList &command)>;

} // namespace csis::studio
