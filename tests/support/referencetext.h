// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRegularExpression>

namespace csis::test {

/// The part of a message of the Python program that ours must contain.
inline QString keptWordsOf(QString text)
{
    using namespace Qt::StringLiterals;
    // These refer to its design documents.
    static const QRegularExpression label(
        uR"( \(([NQ]\d+|DESIGN|stage \d)[^)]*\)|; N\d+|V2 removed [^:]*: )"_s);
    // We give a command that can be run instead, and do not guess why a variable is missing.
    static const QRegularExpression advice(uR"( To MOVE the state:.*|^\(the shell never loaded.*)"_s);
    return text.remove(label).remove(advice).replace("Item in $ROOT/"_L1, "Item in "_L1);
}

} // namespace csis::test
