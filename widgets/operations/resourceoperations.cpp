// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/resourceoperations.h"

#include "core/aws/liveupdates.h"
#include "core/base/remedies.h"
#include "core/base/result.h"
#include "core/meta/resources.h"
#include "core/model/singlefile.h"
#include "core/operations/pinning.h"
#include "core/rules/verdict.h"
#include "widgets/look/messagebar.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/reviewoffer.h"
#include "widgets/run/runchoice.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

EditSheet::TextOf textsOf(const rules::VerdictPtr &verdict)
{
    return [verdict](const QString &file) { return verdict->tree.files.value(file); };
}

EditSheet::Outcome outcomeOf(const rules::VerdictPtr &verdict, const Result<QList<FileEdit>> &edits,
                             const QString &undo, const QString &apply)
{
    return {edits, undo, apply, edits ? effectNotes(*verdict, *edits) : QStringList(), textsOf(verdict)};
}

// Previews a meta-state change as an edit of its files.
EditSheet::Outcome outcomeOf(const rules::VerdictPtr &verdict, const Result<operations::RecordChange> &change,
                             const QString &apply)
{
    if (!change)
        return {std::unexpected(change.error()), {}, apply, {}, textsOf(verdict)};
    QList<FileEdit> edits;
    for (const auto &[file, bytes] : change->files.asKeyValueRange())
        edits.append(wholeFile(*verdict, u"meta-state/"_s + file, bytes));
    return {edits, {}, apply, effectNotes(*verdict, edits), textsOf(verdict)};
}

QString whenMounted(const rules::Verdict &verdict, const QString &instance)
{
    if (!verdict.meta.launchParams.value(instance).launched)
        return ResourceOperations::tr("The instance mounts the storage when it first boots.");
    const config::Configuration &project = *verdict.loaded.configuration;
    const model::Instance *declared = project.instance(instance);
    return declared && aws::hasLiveUpdates(project, *declared)
               ? ResourceOperations::tr("The next apply mounts the storage on the running instance.")
               : ResourceOperations::tr("This instance is deployed. Without live updates, it must be "
                                        "replaced to get the new mount.");
}

} // namespace

ResourceOperations::ResourceOperations(Workspace *workspace) : QObject(workspace), m_workspace(workspace) {}

QList<PaletteEntry> ResourceOperations::entries(const model::ItemRef &item)
{
    QList<PaletteEntry> entries;
    if (!m_workspace->configuration() || item.name.isEmpty())
        return entries;
    if (const model::Storage *storage = m_workspace->configuration()->storage(item.name);
        storage && storage->ref() == item && storage->file != model::impliedFile)
        entries.append({u"operation.mount"_s, tr("Attach to an instance…"), {}, {}, [this, item] {
                            attach(item.name, {});
                        }});
    for (const Operation operation :
         operationsOn(*m_workspace->configuration(), m_workspace->verdict()->meta, item))
        entries.append({u"operation.%1"_s.arg(int(operation)),
                        operationWord(operation),
                        {},
                        {},
                        [this, operation, item] { start(operation, item); }});
    return entries;
}

void ResourceOperations::start(Operation operation, const model::ItemRef &item)
{
    if (!m_workspace->requireValidated([=, this] { start(operation, item); }))
        return;
    switch (operation) {
    case Operation::Attach:
        attach({}, item.name);
        break;
    case Operation::Detach:
        guideDetach(item.name);
        break;
    case Operation::Archive:
    case Operation::Restore:
        guideStorage(operation, item);
        break;
    case Operation::Upgrade:
    case Operation::Forget:
        guideRecords(operation, item.name);
        break;
    case Operation::Replace:
    case Operation::CancelReplacement:
        guideReplacement(operation, item.name);
        break;
    case Operation::Move:
        guideMove(item.name);
        break;
    case Operation::Verify:
        Q_EMIT m_workspace->rowNeeded(item);
        Q_EMIT m_workspace->commandAsked({.title = tr("Verify instance %1").arg(item.name),
                                          .explanation = {},
                                          .arguments = {u"verify"_s, u"instance"_s, item.name},
                                          .items = {item},
                                          .activity = tr("verifying…"),
                                          .isCheck = true});
        break;
    }
}

void ResourceOperations::perform(const Remedy &remedy)
{
    static const QMap<QString, Operation> operations{{task::replace, Operation::Replace},
                                                     {task::move, Operation::Move},
                                                     {task::upgradeImage, Operation::Upgrade}};
    static const QMap<QString, QString> actions{{task::signIn, u"command.sign-in"_s},
                                                {task::sync, u"state.sync"_s},
                                                {task::getChanges, u"team.get"_s},
                                                {task::upgradeModules, u"command.upgrade-modules"_s},
                                                {task::startSandbox, u"sandbox.start"_s},
                                                {task::resetSandbox, u"sandbox.reset"_s},
                                                {task::moveSandboxRecords, u"sandbox.move-records"_s},
                                                {task::review, u"run.apply"_s},
                                                {task::plan, u"run.plan"_s},
                                                {task::validate, u"tools.validate"_s},
                                                {task::checkAccount, u"tools.account"_s},
                                                {task::checkDrift, u"state.drift"_s},
                                                {task::bake, u"run.bake"_s},
                                                {task::registerImage, u"command.image-register"_s},
                                                {task::upgradeDefaults, u"command.upgrade-defaults"_s},
                                                {task::separateFiles, u"command.write-defaults"_s},
                                                {task::newProject, u"command.project-new"_s},
                                                {task::deleteEverything, u"command.destroy"_s},
                                                {task::undoPreparation, u"command.bootstrap-remove"_s},
                                                {task::deleteSnapshots, u"command.snapshot-delete"_s},
                                                {task::chooseInState, u"view.state"_s}};
    // The name follows the two words of the command. One in capitals is for the user to choose.
    const auto openWithName = [&](const QString &id) {
        const QString name = remedy.arguments.value(2);
        Q_EMIT m_workspace->commandAsked(CommandCatalog(m_workspace)
                                             .request(id, name == name.toUpper()
                                                              ? QMap<QString, QString>()
                                                              : QMap<QString, QString>{{u"name"_s, name}}));
    };
    if (operations.contains(remedy.task))
        start(operations[remedy.task], {remedy.itemKind, remedy.itemName});
    else if (actions.contains(remedy.task))
        m_workspace->action(actions[remedy.task])->trigger();
    else if (remedy.task == task::restoreSnapshot)
        openWithName(u"snapshot-restore"_s);
    else if (remedy.task == task::upgradeParent)
        openWithName(u"upgrade-image"_s);
    else if (remedy.task == task::currentAmi)
        Q_EMIT m_workspace->commandAsked(
            {.title = remedy.title,
             .explanation = {},
             .arguments = remedy.arguments,
             .applyPrompt = tr("New instances now get the current AMI. Existing ones keep theirs.")});
    else if (remedy.task == task::show)
        Q_EMIT m_workspace->commandAsked({.title = remedy.title,
                                          .explanation = {},
                                          .arguments = remedy.arguments,
                                          .printsDocument = true});
    else if (remedy.task == task::start)
        Q_EMIT m_workspace->commandAsked({.title = remedy.title,
                                          .explanation = tr("This starts the instance now."),
                                          .arguments = remedy.arguments,
                                          .confirmation = tr("Start"),
                                          .applyPrompt = tr("%1 is running.").arg(remedy.itemName)});
    else if (remedy.task == task::reboot)
        Q_EMIT m_workspace->commandAsked({.title = remedy.title,
                                          .explanation = tr("This ends all sessions and programs there."),
                                          .arguments = remedy.arguments + QStringList{u"--yes"_s},
                                          .confirmation = tr("Restart")});
    else
        Q_EMIT m_workspace->commandAsked(
            {.title = remedy.title,
             .explanation = tr("This edits the project's files. Nothing changes in AWS until you apply."),
             .arguments = remedy.arguments,
             .confirmation = tr("Edit the project"),
             .applyPrompt = tr("The project is ready for a new plan."),
             .savesFirst = true});
}

EditSheet *ResourceOperations::attach(const QString &storage, const QString &instance,
                                      const QString &proposedInstance)
{
    if (!m_workspace->requireValidated([=, this] { attach(storage, instance, proposedInstance); }))
        return nullptr;
    const auto project = m_workspace->configuration();
    QStringList storages = instance.isEmpty() ? QStringList{storage} : project->names(u"storages"_s);
    QStringList instances = instance.isEmpty() ? project->names(u"instances"_s) : QStringList{instance};
    const auto cannotAttach = [&](const QString &what, const QString &to) {
        const model::Storage *one = project->storage(what);
        const model::Instance *host = project->instance(to);
        return !one || !host || one->name != what || host->name != to ||
               std::ranges::contains(host->storages, what, &model::StorageMapping::storage);
    };
    if (instance.isEmpty())
        instances.removeIf([&](const QString &to) { return cannotAttach(storage, to); });
    else
        storages.removeIf([&](const QString &what) { return cannotAttach(what, instance); });
    if (instances.isEmpty() || (storage.isEmpty() ? storages.isEmpty() : !storages.contains(storage))) {
        m_workspace->showMessage(
            look::MessageBar::Kind::Info,
            instance.isEmpty() ? tr("There is no other instance to attach %1 to.").arg(storage)
            : storage.isEmpty()
                ? tr("There is no other storage to attach to %1.").arg(instance)
                : tr("Cannot attach %1 to %2: it is already attached, or one of them is no longer declared.")
                      .arg(storage, instance));
        return nullptr;
    }
    EditSheet *sheet = makeEditSheet(m_workspace,
                                     instance.isEmpty() ? tr("Attach %1 to an instance").arg(storage)
                                                        : tr("Attach a storage to %1").arg(instance),
                                     {});
    const QComboBox *choice = sheet->addChoice(tr("Storage"), storages, storage);
    const QComboBox *host = sheet->addChoice(
        tr("Mount on"), instances, instances.contains(proposedInstance) ? proposedInstance : instance);
    QLineEdit *mountPoint = sheet->addLine(tr("Mount point"), u"/mnt/"_s + choice->currentText());
    connect(choice, &QComboBox::currentTextChanged, mountPoint, [mountPoint](const QString &name) {
        if (!mountPoint->isModified())
            mountPoint->setText(u"/mnt/"_s + name);
    });
    QCheckBox *allow = sheet->addTick({}, true);
    sheet->setMake([this, project, host, choice, mountPoint, allow]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        const model::Image *image = project->image(project->instance(host->currentText())->image);
        const QString group = image ? image->group : QString();
        allow->setText(tr("Let group %1 use this storage").arg(group));
        return [verdict, to = host->currentText(), group, name = choice->currentText(),
                path = mountPoint->text().trimmed(), allows = allow->isChecked()] {
            const model::Storage *chosen = verdict->loaded.configuration->storage(name);
            const bool lacksGroup =
                chosen && !group.isEmpty() && !chosen->publicRead && !chosen->groups.contains(group);
            config::ProjectEdit edit(verdict->loaded, verdict->tree.files);
            config::attachStorage(edit, name, to, path);
            if (lacksGroup && allows)
                edit.append(edit.entry(chosen->ref()) / u"groups", yaml::writeScalar(group));
            EditSheet::Outcome made =
                outcomeOf(verdict, edit.edits(), tr("attach %1 to %2").arg(name, to), tr("Attach"));
            made.explanation = whenMounted(*verdict, to);
            made.ticks = lacksGroup ? 1 : 0;
            return made;
        };
    });
    sheet->open();
    return sheet;
}

void ResourceOperations::guideMove(const QString &name)
{
    const meta::MetaState &meta = m_workspace->verdict()->meta;
    const QString zone =
        meta::Resources(meta).find(u"instances"_s, name).settings.value(u"availability_zone"_s);
    const bool isDeployed = !model::regionOfZone(zone).isEmpty();
    Q_EMIT m_workspace->commandAsked(
        {.title = tr("Move instance %1").arg(name),
         .explanation = tr("Stops the instance now, and takes snapshots of its volumes. The next apply "
                           "re-creates both in the new zone. Its root volume does not move, and that "
                           "zone may have no capacity either."),
         .arguments = {u"move"_s, name, u"--yes"_s},
         .confirmation = tr("Stop and prepare the move"),
         .fields = {{.label = tr("Availability zone"),
                     .option = u"--zone"_s,
                     .pattern = u"[a-z0-9-]+"_s,
                     .listedBy = {u"move"_s, name, u"--list-zones"_s},
                     // Choosing the current zone takes a pending move back.
                     .current = meta.pins.pendingReplacements.contains(name) ? QString() : zone}},
         .applyPrompt =
             tr("After the next apply, %1 is in the zone that you chose. Do not start it before that.")
                 .arg(name),
         .savesFirst = true,
         .undoArguments =
             isDeployed ? QStringList{u"move"_s, name, u"--yes"_s, u"--zone"_s, zone} : QStringList(),
         .undonePrompt =
             tr("%1 stays in %2. It is still stopped, and the snapshots are kept.").arg(name, zone)});
}

void ResourceOperations::guideReplacement(Operation operation, const QString &name)
{
    const QStringList cancel{u"replace"_s, name, u"--cancel"_s};
    const QString kept = tr("%1 is no longer marked for replacement.").arg(name);
    if (operation == Operation::CancelReplacement) {
        Q_EMIT m_workspace->commandAsked(
            {.title = tr("Keep instance %1").arg(name),
             .explanation = tr("Removes the mark that makes the next apply replace this instance."),
             .arguments = cancel,
             .confirmation = tr("Keep the instance"),
             .applyPrompt = kept});
        return;
    }
    Q_EMIT m_workspace->commandAsked(
        {.title = tr("Replace instance %1").arg(name),
         .explanation =
             tr("The next apply terminates the instance and launches a new one from the same image. Its root "
                "volume is lost; its storages are kept. You review the plan first."),
         .arguments = {u"replace"_s, name},
         .confirmation = tr("Mark for replacement"),
         .applyPrompt = tr("The next apply replaces %1.").arg(name),
         .undoArguments = cancel,
         .undonePrompt = kept});
}

void ResourceOperations::confirmUnmount(const QString &instance, const QString &storage)
{
    if (!m_workspace->requireValidated([=, this] { confirmUnmount(instance, storage); }))
        return;
    const rules::VerdictPtr verdict = m_workspace->verdict();
    const model::Instance *declared = verdict->loaded.configuration->instance(instance);
    const QList<meta::LaunchMount> mounts = verdict->meta.launchParams.value(instance).mounts;
    const auto mount = std::ranges::find(mounts, storage, &meta::LaunchMount::storage);
    const auto root = std::ranges::find(verdict->emission.roots, declared ? declared->type : QString(),
                                        &lifecycle::Root::name);
    if (mount == mounts.end() || root == verdict->emission.roots.end()) {
        m_workspace->showMessage(
            look::MessageBar::Kind::Info,
            tr("%1 is no longer being detached from %2. Plan again.").arg(storage, instance));
        return;
    }
    Q_EMIT m_workspace->commandAsked(
        {tr("Confirm that %1 is unmounted").arg(storage),
         tr("Confirm only if %1 is stopped or you unmounted %2 yourself. Detaching a mounted volume can "
            "corrupt its data. Afterwards, plan again.")
             .arg(instance, mount->mountPoint),
         {u"unmount"_s, u"storage"_s, u"--confirm"_s, u"--instance"_s, instance, u"--storage"_s, storage,
          u"--mount-point"_s, mount->mountPoint, u"--workdir"_s,
          m_workspace->targetDirectory() + root->folder},
         tr("It is unmounted")});
}

void ResourceOperations::guideDetach(const QString &instance)
{
    const model::Instance *declared = m_workspace->verdict()->loaded.configuration->instance(instance);
    if (!declared)
        return;
    EditSheet *sheet = makeEditSheet(m_workspace, tr("Detach a storage from %1").arg(instance),
                                     tr("Removes the mount from the YAML. The next apply unmounts and "
                                        "detaches the storage, and keeps its data."));
    QStringList mounted;
    for (const model::StorageMapping &mapping : declared->storages)
        mounted.append(mapping.storage);
    const QComboBox *storage = sheet->addChoice(tr("Storage"), mounted, mounted.value(0));
    sheet->setMake([this, instance, storage]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, instance, name = storage->currentText()] {
            return outcomeOf(verdict,
                             config::detachStorage({verdict->loaded, verdict->tree.files}, name, {instance}),
                             tr("detach %1 from %2").arg(name, instance), tr("Detach %1").arg(name));
        };
    });
    openWithNews(sheet, tr("The next apply detaches the storage from %1.").arg(instance));
}

void ResourceOperations::guideStorage(Operation operation, const model::ItemRef &thing)
{
    const QString &name = thing.name;
    const QStringList mounted = mountedBy(*m_workspace->verdict()->loaded.configuration, name);
    const bool first = operation == Operation::Archive && !mounted.isEmpty();
    const QString title =
        operation == Operation::Archive ? tr("Archive %1").arg(name) : tr("Restore %1").arg(name);
    const QString why =
        first ? tr("Archiving takes two runs because the storage is still mounted by %1. This step removes "
                   "the mounts. Apply it, then choose Archive again.")
                    .arg(mounted.join(u", "_s))
        : operation == Operation::Archive
            ? tr("The next apply takes a snapshot and then deletes the volume. Restore re-creates it from "
                 "the snapshot.")
            : tr("The next apply re-creates the volume from its snapshot and then deletes the snapshot.");
    EditSheet *sheet = makeEditSheet(m_workspace, title, why);
    sheet->setMake([this, operation, thing, mounted, first]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, operation, thing, mounted, first] {
            if (first)
                return outcomeOf(
                    verdict,
                    config::detachStorage({verdict->loaded, verdict->tree.files}, thing.name, mounted),
                    tr("detach %1").arg(thing.name), tr("Detach first"));
            const bool archives = operation == Operation::Archive;
            config::ProjectEdit edit(verdict->loaded, verdict->tree.files);
            edit.set(edit.entry(thing) / u"state", archives ? u"archived"_s : u"active"_s);
            return outcomeOf(verdict, edit.edits(),
                             archives ? tr("archive %1").arg(thing.name) : tr("restore %1").arg(thing.name),
                             archives ? tr("Archive") : tr("Restore"));
        };
    });
    openWithNews(sheet, first ? tr("The next apply detaches %1.").arg(name)
                              : tr("The next apply changes the state of %1.").arg(name));
}

void ResourceOperations::guideRecords(Operation operation, const QString &name)
{
    const bool upgrades = operation == Operation::Upgrade;
    EditSheet *sheet = makeEditSheet(
        m_workspace, upgrades ? tr("Upgrade %1 to another build").arg(name) : tr("Forget %1").arg(name),
        upgrades ? tr("Pins the instance to that build. The next apply terminates it and launches a new one; "
                      "its storages are kept.")
                 : tr("Removes an instance that no longer exists from the meta-state. If it still exists, "
                      "apply instead to terminate it."));
    const QStringList builds = upgrades ? buildsFor(*m_workspace->verdict()->loaded.configuration,
                                                    m_workspace->verdict()->meta, name)
                                        : QStringList();
    const QComboBox *build =
        upgrades ? sheet->addChoice(tr("Build"), builds, builds.value(0), tr("Newest first")) : nullptr;
    sheet->setMake([this, upgrades, name, build]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, upgrades, name, to = build ? build->currentText() : QString()] {
            const config::Configuration &tree = *verdict->loaded.configuration;
            const QString run = u"preview"_s;
            return upgrades
                       ? outcomeOf(
                             verdict,
                             operations::upgrade(tree, verdict->meta, {u"instance"_s, name, to, {}}, run),
                             tr("Replace"))
                       : outcomeOf(verdict, operations::forgetInstance(tree, verdict->meta, name, {run, {}}),
                                   tr("Forget"));
        };
    });
    // A worker writes the meta-state, under its lock.
    sheet->setCarryOut([this, upgrades, name, build](const EditSheet::Outcome &) {
        Q_EMIT recordsAsked(upgrades ? Operation::Upgrade : Operation::Forget, name,
                            build ? build->currentText() : QString());
        return QString();
    });
    sheet->open();
}

void ResourceOperations::openWithNews(EditSheet *sheet, const QString &text)
{
    sheet->setCarryOut([this, text](const EditSheet::Outcome &made) {
        const ReviewOffer::Texts before = ReviewOffer::textsOf(m_workspace);
        if (!m_workspace->applyEdits(*made.edits, made.undoText, made.text))
            return tr("Nothing was edited: the file has changed or is read-only. Check the updated preview "
                      "and try again.");
        ReviewOffer::showForEdit(m_workspace, text, before);
        return QString();
    });
    sheet->open();
}

void ResourceOperations::recordsChanged(const QStringList &lines, const QString &error)
{
    if (!error.isEmpty())
        m_workspace->showMessage(look::MessageBar::Kind::Error, error);
    else
        m_workspace->showStatus(lines.join(u' ') + u'.');
    Q_EMIT m_workspace->rescanAsked();
}

} // namespace csis::shell

#include "moc_resourceoperations.cpp"
