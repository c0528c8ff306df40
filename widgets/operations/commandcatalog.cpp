// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/commandcatalog.h"

#include "core/config/runtimes.h"
#include "core/lifecycle/removals.h"
#include "core/pending/changetext.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using Browse = CommandField::Browse;

constexpr auto anyText = R"(.*\S.*)"_L1;

CommandField requiredField(const QString &label, const QString &option, Browse browse = Browse::None)
{
    return {.label = label, .option = option, .pattern = anyText, .browse = browse};
}

/// `command` is the declaration's name, followed by any fixed arguments after a "|".
CommandRequest declared(const QString &command, const QString &title, const QString &explanation,
                        const QString &confirmation, const QList<CommandField> &fields = {})
{
    return {.title = title,
            .explanation = explanation,
            .arguments = QString(command).remove(u'|').split(u' ', Qt::SkipEmptyParts),
            .confirmation = confirmation,
            .fields = fields,
            .declaration = command.section(u'|', 0, 0).trimmed(),
            .savesFirst = true};
}

} // namespace

void CommandCatalog::addActions(Workspace *workspace)
{
    const Requests all = CommandCatalog(workspace).requests();
    for (const auto &[id, request] : all.asKeyValueRange()) {
        QAction *action =
            workspace->actions()->add(u"command."_s + id, {}, request.title + u'…', {}, [workspace, id] {
                Q_EMIT workspace->commandAsked(CommandCatalog(workspace).request(id));
            });
        action->setStatusTip(request.explanation);
        action->setData(request.declaration); // messages name the command, so the palette finds it by that
        action->setProperty("always", id == "sign-in"_L1);
    }
}

CommandCatalog::Requests CommandCatalog::requests() const
{
    Requests all;
    for (const Requests &group : {projectRequests(), accessRequests(), accountRequests(), recoveryRequests(),
                                  imageRequests(), secretRequests()})
        all.insert(group);
    return all;
}

CommandRequest CommandCatalog::request(const QString &id, const QMap<QString, QString> &values) const
{
    CommandRequest request = requests().value(id);
    for (CommandField &field : request.fields) {
        field.value = values.value(field.option, field.value);
        // A list would fall back to its first entry.
        if (values.contains(field.option) &&
            !std::ranges::contains(field.choices, field.value, &CommandField::Choice::value))
            field.choices.clear();
    }
    const auto project = m_workspace->configuration();
    if (project && project->isSingleFile) // it has only the implied one
        request.withheld.append(u"--runtime"_s);
    // The self-test deletes only what it creates.
    if (project && request.isIrreversible && id != "self-test"_L1)
        request.namesToConfirm = {project->settings.id};
    return request;
}

CommandField CommandCatalog::nameField(const QString &label, const QString &option, const QString &kind) const
{
    CommandField field = requiredField(label, option);
    if (const auto project = m_workspace->configuration()) {
        for (const QString &name : project->names(kind))
            field.choices.append({name, name});
    }
    return field;
}

CommandField CommandCatalog::deletedItemField() const
{
    CommandField field = requiredField(tr("Name"), u"name"_s);
    const auto project = m_workspace->configuration();
    if (!project)
        return field;
    const meta::MetaState &meta = m_workspace->verdict()->meta;
    const auto add = [&](const model::ItemRef &item, bool isGone) {
        if (isGone || !project->item(item))
            field.choices.append({item.name, pending::ChangeText::name(item), item.kind.chopped(1)});
    };
    for (const auto &[name, record] : meta.storageState.asKeyValueRange())
        add({u"storages"_s, name}, record.state == "destroyed"_L1);
    for (const QString &name : meta.launchParams.keys())
        add({u"instances"_s, name}, false);
    return field;
}

CommandCatalog::Requests CommandCatalog::projectRequests() const
{
    Requests all{
        {u"write-defaults"_s,
         declared(u"write-defaults"_s, tr("Convert to separate files"),
                  tr("Replaces csis.yaml with files that declare every implied value, so that you can add "
                     "groups, images and regions. Nothing changes in AWS. Studio cannot convert it back."),
                  tr("Convert"))},
        {u"upgrade-defaults"_s,
         declared(u"upgrade-defaults"_s, tr("Upgrade the implied values"),
                  tr("Writes into csis.yaml what its version of the defaults implied, and moves it to the "
                     "current version. The next apply replaces nothing."),
                  tr("Upgrade"))},
        {u"upgrade-modules"_s,
         declared(u"upgrade-modules"_s, tr("Upgrade the OpenTofu modules"),
                  tr("Compares the project's copy of the modules with this version's. Updating it keeps a "
                     "backup."),
                  tr("Run"),
                  {{.label = tr("Update the files, instead of only showing the differences"),
                    .option = u"--write"_s,
                    .value = u"true"_s}})},
        {u"project-rename"_s,
         declared(u"project rename"_s, tr("Rename the project"),
                  tr("Changes the project's ID and keeps its resources. The next apply updates their tags."),
                  tr("Rename"), {requiredField(tr("New ID"), u"id"_s)})},
        {u"project-new"_s, declared(u"project new"_s, tr("Make this copy a new project"),
                                    tr("Gives a copied directory its own ID and states. It starts without "
                                       "resources, and the original keeps its own."),
                                    tr("Make it a new project"), {requiredField(tr("New ID"), u"id"_s)})},
        {u"destroy"_s,
         declared(
             u"destroy"_s, tr("Delete everything"),
             tr("Deletes all of this project's instances, storages and images, and what was created to "
                "prepare the "
                "account. You first see the list and type the project's name. Afterward, the Overview shows "
                "what is "
                "still billed."),
             tr("Show what is deleted"),
             {{.label = tr("Keep the roles, endpoints and state bucket"), .option = u"--keep-bootstrap"_s},
              {.label = tr("Also delete the state bucket"), .option = u"--delete-state"_s}})}};
    all[u"write-defaults"_s].isIrreversible = all[u"project-new"_s].isIrreversible = true;
    for (const char *id :
         {"write-defaults", "upgrade-defaults", "upgrade-modules", "project-rename", "project-new"})
        all[QString::fromLatin1(id)].editsOnlyFiles = true;
    all[u"destroy"_s].run = {.mode = run::Mode::Apply, .target = m_workspace->target(), .isShutdown = true};
    return all;
}

CommandCatalog::Requests CommandCatalog::accessRequests() const
{
    const CommandField member = nameField(tr("User"), u"--member"_s, u"users"_s);
    const CommandField identity{.label = tr("Private key"),
                                .option = u"--identity"_s,
                                .hint = tr("optional"),
                                .browse = Browse::OpenFile};
    CommandField entries = requiredField(tr("Write to"), u"--out"_s, Browse::SaveFile);
    if (const auto project = m_workspace->configuration())
        entries.value = u"~/.ssh/%1.conf"_s.arg(project->settings.id);
    CommandField page = requiredField(tr("Write to"), u"--out"_s, Browse::SaveFile);
    page.value = u"~/how-to-log-in.txt"_s;
    Requests all{
        {u"access"_s,
         declared(u"access"_s, tr("Show who can reach what"),
                  tr("Lists the logins, sudo, mounts and buckets that the project grants."), tr("Show"),
                  {{.label = tr("User, instance or storage"), .option = u"item"_s, .hint = tr("optional")}})},
        {u"ssh-config"_s, declared(u"ssh-config"_s, tr("Set up SSH and VS Code"),
                                   tr("Writes host entries for the instances, which ssh, scp and VS Code use "
                                      "once your SSH configuration includes the file."),
                                   tr("Write the entries"),
                                   {nameField(tr("User"), u"--user"_s, u"users"_s), identity, entries})},
        {u"member-kit"_s,
         declared(
             u"ssh-config"_s, tr("Export a user's kit"),
             tr("Writes scripts and instructions with which a user starts, stops and logs in to their own "
                "instances, without Studio. It contains no credentials. They also need their AWS policy."),
             tr("Export"), {member, requiredField(tr("Directory"), u"--export"_s, Browse::Directory)})},
        {u"ssh-instructions"_s,
         declared(u"ssh-instructions"_s, tr("Write SSH instructions"),
                  tr("Writes one page that tells all users how to log in to the instances whose SSH "
                     "port is open, and how to copy files. It has no secret and names nobody."),
                  tr("Write the page"), {page})},
        {u"member-kits"_s,
         declared(u"ssh-config | --all-members"_s, tr("Export everyone's kits"),
                  tr("Writes a directory with a kit for each user who has an account on an instance. To use "
                     "theirs, a user needs an AWS identity with their AWS policy."),
                  tr("Export"), {requiredField(tr("Directory"), u"--export"_s, Browse::Directory)})},
        {u"member-policy"_s, declared(u"iam-policy"_s, tr("Show a user's AWS policy"),
                                      tr("Attach this policy to their IAM user, role or permission "
                                         "set. Do not attach it to someone who also applies the project."),
                                      tr("Show the policy"), {member})}};
    all[u"ssh-config"_s].withheld = {u"--member"_s, u"--all-members"_s, u"--export"_s};
    all[u"member-kit"_s].withheld = {u"--user"_s, u"--out"_s, u"--os"_s, u"--portable"_s, u"--all-members"_s};
    all[u"access"_s].printsDocument = true;
    all[u"access"_s].withheld = {u"--people"_s}; // that is a tab of the Overview
    all[u"member-kits"_s].withheld = all[u"member-kit"_s].withheld + QStringList{u"--member"_s};
    all[u"member-policy"_s].withheld = {u"--bootstrap"_s, u"--metrics"_s, u"--roles"_s};
    all[u"member-policy"_s].outputName = u"member-policy.json"_s;
    return all;
}

CommandCatalog::Requests CommandCatalog::accountRequests() const
{
    const auto project = m_workspace->configuration();
    const model::AwsRuntime *runtime = project ? config::awsRuntimes(*project).value(0) : nullptr;
    const QString profile = runtime ? runtime->credentials.profileName : QString();
    const CommandField region{
        .label = tr("Region"), .option = u"--region"_s, .value = runtime ? runtime->region : u"us-east-1"_s};
    const QString onlyForPortal = tr("only for a new profile with IAM Identity Center");
    Requests all{
        {u"sign-in"_s,
         declared(u"sign-in"_s, tr("Sign in to AWS"),
                  tr("Opens your browser to sign in, and creates the profile if it is new. This needs the "
                     "AWS CLI."),
                  tr("Sign in"),
                  {{.label = tr("Profile"),
                    .option = u"profile"_s,
                    .value = profile.isEmpty() ? u"default"_s : profile},
                   region,
                   {.label = tr("Access portal URL"), .option = u"--start-url"_s, .hint = onlyForPortal},
                   {.label = tr("Account ID"), .option = u"--account"_s, .hint = onlyForPortal},
                   {.label = tr("Permission set"), .option = u"--role"_s, .hint = onlyForPortal}})},
        {u"iam-policy"_s,
         declared(u"iam-policy"_s, tr("Show the policy for deploying"),
                  tr("The IAM permissions that someone needs to plan and apply this project."),
                  tr("Show the policy"),
                  {{.label = tr("Include preparing the account"), .option = u"--bootstrap"_s}})},
        {u"self-test"_s, declared(u"self-test | --yes"_s, tr("Run the self-test"),
                                  tr("Deploys a small project, checks it and removes it again. With the "
                                     "Cloud target, AWS bills its resources while it runs."),
                                  tr("Start the test"),
                                  {{.label = tr("Profile"), .option = u"--profile"_s, .value = profile},
                                   region,
                                   {.label = tr("Directory"),
                                    .option = u"--dir"_s,
                                    .value = u"~/csis-self-test"_s,
                                    .pattern = anyText,
                                    .browse = Browse::Directory}})},
        {u"bootstrap"_s, declared(u"bootstrap"_s, tr("Prepare the account with options"),
                                  tr("Creates the roles, the state bucket and the endpoints that the account "
                                     "lacks. You review the plan first."),
                                  tr("Plan"),
                                  {{.label = tr("Create no VPC endpoints, which are billed by the hour"),
                                    .option = u"--no-endpoints"_s}})},
        {u"bootstrap-remove"_s, declared(u"bootstrap | --remove"_s, tr("Undo the account's preparation"),
                                         tr("Removes the roles and endpoints that were created for this "
                                            "project. You review the plan first."),
                                         tr("Plan"))}};
    all[u"sign-in"_s].savesFirst = all[u"self-test"_s].savesFirst = false;
    all[u"self-test"_s].isIrreversible = true;
    all[u"iam-policy"_s].withheld = {u"--member"_s};
    all[u"iam-policy"_s].outputName = u"policy.json"_s;
    all[u"bootstrap"_s].withheld = {u"--remove"_s};
    all[u"bootstrap-remove"_s].withheld = {u"--no-endpoints"_s};
    run::RunChoice run{.lifecycles = {},
                       .mode = run::Mode::Apply,
                       .target = m_workspace->target(),
                       .kind = events::RunKind::Bootstrap};
    all[u"bootstrap"_s].run = run;
    run.arguments = {u"--remove"_s};
    all[u"bootstrap-remove"_s].run = run;
    return all;
}

CommandCatalog::Requests CommandCatalog::recoveryRequests() const
{

    Requests all{
        {u"undelete"_s,
         declared(u"undelete"_s, tr("Bring back a deleted item"),
                  tr("Declares a removed instance or storage again. If a volume is already deleted, the next "
                     "apply restores it from its snapshot."),
                  tr("Bring it back"),
                  {deletedItemField(),
                   {.label = tr("Snapshot"), .option = u"--snapshot"_s, .hint = tr("the final one")}})},
        {u"snapshot-list"_s,
         declared(u"snapshot list"_s, tr("List the snapshots"), tr("Also lists those of deleted storages."),
                  tr("List"),
                  {{.label = tr("Storage or instance"), .option = u"name"_s, .hint = tr("all")}})},
        {u"snapshot-restore"_s,
         declared(u"snapshot restore"_s, tr("Restore a snapshot as a new storage"),
                  tr("Declares a new storage, which the next apply creates from the snapshot. The original "
                     "volume is not changed."),
                  tr("Declare storage"),
                  {requiredField(tr("Snapshot"), u"name"_s), requiredField(tr("New storage"), u"--as"_s)})},
        {u"snapshot-delete"_s, declared(u"snapshot delete | --yes"_s, tr("Delete snapshots"),
                                        tr("The snapshot of a deleted storage is the last copy of its data."),
                                        tr("Delete"), {requiredField(tr("Snapshots"), u"name"_s)})}};
    all[u"undelete"_s].applyPrompt = tr("It is declared again. The next apply brings it back.");
    all[u"snapshot-restore"_s].applyPrompt = tr("The next apply restores the snapshot.");
    all[u"snapshot-restore"_s].isUndoneByText = true;
    all[u"snapshot-restore"_s].snapshotOption = u"name"_s;
    all[u"snapshot-restore"_s].newStorageOption = u"--as"_s;
    all[u"snapshot-restore"_s].withheld = {u"--in-place"_s}; // that is "Roll back"
    all[u"snapshot-delete"_s].isIrreversible = true;
    all[u"snapshot-list"_s].printsDocument = true;
    return all;
}

CommandCatalog::Requests CommandCatalog::imageRequests() const
{
    const CommandField image = nameField(tr("Image"), u"name"_s, u"images"_s);
    const QString newest = tr("the newest");
    Requests all{
        {u"release"_s,
         declared(u"release"_s, tr("Release a build"),
                  tr("Marks a build of an image as released for use. Nothing changes in AWS."), tr("Release"),
                  {nameField(tr("Image"), u"image"_s, u"images"_s),
                   {.label = tr("Build"), .option = u"--build"_s, .hint = newest},
                   {tr("Note"), u"--note"_s}})},
        {u"dispose"_s,
         declared(u"dispose | image"_s, tr("Delete image builds"),
                  tr("Deletes AMIs and their snapshots, unless they are released or in use. This cannot be "
                     "undone."),
                  tr("Run"),
                  {{.label = tr("Builds"), .option = u"build"_s, .hint = tr("AMI IDs, separated by commas")},
                   {tr("Those beyond the retention settings"), u"--retention"_s},
                   {tr("Every unused build"), u"--all"_s},
                   {.label = tr("Delete them, instead of only listing them"),
                    .option = u"--no-dry-run"_s,
                    .type = CommandField::Type::Flag}})},
        {u"upgrade-image"_s,
         declared(u"upgrade | image"_s, tr("Move an image to a newer parent"),
                  tr("Pins the image to another build of its parent. Its next bake starts from that."),
                  tr("Pin"), {image, {.label = tr("Build"), .option = u"--to"_s, .hint = newest}})},
        {u"image-register"_s, declared(u"image register"_s, tr("Register an AMI"),
                                       tr("Records an AMI that was baked elsewhere as a build of an image."),
                                       tr("Register"), {image, requiredField(tr("AMI ID"), u"--ami"_s)})},
        {u"image-prerequisites"_s,
         declared(u"image prerequisites"_s, tr("Show what an AMI must contain"),
                  tr("The script that a bake elsewhere must run."), tr("Show the script"), {image})}};
    all[u"dispose"_s].isIrreversible = true;
    all[u"image-prerequisites"_s].outputName = u"prerequisites.sh"_s;
    return all;
}

CommandCatalog::Requests CommandCatalog::secretRequests() const
{
    CommandField file = requiredField(tr("File"), u"--file"_s);
    for (const QString &name : m_workspace->files())
        file.choices.append({name, name});
    file.value = m_workspace->tabs()->currentFile();
    const QList<CommandField> fields{file, requiredField(tr("Key"), u"--field"_s)};
    return {
        {u"reencrypt"_s, declared(u"reencrypt"_s, tr("Re-encrypt all values"),
                                  tr("Do this whenever the recipients change. Earlier commits stay readable "
                                     "for a removed recipient, so also change the secrets themselves."),
                                  tr("Re-encrypt"))},
        {u"public-safe"_s,
         declared(u"public-safe"_s, tr("Scan for secrets"),
                  tr("Checks that the project's files contain nothing that must not be published."),
                  tr("Scan"))},
        {u"encrypt"_s,
         declared(u"encrypt"_s, tr("Encrypt a key throughout a file"),
                  tr("Encrypts every value of this key for the project's recipients, and saves the file."),
                  tr("Encrypt"), fields)},
        {u"decrypt"_s,
         declared(
             u"decrypt"_s, tr("Decrypt a key throughout a file"),
             tr("Writes every value of this key to the file in plaintext. Do not share the file afterward."),
             tr("Decrypt"), fields)}};
}

} // namespace csis::shell
