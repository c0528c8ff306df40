// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/bootstrapconclusion.h"

#include "core/aws/instanceviews.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/config/projectedit.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/files/atomic.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

BootstrapConclusion::BootstrapConclusion(Checkout &checkout, const AccountSurvey &survey)
    : m_checkout(checkout), m_survey(survey), m_remarks(survey.remarks())
{
}

Result<QString> BootstrapConclusion::conclude(const Outcome &outcome)
{
    const bool hasChanges = outcome.hasChanges;
    if (!m_survey.whyAllIsKept().isEmpty())
        return tr("What bootstrap created is kept. %1").arg(m_survey.whyAllIsKept());
    if (outcome.hasFailedAtBudget)
        m_remarks.append(tr("AWS rejected the change of the budget, so do not rely on its mail. "
                            "Everything else was applied."));
    if (m_survey.options().removes)
        return finishRemoval(hasChanges).transform([this](const QString &text) {
            return (QStringList{text} + m_remarks).join(u'\n');
        });
    if (!m_checkout.request.applies())
        return describePreparation(hasChanges);
    return m_checkout.saveFirstKeys().and_then([this] { return declareClientGroup(); }).transform([&] {
        return describePreparation(hasChanges);
    });
}

QString BootstrapConclusion::describePreparation(bool changes)
{
    const QStringList &unread = m_survey.planned().unchecked;
    const QString unchecked =
        unread.isEmpty() ? QString() : u' ' + tr("Not checked: %1.").arg(unread.join(u"; "_s));
    const QString nothingMissing =
        unchecked.isEmpty() ? tr("Nothing is missing.") : tr("Nothing is missing, as far as it was checked.");
    if (!m_checkout.request.applies())
        return (changes ? tr("Nothing was applied.") : nothingMissing) + unchecked;

    // What bootstrap cannot fix, such as a quota, still keeps the account from being ready.
    const live::Readiness readiness =
        process::aside([this] { return cloud::checkReadiness(m_survey.client(), m_survey.needs()); });
    for (const live::Shortfall &shortfall : readiness.shortfalls) {
        if (!shortfall.isWarning && !shortfall.needsBootstrap())
            m_remarks.append(m_checkout.session.conceal(shortfall.message));
    }
    if (!m_remarks.isEmpty())
        return (changes ? tr("bootstrap has finished, but this is left:")
                        : tr("bootstrap has nothing to change, but this is left:")) +
               u'\n' + m_remarks.join(u'\n') + unchecked;
    if (changes && unchecked.isEmpty())
        return tr("The account is ready. Next: %1").arg(mention(Remedies::review()));
    return (changes ? tr("The plan was applied.") : nothingMissing) + unchecked;
}

Result<QString> BootstrapConclusion::finishRemoval(bool changes)
{
    const aws::BootstrapInputs &kept = m_survey.planned();
    if (!m_survey.needsPlan())
        return tr("Nothing was removed: no resource has the tags of this project's bootstrap.");
    if (!m_checkout.request.applies())
        return tr("Nothing was applied.");
    QStringList groups = aws::viewOf(m_survey.runtime()).additionalGroups;
    if (changes && groups.removeAll(m_survey.removedGroup()) > 0) {
        if (m_survey.options().isShutdown)
            m_checkout.session.note(
                Notice::Preparation,
                tr("Before you deploy this project again, remove %1 from addl_security_groups in %2.")
                    .arg(m_survey.removedGroup(), m_survey.runtime().file));
        else if (const Result<void> saved = saveClientGroups(groups); !saved)
            return failure(saved.error().id,
                           tr("Remove %1 from addl_security_groups in %2 yourself: %3")
                               .arg(m_survey.removedGroup(), m_survey.runtime().file, saved.error().message));
    }
    if (kept.isEmpty())
        return tr("Everything that bootstrap created was removed.");
    if (m_survey.options().isShutdown || !kept.serviceRoles.isEmpty())
        return tr("What bootstrap created was removed, except: %1.")
            .arg((kept.stateBuckets + kept.serviceRoles.keys() + kept.interfaceEndpoints).join(u", "_s));
    return tr("The state bucket %1 is kept because it is not empty. Everything else was removed. To "
              "remove it too, "
              "empty it, including old versions, and run this command again.")
        .arg(kept.stateBuckets.join(u", "_s));
}

Result<void> BootstrapConclusion::saveClientGroups(const QStringList &groups) const
{
    const QByteArray before = m_checkout.tree().texts.value(m_survey.runtime().file);
    config::ProjectEdit file(m_checkout.tree().loaded(), m_checkout.tree().texts);
    const config::Place key = file.entry(m_survey.runtime().ref()) / u"networking" / u"addl_security_groups";
    groups.isEmpty() ? file.remove(key) : file.setList(key, groups);
    return file.contents(m_survey.runtime().file)
        .and_then([&](const QByteArray &bytes) {
            return files::saveDocument(QDir(m_checkout.request.root).filePath(m_survey.runtime().file), bytes,
                                       sha256Hex(before));
        })
        .transform([](const QString &) {});
}

Result<void> BootstrapConclusion::declareClientGroup() const
{
    if (!m_survey.needs().clientGroup)
        return {};
    const Result<QString> group = cloud::findClientGroup(m_survey.client(), m_survey.planned());
    if (!group)
        return std::unexpected(group.error());
    if (group->isEmpty())
        return failure(u"bootstrap.group"_s,
                       tr("The new security group is not visible yet. Run bootstrap again."));
    const Result<void> saved = saveClientGroups({*group});
    if (!saved)
        return failure(saved.error().id, tr("Add %1 to addl_security_groups in %2 yourself: %3")
                                             .arg(*group, m_survey.runtime().file, saved.error().message));
    m_checkout.session.note(
        Notice::Preparation,
        tr("Added %1 to addl_security_groups in %2.").arg(*group, m_survey.runtime().file));
    return {};
}

} // namespace csis::runs
