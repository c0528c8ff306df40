// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/realityquery.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/projecttag.h"

#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using cloud::AccountView;
using operations::Wanted;
using FoundStorage = Result<std::optional<live::Resource>>;

// By name, the project's own resource comes before one without a tag, and another project's never matches.
std::optional<live::Resource> storageAmong(const QList<live::Resource> &all, const Wanted &wanted,
                                           const model::GlobalSettings &settings)
{
    std::optional<live::Resource> untagged;
    for (const live::Resource &one : all) {
        if (wanted.id.isEmpty() ? one.tags.value(u"Name"_s) != wanted.lookup : one.id != wanted.id)
            continue;
        if (!wanted.id.isEmpty() || aws::isOwn(settings, one.tags))
            return one;
        if (!untagged && !aws::isForeign(settings, one.tags))
            untagged = one;
    }
    return untagged;
}

// A setting that cannot be read is left out, and so is not compared.
FoundStorage findBucket(AccountView &account, const QString &name)
{
    const deployed::ResourceKind &kind = *deployed::ResourceKind::of(u"aws_s3_bucket");
    const deployed::Found tagging = kind.find(account, name, true);
    if (!tagging || !*tagging)
        return tagging.transform([](const auto &) { return std::optional<live::Resource>(); });
    const auto setting = [&](const QString &query) {
        return account.ask(deployed::getCall(u"s3"_s, name, query + u'='));
    };
    live::Resource bucket{name, u"active"_s, 0, deployed::tagsAt(**tagging, kind.tags), {}};
    if (const deployed::Found lifecycle = setting(u"lifecycle"_s))
        bucket.hasLifecycle = lifecycle->has_value();
    if (const deployed::Found block = setting(u"publicAccessBlock"_s)) {
        constexpr qsizetype switches = 4;
        const QJsonObject all = block->value_or(QJsonObject());
        const auto isOn = [](const QJsonValue &one) { return one.toString().toLower() == "true"_L1; };
        bucket.settings.insert(u"public_access"_s, std::count_if(all.begin(), all.end(), isOn) == switches
                                                       ? u"blocked"_s
                                                       : u"not blocked"_s);
    }
    if (const deployed::Found versioning = setting(u"versioning"_s); versioning && *versioning)
        bucket.settings.insert(u"versioning"_s, (*versioning)->value("Status"_L1).toString(u"off"_s));
    return bucket;
}

FoundStorage findStorageIn(AccountView &account, const Wanted &wanted, const model::GlobalSettings &settings,
                           bool readsLifecycle)
{
    if (wanted.type == "s3"_L1)
        return findBucket(account, wanted.lookup);
    FoundStorage found =
        account.resources(wanted.archived ? u"snapshot"_s : wanted.type).transform([&](const auto &all) {
            return storageAmong(all, wanted, settings);
        });
    if (found && *found && wanted.type == "efs"_L1 && readsLifecycle) {
        if (const auto details =
                deployed::ResourceKind::of(u"aws_efs_file_system")->find(account, (*found)->id, true);
            details && *details)
            (*found)->hasLifecycle = !deployed::valuesAt(**details, u"LifecyclePolicies").isEmpty();
    }
    return found;
}

QString newestSnapshotOf(AccountView &account, const QString &volume)
{
    QMap<QString, QString> byTime;
    for (const live::Resource &one : account.resources(u"snapshot"_s).value_or(QList<live::Resource>())) {
        if (one.state == "completed"_L1 && one.settings.value(u"volume"_s) == volume)
            byTime.insert(one.settings.value(u"started"_s), one.id);
    }
    return byTime.isEmpty() ? QString() : byTime.last();
}

/// One observation. It signs in on the caller's thread, and asks on others.
class RealityQuery
{
public:
    RealityQuery(AwsView &aws, Depth depth, bool readsSchedules)
        : m_aws(aws), m_configuration(*aws.tree().configuration), m_meta(aws.tree().meta), m_depth(depth),
          m_readsSchedules(readsSchedules), m_questions(operations::questionsOf(m_configuration, m_meta))
    {
        constexpr int parallelRequests = 24;
        m_pool.setMaxThreadCount(parallelRequests);
    }

    operations::Reality run()
    {
        m_reality.roots = operations::appliedParts(m_configuration, m_meta);
        startListings();
        if (m_depth == Depth::Everything)
            startImages();
        startStorages();
        startParts();
        for (const Wanted &wanted : std::as_const(m_questions.instances))
            m_reality.instances.insert(wanted.name, findInstance(wanted));
        m_pool.waitForDone();
        addMissingAndUnrecorded();
        return std::move(m_reality);
    }

private:
    // `answer` is an element of a container that does not move it, and that is not read until the end.
    template<class T> void start(const Result<AccountView *> &account, Result<T> &answer, auto ask)
    {
        if (account)
            m_pool.start([&answer, ask, view = *account] { answer = ask(*view); });
        else
            answer = std::unexpected(account.error());
    }

    // These come first, since the other requests would fill the pool while they wait for one listing.
    void startListings()
    {
        for (const model::AwsRuntime *runtime : aws::accountRuntimes(m_configuration)) {
            const Result<AccountView *> account = m_aws.accountOfRuntime(runtime->name);
            for (const QString &type : {u"instance"_s, u"ebs"_s, u"address"_s}) {
                if (account)
                    m_pool.start([type, view = *account] { std::ignore = view->resources(type); });
            }
        }
        for (const operations::RootParts &root : std::as_const(m_reality.roots)) {
            const Result<AccountView *> account = m_aws.account(root.root);
            QSet<const deployed::ResourceKind *> kinds;
            for (const operations::Part &part : root.parts)
                kinds.insert(part.applied.kind());
            for (const deployed::ResourceKind *kind : std::as_const(kinds)) {
                if (account && kind->listing)
                    m_pool.start([kind, view = *account] { std::ignore = view->listed(*kind, {}); });
            }
        }
    }

    // Another project's AMI counts only if this one has recorded it.
    void startImages()
    {
        const auto isOthers = [this](const live::OwnImage &image) {
            return aws::isForeign(m_configuration.settings, image.tags) &&
                   !std::ranges::contains(m_meta.lineage, image.id, &meta::BuildRecord::buildId);
        };
        for (const QString &runtime : std::as_const(m_questions.runtimes))
            start(m_aws.accountOfRuntime(runtime), m_reality.images[runtime],
                  [isOthers](AccountView &account) {
                      return account.images().transform([&](QList<live::OwnImage> images) {
                          images.removeIf(isOthers);
                          return images;
                      });
                  });
    }

    void startStorages()
    {
        for (const Wanted &wanted : std::as_const(m_questions.storages)) {
            const QString state = m_meta.storageState.value(wanted.name).state;
            const Depth needed = state.isEmpty() || state == "destroyed"_L1  ? Depth::Everything
                                 : wanted.archived || wanted.type == "s3"_L1 ? Depth::Storages
                                                                             : Depth::Listings;
            if (m_depth >= needed)
                start(m_aws.account(wanted.owner), m_reality.storages[wanted.name],
                      [this, &wanted](AccountView &account) {
                          return findStorageIn(account, wanted, m_configuration.settings,
                                               m_depth >= Depth::Parts);
                      });
        }
    }

    void startParts()
    {
        for (operations::RootParts &root : m_reality.roots) {
            const Result<AccountView *> account = m_aws.account(root.root);
            for (operations::Part &part : root.parts) {
                const deployed::ResourceKind *kind = part.applied.kind();
                QString id = part.applied.id;
                if (kind->isInBucket) {
                    const auto storage =
                        std::ranges::find(std::as_const(m_questions.storages), part.item.name, &Wanted::name);
                    if (storage == m_questions.storages.cend())
                        continue;
                    id.prepend(id.isEmpty() ? storage->lookup : storage->lookup + u'/');
                }
                const bool asksForEach = m_depth >= Depth::Parts ||
                                         (m_readsSchedules && kind->type == "aws_scheduler_schedule"_L1);
                start(account, part.found, [kind, id, asksForEach](AccountView &view) {
                    return kind->find(view, id, asksForEach);
                });
            }
        }
    }

    Result<std::optional<live::Machine>> findInstance(const Wanted &wanted) const
    {
        const Result<live::Machine> found =
            m_aws.account(wanted.owner).and_then(&AccountView::machines).and_then([&](const auto &all) {
                return cloud::machineAmong(all, wanted.lookup, wanted.id);
            });
        if (!found && found.error().id == "machine.absent"_L1)
            return std::nullopt;
        return found;
    }

    void addMissingAndUnrecorded()
    {
        m_reality.unrecorded = operations::findUnrecorded(m_configuration, m_meta, listerOf(m_aws));
        if (m_depth != Depth::Everything)
            return;
        for (const Wanted &wanted : std::as_const(m_questions.storages)) {
            if (const FoundStorage found = m_reality.storages.value(wanted.name);
                found && !*found && wanted.id.startsWith("vol-"_L1) &&
                m_meta.storageState.value(wanted.name).state == "active"_L1)
                m_reality.newestSnapshots.insert(wanted.name,
                                                 newestSnapshotOf(**m_aws.account(wanted.owner), wanted.id));
        }
        QList<model::ItemRef> declared;
        for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
            for (const QString &name : m_configuration.names(kind))
                declared.append({kind, name});
        }
        m_reality.untracked = operations::findUntracked(m_configuration, m_meta, declared, listerOf(m_aws));
    }

    AwsView &m_aws;
    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    Depth m_depth;
    bool m_readsSchedules;
    operations::Questions m_questions;
    operations::Reality m_reality;
    QThreadPool m_pool;
};

} // namespace

operations::Reality askReality(AwsView &aws, Depth depth, bool readsSchedules)
{
    return RealityQuery(aws, depth, readsSchedules).run();
}

Result<std::optional<live::Resource>> askStorage(AwsView &aws, const Wanted &wanted)
{
    return aws.account(wanted.owner).and_then([&](AccountView *account) {
        return findStorageIn(*account, wanted, aws.tree().configuration->settings, true);
    });
}

operations::ResourceLister listerOf(AwsView &aws)
{
    return [&aws](const QString &runtime, const QString &type) {
        return aws.accountOfRuntime(runtime).and_then(
            [&](AccountView *account) { return account->resources(type); });
    };
}

} // namespace csis::runs
