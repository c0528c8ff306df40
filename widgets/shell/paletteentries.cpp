// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/paletteentries.h"

#include "core/model/singlefile.h"
#include "widgets/forms/formcontent.h"
#include "widgets/forms/formsections.h"
#include "widgets/look/icons.h"

#include <QMenu>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QString menuTitleOf(const QAction &action)
{
    for (const QObject *owner : action.associatedObjects()) {
        if (const auto *menu = qobject_cast<const QMenu *>(owner); menu && !menu->title().isEmpty())
            return menu->title().remove(u'&');
    }
    return {};
}

// An empty `item` is the project. A nested field is hidden while its feature is off, and then the focus stays
// on the feature's switch.
void showField(Workspace *workspace, const model::ItemRef &item, const QStringList &keys)
{
    if (item.name.isEmpty())
        workspace->jump({model::singleFile, {}});
    else
        workspace->showItem(item);
    workspace->whenValidated([workspace, keys] {
        for (const QString &key : keys)
            Q_EMIT workspace->fieldNeeded(key);
    });
}

QList<PaletteEntry> entriesOfForm(Workspace *workspace, const model::ItemRef &item,
                                  const forms::FormContent &content)
{
    QList<PaletteEntry> entries;
    const QIcon icon = look::icon(item.name.isEmpty() ? u"settings"_s : look::kindIcon(item.kind));
    const auto add = [&](const QString &label, const QStringList &keys) {
        const QString key = keys.join(u'.');
        entries.append({u"field."_s + key,
                        u"%1: %2"_s.arg(content.title, label),
                        key,
                        icon,
                        [=] { showField(workspace, item, keys); },
                        {},
                        true});
    };
    const forms::FormSections sections = forms::sectionsOf(content);
    const QList<forms::FormSections::Fields> all = sections.shown.values() << sections.onRequest;
    for (const forms::FormSections::Fields &fields : all) {
        for (const schema::Field *field : fields) {
            add(field->label(), {field->name});
            if (field->type != schema::FieldType::Object || !field->object || !field->object())
                continue;
            for (const schema::Field &inner : field->object()->fields) {
                if (inner.form.control != schema::Control::Switched && inner.form.appliesTo(content.traits))
                    add(u"%1 › %2"_s.arg(field->label(), inner.label()), {field->name, inner.name});
            }
        }
    }
    return entries;
}

} // namespace

QList<PaletteEntry> actionEntries(const QList<QAction *> &actions)
{
    QList<PaletteEntry> entries;
    for (QAction *action : actions) {
        entries.append({Actions::idOf(action),
                        action->text().remove(u'&'),
                        action->shortcut().toString(QKeySequence::NativeText) + action->data().toString(),
                        action->icon(),
                        {},
                        menuTitleOf(*action),
                        !action->isEnabled()});
        if (action->isEnabled())
            entries.last().run = [alive = QPointer(action)] {
                if (alive)
                    alive->trigger();
            };
    }
    return entries;
}

QList<PaletteEntry> fieldEntries(Workspace *workspace, const model::ItemRef &current)
{
    constexpr qsizetype mostOfAKind = 8; // the others have to be selected first
    const auto project = workspace->configuration();
    QList<const model::Item *> items{project->item(current)};
    for (const QString &kind : {u"instances"_s, u"storages"_s, u"users"_s}) {
        for (const QString &name : project->names(kind).mid(0, mostOfAKind)) {
            if (const model::Item *item = project->item({kind, name}); !items.contains(item))
                items.append(item);
        }
    }
    QList<PaletteEntry> entries;
    for (const model::Item *item : std::as_const(items)) {
        if (const forms::FormContent content =
                item ? forms::itemContent(workspace->verdict(), *item) : forms::FormContent();
            content.kind)
            entries += entriesOfForm(workspace, item->ref(), content);
        if (item == items.first() && project->isSingleFile)
            entries += entriesOfForm(workspace, {}, forms::projectContent(workspace->verdict()));
    }
    return entries;
}

} // namespace csis::shell
