// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emission.h"
#include "core/pending/pendingchanges.h"

#include <QCoreApplication>

namespace csis::shell {

/// Says what the next apply does with an item of meta-state, and how to change that.
class NextStepText
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::NextStepText)

public:
    NextStepText(const config::Configuration &project, const meta::MetaState &meta,
                 const pending::PendingChanges &pending, const QList<lifecycle::Root> &roots)
        : m_project(project), m_meta(meta), m_pending(pending), m_roots(roots)
    {
    }

    QString of(const model::ItemRef &item) const;

private:
    QString ofPending(const pending::Pending &change) const;
    QString ofUnchanged(const model::ItemRef &item) const;

    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    const pending::PendingChanges &m_pending;
    const QList<lifecycle::Root> &m_roots;
};

} // namespace csis::shell
