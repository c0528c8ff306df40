// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/deployedproject.h"

#include "core/aws/addresses.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/readablesettings.h"
#include "core/lifecycle/projectchanges.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/unseen.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"
#include "workers/files/backendcache.h"
#include "workers/files/system.h"
#include "workers/project/projectcopy.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/firstkeys.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/team/metastatesync.h"

#include <QDir>

#include <thread>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// An entry with an error may be incomplete, so none of them is used.
LoadedTree withoutEntries(LoadedTree tree, const QString &root)
{
    const auto emptied = [&](const config::ConfigurationPtr &original) {
        auto copy = original ? std::make_shared<config::Configuration>(*original)
                             : std::make_shared<config::Configuration>();
        copy->root = root;
        copy->instances.clear();
        copy->storages.clear();
        copy->buildIndex();
        return copy;
    };
    const auto configuration = emptied(tree.configuration);
    if (configuration->sealed)
        configuration->sealed = emptied(configuration->sealed);
    tree.configuration = configuration;
    return tree;
}

// A project that keeps its states in files has none before its first apply.
bool mayHaveState(const LoadedTree &tree)
{
    return std::ranges::any_of(SharedBackend::ofProject(tree, {}), [&](const auto &backend) {
        constexpr QLatin1StringView local{"local://"};
        const QString &location = backend->root().location;
        return !location.startsWith(local) || meta::appliedRoots(tree.meta).contains(backend->root().name) ||
               QDir(tree.configuration->root).exists(location.sliced(local.size()));
    });
}

// OpenTofu needs an initialized working directory to read a backend, and a run may be using the project's
// own.
Result<MetaStateUpdate> readInCopy(const LoadedTree &tree, const ProjectCopy &copy, bool onlyInstances,
                                   const std::stop_token &stop)
{
    const auto target = prepareTarget(copy.root(), tree.target, tree, false);
    if (!target)
        return std::unexpected(target.error());
    if (hasBackendErrors(tree))
        return csis::failure(
            u"backend.invalid"_s,
            tr("The backend settings have errors. Run `%1` to see them.").arg(mention(Remedies::validate())));
    auto backends = SharedBackend::ofProject(tree, {target->environment, {}, 0, copy.root()});
    backends.removeIf(
        [&](const auto &one) { return onlyInstances && one->root().lifecycle == "storage"_L1; });
    return MetaStateUpdate(backends, GitHistory({tree.configuration->root, stop}));
}

QString ageOf(const meta::MetaState &meta, const std::optional<files::BackendCache> &cache)
{
    if (cache)
        return tr("This is what was deployed on %1, when the backend was last read.")
            .arg(cache->read.toLocalTime().toString(u"yyyy-MM-dd HH:mm"));
    QString run;
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        run = std::max(run, root.run);
    const QDateTime applied = QDateTime::fromString(run.left(16), u"yyyy_MM_dd't'HH_mm");
    return applied.isValid()
               ? tr("This is what was deployed on %1, by the last apply that this checkout knows.")
                     .arg(applied.toString(u"yyyy-MM-dd HH:mm"))
               : tr("This checkout knows of no apply, but another may have made one.");
}

} // namespace

DeployedProject::DeployedProject(const TreeOptions &requested, Use use) : options(requested), m_use(use)
{
    load();
    // A run has compared the backends before it starts a command as one of its steps.
    if (!failure() && !qEnvironmentVariableIsSet(runVariable.data()) && mayHaveState(*m_tree))
        readBackends();
    // If nothing is deployed, the errors are all there is to say.
    if (!errors.isEmpty() && m_tree && lifecycle::deployedItems(m_tree->meta).isEmpty()) {
        m_tree = loadTree(requested, files::SystemClock().now());
        errors.clear();
    }
    if (failure())
        return;
    isShutDown = lifecycle::shutdownBlock(*m_tree->configuration, m_tree->meta).has_value();
    if (!qEnvironmentVariableIsSet(runVariable.data())) // a run's gate decides about them
        takeUnseen();
    m_aws = std::make_unique<AwsView>(*m_tree);
    if (const auto &opened = m_tree->configuration->opened) {
        const auto conceal = [&](QString &sentence) { sentence = opened->conceal(sentence); };
        std::ranges::for_each(missed, conceal);
        std::ranges::for_each(problems, conceal);
        std::ranges::for_each(m_outdated, conceal);
    }
}

void DeployedProject::load()
{
    m_tree = loadTree(options, files::SystemClock().now());
    if (!m_tree || (m_tree->loads && errors.isEmpty()) || m_use > Use::Status ||
        hasErrors(readRecords(options.root, m_tree->configuration, options.target).diagnostics))
        return;
    if (errors.isEmpty()) {
        errors = loadFailure(m_tree).value_or(CommandAnswer()).err;
        if (m_tree->texts.contains(model::singleFile)) {
            options.edited.insert(model::singleFile,
                                  config::readableSettings(m_tree->texts[model::singleFile]));
            options.overlays.clear();
            options.undeclare.clear();
            m_tree = loadTree(options, files::SystemClock().now());
        }
    }
    if (m_tree)
        m_tree = withoutEntries(*m_tree, options.root);
}

std::optional<CommandAnswer> DeployedProject::failure() const
{
    return m_tree && !errors.isEmpty() ? std::nullopt : loadFailure(m_tree);
}

void DeployedProject::readBackends()
{
    constexpr std::chrono::seconds patience{60}; // without a network, OpenTofu tries for minutes
    std::stop_source deadline;
    const std::jthread timer([&](const std::stop_token &isDone) {
        if (cloud::waitFor(patience, isDone))
            deadline.request_stop();
    });
    const Clock::Instant now = files::SystemClock().now();
    Result<LoadedTree> located = lacksFirstKeys(*m_tree) ? loadWithFirstKeys(options, now) : m_tree;
    if (!located && lacksStateKey(*m_tree) && lifecycle::deployedItems(m_tree->meta).isEmpty())
        located = m_tree; // a new project needs no sign-in
    const Result<ProjectCopy> copy = ProjectCopy::create(*m_tree->configuration);
    Result<MetaStateUpdate> update = located.and_then([&](const LoadedTree &tree) {
        return copy.and_then([&](const ProjectCopy &one) {
            return readInCopy(tree, one, m_use == Use::Instances, deadline.get_token());
        });
    });
    if (update && m_use == Use::Requests && writeUpdate(*update, *located))
        return load();

    files::BackendCache found{QDateTime::currentDateTimeUtc(), {}};
    if (update) {
        update->compute(*located, runId(now), MetaStateUpdate::Purpose::Read);
        takeUpdate(*update);
        for (const auto &[name, bytes] : update->files().asKeyValueRange())
            found.files.insert(u"meta-state/"_s + name, bytes);
    } else {
        problems = {tr("Cannot compare meta-state with the backends: %1").arg(update.error().message)};
    }
    recordsRead = found.read;
    if (!problems.isEmpty()) {
        const auto cache = files::BackendCache::load(options.root, m_tree->texts);
        age = ageOf(m_tree->meta, cache);
        recordsRead = cache ? cache->read : QDateTime();
        found = cache.value_or(found);
    } else if (m_use != Use::Instances && errors.isEmpty() && options.overlays.isEmpty() &&
               options.undeclare.isEmpty()) {
        std::ignore = found.save(options.root, m_tree->texts); // without it, the knowledge is only older
    }
    if (isDenied && m_use != Use::Requests)
        problems.clear();
    // A request is written into the checkout's own files, which are right for every item that is not
    // outdated.
    if (m_use == Use::Requests || found.files.isEmpty())
        return;
    options.edited.insert(found.files);
    load();
}

// False if a run would first ask for a pull, or would have to sort out an apply that has left no record.
bool DeployedProject::writeUpdate(MetaStateUpdate update, const LoadedTree &tree)
{
    const auto isComplete = [&] {
        return update.blocks.isEmpty() && update.problems.isEmpty() && !update.hasUnseen;
    };
    if (!update.computeAndWrite(tree, MetaStateUpdate::Purpose::Run, isComplete) || !isComplete())
        return false;
    missed = update.missed;
    recordsRead = QDateTime::currentDateTimeUtc();
    return true;
}

void DeployedProject::takeUpdate(const MetaStateUpdate &update)
{
    missed = update.missed;
    hasUnseen = update.hasUnseen;
    isDenied = update.isDenied;
    // The first apply creates the bucket.
    if (!update.lacksBucket || !meta::appliedRoots(m_tree->meta).isEmpty())
        problems = update.problems;
    m_outdated = update.changedItems;
    const lifecycle::UnseenChanges unseen(update.meta());
    if (m_use != Use::Requests) {
        m_outdated.removeIf([&](const auto &change) {
            return !unseen.byAddress().contains(aws::moduleAddress(change.key()));
        });
    }
}

// After `state sync`, only these marks tell what the configuration lacks.
void DeployedProject::takeUnseen()
{
    const QMap<QString, QString> unseen = lifecycle::UnseenChanges(m_tree->meta).byAddress();
    hasUnseen |= !unseen.isEmpty();
    for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
        for (const QString &name : m_tree->configuration->names(kind)) {
            if (const QString change = unseen.value(aws::moduleAddress({kind, name})); !change.isEmpty())
                m_outdated.insert({kind, name}, change);
        }
    }
}

std::optional<CommandAnswer> DeployedProject::rejectOutdated(const QStringList &names) const
{
    QStringList changes;
    for (const auto &[item, change] : m_outdated.asKeyValueRange()) {
        if (names.contains(item.name) && !changes.contains(change))
            changes.append(change);
    }
    if (changes.isEmpty())
        return std::nullopt;
    const QString cause =
        tr("Nothing was changed, because this checkout lacks what a colleague has applied: %1.")
            .arg(changes.join(u"; "_s));
    return refusalWith(
        {cause + u' ' + tr("Get their changes first."), {Remedies::getChanges(), Remedies::sync()}});
}

QStringList DeployedProject::warnings() const
{
    QStringList lines;
    if (!errors.isEmpty())
        lines << tr("The configuration has an error, so this goes by the records alone: %1")
                     .arg(errors.first());
    if (!problems.isEmpty())
        lines << problems.first() << age;
    if (m_use == Use::Requests && hasUnseen)
        lines << tr("This checkout lacks changes that another has applied. Pull them before you apply.");
    return lines;
}

} // namespace csis::runs
