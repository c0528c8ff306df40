// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/edits.h"

namespace csis::yaml {

/// What is about to happen to a value.
enum class PlannedEdit {
    Extend,  ///< it gains an entry, or its entries change places
    Replace, ///< it is set, and may be absent now
    Remove,
    Copy, ///< its text is used elsewhere, so it must hold no anchor and no alias
};

/// The text rewritten so that the planned edit of `path` can be made in place, and changes nothing else. The
/// document keeps its meaning, and whatever can stay shared does. Error: "edit.unsupported".
Result<QByteArray> unshared(const Source &source, const Node &root, const Path &path, PlannedEdit edit);

/// One edit that replaces the lines from the first to the last that differ; none if the texts are equal.
QList<TextEdit> editBetween(const QByteArray &before, const QByteArray &after);

} // namespace csis::yaml
