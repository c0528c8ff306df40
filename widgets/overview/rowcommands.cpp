// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/rowcommands.h"

#include "core/config/itemedits.h"
#include "core/cost/instancetypes.h"
#include "core/overview/overviewtext.h"
#include "core/overview/snapshotlabel.h"
#include "widgets/look/icons.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/operations/guided.h"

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

PaletteEntry RowCommands::entry(const QString &icon, const QString &text, const CommandRequest &request) const
{
    return {u"row."_s + text, text, {}, look::icon(icon), [workspace = m_workspace, request] {
                Q_EMIT workspace->commandAsked(request);
            }};
}

QList<PaletteEntry> RowCommands::entries() const
{
    QList<PaletteEntry> all;
    const auto add = [&](const QString &icon, const QString &text, const Result<CommandRequest> &request) {
        if (request)
            all.append(entry(icon, text, *request));
    };
    add(u"run"_s, tr("Start"), start());
    add(u"stop"_s, tr("Stop…"), stop());
    add(u"executable"_s, tr("Connect…"), connect());
    add(u"follow"_s, tr("Forward a port…"), forwardPort());
    add(u"duplicate"_s, tr("Snapshot…"), snapshot());
    add(u"undo"_s, tr("Restore a snapshot…"), restore());
    add(u"runs"_s, tr("Roll back…"), rollBack());
    if (std::ranges::any_of(m_rows, [](const DeployedRow &row) { return row.ssh.has_value(); }))
        all.append(sshInstructions());
    for (const CommandRequest &request : others())
        add({}, request.title + u'…', request);
    return all;
}

QList<PaletteEntry> RowCommands::buttons() const
{
    if (m_rows.size() == 1 && isBusy(m_rows.first()))
        return {
            {u"row.cancel"_s,
             tr("Stop waiting"),
             {},
             {},
             [live = m_workspace->live(), item = m_rows.first().item] { Q_EMIT live->cancelAsked(item); }}};
    QList<PaletteEntry> all;
    const auto add = [&](const QString &text, const Result<CommandRequest> &request, const auto &suits) {
        if (request && std::ranges::any_of(m_rows, suits))
            all.append(entry({}, text, *request));
    };
    add(tr("Start"), start(), [](const DeployedRow &row) { return row.state == "stopped"_L1; });
    add(tr("Stop…"), stop(), &DeployedRow::isRunning);
    add(tr("Connect…"), connect(), &DeployedRow::isRunning);
    if (std::ranges::all_of(m_rows, &DeployedRow::isVolume))
        add(tr("Snapshot…"), snapshot(),
            [](const DeployedRow &row) { return row.state == "in-use"_L1 || row.state == "available"_L1; });
    return all;
}

PaletteEntry RowCommands::sshInstructions() const
{
    const CommandRequest request = CommandCatalog(m_workspace).request(u"ssh-instructions"_s);
    return entry({}, request.title + u'…', request);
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
        return {catalog.request(u"access"_s, {{u"item"_s, u"user:"_s + name}}),
                catalog.request(u"member-kit"_s, {{u"--member"_s, name}}),
                catalog.request(u"member-policy"_s, {{u"--member"_s, name}}),
                catalog.request(u"ssh-config"_s, {{u"--user"_s, name}})};
    const Result<CommandRequest> reboot = restart();
    if (!reboot)
        return {};
    return {*reboot,
            {.title = tr("Show the boot messages of %1").arg(name),
             .explanation = tr("What the instance printed on its console."),
             .arguments = {u"console-log"_s, name},
             .printsDocument = true}};
}

Result<CommandRequest> RowCommands::restart() const
{
    if (m_rows.size() != 1 || !m_rows.first().isInstance() || isBusy(m_rows.first()))
        return unavailable(tr("Select one running instance."));
    const model::ItemRef &item = m_rows.first().item;
    const auto explain = [row = m_rows.first(), live = m_workspace->live()] {
        const DeployedRow *newer = live->summary()->row(row.item);
        return QString(tr("This ends all sessions and programs there.") + u"\n\n"_s +
                       overview::OverviewText::logins(newer ? *newer : row, QDateTime::currentDateTimeUtc()));
    };
    CommandRequest request{
        tr("Restart %1").arg(item.name), explain(), {u"reboot"_s, u"--yes"_s}, tr("Restart")};
    request.currentExplanation = explain;
    return inRows(request, item.kind, {item.name}, tr("restarting…"));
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
    QList<DeployedRow> rows = m_rows;
    rows.removeIf(
        [&](const DeployedRow &row) { return !row.isInstance() || !names.contains(row.item.name); });
    CommandRequest request{tr("Stop instances"), stopExplanation(rows), {u"stop"_s, u"--yes"_s}, tr("Stop")};
    request.currentExplanation = [rows, live = m_workspace->live()]() mutable {
        for (DeployedRow &row : rows) {
            if (const DeployedRow *newer = live->summary()->row(row.item))
                row = *newer;
        }
        return stopExplanation(rows);
    };
    return inRows(request, u"instances"_s, names, tr("stopping…"));
}

QString RowCommands::stopExplanation(const QList<DeployedRow> &rows)
{
    using overview::OverviewText;
    QStringList names;
    QStringList logins;
    QStringList unknown;
    QStringList erased;
    QStringList perhapsErased;
    for (const DeployedRow &row : rows) {
        names.append(row.item.name);
        if (rows.size() == 1 || (row.loggedIn && !row.loggedIn->isEmpty()))
            logins.append(OverviewText::logins(row, QDateTime::currentDateTimeUtc()));
        else if (!row.loggedIn)
            unknown.append(row.item.name);
        const cost::InstanceType *type = cost::instanceType(OverviewText::type(row));
        if (!type || type->cpus == 0)
            perhapsErased.append(row.item.name);
        else if (type->instanceStoreGB > 0)
            erased.append(row.item.name);
    }
    if (!unknown.isEmpty())
        logins.append(tr("It is not known who is logged in to %1.").arg(unknown.join(u", "_s)));
    QStringList paragraphs{
        tr("Stops %1. This ends all sessions and programs there.").arg(names.join(u", "_s)),
        logins.join(u'\n')};
    if (!erased.isEmpty())
        paragraphs
            << tr("This erases the instance store of %1, such as /opt/dlami/nvme.").arg(erased.join(u", "_s));
    if (!perhapsErased.isEmpty())
        paragraphs << tr("If %1 has an instance store, this erases it.").arg(perhapsErased.join(u", "_s));
    paragraphs << tr("EBS volumes are kept, and are still billed.");
    paragraphs.removeAll(QString());
    return paragraphs.join(u"\n\n"_s);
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
        const QStringList accounts = m_rows.value(0).people;
        const auto isOwn = [this](const QString &key) {
            return m_workspace->ownKeys.contains(key.simplified().section(u' ', 0, 1));
        };
        for (const model::User &user : project->users) {
            if (field.value.isEmpty() && (accounts.isEmpty() || accounts.contains(user.name)) &&
                std::ranges::any_of(user.publicKeys, isOwn))
                field.value = user.name;
        }
    }
    return field;
}

Result<CommandRequest> RowCommands::connect() const
{
    return loginTarget().transform([this](const QString &name) {
        CommandField user = userField();
        user.pattern.clear();
        user.choices.prepend({{}, tr("None: a Systems Manager shell")});
        CommandRequest request{.title = tr("Connect to %1").arg(name),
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
                               .interactive = true,
                               .items = {{u"instances"_s, name}},
                               .activity = tr("connecting…")};
        if (m_rows.first().ssh)
            request.fields.append({.label = tr("Use its fixed address instead of Systems Manager"),
                                   .option = u"--direct"_s,
                                   .type = CommandField::Type::Flag});
        return request;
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
                              .interactive = true,
                              .items = {{u"instances"_s, name}},
                              .activity = tr("connecting…")};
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
        snapshot.choices.append({one.id, overview::SnapshotLabel::of(one)});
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
