// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/bake/bake.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/config/examplekeys.h"
#include "core/lifecycle/bakerecord.h"
#include "core/packer/fingerprint.h"
#include "workers/bake/packertool.h"
#include "workers/bake/unfinishedbakes.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bakeresources.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/secretedits.h"
#include "workers/files/system.h"
#include "workers/process/aside.h"
#include "workers/process/filelock.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/rootrun.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDir>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// One series that is due, with its steps.
struct DueBuild
{
    lifecycle::SeriesStatus status;
    packer::Series series;
    PackerTool tool;
    QString account;
    RootSteps steps;   ///< `packer init` if it is needed, then `packer build`
    QString sourceAmi; ///< empty until a parent of this run is built
    lifecycle::FingerprintSalt salt;
};

/// One run of `bake`.
class BakeRun
{
public:
    BakeRun(const BakeRequest &request, RunSession &session, LoadedTree &tree)
        : m_request(request), m_session(session), m_tree(tree), m_configuration(configurationForTarget(tree)),
          m_unfinished(request.tree.root + (isSandbox() ? u"/.csis/sandbox-bakes"_s : u"/.csis/bakes"_s))
    {
    }

    /// Returns the closing message.
    Result<QString> run()
    {
        const QList<lifecycle::SeriesStatus> due = report();
        QStringList problems;
        for (const lifecycle::SeriesStatus &status : due)
            problems += status.problems;
        problems.removeDuplicates();
        if (m_request.planOnly || (m_unfinished.all().isEmpty() && (due.isEmpty() || !problems.isEmpty()))) {
            for (const UnfinishedBake &bake : m_unfinished.all())
                m_session.note(Notice::Builds,
                               tr("A bake has not finished. The next one removes what has the tag %1=%2.")
                                   .arg(packer::bakeTag, bake.token));
            return outcome(due, problems);
        }

        const Result<TargetEnvironment> target =
            prepareTarget(m_request.tree.root, m_tree.target, m_tree, true);
        if (!target)
            return std::unexpected(target.error());
        m_target = *target;
        const Result<process::FileLock> lock = process::FileLock::take(m_unfinished.lockFile(), 0);
        if (!lock)
            return failure(lock.error().id,
                           tr("Another bake may be running in this checkout: %1").arg(lock.error().message));
        lock->bequeath(); // a Packer that outlives this process must not lose its instance to the next bake
        for (const UnfinishedBake &bake : m_unfinished.all())
            cleanUp(bake);
        if (due.isEmpty() || !problems.isEmpty())
            return outcome(due, problems);
        return prepare(due).and_then([this] { return approve(); }).and_then([this] { return buildAll(); });
    }

    bool hasLeftovers() const { return m_hasLeftovers; }

private:
    bool isSandbox() const { return m_tree.target == Target::Sandbox; }
    packer::BuildSite site() const { return {.isSandbox = isSandbox(), .guest = m_request.guest}; }

    static Result<QString> outcome(const QList<lifecycle::SeriesStatus> &due, const QStringList &problems)
    {
        if (!problems.isEmpty())
            return failure(u"bake.problems"_s, problems.join(u'\n'));
        return due.isEmpty() ? tr("Nothing to bake.") : tr("Nothing was baked.");
    }

    QList<lifecycle::SeriesStatus> report() const
    {
        QList<lifecycle::SeriesStatus> all =
            lifecycle::seriesStatus(*m_configuration, m_tree.meta, QDate::currentDate(), m_request.selection);
        for (const lifecycle::SeriesStatus &status : std::as_const(all)) {
            if (status.isSelected)
                m_session.note(
                    Notice::Builds,
                    m_session.conceal(
                        (status.bakes() ? tr("%1: due: %2") : u"%1: %2"_s).arg(status.key(), status.why)));
        }
        all.removeIf([](const lifecycle::SeriesStatus &status) { return !status.bakes(); });
        if (site().isSimulated() && !all.isEmpty())
            m_session.note(Notice::Builds,
                           tr("Simulated: without a guest, the sandbox runs no modification or test and "
                              "makes empty AMIs."));
        return all;
    }

    /// Calls `work` with a client for the runtime, while events and signals are still handled.
    template<class Work> auto withClient(const model::AwsRuntime &runtime, const Work &work) const
    {
        return process::aside([&] { return cloud::clientOf(runtime, m_target.environment).and_then(work); });
    }

    Result<QString> accountOf(const model::AwsRuntime &runtime) const
    {
        return withClient(runtime, [&](const cloud::AwsClient &client) {
            const auto identity = client.callerIdentity();
            return isSandbox()
                       ? identity.transform([](const live::CallerIdentity &caller) { return caller.account; })
                       : verifyAccount(m_tree, runtime, {}, identity);
        });
    }

    Result<QString> vendorAmi(const packer::Series &series) const
    {
        packer::VendorImage vendor = series.vendorImage();
        if (isSandbox())
            vendor.filters.clear(); // the emulator's stand-in has only a name and an owner
        return withClient(
                   *series.runtime,
                   [&](const cloud::AwsClient &client) { return cloud::findVendorImage(client, vendor); })
            .transform_error([&](const Error &error) {
                return Error{error.id, tr("Cannot find the AMI from which '%1' starts: %2")
                                           .arg(series.item().name, error.message)};
            });
    }

    static RootSteps stepsOf(const lifecycle::SeriesStatus &status, const packer::Series &series,
                             const PackerTool &tool)
    {
        RootSteps steps(u"bake"_s, status.key().replace(u'/', u'_'));
        const auto add = [&](events::StepKind kind, const QString &title, const QString &verb,
                             const QString &why) {
            process::Command command = tool.command;
            command.arguments << verb << (kind == events::StepKind::Init ? QStringList() : tool.buildOptions)
                              << u"."_s;
            // Whatever a plugin sends to AWS despite the template ends at the emulator, which forwards
            // nothing.
            if (tool.site.isSandbox && kind != events::StepKind::Init) {
                for (const QString &name : {u"HTTPS_PROXY"_s, u"https_proxy"_s})
                    command.environment.insert(name, tool.site.endpoint);
            }
            steps.steps.append(steps.describe(
                {.kind = kind, .title = title, .why = why, .item = status.item.name}, command));
        };
        if (packer::requiresPlugins(series, tool.site))
            add(events::StepKind::Init, tr("install Packer's plugins"), u"init"_s, {});
        add(events::StepKind::Other,
            (tool.site.isSimulated() ? tr("bake %1 (simulated)") : tr("bake %1")).arg(status.item.name),
            u"build"_s, status.why);
        return steps;
    }

    // The fingerprint is committed, and is a tag of the AMI.
    Result<lifecycle::FingerprintSalt> saltFor(const packer::Series &series) const
    {
        if (!packer::hasEncryptedInputs(*m_configuration, series))
            return {};
        const QString salt = QUuid::createUuid().toString(QUuid::Id128);
        return files::sealForTree(salt, m_request.tree.root).transform([&](const QString &encrypted) {
            return lifecycle::FingerprintSalt{salt, encrypted};
        });
    }

    /// Checks all that can fail before anything is launched.
    Result<void> prepare(const QList<lifecycle::SeriesStatus> &due)
    {
        const QList<packer::Series> all = packer::allSeries(*m_configuration);
        events::TargetChecked checked{targetName(m_tree.target), m_target.description, {}};
        events::StepsPlanned planned;
        for (const lifecycle::SeriesStatus &status : due) {
            const packer::Series &series = *std::ranges::find(all, status.key(), &packer::Series::key);
            const Result<PackerTool> tool =
                findPacker(*m_configuration, series, m_target.environment, site());
            const Result<QString> account =
                tool.and_then([&](const PackerTool &) { return accountOf(*series.runtime); });
            const Result<QString> source = account.and_then([&](const QString &) {
                return series.image ? Result<QString>(status.parentBuild) : vendorAmi(series);
            });
            const auto salt = source.and_then([&](const QString &) { return saltFor(series); });
            if (!salt)
                return std::unexpected(salt.error());
            m_builds.append(
                {status, series, *tool, *account, stepsOf(status, series, *tool), *source, *salt});
            planned.steps += m_builds.last().steps.announced();
            const events::Account shown{m_session.conceal(*account), status.runtime,
                                        m_session.conceal(series.runtime->region)};
            if (!checked.accounts.contains(shown))
                checked.accounts.append(shown);
        }
        m_session.events.send(checked);
        m_session.events.send(planned);
        return {};
    }

    // A bake has no plan and destroys nothing. Its review is the list of builds, as side effects.
    Result<void> approve()
    {
        events::Gate review;
        review.root = u"bake"_s;
        review.verdict = gate::Outcome::Passed;
        review.counts = events::Counts{.create = int(m_builds.size())};
        QByteArray terms;
        for (const DueBuild &build : std::as_const(m_builds)) {
            const QString source = build.sourceAmi.isEmpty()
                                       ? tr("the new build of %1").arg(build.status.parent)
                                       : build.sourceAmi;
            const QString text =
                m_session.conceal(tr("bake %1 from %2 on a temporary %3")
                                      .arg(build.status.key(), source, build.series.machineType()));
            review.sideEffects.append({build.steps.steps.last().id,
                                       events::EffectKind::Bake,
                                       {u"images"_s, build.status.item.name},
                                       build.status.key(),
                                       text});
            m_session.console.say(u"  "_s + text);
            terms += text.toUtf8() + build.status.fingerprint.toLatin1();
        }
        m_session.events.send(review);
        m_session.declined =
            m_request.ask && !m_session.ask({u"apply.bake"_s, review.root, sha256Hex(terms), *review.counts});
        if (m_session.declined)
            return failure(u"bake.declined"_s,
                           tr("Not approved; nothing was baked. Use --yes to skip the prompt."));
        return checkUnedited(m_tree, m_request.tree.overlays, review.root);
    }

    Result<QString> buildAll()
    {
        Result<void> built;
        for (DueBuild &build : m_builds) {
            if (built && m_session.stopped())
                built = failure(u"bake.stopped"_s, tr("Stopped. Run bake again to continue."));
            if (!built) {
                m_session.runner->skip(build.steps.parent, tr("not baked, because the run ended earlier"));
                continue;
            }
            if (build.sourceAmi.isEmpty())
                build.sourceAmi = m_amis.value(build.series.parentKey());
            const UnfinishedBake bake{QUuid::createUuid().toString(QUuid::Id128), build.status.runtime,
                                      build.account, build.series.runtime->region};
            QElapsedTimer clock;
            clock.start();
            m_session.runner->begin(build.steps.parent);
            built = buildOne(build, bake);
            cleanUp(withAmi(bake, m_amis.value(build.status.key())));
            m_session.stepFailed |= !built;
            m_session.runner->end(build.steps.parent, built ? 0 : 1, clock.elapsed(),
                                  built ? QString() : m_session.conceal(built.error().message));
        }
        return built.transform([this] { return closingMessage(); });
    }

    static UnfinishedBake withAmi(UnfinishedBake bake, const QString &ami)
    {
        bake.ami = ami;
        return bake;
    }

    Result<cloud::BakeImage> describe(const DueBuild &build, const QString &ami) const
    {
        return withClient(*build.series.runtime, [&](const cloud::AwsClient &client) {
            return cloud::describeBakeImage(client, ami);
        });
    }

    Result<void> writeTemplate(const DueBuild &build, const QString &folder,
                               const packer::BuildValues &values) const
    {
        if (!QDir().mkdir(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
            return failure(u"run.unwritable"_s, tr("%1 cannot be created").arg(folder));
        for (const packer::EmittedFile &file :
             packer::buildFiles(*m_configuration, build.series, folder + u'/', build.tool.site)) {
            if (Result<void> written = files::replaceFile(file.path, file.bytes); !written)
                return written;
        }
        return files::replaceFile(folder + u"/run.auto.pkrvars.json"_s, values.toJson());
    }

    Result<void> runPacker(const DueBuild &build, const QString &folder) const
    {
        for (PlannedStep step : build.steps.steps) {
            step.process.folder = folder;
            if (!m_session.runner->run(step).ok())
                return failure(
                    u"bake.failed"_s,
                    m_session.stopped()
                        ? tr("Stopped. Run bake again to continue.")
                        : tr("%1 was not baked. Fix the error above and run bake again. The log is %2.")
                              .arg(build.status.key(), m_session.folder->log(step.id)));
        }
        return {};
    }

    Result<void> buildOne(const DueBuild &build, const UnfinishedBake &bake)
    {
        // The question, or the builds before this one, can have taken hours.
        const Result<QString> account = accountOf(*build.series.runtime);
        if (account && *account != build.account)
            return failure(
                u"account.wrong"_s,
                tr("The credentials of runtime '%1' switched to another AWS account. Run bake again.")
                    .arg(bake.runtime));
        const auto source =
            account.and_then([&](const QString &) { return describe(build, build.sourceAmi); });
        if (!source)
            return failure(source.error().id,
                           tr("Cannot bake %1 from %2: %3")
                               .arg(build.status.key(), build.sourceAmi, source.error().message));
        const packer::BuildValues values{source->id, source->rootDevice, m_session.id,
                                         packer::saltedDigest(build.status.fingerprint, build.salt.plaintext),
                                         bake.token};
        const QString folder = m_unfinished.workingFolder(bake);
        return m_unfinished.save(bake)
            .and_then([&] { return writeTemplate(build, folder, values); })
            .and_then([&] { return runPacker(build, folder); })
            .and_then([&]() -> Result<void> {
                const QString ami = packer::amiInManifest(
                    files::DiskFiles().read(folder + u"/manifest.json"_s).value_or(QByteArray()));
                if (ami.isEmpty())
                    return failure(u"bake.manifest"_s,
                                   tr("Packer reported no AMI for %1.").arg(build.status.key()));
                const QString name = describe(build, ami).value_or(cloud::BakeImage()).name;
                return record(build, {ami, m_session.conceal(name), source->architecture, values,
                                      build.tool.site.isSimulated(), build.salt})
                    .and_then([&] { return m_unfinished.save(withAmi(bake, ami)); });
            });
    }

    Result<void> record(const DueBuild &build, const lifecycle::BakedImage &baked)
    {
        QMap<QString, QByteArray> written;
        const CommandAnswer answer = changeRecords(
            m_tree, m_request.tree.root, {m_session.id, recordTime()},
            [&](const LoadedTree &now,
                const lifecycle::Occasion &occasion) -> Result<operations::RecordChange> {
                written = lifecycle::recordBake(*m_configuration, now.meta, build.series, baked, occasion.at);
                return operations::RecordChange{written, {}};
            });
        m_tree.meta = readRecords(m_request.tree.root, m_tree.configuration, m_tree.target).state;
        if (answer.exit != 0)
            return failure(u"bake.record"_s,
                           tr("Cannot record %1: %2").arg(baked.ami, answer.err.join(u' ')));
        m_amis.insert(build.status.key(), baked.ami);
        for (const auto &[file, bytes] : written.asKeyValueRange())
            m_session.events.send(events::RecordWritten{u"meta-state/"_s + file, {}, sha256Hex(bytes)});
        m_session.note(Notice::Builds,
                       (baked.isSimulated ? tr("%1: baked %2 (simulated)") : tr("%1: baked %2"))
                           .arg(build.status.key(), baked.ami));
        return {};
    }

    Result<QStringList> removeResources(const UnfinishedBake &bake)
    {
        const auto *declared =
            m_configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, bake.runtime);
        if (!declared)
            return failure(u"bake.leftovers"_s, tr("runtime '%1' is no longer declared").arg(bake.runtime));
        model::AwsRuntime runtime = *declared;
        runtime.region = bake.region;
        QStringList kept{bake.ami};
        for (const meta::BuildRecord &build : std::as_const(m_tree.meta.lineage))
            kept.append(build.buildId);
        // The stop that ended Packer must not end this too; another one does.
        const std::stop_source stop;
        m_session.stopWork = [stop] { std::stop_source(stop).request_stop(); };
        return withClient(runtime, [&](const cloud::AwsClient &client) {
            return client.callerIdentity().and_then(
                [&](const live::CallerIdentity &caller) -> Result<QStringList> {
                    if (caller.account != bake.account)
                        return failure(u"account.wrong"_s,
                                       tr("the credentials are not those of account %1").arg(bake.account));
                    return cloud::removeBakeResources(client.stoppedBy(stop.get_token()), bake.token, kept);
                });
        });
    }

    void cleanUp(const UnfinishedBake &bake)
    {
        QDir(m_unfinished.workingFolder(bake)).removeRecursively();
        if (!std::ranges::contains(m_unfinished.all(), bake.token, &UnfinishedBake::token))
            return;
        const Result<QStringList> removed = removeResources(bake);
        if (!removed) {
            m_hasLeftovers = true;
            m_session.note(
                Notice::BakeLeftovers,
                m_session.conceal(
                    tr("Cannot remove everything with the tag %1=%2 in %3: %4. The next bake tries again.")
                        .arg(packer::bakeTag, bake.token, bake.region, removed.error().message)));
            return;
        }
        m_unfinished.forget(bake);
        if (!removed->isEmpty())
            m_session.note(Notice::Builds,
                           tr("Removed what a bake left behind: %1").arg(removed->join(", "_L1)));
    }

    QString closingMessage() const
    {
        QStringList behind;
        for (const lifecycle::SeriesStatus &status :
             lifecycle::seriesStatus(*m_configuration, m_tree.meta, {})) {
            if (m_amis.contains(status.key()))
                behind += status.instancesBehind;
        }
        const QString next = behind.isEmpty()
                                 ? tr("The next apply launches new instances from the newest builds.")
                                 : tr("Still on an older AMI: %1. Use `%2`, then apply.")
                                       .arg(behind.join(", "_L1), mention(Remedies::upgradeImage(u"NAME"_s)));
        return (site().isSimulated() ? tr("Bake complete (simulated). %1") : tr("Bake complete. %1"))
            .arg(next);
    }

    const BakeRequest &m_request;
    RunSession &m_session;
    LoadedTree &m_tree;
    config::ConfigurationPtr m_configuration; ///< as it applies to the target
    UnfinishedBakes m_unfinished;
    TargetEnvironment m_target;
    QList<DueBuild> m_builds;
    QMap<QString, QString> m_amis; ///< recorded by this run, by series
    bool m_hasLeftovers = false;
};

/// Why the project cannot be baked as requested; empty if it can.
QStringList bakeObstacles(const BakeRequest &request, const LoadedTree &tree)
{
    const config::Configuration &configuration = *tree.configuration;
    if (!configuration.settings.config.bakeImages)
        return {tr("Baking is off in this project. To turn it on, add `bake_images: true` under `config:` in "
                   "cfg/.")};
    if (request.guest.port != 0 && tree.target != Target::Sandbox)
        return {tr("--guest-port needs --target sandbox.")};
    const QString &runtime = request.selection.runtime;
    if (!runtime.isEmpty() && !configuration.builder(config::BuilderClass::Runtime, runtime))
        return {tr("Runtime '%1' is not declared.").arg(runtime)};
    QStringList obstacles;
    const QList<lifecycle::SeriesStatus> all = lifecycle::seriesStatus(configuration, tree.meta, {});
    QStringList keys;
    std::ranges::transform(all, std::back_inserter(keys), &lifecycle::SeriesStatus::key);
    for (const QString &name : request.selection.names) {
        if (std::ranges::none_of(all, [&](const lifecycle::SeriesStatus &status) {
                return lifecycle::namesSeries(configuration, name, status);
            }))
            obstacles.append(
                tr("'%1' is not one of the images that can be baked: %2").arg(name, keys.join(", "_L1)));
    }
    for (const Diagnostic &finding :
         validateTree(tree, true, QProcessEnvironment::systemEnvironment()).found) {
        if (finding.severity == Severity::Error)
            obstacles.append(tr("%1: %2 (see `%3`)")
                                 .arg(finding.where.file, finding.message, mention(Remedies::validate())));
    }
    return obstacles;
}

} // namespace

CommandAnswer bakeImages(const BakeRequest &request, RunSession &session)
{
    const Clock::Instant now = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, now);
    if (const auto failed = loadFailure(tree))
        return *failed;
    session.id = runId(now);
    session.opened = tree->configuration->opened;
    if (const QStringList obstacles = bakeObstacles(request, *tree); !obstacles.isEmpty())
        return refusal(u"bake: "_s + session.conceal(obstacles.join(u'\n')));
    if (const Result<void> keys = config::rejectExampleKeys(*tree->configuration);
        !keys && tree->target == Target::Cloud)
        return refusal(u"bake: "_s + session.conceal(keys.error().message));
    Result<RunFolder> folder = RunFolder::make(request.tree.root, session.id);
    if (!folder)
        return refusal(u"bake: "_s + folder.error().message);
    session.start(std::move(*folder),
                  {.kind = events::RunKind::Bake,
                   .options = events::RunSettings::planOrApply(request.planOnly, request.ask),
                   .target = {targetName(tree->target)},
                   .tree = request.tree.root,
                   .digest = tree->configuration->digest});

    BakeRun run(request, session, *tree);
    const Result<QString> result = run.run();
    if (result && !run.hasLeftovers())
        return {session.finish(0), {*result}, {}};
    const QString message = result ? tr("Resources of a bake are left in AWS; see above.")
                                   : session.conceal(result.error().message);
    session.fail(message);
    return {session.finish(1), result ? QStringList{*result} : QStringList(), {u"bake: "_s + message}};
}

} // namespace csis::runs
