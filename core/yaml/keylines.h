// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/edits.h"

namespace csis::yaml {

/// A key of a block mapping as it is written, with its value and its comments, but without indentation.
Result<QString> keyLines(const Source &source, const Node &root, const Path &key);
/// Adds such lines to a block mapping: directly below the key `previous`, or else at the end. No other line
/// moves.
Result<QList<TextEdit>> insertKeyLines(const Source &source, const Node &root, const Path &mapping,
                                       const QString &lines, const QString &previous = {});
/// Text from a file with LF line ends, and with up to `columns` spaces less before each line but the first.
QString dedented(QByteArrayView text, qsizetype columns);

} // namespace csis::yaml
