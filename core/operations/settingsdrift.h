// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/deployed/appliedresource.h"
#include "core/meta/resources.h"
#include "core/model/awsruntime.h"

namespace csis::operations {

/// What differs from the last apply. A tag that was removed has no value.
struct ValuesInAws
{
    QString machineType;
    QMap<QString, std::optional<QString>> tags;
    QStringList openedPorts; ///< in its own security group, or in the one that a root module shares
};

struct SettingsDrift
{
    QList<deployed::Difference> differences;
    QStringList skipped; ///< what was encrypted, unreadable or never recorded
    ValuesInAws actual = {};
};

/// Compares a resource's settings and tags in AWS with those of the last apply. An edit that is not applied
/// yet is no drift.
SettingsDrift compareWithApplied(const meta::ResourceRecord &record, const model::Builder &builder,
                                 const model::AwsRuntime &runtime, const QMap<QString, QString> &settings,
                                 const live::AwsTags &tags);

} // namespace csis::operations
