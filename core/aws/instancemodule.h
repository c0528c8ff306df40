// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/reconciler.h"

namespace csis::aws {

/// The files of one instance: its module call and its launch script, with the script's digest.
struct InstanceFiles {
    terraform::EmittedFile module;
    terraform::EmittedFile userData;
    QString userDataSha256;
    const ReconcilerProgram *program = nullptr; ///< that the launch script includes
    QMap<QString, QString> secrets; ///< the markers that both files refer to, by key
};
InstanceFiles instanceFiles(const InstanceRootView &root, const InstanceView &instance);

} // namespace csis::aws
