// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/unseen.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/text.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

/// Compares each entry with its record.
class UnseenReviewer
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::UnseenReviewer)

public:
    UnseenReviewer(const config::Configuration &configuration, const meta::MetaState &meta,
                   QMap<QString, QString> unseen)
        : m_configuration(configuration), m_meta(meta), m_resources(meta), m_unseen(std::move(unseen))
    {
    }

    std::optional<Block> review(const QList<RemovalDecision> &removals)
    {
        for (const model::Storage &storage : m_configuration.storages) {

            const QString state = isDeployed(m_meta, storage.ref())
                                      ? m_meta.storageState.value(storage.name).state
                                      : u"destroyed"_s;
            checkDeclared(storage, storage.state != state);
        }
        for (const model::Instance &instance : m_configuration.instances) {
            if (!instance.ephemeral)
                checkDeclared(instance, !isDeployed(m_meta, instance.ref()));
        }
        for (const RemovalDecision &removal : removals) {
            if (removal.outcome != RemovalDecision::Outcome::Undecided && isDeployed(m_meta, removal.item)) {
                conflict(removal.item, removal.item);
                checkRenames(removal.item);
            }
        }
        for (const model::AwsRuntime *runtime : aws::accountRuntimes(m_configuration)) {
            if (meta::preparedAccounts(m_meta).value(runtime->name).isUnseen &&
                m_unseen.contains(aws::accountModule) &&
                !accountChanges(m_configuration, m_meta, *runtime).isEmpty())
                m_conflicts.insert(aws::accountModule, aws::accountItem(m_configuration, runtime->name));
        }
        if (m_conflicts.isEmpty())
            return std::nullopt;
        QStringList changes;
        QStringList arguments;

        for (const QString &address : m_conflicts.keys()) {
            changes.append(u"  "_s + m_unseen.value(address));
            arguments << u"--allow-change"_s << address + u'=' + gate::overwriteRule;
        }
        changes.removeDuplicates();
        return gate::advisedBlock(
            u"behind"_s,
            {tr("This would undo changes that you have not seen:\n%1\nGet your colleagues' changes first.")
                 .arg(changes.join(u'\n')),
             {gate::Remedy::runAgain(tr("Overwrite those changes"), arguments)}},
            m_conflicts.values());
    }

private:
    void conflict(const model::ItemRef &changed, const model::ItemRef &item)
    {
        if (m_unseen.contains(aws::moduleAddress(changed)))
            m_conflicts.insert(aws::moduleAddress(changed), item);
    }

    void checkRenames(const model::ItemRef &item)
    {
        for (const QString &earlier : m_resources.find(item.kind, item.name).movedFrom) {
            conflict({item.kind, earlier}, item);
            conflict(item, item);
        }
    }

    template<class T> void checkDeclared(const T &item, bool differs)
    {
        const meta::ResourceRecord record = m_resources.find(item.kind, item.name);
        if (differs || (isDeployed(m_meta, item.ref()) &&
                        (item.protect != record.protect ||
                         aws::takesFinalSnapshot(m_configuration, item) != record.finalSnapshot ||
                         (item.onRemove == "retain"_L1) != record.retain)))
            conflict(item.ref(), item.ref());
        checkRenames(item.ref());
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    meta::Resources m_resources;
    QMap<QString, QString> m_unseen;
    QMap<QString, model::ItemRef> m_conflicts; ///< by address in m_unseen
};

} // namespace

UnseenChanges::UnseenChanges(const meta::MetaState &meta) : m_meta(meta)
{
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        m_changes.insert(root.unseen);
    for (const meta::PreparedAccount &account : meta::preparedAccounts(meta)) {
        if (account.isUnseen)
            m_changes.insert(aws::accountModule, describeAccountChange(account));
    }
}

QString UnseenChanges::of(const model::ItemRef &item) const
{
    if (m_changes.isEmpty() || item.kind == "users"_L1)
        return {};
    if (item.kind == aws::accountsKind)
        return m_changes.value(aws::accountModule);
    QString change = m_changes.value(aws::moduleAddress(item));
    const meta::LaunchParameters launch =
        item.kind == aws::instancesKind ? m_meta.launchParams.value(item.name) : meta::LaunchParameters();
    for (const meta::LaunchMount &mount : launch.mounts) {
        if (change.isEmpty())
            change = m_changes.value(aws::moduleAddress({aws::storagesKind, mount.storage}));
    }
    return change;
}

std::optional<Block> unseenBlock(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const RunOptions &options, const QList<RemovalDecision> &removals)
{
    QMap<QString, QString> unseen = UnseenChanges(meta).byAddress();
    unseen.removeIf([&](const auto &change) {
        return gate::isAllowed(options.allowedChanges, change.key(), gate::overwriteRule);
    });
    return unseen.isEmpty() ? std::nullopt : UnseenReviewer(configuration, meta, unseen).review(removals);
}

} // namespace csis::lifecycle
