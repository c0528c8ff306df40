// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/modification.h"

#include <optional>

namespace csis::packer {

/// One Packer provisioner: a bash script or a playbook.
struct Provisioner
{
    QString name; ///< part of a file name
    QString script;
    QString playbook;
    bool isRoot = true;
    std::optional<Modification> modification;
    terraform::SourceList sources;
};

/// The steps of a bake, in order. A guest must prove that it is disposable before anything else runs on it.
QList<Provisioner> provisionersOf(const config::Configuration &configuration, const Series &series,
                                  bool isGuest);

/// User data that installs the SSM agent, so that Packer can connect to a vendor's AMI.
QString agentUserData(const Series &series);

} // namespace csis::packer
