// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The values that can be worked out from the configuration alone. Resource attributes and uncommon
// functions stay unevaluated.
#pragma once

#include "core/hcl/evaluate.h"

#include <QMap>

namespace csis::stateless {

using NamedValues = QMap<QByteArray, hcl::Constant>;

/// The `var` object of a module that is called with `given`: defaults are filled in and primitive types
/// converted.
hcl::Constant moduleVariables(const QList<hcl::Syntax> &files, const NamedValues &given);

/// `var` and `local` of a module.
hcl::Scope moduleScope(const QList<hcl::Syntax> &files, const hcl::Constant &variables);

/// Whether a block has instances. The order allows std::min() to combine a module call with a block in the
/// module.
enum class Presence : quint8 { None, Unknown, Some };
Presence presenceOf(const hcl::Syntax &file, hcl::NodeId body, const hcl::Scope &scope);

} // namespace csis::stateless
