// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"
#include "core/stateless/projection.h"

namespace csis::stateless {

struct KnownResources
{
    QList<Seed> seeds;
    QList<std::pair<QString, QString>> moves; ///< the earlier and the current address of each renamed module
};

/// The resources that meta-state records for a builder. They give attachments, policies and other resources
/// without tags their addresses, which the gate needs in order to allow their removal.
KnownResources knownResources(const meta::MetaState &meta, const QString &builder);

} // namespace csis::stateless
