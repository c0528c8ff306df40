// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/clusterkinds.h"
#include "core/stateless/clusterproviders.h"
#include "core/stateless/planview.h"
#include "core/stateless/policy.h"
#include "core/stateless/projection.h"

namespace csis::stateless {

/// The Kubernetes objects of an estate. An object belongs to it only if it has the estate's label, an address
/// annotation of its own kind and no owner, because controllers copy labels and annotations to other objects.
class ClusterObjects
{
public:
    /// `providerSource` is the provider's full name in the lock file.
    ClusterObjects(QString estate, Policy policy, QString providerSource);

    /// Takes the API server's list of one kind, read with the provider configuration `alias`.
    /// Errors: "stateless.discovery", "stateless.duplicate-marker".
    Result<void> add(const ClusterKind &kind, const QByteArray &list, const QString &alias);
    /// Completes the seeds from a plan, and drops those that the policy keeps. Returns true if any changed.
    bool learn(const PlanView &view);
    QList<Seed> seeds() const;
    /// The highest revision in the annotations.
    qint64 revision() const { return m_revision; }
    /// The UID and address of each object that was added.
    const QSet<QString> &listed() const { return m_listed; }
    /// Undeclared objects that stay because of the policy.
    const QStringList &kept() const { return m_kept; }
    /// Why the next plan without records could differ from one with a state.
    QList<Error> check(const PlanView &view, const ClusterProviders &providers) const;

private:
    struct Object
    {
        Seed seed;
        QString uid;
        Tags labels;
    };

    Result<void> checkDeclared(const PlannedInstance &instance, const QJsonObject &provider) const;

    QString m_estate;
    Policy m_policy;
    QString m_providerSource;
    QMap<QString, Object> m_objects; ///< by address
    QStringList m_kept;
    QSet<QString> m_listed;
    qint64 m_revision = 0;
};

/// Whether an estate's name can be the value of a label.
bool fitsInLabel(const QString &estate);

} // namespace csis::stateless
