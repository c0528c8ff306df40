// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/rowcommands.h"

#include "core/config/itemedits.h"
#include "widgets/look/icons.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/operations/guided.h"
#include "widgets/statepage/deployedmodel.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

std::unexpected<Error> unavailable(const QString &reason)
{
    return failure(u"command.unavailable"_s, reason);
}

CommandField identityField()
{
    return {.label = RowCommands::tr("Private key"),
            .option = u"--identity"_s,
            .hint = RowCommands::tr("what SSH finds by itself"),
            .browse = CommandField::Browse::OpenFile,
            .isAdvanced = true};
}

CommandRequest inRows(CommandRequest request, const QString &kind, const QStringList &names,
                      const QString &activity)
{
    request.arguments += names;
    for (const QString &name : names)
        request.items.append({kind, name});
    request.activity = activity;
    return request;
}

} // namespace

QList<RowCommands::Button> RowCommands::buttons()
{
    return {{u"run"_s, tr("Start"), &RowCommands::start},
            {u"stop"_s, tr("Stop…"), &RowCommands::stop},
            {u"executable"_s, tr("Connect…"), &RowCommands::connect},
            {u"follow"_s, tr("Forward a port…"), &RowCommands::forwardPort},
            {u"duplicate"_s, tr("Snapshot…"), &RowCommands::snapshot},
            {u"undo"_s, tr("Restore a snapshot…"), &RowCommands::restore},
            {u"runs"_s, tr("Roll back…"), &RowCommands::rollBack}};
}

QList<PaletteEntry> RowCommands::entries() const
{
    QList<PaletteEntry> all;
    const auto add = [&](const QString &text, const QIcon &icon, const CommandRequest &request) {
        all.append({u"row."_s + text, text, {}, icon, [workspace = m_workspace, request] {
                        Q_EMIT workspace->commandAsked(request);
                    }});
    };
    for (const Button &button : buttons()) {
        if (const Result<CommandRequest> request = (this->*button.request)())
            add(button.text, look::icon(button.icon), *request);
    }
    for (const CommandRequest &request : others())
        add(request.title + u'…', {}, request);
    return all;
}

bool RowCommands::isBusy(const DeployedRow &row) const
{
    const auto activity = m_workspace->live()->activity(row.item);
    return activity && activity->phase == LiveStatus::Activity::Phase::Running;
}

QList<CommandRequest> RowCommands::others() const
{
    const DeployedRow row = m_rows.size() == 1 ? m_rows.first() : DeployedRow();
    const QString &name = row.item.name;
    const CommandCatalog catalog(m_workspace);
    if (row.isPerson() && m_workspace->configuration() && m_workspace->configuration()->user(name))
        return {catalog.request(u"member-kit"_s, {{u"--member"_s, name}}),
                catalog.request(u"member-policy"_s, {{u"--member"_s, name}}),
                catalog.request(u"ssh-config"_s, {{u"--user"_s, name}})};
    if (!row.isInstance() || isBusy(row))
        return {};
    return {inRows({tr("Restart %1").arg(name),
                    tr("This ends all sessions and programs there."),
                    {u"reboot"_s, u"--yes"_s},
                    tr("Restart")},
                   row.item.kind, {name}, tr("restarting…")),
            {tr("Show the boot messages of %1").arg(name),
             tr("What the instance printed on its console."),
             {u"console-log"_s, name}}};
}

QStringList RowCommands::instancesExcept(const QString &state) const
{
    QStringList names;
    for (const DeployedRow &row : m_rows) {
        if (row.isInstance() && (row.state != state || !m_workspace->live()->isCurrent()) && !isBusy(row))
            names.append(row.item.name);
    }
    return names;
}

Result<CommandRequest> RowCommands::start() const
{
    const QStringList names = instancesExcept(u"running"_s);
    if (names.isEmpty())
        return unavailable(tr("Select one or more stopped instances."));
    return inRows({tr("Start instances"), tr("Starts %1.").arg(names.join(u", "_s)), {u"start"_s}},
                  u"instances"_s, names, tr("starting…"));
}

Result<CommandRequest> RowCommands::stop() const
{
    const QStringList names = instancesExcept(u"stopped"_s);
    if (names.isEmpty())
        return unavailable(tr("Select one or more running instances."));
    return inRows({tr("Stop instances"),
                   tr("Stops %1. This ends all sessions and programs there. Nothing is deleted, and volumes "
                      "are still billed.")
                       .arg(names.join(u", "_s)),
                   {u"stop"_s, u"--yes"_s},
                   tr("Stop")},
                  u"instances"_s, names, tr("stopping…"));
}

Result<QString> RowCommands::loginTarget() const
{
    if (m_workspace->target() == run::Target::Sandbox)
        return unavailable(tr("Instances in the sandbox are simulated, so there is nothing to log in to."));
    if (m_rows.size() != 1 || instancesExcept(u"stopped"_s).isEmpty())
        return unavailable(tr("Select one running instance."));
    return m_rows.first().item.name;
}

CommandField RowCommands::userField() const
{
    CommandField field{.label = tr("User"), .option = u"--user"_s, .pattern = uR"(\S+)"_s};
    if (const auto project = m_workspace->configuration()) {
        for (const QString &name : project->names(u"users"_s))
            field.choices.append({name, name});
    }
    return field;
}

Result<CommandRequest> RowCommands::connect() const
{
    return loginTarget().transform([this](const QString &name) {
        CommandField user = userField();
        user.pattern.clear();
        user.choices.prepend({{}, tr("None: a Systems Manager shell")});
        return CommandRequest{.title = tr("Connect to %1").arg(name),
                              .explanation =
                                  tr("Opens a terminal. Logging in as a user requires that user's SSH key."),
                              .arguments = {u"connect"_s, name},
                              .confirmation = tr("Open terminal"),
                              .fields = {user,
                                         identityField(),
                                         {.label = tr("Command"),
                                          .option = u"--command"_s,
                                          .hint = tr("a shell"),
                                          .isAdvanced = true}},
                              .interactive = true};
    });
}

Result<CommandRequest> RowCommands::forwardPort() const
{
    return loginTarget().transform([this](const QString &name) {
        const CommandField port{.label = tr("Port"),
                                .option = u"--forward"_s,
                                .pattern = uR"((([1-9]\d{0,4}:)?[1-9]\d{0,4})(, ?(?1))*)"_s,
                                .hint = tr("8888, or LOCAL:PORT; separate several with commas"),
                                .type = CommandField::Type::List};
        return CommandRequest{.title = tr("Forward a port of %1").arg(name),
                              .explanation = tr("Opens a terminal and logs in with the user's SSH key. The "
                                                "port is available on localhost until you log out."),
                              .arguments = {u"connect"_s, name},
                              .confirmation = tr("Open terminal"),
                              .fields = {port, userField(), identityField()},
                              .interactive = true};
    });
}

Result<CommandRequest> RowCommands::snapshot() const
{
    QStringList names;
    for (const DeployedRow &row : m_rows) {
        if (row.isVolume() && !row.archived && !isBusy(row))
            names.append(row.item.name);
    }
    if (names.isEmpty())
        return unavailable(tr("Select one or more EBS volumes."));
    return inRows(
        {tr("Snapshot volumes"),
         tr("Takes a snapshot of %1. Snapshots are billed until you delete them.").arg(names.join(u", "_s)),
         {u"snapshot"_s, u"create"_s},
         tr("Take snapshot")},
        u"storages"_s, names, tr("taking a snapshot…"));
}

Result<CommandRequest> RowCommands::restore() const
{
    const auto project = m_workspace->configuration();
    const DeployedRow row = m_rows.value(0);
    if (!project || m_rows.size() != 1 || !row.snapshots || row.snapshots->isEmpty())
        return unavailable(tr("Select one EBS volume that has a snapshot."));
    CommandField snapshot{tr("Snapshot"), u"name"_s};
    for (const operations::SnapshotStatus &one : *row.snapshots)
        snapshot.choices.append({one.id, u"%1 (%2)"_s.arg(DeployedModel::timeText(one.taken), one.id)});
    const CommandField name{.label = tr("New storage"),
                            .option = u"--as"_s,
                            .value =
                                config::freeName(*project, u"storages"_s, row.item.name + u"-restored"_s),
                            .pattern = uR"(.*\S.*)"_s,
                            .taken = project->names(u"storages"_s)};
    return CommandRequest{.title = tr("Restore a snapshot of %1").arg(row.item.name),
                          .explanation = tr("Declares a new storage, which the next apply creates from the "
                                            "snapshot. The original volume is not changed."),
                          .arguments = {u"snapshot"_s, u"restore"_s},
                          .confirmation = tr("Declare storage"),
                          .fields = {snapshot, name},
                          .applyPrompt = tr("The next apply restores the snapshot."),
                          .savesFirst = true,
                          .isUndoneByText = true,
                          .snapshotOption = snapshot.option,
                          .newStorageOption = name.option,
                          .proposedInstance = mountedBy(*project, row.item.name).value(0)};
}

Result<CommandRequest> RowCommands::rollBack() const
{
    return restore().transform([this](CommandRequest request) {
        request.title = tr("Roll back %1").arg(m_rows.first().item.name);
        request.explanation =
            tr("The next apply takes a snapshot of the current data, and then replaces it with that of the "
               "chosen snapshot. This ends the programs that use the storage.");
        request.arguments.append(u"--in-place"_s);
        request.confirmation = tr("Request rollback");
        request.fields.removeLast();
        request.newStorageOption.clear();
        request.applyPrompt = tr("The next apply rolls back %1.").arg(m_rows.first().item.name);
        return request;
    });
}

Result<CommandRequest> RowCommands::importStorage() const
{
    CommandField storage{tr("Storage"), u"--storage"_s};
    if (const auto project = m_workspace->configuration()) {
        for (const model::Storage &one : project->storages) {
            const QString state = m_workspace->verdict()->meta.storageState.value(one.name).state;
            if (state.isEmpty() || state == "destroyed"_L1)
                storage.choices.append({one.name, one.name});
        }
    }
    if (storage.choices.isEmpty())
        return unavailable(tr("First add a storage on the Edit page."));
    const CommandField id{.label = tr("ID"),
                          .option = u"--id"_s,
                          .pattern = uR"(\S+)"_s,
                          .hint = tr("A volume ID, a file system ID or a bucket name")};
    return CommandRequest{.title = tr("Import a storage"),
                          .explanation =
                              tr("Uses an existing volume, file system or bucket for a storage that is "
                                 "declared but not deployed. Nothing changes in AWS until you apply."),
                          .arguments = {u"state"_s, u"import"_s},
                          .confirmation = tr("Import"),
                          .fields = {storage, id},
                          .applyPrompt = tr("The next apply imports the storage."),
                          .savesFirst = true};
}

} // namespace csis::shell
