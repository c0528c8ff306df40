// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/recordedsettings.h"
#include "core/aws/settingstable.h"
#include "core/pending/pendingchanges.h"

namespace csis::pending {

/// Compares one deployed instance or storage with its entry, and adds the differences to `pending`.
class ItemComparison
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::ItemComparison)

public:
    ItemComparison(const config::Configuration &configuration, const meta::MetaState &meta, Pending &pending);

    const aws::RecordedSettings &recorded() const { return m_recorded; }
    bool hasUnknown() const { return m_hasUnknown; }

    /// Does nothing if the values are equal. The last of `sources` that is written locates the change.
    void add(SettingChange change, terraform::SourceList sources = {});
    template<typename Call> void compareTable(const QList<aws::Setting<Call>> &rows, const Call &call);
    void compareTags(const model::Tags &declared, const model::AwsRuntime &runtime);
    /// The role of backups or schedules, which a tag begins with. It is named after the project.
    void compareRole(const QString &tag, const QString &role);
    void comparePolicy(const model::RemovalPolicy &policy, bool takesFinalSnapshot);
    /// For a change that needs a new resource. Empty if one is requested.
    QString replacementAdvice() const;

private:
    bool differs(const QString &stored, const QString &declared);

    const config::Configuration &m_configuration;
    Pending &m_pending;
    aws::RecordedSettings m_recorded;
    bool m_hasUnknown;
    bool m_hasAccount =
        false; ///< its record has what concerns the roles; older meta-state has that for each instance
};

} // namespace csis::pending
