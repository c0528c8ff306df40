// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QMap>

namespace csis {

/// What an error, a problem, a note and a block have in common.
struct Message
{
    QString id;      ///< stable, such as "storage.single-attach"
    QString message; ///< what is wrong and what to do
    Advice advice = {};
    /// Values that code needs, by name. The message is only for people, so never parse it.
    QMap<QString, QString> arguments = {};

    friend bool operator==(const Message &, const Message &) = default;
};

} // namespace csis
