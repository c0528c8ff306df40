// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"
#include "core/stateless/planview.h"

// The working copy has other paths, more files and more tags than the user's root module. None of that may
// show in a value.
namespace csis::stateless {

/// The text of a file in which `path.cwd`, `abspath()`, `fileset()`, an archive of the module's directory and
/// a resource's `tags` have the values that they have in `root`. The resources in `quietTriggers`
/// ("type.name") are left out of every `replace_triggered_by`. Lines keep their numbers.
QByteArray withOriginalValues(const hcl::Syntax &file, const QString &root,
                              const QSet<QString> &quietTriggers);

/// True if withOriginalValues() puts a path of the user's directory into `node`, other than as a name or a
/// tag.
bool namesOriginalPath(const hcl::Syntax &file, hcl::NodeId node);

/// The "type.name" of an element of `replace_triggered_by`.
QString triggerName(const hcl::Syntax &file, hcl::NodeId reference);

/// Rejects ownership tags that reach another resource on a path that withOriginalValues() does not see, such
/// as `each.value.tags`. `markers` has each resource's own, by address.
QList<Error> checkCopiedTags(const PlanView &view, const QMap<QString, Tags> &markers);

} // namespace csis::stateless
