// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/deployed/appliedresource.h"
#include "core/live/account.h"

namespace csis::operations {

/// One resource of a state, as it was applied and as AWS has it.
struct Part
{
    model::ItemRef item; ///< one without a kind stands for the root module
    deployed::AppliedResource applied;
    deployed::Found found = live::notAsked<std::optional<QJsonObject>>();

    bool wasAsked() const { return found || found.error().id != u"account.not-asked"; }
};

/// The resources of one root module.
struct RootParts
{
    QString root;
    const model::AwsRuntime *runtime = nullptr;
    QList<Part> parts = {};
    QStringList omitted = {}; ///< the types of those that cannot be compared
    bool hasValues = true;    ///< otherwise only some IDs are recorded
};

/// Joins what was applied with the items. Nothing is found yet.
QList<RootParts> appliedParts(const config::Configuration &configuration, const meta::MetaState &meta);

} // namespace csis::operations
