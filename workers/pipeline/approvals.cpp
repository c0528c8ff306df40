// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/approvals.h"

#include "core/lifecycle/projectuuid.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/pipeline/signin.h"

namespace csis::runs {

QList<gate::Block> Approvals::unreviewedBlocks(const events::Step &root, const gate::PlanTerms &terms,
                                               const events::Gate &gate, const QString &planJson) const
{
    const gate::Leeway leeway = leewayAfter(m_soFar, m_revoker.hasRevoked() || m_checkout.session.stepFailed);
    return blocksOfReviewFile(m_checkout.request, m_decided.forecast, leeway, root, terms, gate, planJson);
}

Result<void> Approvals::confirm(const lifecycle::Root &root, const std::function<Result<void>()> &check)
{
    return m_checkout.checkUnedited(root.name)
        .and_then([&] { return checkAccount(root.runtime, root.name); })
        .and_then([&] { return check ? check() : Result<void>(); })
        .and_then([this] { return m_checkout.saveFirstKeys(); })
        .and_then([this] { return saveUuid(); })
        .transform([&] { m_revoker.revokeBefore(root); });
}

Result<void> Approvals::checkAccount(const QString &runtime, const QString &root)
{
    return runs::checkAccount(m_checkout, runtime, {root}, m_accounts);
}

// Whatever gets the UUID as a tag must stay this project's, even if the run is killed.
Result<void> Approvals::saveUuid()
{
    const QString &uuid = m_decided.observed.newUuid;
    if (uuid.isEmpty() || m_checkout.meta().files.value(meta::file::applied).has(lifecycle::uuidKey))
        return {};
    return m_checkout.changeRecord(meta::file::applied, [&] {
        yaml::Record file = m_checkout.meta().files.value(meta::file::applied);
        file.set(lifecycle::uuidKey, uuid);
        return yaml::writeRecord(file);
    });
}

} // namespace csis::runs
