// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/revocations.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/stockimage.h"
#include "core/aws/usagehistory.h"
#include "core/base/text.h"
#include "core/lifecycle/accounthistory.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// The translation context of this file.
struct RevocationText
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::RevocationText)
};

bool mayGoToNewcomer(const meta::Revocation &revocation, const config::Configuration &configuration,
                     const AccountHistory &history)
{
    const model::User *user = configuration.user(revocation.user);
    return user && revocation.what == aws::loginGrant && revocation.instance.isEmpty() &&
           history.mayBeSomeoneElse(user->name, user->publicKeys);
}

bool mayGoToNewcomer(const QList<meta::Revocation> &revocations, const config::Configuration &configuration,
                     const meta::MetaState &meta)
{
    const AccountHistory history(meta);
    return std::ranges::any_of(revocations, [&](const meta::Revocation &one) {
        return mayGoToNewcomer(one, configuration, history);
    });
}

} // namespace

DeclaredAccess::DeclaredAccess(const config::Configuration &configuration, const meta::MetaState &meta)
{
    const aws::UsageHistory history(meta);
    QHash<const model::Image *, aws::AccountList> byImage;
    for (const model::Image &image : configuration.images) {
        if (const model::OsBuilder *os = aws::osBuilderOf(configuration, image)) {
            aws::AccountList &list = byImage[&image] = aws::AccountList::declared(configuration, image, *os);
            list.addFormerNames(history);
            m_byGroup.insert(image.group, list);
        }
    }
    for (const model::AwsRuntime *runtime : aws::accountRuntimes(configuration)) {
        meta::PreparedAccount account;
        const QMap<QString, model::Access> declared = aws::accessByRole(configuration, *runtime);
        for (const auto &[role, access] : declared.asKeyValueRange())
            aws::takeAccess(account, role, access);
        m_ofRoles += aws::roleGrants(account);
    }
    const meta::Resources resources(meta);
    for (const model::Instance &instance : configuration.instances) {
        const model::Image *image = configuration.image(instance.image);
        aws::AccountList list = byImage.value(image);
        list.adaptTo(instance, instance.ref());
        if (!instance.admins.isEmpty() && byImage.contains(image))
            m_byGroup.insert(image->group, list);
        m_byInstance.insert(instance.name, list);
        const meta::ResourceRecord record = resources.find(instance.kind, instance.name);
        for (const QString &name : record.formerNames + record.movedFrom) {
            if (!configuration.instance(name))
                m_byInstance.insert(name, list);
        }
    }
}

bool DeclaredAccess::gives(const meta::Grant &grant) const
{
    if (aws::isRoleGrant(grant))
        return aws::coversGrant(m_ofRoles, grant);
    return std::ranges::any_of(grant.instance.isEmpty() ? m_byGroup.values(grant.group)
                                                        : QList{m_byInstance.value(grant.instance)},
                               [&](const aws::AccountList &list) { return aws::hasGrant(list, grant); });
}

QList<AccessLoss> accessLosses(const config::Configuration &configuration, const meta::MetaState &meta)
{
    const DeclaredAccess declared(configuration, meta);
    const meta::Resources resources(meta);
    QList<AccessLoss> losses;
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        const meta::ResourceRecord record = resources.find(aws::instancesKind, name);
        if (!launch.launched || record.retained || !record.contents.managesAccounts ||
            record.contents.instance != record.id || !declared.knows(launch.group))
            continue;
        // An entry with the image of another group describes a future instance, not this one.
        const model::Instance *entry = configuration.instance(name);
        const model::Image *image = entry ? configuration.image(entry->image) : nullptr;
        const bool isDescribed =
            image && image->group == launch.group && aws::osBuilderOf(configuration, *image);
        AccessLoss loss{name, record.root, record.contents, {}};
        for (const meta::Grant &had : aws::grantsOf(record.contents.accounts)) {
            const meta::Grant anywhere{had.user, had.what, launch.group};
            const meta::Grant here{had.user, had.what, launch.group, name};
            if (!declared.gives(anywhere))
                loss.grants.append(anywhere);
            else if (isDescribed && !declared.gives(here) &&
                     (image->name == launch.image || configuration.user(had.user)))
                loss.grants.append(here);
        }
        if (!loss.grants.isEmpty())
            losses.append(loss);
    }
    return losses;
}

QList<meta::Revocation> recordedRevocations(const meta::MetaState &meta)
{
    QList<meta::Revocation> all;
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        all += root.revoked;
    for (const meta::PreparedAccount &account : meta::preparedAccounts(meta))
        all += account.revoked;
    return all;
}

QList<meta::Revocation> undoneRevocations(const config::Configuration &configuration,
                                          const meta::MetaState &meta)
{
    QList<meta::Revocation> undone = recordedRevocations(meta);
    if (!undone.isEmpty())
        undone.removeIf([declared = DeclaredAccess(configuration, meta)](const meta::Grant &one) {
            return !declared.gives(one);
        });
    return undone;
}

model::ItemRef itemOfRevocation(const meta::Revocation &revocation)
{
    return {u"revocations"_s, QStringList{revocation.user, revocation.what, revocation.group,
                                          revocation.instance, revocation.run}
                                  .join(u' ')};
}

bool mayRestore(const meta::Revocation &revocation, const RunOptions &options)
{
    return !options.proofs || options.proofs->contains(itemOfRevocation(revocation)) ||
           options.restoredUsers.contains(revocation.user);
}

QMap<QString, QList<meta::Revocation>> unconfirmedRestorations(const config::Configuration &configuration,
                                                               const meta::MetaState &meta,
                                                               const RunOptions &options)
{
    QMap<QString, QList<meta::Revocation>> byUser;
    if (!options.proofs)
        return byUser;
    const AccountHistory history(meta);
    for (const meta::Revocation &one : undoneRevocations(configuration, meta)) {
        const bool isConfirmed = mayGoToNewcomer(one, configuration, history)
                                     ? options.restoredUsers.contains(one.user)
                                     : mayRestore(one, options);
        if (!isConfirmed && (aws::isRoleGrant(one) || !configuration.instances.isEmpty()))
            byUser[one.user].append(one);
    }
    return byUser;
}

QList<Block> restorationBlocks(const config::Configuration &configuration, const meta::MetaState &meta,
                               const RunOptions &options)
{
    QList<Block> blocks;
    for (const QList<meta::Revocation> &revoked : unconfirmedRestorations(configuration, meta, options)) {
        const QString &user = revoked.first().user;
        Block block = gate::advisedBlock(
            u"revoked"_s,
            {describeRevocations(revoked, configuration, meta) + u' ' +
                 (mayGoToNewcomer(revoked, configuration, meta)
                      ? RevocationText::tr("For a new person, choose another login name.")
                      : RevocationText::tr("Get your colleagues' changes, or remove that access here too.")),
             {restorationRemedy(user)}});
        if (aws::isRoleGrant(revoked.first())) {
            for (const model::AwsRuntime *runtime : aws::accountRuntimes(configuration))
                block.items.append(aws::accountItem(configuration, runtime->name));
        } else {
            for (const model::Instance &instance : configuration.instances)
                block.items.append(instance.ref());
        }
        blocks.append(block);
    }
    return blocks;
}

QString describeGrants(const aws::Grants &grants)
{
    // Each phrase has its form for one name and for several.
    using Phrase = std::pair<QString, QString>;
    QList<Phrase> order;
    QMap<Phrase, QStringList> namesByPhrase;
    for (const meta::Grant &grant : grants) {
        const bool losesLogin = std::ranges::any_of(grants, [&](const meta::Grant &other) {
            return other.user == grant.user && other.what == aws::loginGrant &&
                   (other.instance.isEmpty() || other.instance == grant.instance);
        });
        const auto same = [](const QString &text) { return Phrase(text, text); };
        const Phrase phrase =
            grant.what == "access.read"_L1    ? same(RevocationText::tr("read access to %1"))
            : grant.what == "access.write"_L1 ? same(RevocationText::tr("write access to %1"))
            : aws::isRoleGrant(grant)
                ? Phrase(RevocationText::tr("the policy %1"), RevocationText::tr("the policies %1"))
            : losesLogin
                ? Phrase(RevocationText::tr("the login of %1"), RevocationText::tr("the logins of %1"))
            : grant.what == aws::sudoGrant
                ? same(RevocationText::tr("sudo for %1"))
                : Phrase(RevocationText::tr("a key of %1"), RevocationText::tr("keys of %1"));
        if (!order.contains(phrase))
            order.append(phrase);
        namesByPhrase[phrase].append(grant.user);
    }
    QStringList phrases;
    for (const Phrase &phrase : std::as_const(order)) {
        QStringList &names = namesByPhrase[phrase];
        names.removeDuplicates();
        phrases.append((names.size() == 1 ? phrase.first : phrase.second).arg(names.join(u", "_s)));
    }
    return phrases.join(u"; "_s);
}

QString describeRevocations(const QList<meta::Revocation> &revocations,
                            const config::Configuration &configuration, const meta::MetaState &meta)
{
    const meta::Revocation last = std::ranges::max(revocations, {}, &meta::Revocation::at);
    const QString text =
        RevocationText::tr("This configuration gives back %1, which %2 revoked on %3.")
            .arg(describeGrants(aws::Grants(revocations.begin(), revocations.end())),
                 last.who.isEmpty() ? RevocationText::tr("somebody") : last.who, last.at.section(u'T', 0, 0));
    if (!mayGoToNewcomer(revocations, configuration, meta))
        return text;
    return text + u' ' +
           RevocationText::tr("It has none of the former keys, so it may be for another person, who would "
                              "get the files of the former %1.")
               .arg(last.user);
}

gate::Remedy restorationRemedy(const QString &user)
{
    // No user's name has a colon, and every location and policy does.
    return gate::Remedy::runAgain((user.contains(u':') ? RevocationText::tr("Grant %1 again")
                                                       : RevocationText::tr("Give %1 access again"))
                                      .arg(user),
                                  {u"--restore-access"_s, user});
}

} // namespace csis::lifecycle
