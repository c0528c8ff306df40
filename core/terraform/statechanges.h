// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/terraform/rootresult.h"

namespace csis::terraform {

/// Collects the `moved`, `removed` and `import` blocks of a root module. They change its state and leave AWS
/// as it is.
class StateChanges
{
public:
    /// The state has the object under at most one of the `earlier` addresses.
    void move(QStringList earlier, const QString &address, const Source &source);
    /// Removes a module from the state without destroying its resources.
    void forget(const QString &module, const QString &reason, const Source &source);
    /// `parts` are import IDs by address within the module.
    void import(const QString &module, const QMap<QString, QString> &parts, const QString &reason,
                const Source &source);

    /// Adds the file, if there are any blocks, and the rules that the gate must allow.
    void addTo(RootResult &result, const QString &path) const;

private:
    hcl::Body m_body;
    Sources m_sources;
    QList<AllowedRule> m_allowed;
};

} // namespace csis::terraform
