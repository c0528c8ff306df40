// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/effect.h"

#include "core/aws/storageviews.h"
#include "core/base/names.h"
#include "core/lifecycle/moves.h"
#include "widgets/look/icons.h"

#include <QListWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// Where a record file keeps an entry: records are written with sorted keys, two columns in.
Location recordOf(const rules::Verdict &verdict, QLatin1StringView name, const QString &entry)
{
    const QString file = u"meta-state/"_s + name;
    const QByteArray bytes = verdict.onDisk ? verdict.onDisk->value(file) : QByteArray();
    if (bytes.isEmpty())
        return {};
    for (const QString &key : {entry, u'\'' + entry + u'\'', u'"' + entry + u'"'}) {
        const qsizetype at = bytes.indexOf("\n  " + key.toUtf8() + ":");
        if (at >= 0) {
            const int line = int(QByteArrayView(bytes).first(at + 1).count('\n'));
            return {file, {{line, 2, 0}, {line, 2, 0}}};
        }
    }
    return {file, {}};
}

QString changesOf(const meta::LaunchParameters &recorded, const meta::LaunchParameters &declared)
{
    QStringList changes;
    if (recorded.machineType != declared.machineType)
        changes.append(EffectView::tr("machine type %1 → %2").arg(recorded.machineType, declared.machineType));
    if (recorded.image != declared.image)
        changes.append(EffectView::tr("image %1 → %2").arg(recorded.image, declared.image));
    if (recorded.group != declared.group)
        changes.append(EffectView::tr("group %1 → %2").arg(recorded.group, declared.group));
    if (recorded.mounts != declared.mounts)
        changes.append(EffectView::tr("storages attached"));
    if (recorded.hostname != declared.hostname)
        changes.append(EffectView::tr("hostname"));
    if (recorded.session != declared.session)
        changes.append(EffectView::tr("session type"));
    return changes.join(u", "_s);
}

// Collects sentences. One is put into words only when it will be read.
class Sentences
{
public:
    Sentences(const rules::Verdict &verdict, int most)
        : m_most(most), m_pendingStorages(!verdict.meta.storageState.isEmpty()), m_pendingInstances(!verdict.meta.launchParams.isEmpty())
    {
    }

    void add(const auto &say)
    {
        if (m_effects.count++ < m_most)
            m_effects.lines.append(say());
    }
    // About an item that a run would make, move or change.
    void add(const model::Item &item, const auto &say)
    {
        add([&] {
            EffectLine line = say();
            line.item = item.ref();
            return line;
        });
        if (item.kind == "storages"_L1 ? m_pendingStorages : m_pendingInstances)
            m_effects.pending.insert(item.kind + u':' + item.name);
    }
    bool isEmpty() const { return m_effects.count == 0; }
    Effects take() { return std::move(m_effects); }

private:
    Effects m_effects;
    int m_most;
    bool m_pendingStorages;
    bool m_pendingInstances;
};

// Reports an item that `moved_from` ties to a record, and adds that record's name to `renamed`.
bool addRename(Sentences &sentences, const config::Configuration &tree, const auto &item, const auto &recorded, QSet<QString> &renamed)
{
    for (const QString &earlier : item.movedFrom) {
        if (!recorded.contains(safeName(earlier)))
            continue;
        renamed.insert(safeName(earlier));
        sentences.add(item, [&] -> EffectLine {
            return {look::Role::Change, u"chip-move"_s, EffectView::tr("%1 will be renamed to %2 and keep its data.").arg(earlier, item.displayName), tree.locate(item.ref())};
        });
        return true;
    }
    return false;
}

// Compares a builder's settings with those recorded by the last apply.
void addSettingChanges(Sentences &sentences, const config::Configuration &tree, const model::Storage &storage, const meta::StorageRecord &record)
{
    const model::Builder *builder = tree.builder(config::BuilderClass::Storage, storage.type);
    const auto compare = [&](const QString &key, const QString &declared) {
        const QString applied = record.facts.value(key);
        if (applied.isEmpty() || declared.isEmpty() || applied == declared)
            return;
        sentences.add(storage, [&] -> EffectLine {
            if (key != "size"_L1) {
                return {look::Role::Replace, u"chip-replace"_s,
                        EffectView::tr("Storage %1 would have to be replaced (%2: %3 → %4). The gate blocks that.").arg(storage.displayName, key, applied, declared),
                        tree.locate(builder->ref(), u"variables."_s + key)};
            }
            const QString text = declared.toInt() > applied.toInt() ? EffectView::tr("Storage %1 will be resized from %2 GiB to %3 GiB.")
                                                                    : EffectView::tr("Storage %1 would shrink from %2 GiB to %3 GiB, which EBS does not support.");
            return {look::Role::Change, u"chip-change"_s, text.arg(storage.displayName, applied, declared),
                    tree.locate(storage.size ? storage.ref() : builder->ref(), key)};
        });
    };
    const auto flag = [](std::optional<bool> value) { return value ? QVariant(*value).toString() : QString(); };
    if (const auto *volume = dynamic_cast<const model::EbsBuilder *>(builder)) {
        compare(u"size"_s, QString::number(aws::volumeSettingsOf(*volume, storage).size));
        compare(u"encrypted"_s, flag(aws::isEncrypted(builder, storage)));
    } else if (const auto *fileSystem = dynamic_cast<const model::EfsBuilder *>(builder)) {
        compare(u"encrypted"_s, flag(aws::isEncrypted(builder, storage)));
        compare(u"performance_mode"_s, fileSystem->performanceMode);
    }
}

void addStorages(Sentences &sentences, const rules::Verdict &verdict, const config::Configuration &tree)
{
    const auto &recorded = verdict.meta.storageState;
    QSet<QString> renamed;
    for (const model::Storage &storage : tree.storages) {
        const auto record = recorded.constFind(storage.name);
        if (record == recorded.cend()) {
            if (!addRename(sentences, tree, storage, recorded, renamed) && storage.state == "active"_L1)
                sentences.add(storage, [&] -> EffectLine {
                    return {look::Role::Create, u"chip-create"_s, EffectView::tr("Storage %1 will be created.").arg(storage.displayName),
                            tree.locate(storage.ref())};
                });
        } else if (record->state != storage.state) {
            sentences.add(storage, [&] -> EffectLine {
                return {look::Role::Change, u"chip-change"_s,
                        EffectView::tr("Storage %1 will move from %2 to %3.").arg(storage.displayName, record->state, storage.state),
                        tree.locate(storage.ref(), u"state"_s)};
            });
        } else if (storage.state == "active"_L1) {
            addSettingChanges(sentences, tree, storage, *record);
        }
    }
    for (auto it = recorded.cbegin(); it != recorded.cend(); ++it) {
        if (!tree.storage(it.key()) && !renamed.contains(it.key()) && (it->state == "active"_L1 || it->state == "archived"_L1))
            sentences.add([&] -> EffectLine {
                return {look::Role::Destroy, u"chip-destroy"_s,
                        EffectView::tr("Storage %1 is no longer declared and will be removed if the gate allows it.").arg(it.key()),
                        recordOf(verdict, meta::file::storageState, it.key()), {u"storages"_s, it.key()}};
            });
    }
}

void addInstances(Sentences &sentences, const rules::Verdict &verdict, const config::Configuration &tree)
{
    auto recorded = verdict.meta.launchParams;
    // A mount of a renamed storage is still the same mount.
    for (const lifecycle::Move &move : lifecycle::declaredMoves(tree, verdict.meta)) {
        for (meta::LaunchParameters &launch : recorded) {
            for (meta::LaunchMount &mount : launch.mounts)
                mount.storage = move.kind == "storages"_L1 && mount.storage == move.from ? move.to : mount.storage;
        }
    }
    QSet<QString> renamed;
    for (const model::Instance &instance : tree.instances) {
        const auto record = recorded.constFind(instance.name);
        if (record == recorded.cend() || !record->launched) {
            if (addRename(sentences, tree, instance, recorded, renamed))
                continue;
            sentences.add(instance, [&] -> EffectLine {
                return {look::Role::Create, u"chip-create"_s, EffectView::tr("Instance %1 will be created.").arg(instance.displayName),
                        tree.locate(instance.ref())};
            });
            continue;
        }
        const auto declared = verdict.emission.launchParams.contains(instance.name) ? &*verdict.emission.launchParams.find(instance.name) : nullptr;
        const bool followsImage = declared && instance.imagePolicy == "follow"_L1 && verdict.meta.pins.instances.value(instance.name, declared->build) != declared->build;
        if (followsImage || verdict.meta.pins.pendingReplacements.contains(instance.name)) {
            sentences.add(instance, [&] -> EffectLine {
                return {look::Role::Replace, u"chip-replace"_s,
                        EffectView::tr("Instance %1 will be replaced. Its root volume is lost; its storages are kept.").arg(instance.displayName), tree.locate(instance.ref())};
            });
            continue;
        }
        if (!declared || isAsRecorded(*record, *declared) || changesOf(*record, *declared).isEmpty())
            continue;
        sentences.add(instance, [&] -> EffectLine {
            const QString text = record->machineType == declared->machineType ? EffectView::tr("Instance %1 will change: %2.")
                                                                              : EffectView::tr("Instance %1 will be resized, which restarts it: %2.");
            return {look::Role::Change, u"chip-change"_s, text.arg(instance.displayName, changesOf(*record, *declared)),
                    tree.locate(instance.ref())};
        });
    }
    for (auto it = recorded.cbegin(); it != recorded.cend(); ++it) {
        if (!tree.instance(it.key()) && !renamed.contains(it.key()) && it->launched)
            sentences.add([&] -> EffectLine {
                return {look::Role::Destroy, u"chip-destroy"_s,
                        EffectView::tr("Instance %1 is no longer declared and will be removed if the gate allows it.").arg(it.key()),
                        recordOf(verdict, meta::file::launchParams, it.key()), {u"instances"_s, it.key()}};
            });
    }
}

} // namespace

Effects effectsOf(const rules::Verdict &verdict, int most)
{
    if (!verdict.loaded.configuration)
        return {};
    const config::Configuration &tree = *verdict.loaded.configuration;
    Sentences sentences(verdict, most);
    if (const int errors = verdict.count(Severity::Error)) {
        sentences.add([&] -> EffectLine {
            const auto first = std::ranges::find(verdict.diagnostics, Severity::Error, &Diagnostic::severity);
            return {look::Role::Error, u"error"_s, EffectView::tr("Fix %n error(s) before you run.", nullptr, errors),
                    first->where};
        });
    }
    for (const Diagnostic &problem : verdict.diagnostics) {
        if (const model::Instance *outdated = problem.id == "instance.pending"_L1 ? tree.instance(problem.arguments.value(u"instance"_s)) : nullptr) {
            sentences.add(*outdated, [&] -> EffectLine {
                return problem.severity == Severity::Info ? EffectLine{look::Role::Change, u"chip-change"_s, problem.message, problem.where}
                                                          : EffectLine{look::Role::Warning, u"warning"_s, problem.message, problem.where};
            });
        }
        const model::Item *item = problem.id == "launch.immutable"_L1 ? tree.itemAt(problem.where.file, problem.where.range.begin.line) : nullptr;
        if (item)
            sentences.add(*item, [&] -> EffectLine {
                return {look::Role::Replace, u"chip-replace"_s, EffectView::tr("Instance %1 must be replaced for this edit to take effect.").arg(item->displayName), problem.where};
            });
    }
    addStorages(sentences, verdict, tree);
    addInstances(sentences, verdict, tree);
    for (const lifecycle::Root &root : verdict.emission.roots) {
        if (root.dependsOn.isEmpty() || sentences.isEmpty())
            continue;
        sentences.add([&] -> EffectLine {
            Location builder = tree.locate({u"storage_builders"_s, root.name});
            if (builder.file.isEmpty())
                builder = tree.locate({u"instance_builders"_s, root.name});
            return {look::Role::Muted, u"waiting"_s,
                    EffectView::tr("%1 is planned after %2, whose state it reads.").arg(root.name, root.dependsOn.join(u", "_s)), builder};
        });
    }
    return sentences.take();
}

QList<desk::MapMark> pendingMarks(const rules::Verdict &verdict)
{
    static const QMap<look::Role, desk::MapStatus> statuses{
        {look::Role::Create, desk::MapStatus::New}, {look::Role::Replace, desk::MapStatus::Replaced}, {look::Role::Destroy, desk::MapStatus::Removed}};
    const Effects effects = effectsOf(verdict, everySentence);
    QList<desk::MapMark> marks;
    for (const EffectLine &line : effects.lines)
        marks.append({line.item, statuses.value(line.role, desk::MapStatus::Changed), line.text});
    return marks;
}

bool isAsRecorded(const meta::LaunchParameters &recorded, const meta::LaunchParameters &declared)
{
    return recorded.image == declared.image && recorded.machineType == declared.machineType && recorded.group == declared.group
           && recorded.session == declared.session && recorded.hostname == declared.hostname
           && recorded.userDataSha256 == declared.userDataSha256 && recorded.mounts == declared.mounts;
}

QSet<QString> elsewhereItems(const config::Configuration &tree)
{
    using config::BuilderClass;
    QSet<QString> elsewhere;
    for (const QList<config::BuilderPtr> &builders : tree.builders) {
        for (const config::BuilderPtr &builder : builders) {
            if (dynamic_cast<const model::ElsewhereBuilder *>(builder.get()))
                elsewhere.insert(builder->kind + u':' + builder->name);
        }
    }
    if (elsewhere.isEmpty())
        return elsewhere;
    const auto add = [&](const auto &items, BuilderClass builders) {
        for (const auto &item : items) {
            if (tree.builderAs<model::ElsewhereBuilder>(builders, item.type))
                elsewhere.insert(item.kind + u':' + item.name);
        }
    };
    add(tree.storages, BuilderClass::Storage);
    add(tree.instances, BuilderClass::Instance);
    add(tree.images, BuilderClass::Image);
    add(tree.groups, BuilderClass::Group);
    add(tree.users, BuilderClass::User);
    return elsewhere;
}

EffectView::EffectView(QWidget *parent) : EffectView(new QListWidget, parent) {}

EffectView::EffectView(QListWidget *list, QWidget *parent)
    : HeadedList(list, u"effect"_s, tr("No changes expected"),
                 tr("The configuration matches the meta-state. Run a plan to compare every setting with the deployed resources."), parent),
      m_list(list)
{
    m_list->setWordWrap(true);
    m_list->setSpacing(2);
    m_list->setIconSize({16, 16});
    m_list->setAccessibleName(tr("What a run would do"));
    connect(m_list, &QListWidget::itemActivated, this, [this](QListWidgetItem *item) {
        const EffectLine line = m_effects.lines.value(m_list->row(item));
        if (!line.cause.file.isEmpty())
            Q_EMIT jump(line.cause);
    });
    connect(m_list, &QListWidget::itemClicked, m_list, &QListWidget::itemActivated);
}

void EffectView::setEffects(const Effects &effects)
{
    setHead(effects.count ? tr("Estimated from the meta-state. A plan gives the exact changes.") : QString(), effects.count > 0);
    // Most keystrokes only shift the offsets of the causes, and laying out the wrapped lines is slow.
    const auto shown = [](const EffectLine &line) {
        return std::tie(line.text, line.icon, line.role, line.cause.file, line.cause.range.begin.line);
    };
    const bool looksSame = effects.count == m_effects.count && std::ranges::equal(effects.lines, m_effects.lines, {}, shown, shown);
    m_effects = effects;
    if (looksSame)
        return;
    m_list->clear();
    for (const EffectLine &line : effects.lines) {
        auto *item = new QListWidgetItem(look::icon(line.icon, line.role), line.text, m_list);
        if (!line.cause.file.isEmpty())
            item->setToolTip(u"%1:%2"_s.arg(line.cause.file).arg(line.cause.range.begin.line + 1));
    }
    if (const int more = effects.count - int(effects.lines.size()); more > 0)
        new QListWidgetItem(tr("… and %n more", nullptr, more), m_list);
}

void EffectView::clear()
{
    setEffects({});
}

QStringList EffectView::sentences() const
{
    QStringList texts;
    for (const EffectLine &line : m_effects.lines)
        texts.append(line.text);
    return texts;
}

} // namespace csis::shell

#include "moc_effect.cpp"
