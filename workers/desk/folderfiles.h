// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QMap>

namespace csis::desk {

/// The files below a folder of a project, on disk or in the last commit, by their paths in that folder.
Result<QMap<QString, QByteArray>> folderFiles(const QString &project, const QString &folder,
                                              bool isCommitted);

} // namespace csis::desk
