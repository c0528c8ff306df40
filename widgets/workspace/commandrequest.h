// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::shell {

/// A `cs-image-system` command that Studio runs for the open project.
struct CommandRequest
{
    QString title;
    QString explanation;
    QStringList arguments;
    QString confirmation = {}; ///< label of the button that starts it; if empty, it starts at once
};

} // namespace csis::shell
