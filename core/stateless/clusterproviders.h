// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "core/hcl/syntax.h"

#include <QJsonObject>
#include <QMap>

namespace csis::stateless {

/// The arguments of each `provider "kubernetes"` block by alias. Nothing if they are known only after the
/// apply.
using ClusterProviders = QMap<QString, std::optional<QJsonObject>>;

/// An output that makes a plan evaluate those blocks, whose arguments often come from data sources. Empty if
/// the root module has none. Such a plan contains credentials, and must be neither shown nor applied.
QByteArray clusterProvidersOutput(const QList<hcl::Syntax> &root);

/// Reads that output in the JSON of a plan.
ClusterProviders readClusterProviders(const gate::DetailedPlan &plan);

} // namespace csis::stateless
