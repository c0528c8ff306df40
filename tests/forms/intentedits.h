// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/intent.h"

namespace csis::test {

/// What an intent of the form does to a file.
inline Result<QList<TextEdit>> editsFor(const yaml::Source &source, const forms::Intent &intent)
{
    config::ProjectEdit edit(source);
    forms::carryOut(intent, {source.file, intent.path}, edit);
    return edit.edits().transform([](const QList<FileEdit> &all) { return all.value(0).edits; });
}

} // namespace csis::test
