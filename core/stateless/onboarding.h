// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"
#include "core/stateless/settings.h"

namespace csis::stateless {

/// An estate name made from a path. Empty if the path has no letter.
QString estateNameFor(const QString &path);

/// A patch for `patch -p1` in the root module's directory that removes its `backend` and `cloud` blocks.
QByteArray backendRemovalPatch(const QList<hcl::Syntax> &root);

/// A patch that adds the settings file, with the estate and the record store.
QByteArray settingsPatch(const EstateSettings &settings);

} // namespace csis::stateless
