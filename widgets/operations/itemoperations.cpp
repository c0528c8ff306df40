// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/itemoperations.h"

#include "core/base/names.h"
#include "core/base/placeholders.h"
#include "core/config/projectedit.h"
#include "core/config/resourceedits.h"
#include "core/config/sharededit.h"
#include "core/config/singlefileloader.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/renameedits.h"
#include "core/meta/resources.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/people/userremoval.h"
#include "core/rules/recordnames.h"
#include "core/rules/trialedit.h"
#include "core/rules/verdict.h"
#include "widgets/look/icons.h"
#include "widgets/look/messagebar.h"
#include "widgets/operations/guided.h"
#include "widgets/operations/itemedits.h"
#include "widgets/operations/keylookup.h"
#include "widgets/operations/userlistsheet.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

QString joinedSome(const QStringList &texts)
{
    constexpr qsizetype most = 6;
    return texts.size() <= most ? texts.join(u", "_s)
                                : texts.first(most).join(u", "_s) +
                                      ItemOperations::tr(" and %n more", nullptr, int(texts.size() - most));
}

// A name that a template produces cannot be rewritten automatically.
QStringList templateNotes(const QList<Mention> &mentions)
{
    QStringList places;
    for (const Mention &mention : mentions) {
        if (mention.byTemplate)
            places.append(mentionText(mention));
    }
    return places.isEmpty() ? QStringList()
                            : QStringList{ItemOperations::tr("Update these template references by hand: %1")
                                              .arg(joinedSome(places))};
}

QStringList noteIfRecorded(const rules::Verdict &verdict, const model::ItemRef &item, const QString &sentence)
{
    return rules::recordsNaming(verdict.meta, item).isEmpty() ? QStringList() : QStringList{sentence};
}

EditSheet::TextOf textOf(const rules::VerdictPtr &verdict)
{
    return [verdict](const QString &file) { return verdict->tree.files.value(file); };
}

QStringList fallbackNotes(const QList<Fallback> &fallbacks, Referrers referrers)
{
    if (fallbacks.isEmpty() || referrers == Referrers::Keep)
        return {};
    QStringList places;
    for (const Fallback &fallback : fallbacks)
        places.append(fallback.value.isEmpty()
                          ? ItemOperations::tr("%1 → none").arg(mentionText(fallback.mention))
                          : ItemOperations::tr("%1 → %2").arg(mentionText(fallback.mention), fallback.value));
    return {referrers == Referrers::RemoveToDefault
                ? ItemOperations::tr("These references will use the default: %1.").arg(joinedSome(places))
                : ItemOperations::tr("References in %n place(s) are kept and become errors, because removing "
                                     "them would select the default.",
                                     nullptr, int(fallbacks.size()))};
}

bool isEveryday(const QString &kind)
{
    return kind == "users"_L1 || kind == "storages"_L1 || kind == "instances"_L1;
}

QString removalNote(const model::RemovalRequest &request, const meta::MetaState &records)
{
    const QString name = u"%1 (%2)"_s.arg(request.name, request.id);
    if (request.keep)
        return ItemOperations::tr("The next apply stops managing %1, which stays in AWS.").arg(name);
    const bool keepsSnapshot = request.finalSnapshot ||
                               meta::Resources(records).find(request.kind + u's', request.name).finalSnapshot;
    const QString fate =
        request.kind == "instance"_L1
            ? (keepsSnapshot ? ItemOperations::tr("A snapshot keeps the files on its root volume.")
                             : ItemOperations::tr("The files on its root volume are lost."))
            : (keepsSnapshot
                   ? ItemOperations::tr("A snapshot keeps its data, and is billed until you delete it.")
                   : ItemOperations::tr("Its data is lost."));
    return ItemOperations::tr("The next apply deletes %1. %2 You review the plan first.").arg(name, fate);
}

EditSheet::Outcome deletion(const rules::VerdictPtr &verdict, const model::ItemRef &item, Referrers referrers)
{
    const QList<Mention> mentions = mentionsOf(verdict->loaded, item);
    const QList<Fallback> fallbacks = fallbacksOf(verdict->loaded, item, mentions);
    QStringList places;
    for (const Mention &mention : mentions) {
        if (mention.from != item || mention.key == "name"_L1)
            places.append(ItemOperations::tr("%1 (%2:%3)")
                              .arg(mentionText(mention), mention.where.file)
                              .arg(mention.where.range.begin.line + 1));
    }
    EditSheet::Outcome made;
    made.text = textOf(verdict);
    const config::Configuration &project = *verdict->loaded.configuration;
    const meta::MetaState records = lifecycle::withDeclaredMoves(project, verdict->meta);
    Result<QList<model::RemovalRequest>> requests;
    const model::Storage *home = config::impliedHomeOf(project, item);
    for (const model::ItemRef &gone : home ? QList{item, home->ref()} : QList{item}) {
        if (requests && lifecycle::deployedItems(records).contains(gone))
            requests =
                lifecycle::requestRemoval(project, records, gone)
                    .transform([&](const model::RemovalRequest &one) { return *requests + QList{one}; });
    }
    made.edits = requests.and_then([&](const QList<model::RemovalRequest> &list) {
        return config::deleteItem(verdict->loaded, item, made.text, mentions, referrers, list);
    });
    made.undoText = ItemOperations::tr("delete %1").arg(item.name);
    made.explanation = places.isEmpty()
                           ? ItemOperations::tr("Nothing in the project refers to it.")
                           : ItemOperations::tr("%n place(s) refer to it: %1.", nullptr, int(places.size()))
                                 .arg(joinedSome(places));
    const int byDefault = int(std::ranges::count(mentions, true, &Mention::byDefault));
    const bool isNamed = places.size() > byDefault;
    if (byDefault > 0)
        made.notes.append(
            ItemOperations::tr("It is the default in %n place(s), which lose it. First make another "
                               "entry the default, or name one there.",
                               nullptr, byDefault));
    made.ticks = !isNamed ? 0 : fallbacks.isEmpty() || referrers == Referrers::Keep ? 1 : 2;
    made.apply = !isNamed || referrers == Referrers::Keep ? ItemOperations::tr("Delete")
                                                          : ItemOperations::tr("Delete with references");
    if (isNamed && referrers == Referrers::Keep)
        made.notes.append(ItemOperations::tr("References to it are kept and become errors."));
    made.notes += fallbackNotes(fallbacks, referrers);
    if (item.kind == "users"_L1) {
        for (const QString &line : people::UserRemoval(verdict->loaded, records, {item.name}).consequences())
            made.notes.append(forStudio(line));
        return made;
    }
    if (requests && !requests->isEmpty()) {
        for (const model::RemovalRequest &request : *requests)
            made.notes.append(removalNote(request, records));
        return made;
    }
    made.notes += noteIfRecorded(
        *verdict, item,
        ItemOperations::tr("The next apply removes the deployed resource if the gate allows it."));
    return made;
}

// The entries that are based on the item go first, so that nothing needs its anchor when it goes.
EditSheet::Outcome deletionOfAll(const rules::VerdictPtr &verdict, const model::ItemRef &item,
                                 const QList<model::ItemRef> &others, Referrers referrers)
{
    EditSheet::Outcome all = deletion(verdict, item, referrers);
    all.notes.clear();
    config::ProjectEdit edit(verdict->loaded, verdict->tree.files);
    config::Loader loader;
    auto rest = std::make_shared<rules::Verdict>(*verdict);
    for (const QList<model::ItemRef> items = QList{item} + others;
         const model::ItemRef &one : items | std::views::reverse) {
        const EditSheet::Outcome made = deletion(rest, one, referrers);
        all.notes = made.notes + all.notes;
        all.ticks = std::max(all.ticks, made.ticks);
        edit.take(made.edits);
        if (!made.edits)
            break;
        rest->tree.files.insert(edit.files().value_or(QMap<QString, QByteArray>()));
        rest->loaded = loader.load(
            rest->tree,
            {.overlays = verdict->loaded.configuration->overlays, .undeclare = {}, .started = {}});
    }
    all.notes.removeDuplicates();
    all.edits = edit.edits();
    return all;
}

QString namesOfItems(const QList<model::ItemRef> &items)
{
    QStringList names;
    for (const model::ItemRef &item : items)
        names.append(item.name);
    return joinedSome(names);
}

} // namespace

EditSheet *makeEditSheet(Workspace *workspace, const QString &title, const QString &explanation)
{
    auto *sheet = new EditSheet(title, explanation, workspace->window());
    workspace->closeWithProject(sheet);
    sheet->setCarryOut([workspace](const EditSheet::Outcome &made) {
        return workspace->applyEdits(*made.edits, made.undoText, made.text)
                   ? QString()
                   : ItemOperations::tr("Nothing was edited: the file has changed or is read-only. Check the "
                                        "updated preview and try again.");
    });
    QObject::connect(workspace, &Workspace::verdictChanged, sheet, &EditSheet::refresh);
    return sheet;
}

ItemOperations::ItemOperations(Workspace *workspace)
    : QObject(workspace), m_workspace(workspace), m_addUserList(new QAction(this))
{
    connect(m_addUserList, &QAction::triggered, this, [workspace] { UserListSheet::open(workspace); });
}

QList<PaletteEntry> ItemOperations::entries(const model::ItemRef &item)
{
    if (!m_workspace->configuration() || !m_workspace->configuration()->item(item) ||
        m_workspace->configuration()->item(item)->file == model::impliedFile)
        return {};
    QList<PaletteEntry> all{
        {u"item.rename"_s, tr("Rename…"), {}, look::icon(u"rename"_s), [this, item] { startRename(item); }},
        {u"item.duplicate"_s,
         tr("Duplicate…"),
         {},
         look::icon(u"duplicate"_s),
         [this, item] { startDuplicate(item); }},
        {u"item.move"_s,
         tr("Move to another file…"),
         {},
         look::icon(u"follow"_s),
         [this, item] { startMove(item, {}); }},
        {u"item.delete"_s, tr("Delete…"), {}, look::icon(u"delete"_s), [this, item] { startDelete(item); }}};
    if (m_workspace->configuration()->isSingleFile)
        all.removeIf([](const PaletteEntry &entry) { return entry.id == "item.move"_L1; });
    return all;
}

QList<PaletteEntry> ItemOperations::addEntries()
{
    QList<PaletteEntry> entries;
    for (const QString &kind :
         {u"instances"_s, u"storages"_s, u"images"_s, u"groups"_s, u"users"_s, u"state_backends"_s})
        entries.append({u"add."_s + kind,
                        tr("Add %1…").arg(kindWord(kind)),
                        {},
                        look::icon(look::kindIcon(kind)),
                        [this, kind] { startAdd(kind); }});
    entries.insert(
        entries.size() - 1,
        {u"add.user-list"_s, tr("Add several users…"), {}, look::icon(look::kindIcon(u"users"_s)), [this] {
             m_addUserList->trigger();
         }});
    return entries;
}

void ItemOperations::startRename(const model::ItemRef &item, const QString &proposal)
{
    if (!m_workspace->requireValidated([=, this] { startRename(item, proposal); }) ||
        !m_workspace->verdict()->loaded.configuration->item(item))
        return;
    EditSheet *sheet = makeEditSheet(
        m_workspace, tr("Rename %1 %2").arg(kindWord(item.kind), item.name),
        tr("Updates every reference in the project as one undo step. References by alias are not changed."));
    const QLineEdit *name = sheet->addLine(
        tr("New name"), proposal.isEmpty()
                            ? m_workspace->verdict()->loaded.configuration->item(item)->displayName
                            : proposal);
    sheet->setMake([this, item, name]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, item, wish = name->text().trimmed()] {
            const QList<Mention> mentions = mentionsOf(verdict->loaded, item);
            return EditSheet::Outcome{
                wish == item.name
                    ? QList<FileEdit>()
                    : lifecycle::renameEdits(verdict->loaded, verdict->tree.files, verdict->meta, item, wish),
                tr("rename %1 to %2").arg(item.name, wish), tr("Rename"),
                noteIfRecorded(*verdict, item,
                               item.kind == "storages"_L1 || item.kind == "instances"_L1 ||
                                       item.kind == "users"_L1
                                   ? tr("The next apply renames the "
                                        "deployed resource and keeps its data.")
                                   : tr("A run treats the renamed item as a new one.")) +
                    templateNotes(mentions),
                textOf(verdict)};
        };
    });
    sheet->open();
}

// Only the Edit page follows the new item. On the Map, the user is about to drag it.
void ItemOperations::showOnceValidated(const model::ItemRef &item)
{
    auto *waiting = new QObject(this);
    connect(m_workspace, &Workspace::verdictChanged, waiting, [this, waiting, item] {
        if (!m_workspace->isCurrent() || m_workspace->tabs()->isUntold())
            return;
        disconnect(m_workspace, nullptr, waiting, nullptr);
        waiting->deleteLater();
        if (m_workspace->configuration() && m_workspace->configuration()->item(item) &&
            m_workspace->tabs()->isVisible())
            m_workspace->showItem(item);
    });
}

void ItemOperations::startAdd(const QString &kind)
{
    if (!m_workspace->requireValidated([=, this] { startAdd(kind); }))
        return;
    const QStringList files = filesFor(m_workspace->verdict()->loaded, m_workspace->files(), kind);
    const schema::Kind *described = model::listKind(kind, model::builderTypes(kind).value(0));
    if (files.isEmpty() && m_workspace->configuration()->isSingleFile) {
        m_workspace->showMessage(look::MessageBar::Kind::Info,
                                 tr("A single-file project has only users, storages and instances. To add "
                                    "more, convert it first."),
                                 {m_workspace->action(u"command.write-defaults"_s)});
        return;
    }
    if (!described || files.isEmpty()) {
        m_workspace->showMessage(look::MessageBar::Kind::Info,
                                 tr("The project has no file for a %1 yet.").arg(kindWord(kind)));
        return;
    }
    // The description of one type would be wrong once another is selected.
    const QString description =
        model::builderTypes(kind).size() > 1 ? QString() : QString(described->doc + u' ');
    EditSheet *sheet = makeEditSheet(m_workspace, tr("Add: %1").arg(described->singular),
                                     description + tr("You can change everything later in the form."));
    const auto names = [verdict = m_workspace->verdict()](const QString &of) {
        return verdict->loaded.configuration->names(of);
    };
    const QComboBox *file =
        files.size() > 1 ? sheet->addChoice(tr("File"), files, files.first(), tr("The file to add it to"))
                         : nullptr;
    const auto showFields = [this, sheet, kind, names, verdict = m_workspace->verdict(),
                             views = m_workspace->views()] {
        const QList<FormField> fields = AddForm(verdict, kind, sheet->values()).rows();
        sheet->setFields(fields, names, m_workspace->chooseKey);
        for (const FormField &row : fields)
            sheet->suggest(row.path, views->machineTypes.suggestions(row.field));
    };
    showFields();
    connect(sheet, &EditSheet::fieldChanged, sheet, [showFields](const QString &path) {
        if (AddForm::shapesRows(path))
            showFields();
    });
    if (kind == "users"_L1)
        sheet->addAlternative(tr("Add several from a list…"), m_addUserList);
    QCheckBox *former =
        sheet->addTick(tr("This is the same person, who may have the removed user's files"), false);
    connect(sheet, &EditSheet::fieldChanged, former, [former](const QString &path) {
        if (path == "name"_L1)
            former->setChecked(false);
    });
    const auto *lookup = new KeyLookup(sheet, m_workspace);
    sheet->setMake([this, kind, sheet, file, lookup, former, only = files.first()]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        AddForm form(verdict, kind, sheet->values(), lookup->published());
        form.allowFormerLogin(former->isChecked());
        return [verdict, kind, published = lookup->published(), prices = m_workspace->views()->prices, form,
                path = file ? file->currentText() : only, name = sheet->value(u"name"_s)] {
            const Result<QList<FileEdit>> edits = form.edits(path);
            EditSheet::Outcome made{edits, tr("add %1").arg(name), tr("Add %1").arg(name), form.notes(),
                                    textOf(verdict)};
            made.ticks = form.reusesLogin() ? 1 : 0;
            if (form.givesKeys())
                made.apply = tr("Give the keys to %1").arg(name);
            if (edits && isEveryday(kind)) {
                const rules::Verdict after = rules::validateEdited(verdict->tree, *edits);
                made.problems = form.problems(after);
                made.price = form.price(after, prices);
            } else if (edits) { // a builder or an image can need further entries before it is valid
                made.notes += effectNotes(*verdict, *edits);
            }
            KeyLookup::offer(made, form.accounts(), published);
            return made;
        };
    });
    connect(sheet, &QDialog::accepted, this,
            [this, sheet, kind] { showOnceValidated({kind, safeName(sheet->value(u"name"_s))}); });
    sheet->open();
}

void ItemOperations::startDuplicate(const model::ItemRef &item)
{
    if (!m_workspace->requireValidated([=, this] { startDuplicate(item); }))
        return;
    EditSheet *sheet = makeEditSheet(
        m_workspace, tr("Duplicate %1 %2").arg(kindWord(item.kind), item.name),
        tr("Adds a copy under a new name. Problems then lists any values that must be unique."));
    const QLineEdit *name =
        sheet->addLine(tr("Name of the copy"), config::freeName(*m_workspace->verdict()->loaded.configuration,
                                                                item.kind, item.name + u"-copy"_s));
    sheet->setMake([this, item, name]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, item, wish = name->text().trimmed()] {
            return EditSheet::Outcome{
                config::duplicateItem({verdict->loaded, verdict->tree.files}, item, wish),
                tr("duplicate %1").arg(item.name),
                tr("Add %1").arg(wish),
                {},
                textOf(verdict)};
        };
    });
    connect(sheet, &QDialog::accepted, this,
            [this, item, name] { showOnceValidated({item.kind, safeName(name->text().trimmed())}); });
    sheet->open();
}

void ItemOperations::startDelete(const model::ItemRef &item)
{
    if (!m_workspace->requireValidated([=, this] { startDelete(item); }))
        return;
    EditSheet *sheet = makeEditSheet(m_workspace, tr("Delete %1 %2").arg(kindWord(item.kind), item.name),
                                     tr("Searching for references…"));
    const QList<model::ItemRef> others = config::entriesBasedOn(m_workspace->verdict()->loaded, item);
    const QCheckBox *all = others.isEmpty()
                               ? nullptr
                               : sheet->addTick(tr("Also delete the entries that repeat its settings: %1")
                                                    .arg(namesOfItems(others))
                                                    .replace(u'&', u"&&"_s),
                                                false);
    const QCheckBox *with = sheet->addTick(tr("Also remove references to it"), isEveryday(item.kind));
    const QCheckBox *toDefault = sheet->addTick(tr("Use the default where a reference is optional"), false);
    sheet->setMake([this, item, others, all, with, toDefault]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        const Referrers referrers = !with->isChecked()       ? Referrers::Keep
                                    : toDefault->isChecked() ? Referrers::RemoveToDefault
                                                             : Referrers::Remove;
        return [verdict, item, others, referrers, isForAll = all && all->isChecked()] {
            EditSheet::Outcome made = isForAll ? deletionOfAll(verdict, item, others, referrers)
                                               : deletion(verdict, item, referrers);
            if (others.isEmpty())
                return made;
            ++made.ticks;
            if (!isForAll)
                made.notes.prepend(
                    tr("The settings of %1 stay the same, and are written out.").arg(namesOfItems(others)));
            return made;
        };
    });
    sheet->open();
}

void ItemOperations::startMove(const model::ItemRef &item, const QString &file)
{
    if (!m_workspace->requireValidated([=, this] { startMove(item, file); }) ||
        !m_workspace->verdict()->loaded.configuration->item(item))
        return;
    QStringList files = filesFor(m_workspace->verdict()->loaded, m_workspace->files(), item.kind);
    files.removeAll(m_workspace->verdict()->loaded.configuration->item(item)->file);
    if (files.isEmpty() || (!file.isEmpty() && !files.contains(file))) {
        m_workspace->showMessage(look::MessageBar::Kind::Info,
                                 file.isEmpty()
                                     ? tr("There is no other file that %1 can move to.").arg(item.name)
                                     : tr("Cannot move %1 to %2.").arg(item.name, file));
        return;
    }
    EditSheet *sheet =
        makeEditSheet(m_workspace, tr("Move %1 %2").arg(kindWord(item.kind), item.name),
                      tr("Moves the entry and its comments. The generated files do not change."));
    const QComboBox *to = sheet->addChoice(tr("To file"), files, file.isEmpty() ? files.first() : file);
    sheet->setMake([this, item, to]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = m_workspace->validated();
        if (!verdict)
            return {};
        return [verdict, item, where = to->currentText()] {
            return EditSheet::Outcome{config::moveItem({verdict->loaded, verdict->tree.files}, item, where),
                                      tr("move %1 to %2").arg(item.name, where),
                                      tr("Move"),
                                      {},
                                      textOf(verdict)};
        };
    });
    sheet->open();
}

} // namespace csis::shell

#include "moc_itemoperations.cpp"
