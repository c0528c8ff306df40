// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QStringList>

namespace csis::desk {

// What the user's computer suggests for a new project. These functions block.

struct Proposals
{
    QString directory; ///< a name that is free
    QString user;      ///< empty for root
    QString keyFile;   ///< begins with ~/; empty if there is none
};

Proposals findProposals(const QString &parentDirectory);

/// The keys in ~/.ssh/*.pub, without their comments.
QStringList ownPublicKeys();

/// The profiles in the user's AWS configuration.
Result<QStringList> awsProfileNames();

/// For a path that no shell has read.
QString withHomeExpanded(const QString &path);

} // namespace csis::desk
