// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/usagecheck.h"
#include "core/base/names.h"
#include "workers/bake/builddisposer.h"
#include "workers/instances/images.h"
#include "workers/instances/statequery.h"
#include "workers/instances/storageimport.h"
#include "workers/project/itemcommands.h"
#include "workers/team/metastatesync.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class ForgetCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"forget", "Remove a terminated instance from meta-state", CommandGroup::Resources,
                DryRun::rejected(tr("`drift` shows which recorded instances no longer exist.")), {Globals::Project | Globals::Json}, "forget instance web", Deployed::Requests};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.kind("what", m_kind, "instance", {u"instance"_s});
        options.text("name", m_name, "The name of the instance", Required).namesInstance();
    }

    int execute(const GlobalOptions &global) override
    {
        if (const auto rejected = deployedWithWarnings(global).rejectOutdated({m_name}))
            return tell(global, *rejected);
        return tell(global, runs::forgetInstance(deployed(global).options, m_name));
    }

private:
    QString m_kind;
    QString m_name;
};

const RegisterCommand<ForgetCommand> registerForget;

class UpgradeCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"upgrade", "Pin an instance or an image to another build", CommandGroup::Resources,
                DryRun::rejected(tr("Omit it to change only the pin, and then run `plan` to see the effect.")), {Globals::Project | Globals::Json},
                "upgrade instance web", Deployed::Requests};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.kind("kind", m_upgrade.kind, "instance or image").suggest({u"instance"_s, u"image"_s});
        options.text("name", m_upgrade.name, "The name of the instance or image", Required).namesItem(m_kinds);
        options.text("--to", m_upgrade.to, "The build to pin (default: the newest)");
        options.text("--runtime", m_upgrade.runtime, "The runtime, if the image has several").takesRuntime();
    }

    QString validate(const GlobalOptions &) const override
    {
        if (m_upgrade.kind == "instance"_L1 && !m_upgrade.runtime.isEmpty())
            warnIgnored(u"upgrade instance"_s, u"--runtime"_s);
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        if (const auto rejected = deployedWithWarnings(global).rejectOutdated({m_upgrade.name}))
            return tell(global, *rejected);
        const runs::TreeOptions tree = deployed(global).options;
        if (!m_upgrade.kind.isEmpty())
            return tell(global, runs::upgradeWithLookup(tree, m_upgrade));
        return tell(global, runs::withItem(tree, {{}, m_upgrade.name}, m_kinds, [&](const model::ItemRef &item) {
            m_upgrade.kind = item.kind.chopped(1);
            validate(global); // its warning depends on the kind
            return runs::upgradeWithLookup(tree, m_upgrade);
        }));
    }

private:
    const QStringList m_kinds{u"instances"_s, u"images"_s};
    operations::Upgrade m_upgrade;
};

const RegisterCommand<UpgradeCommand> registerUpgrade;

class ReleaseCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"release", "Mark an image build as released for use", CommandGroup::Resources,
                DryRun::rejected(tr("Omit it to record the release in meta-state, which changes nothing in AWS.")),
                {Globals::Project | Globals::Json}, "release workbench --note 'Security updates'"};
    }

    void declare(OptionSet &options) override
    {
        options.text("image", m_release.image, "The name of the image", OptionSet::Presence::Required).namesItem({u"images"_s});
        options.text("--build", m_release.build, "The build to release (default: the newest)");
        options.text("--model", m_release.model, "The model to release it for (default: the image's model, or 'default')");
        options.text("--note", m_release.note, "A note to store with the release");
        options.text("--runtime", m_release.runtime, "The runtime, if the image has several").takesRuntime();
    }

    int execute(const GlobalOptions &global) override
    {
        return tell(global, runs::releaseBuild(treeOptions(global), m_release));
    }

private:
    operations::Release m_release;
};

const RegisterCommand<ReleaseCommand> registerRelease;

class DisposeCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"dispose", "Delete image builds from the account and from meta-state", CommandGroup::Resources,
                DryRun::supported(tr("Only lists the builds, which is the default. Use --no-dry-run to delete them.")),
                {Globals::Project | Globals::Json}, "dispose image --retention"};
    }

    void declare(OptionSet &options) override
    {
        options.text("what", m_kind, "image", OptionSet::Presence::Required, {u"image"_s});
        options.list("build", m_disposal.builds, "The IDs of the builds");
        options.flag("--all", m_disposal.all, "Delete every unused build");
        options.flag("--retention", m_disposal.retention, "Delete the builds that exceed the retention settings");
        options.text("--runtime", m_disposal.runtime, "Limit --all or --retention to this runtime").takesRuntime();
    }

    QString validate(const GlobalOptions &) const override
    {
        if (int(!m_disposal.builds.isEmpty()) + int(m_disposal.all) + int(m_disposal.retention) != 1)
            return tr("dispose image: name builds, or give --all or --retention");
        if (!m_disposal.builds.isEmpty() && !m_disposal.runtime.isEmpty())
            warnIgnored(u"dispose image BUILD"_s, u"--runtime"_s);
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        return tell(global, runs::disposeImages(treeOptions(global), m_disposal, !global.noDryRun, QProcessEnvironment::systemEnvironment()));
    }

private:
    QString m_kind;
    operations::Disposal m_disposal;
};

const RegisterCommand<DisposeCommand> registerDispose;

class StateCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"state", "Check for drift, or update meta-state", CommandGroup::Resources,
                {{"query", "Check whether AWS differs from what was last applied", DryRun::readOnly(), {Globals::Project | Globals::Json}, Deployed::Records},
                 {"import", "Add the project's unrecorded images and storages to meta-state, and rebuild a lost state",
                  DryRun::rejected(tr("`drift` lists the unrecorded resources.")), {Globals::Project | Globals::Json}, Deployed::Requests},
                 {"sync", "Update meta-state with what other checkouts have applied",
                  DryRun::supported(tr("Only lists what has changed.")), {Globals::Project | Globals::Json}}},
                "state query --strict\nstate import --storage legacy --id vol-0123456789abcdef0\nstate sync"};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--strict", m_request.strict, "Exit with code 1 on drift, a failed request, or a session that expires soon").onlyFor({"query"});
        options.flag("--report,!--no-report", m_request.writesReport, "Write generated/state-report.json (default)").onlyFor({"query"});
        options.flag("--images,!--no-images", m_request.import.images, "Include images (default)").onlyFor({"import"});
        options.flag("--storages,!--no-storages", m_request.import.storages, "Include storages (default)").onlyFor({"import"});
        options.text("--storage", m_storage, "Import only this declared storage").takesName({u"storages"_s}).onlyFor({"import"});
        options.text("--id", m_id, "The ID of its volume or file system, or the name of its bucket").needs("--storage").onlyFor({"import"});
    }

    QString validate(const GlobalOptions &) const override { return m_storage.isEmpty() == m_id.isEmpty() ? QString() : tr("--storage needs --id."); }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = action() == "sync"_L1 ? treeOptions(global) : deployedWithWarnings(global).options;
        const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        if (action() == "sync"_L1)
            return tell(global, runs::syncMetaState(m_request.tree, global.dryRun));
        if (action() == "import"_L1 && !m_storage.isEmpty())
            return tell(global, runs::importStorage(m_request.tree, safeName(m_storage), m_id));
        if (action() == "import"_L1)
            return tell(global, runs::stateImport(m_request, environment));
        if (!global.json)
            return tell(global, runs::stateQuery(m_request, environment));
        QJsonObject report;
        const runs::CommandAnswer answer = runs::stateQuery(m_request, environment, &report);
        for (const QString &line : answer.err)
            complain(line);
        printJson(report);
        return answer.exit;
    }

private:
    runs::StateRequest m_request;
    QString m_storage;
    QString m_id;
};

const RegisterCommand<StateCommand> registerState;

} // namespace
} // namespace csis::cli
