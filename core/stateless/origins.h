// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"

#include <QHash>

namespace csis::stateless {

/// An attribute of a resource or data source that a value may be computed from.
struct Origin
{
    QString declaration; ///< such as "module.net.aws_vpc.main"; empty if the value could not be traced
    QString type;        ///< empty for a data source
    QString attribute;
    bool isAltered = false; ///< the attribute is only a part of a string

    bool operator==(const Origin &) const = default;
};

/// The files of each module call, by the prefix of its addresses: "" and "module.net.".
using ModuleFiles = QHash<QString, QList<hcl::Syntax>>;

/// Follows an argument of a resource block through variables, locals, module outputs and `for_each`, which a
/// plan does not describe. The result can include attributes that end up unused, such as both branches of a
/// conditional. `body` is the block's, in `file` of the module `prefix`.
QList<Origin> traceOrigins(const ModuleFiles &modules, const QString &prefix, const hcl::Syntax &file,
                           hcl::NodeId body, QByteArrayView argument);

} // namespace csis::stateless
