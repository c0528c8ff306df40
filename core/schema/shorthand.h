// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

#include <expected>

namespace csis::schema {

/// Why a text is not a valid shorthand.
struct ShorthandError
{
    QString wanted;           ///< completes "`size` must be …"
    QString replacement = {}; ///< the text of a quick fix; empty if there is none
};

/// The long form, made with core/yaml/derived.h. A Missing node means that the scalar is read as written.
using Expansion = std::expected<yaml::Node, ShorthandError>;

/// Scalars that mean the same as a longer value. The loader expands them, so `Item::node`, templates and the
/// model see only long forms.
struct Shorthand
{
    /// Gets a scalar that is not null. For a list, that is each entry, or one text in place of the list. It
    /// may then return a list of entries, and an error is ignored.
    Expansion (*expand)(const yaml::Node &scalar) = nullptr;
    QString doc;            ///< a sentence for hover, the form, JSON Schema and the reference
    QStringList words = {}; ///< proposed by completion and accepted by JSON Schema
    QString pattern = {};   ///< for JSON Schema: the other texts, if the field's type is not text
    QString key = {};       ///< if a text means a mapping with this one key
};

/// True if `text` is a list of one where a list is expected. Spaces or commas could also mean several.
bool isOneEntry(const QString &text);
/// The same condition for JSON Schema.
QString oneEntryPattern();

/// The long form of a field's value, without looking into mappings. Anything else is returned unchanged.
yaml::Node longForm(const Field &field, const yaml::Node &value);
/// The long form of a mapping and of everything in it. It is a derived node only if something was expanded.
yaml::Node longForm(const Kind &kind, const yaml::Node &mapping);

/// The field that describes a scalar under `field`: an attachment's `name` for an instance's `storages`.
const Field &scalarField(const Field &field);
/// The field's documentation, followed by that of its shorthand.
QString fullDoc(const Field &field);

} // namespace csis::schema
