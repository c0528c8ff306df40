// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::stateless {

/// A kind of Kubernetes object that stateless mode finds by its label.
struct ClusterKind
{
    QString path;      ///< of the list in all namespaces, such as "/api/v1/configmaps"
    QStringList types; ///< the resource types that manage it
    int schemaVersion = 0;
};

const QList<ClusterKind> &clusterKinds();
/// Returns null for any other type.
const ClusterKind *clusterKindOf(const QString &type);

} // namespace csis::stateless
