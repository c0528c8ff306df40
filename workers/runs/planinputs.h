// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::runs {

/// The files from which the plan of a root module is made, sorted: its configuration, variables, templates
/// and backend settings, and the same in every local module that it calls.
QStringList planInputs(const QString &folder);

/// Changes when an input is edited, added or deleted.
QString planInputsDigest(const QString &folder);

/// The contents of a file; empty when it cannot be read.
QByteArray contentsOf(const QString &path);

} // namespace csis::runs
