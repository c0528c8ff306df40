// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateless/estateplanner.h"
#include "workers/stateless/recordfile.h"

#include <QTimer>

namespace csis::stateless {

/// Keeps an estate's record store up to date with one apply.
class EstateRecords
{
public:
    EstateRecords(RecordFile file, const Workspace &workspace, const EstatePlan &plan);

    /// Fails if the records changed after the plan was made, or cannot be written. From then on, each state
    /// that OpenTofu saves is stored, which limits what a crash can lose.
    Result<void> begin();
    /// Call after a failed apply too, which may have created resources.
    /// Only this stores the new revision, so that the next run notices an apply that was killed.
    Result<void> finish(bool succeeded);
    const Records &stored() const { return m_stored; }

private:
    Result<Records> current() const;
    Result<void> store(const Result<Records> &records, qint64 revision = 0);

    RecordFile m_file;
    const Workspace &m_workspace;
    const EstatePlan &m_plan;
    Records m_stored;
    QByteArray m_projection; ///< the state from which the plan was made
    QTimer m_checkpoints;
};

} // namespace csis::stateless
