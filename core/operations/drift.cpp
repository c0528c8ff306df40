// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/drift.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceviews.h"
#include "core/aws/unfinishedwork.h"
#include "core/base/placeholders.h"
#include "core/meta/resources.h"
#include "core/operations/partdrift.h"
#include "core/operations/say.h"
#include "core/operations/settingsdrift.h"
#include "core/operations/verification.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

const QString missing = u"missing"_s;
const QString foreign = u"foreign"_s;
const QString changed = u"changed"_s;
const QString stale = u"stale"_s;

const QStringList classes{missing, foreign, changed, stale};

QJsonObject tagsObject(const live::AwsTags &tags)
{
    QJsonObject object;
    for (const auto &[key, value] : tags.asKeyValueRange())
        object.insert(key, value);
    return object;
}

/// One comparison, a kind of record after the other.
class Comparison
{
public:
    Comparison(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality)
        : m_configuration(configuration), m_meta(meta), m_reality(reality)
    {
    }

    StateReport take(const QString &run)
    {
        m_report.run = run;
        pins();
        if (m_reality.asked) {
            images();
            storages();
            instances();
            untracked();
            parts();
            m_report.notCompared.removeDuplicates();
        }
        return std::move(m_report);
    }

private:
    void add(const QString &kind, const QString &name, const QString &drift, const QString &detail, bool hard = false)
    {
        m_report.drift.append({kind, name, drift, detail, hard});
    }

    const meta::BuildRecord *build(const QString &id) const
    {
        const auto found = std::ranges::find(m_meta.lineage, id, &meta::BuildRecord::buildId);
        return found == m_meta.lineage.end() ? nullptr : &*found;
    }

    void pins()
    {
        const auto unknown = [&](const QString &prefix, const QMap<QString, QString> &pinned) {
            for (const auto &[name, id] : pinned.asKeyValueRange()) {
                if (!build(id))
                    add(u"pin"_s, prefix + name, missing, u"pinned to build %1 which lineage does not record"_s.arg(id), true);
            }
        };
        unknown(u"instance:"_s, m_meta.pins.instances);
        unknown(u"image:"_s, m_meta.pins.images);
        for (const auto &[key, pin] : m_meta.pins.images.asKeyValueRange()) {
            const model::Image *image = m_configuration.image(key.section(u'@', 0, 0));
            if (!image || image->parentPolicy == "follow"_L1)
                continue;
            const QString head = meta::seriesHead(m_meta, image->sourceImage, key.section(u'@', 1));
            if (!head.isEmpty() && head != pin && build(pin))
                add(u"image"_s, key, stale, u"parent pin %1 is behind series head %2 (upgrade image, or parent_policy: follow)"_s.arg(pin, head));
        }
    }

    void images()
    {
        QJsonObject told;
        for (const auto &[runtime, answer] : m_reality.images.asKeyValueRange()) {
            if (!answer) {
                m_report.unavailable.append(u"images/%1: %2"_s.arg(runtime, answer.error().message));
                continue;
            }
            QJsonArray list;
            for (const live::OwnImage &image : *answer) {
                if (!image.tags.contains(u"csis_series"_s))
                    continue;
                list.append(QJsonObject{{u"image_id"_s, image.id}, {u"name"_s, image.name}, {u"state"_s, image.state},
                                        {u"created"_s, image.created}, {u"tags"_s, tagsObject(image.tags)}});
                compareImage(runtime, image);
            }
            told.insert(runtime, list);
            for (const meta::BuildRecord &recorded : m_meta.lineage) {
                if (recorded.runtime == runtime && !recorded.raw[u"external"_s].boolean() && std::ranges::find(*answer, recorded.buildId, &live::OwnImage::id) == answer->end())
                    missingImage(runtime, recorded);
            }
        }
        m_report.reality.insert(u"images"_s, told);
    }

    void missingImage(const QString &runtime, const meta::BuildRecord &recorded)
    {
        const bool pinned = m_meta.pins.instances.values().contains(recorded.buildId) || m_meta.pins.images.values().contains(recorded.buildId);
        QString detail = u"build of series %1 recorded in lineage (run %2) is not in %3"_s.arg(recorded.series, recorded.raw[u"run"_s].text(), runtime);
        if (pinned)
            detail += u" and is PINNED"_s;
        add(u"image"_s, recorded.buildId, missing, detail, pinned);
    }

    void compareImage(const QString &runtime, const live::OwnImage &image)
    {
        const meta::BuildRecord *recorded = build(image.id);
        if (!recorded) {
            add(u"image"_s, image.id, foreign,
                u"%1 image %2 tagged series=%3 run=%4 is not in lineage"_s.arg(runtime, image.name, image.tags.value(u"csis_series"_s),
                                                                              image.tags.value(u"csis_run"_s)));
            return;
        }
        QStringList other;
        for (const QString &fact : {u"series"_s, u"parent"_s, u"run"_s}) {
            const QString known = recorded->raw[fact].text();
            const QString tag = image.tags.value(u"csis_"_s + fact);
            if (!tag.isEmpty() && !known.isEmpty() && known != tag)
                other.append(u"%1: lineage=%2 tag=%3"_s.arg(fact, known, tag));
        }
        const QString fingerprint = image.tags.value(u"csis_fingerprint"_s);
        if (!fingerprint.isEmpty() && !recorded->raw[u"input_fingerprint"_s].text().startsWith(fingerprint))
            other.append(u"fingerprint differs"_s);
        if (!other.isEmpty())
            add(u"image"_s, image.id, changed, other.join(u"; "_s));
    }

    void storages()
    {
        QJsonObject told;
        QStringList unavailable;
        for (const auto &[name, answer] : m_reality.storages.asKeyValueRange()) {
            if (!answer) {
                unavailable.append(u"storages/%1: %2"_s.arg(ownerOf(name), answer.error().message));
                continue;
            }
            const auto record = m_meta.storageState.constFind(name);
            const bool known = record != m_meta.storageState.constEnd();
            QJsonObject entry{{u"present"_s, answer->has_value()}, {u"type"_s, typeOf(name)}};
            if (*answer) {
                const live::Resource &found = **answer;
                entry.insert(u"id"_s, found.id);
                entry.insert(u"state"_s, known && record->state == "archived"_L1 ? u"archived"_s : found.state);
                entry.insert(u"tags"_s, tagsObject(found.tags));
                if (found.size > 0)
                    entry.insert(u"size"_s, found.size);
                compareStorage(name, found, known ? &*record : nullptr);
            } else if (known && record->state != "destroyed"_L1) {
                // One that is to go is gone already: the next run records it.
                const model::Storage *declared = m_configuration.storage(name);
                const meta::ResourceRecord resource = meta::Resources(m_meta).find(aws::storagesKind, name);
                const bool isArchiving = declared && declared->state == "archived"_L1 && record->state == "active"_L1
                    && resource.snapshot.complete && resource.snapshot.volume == resource.id;
                const bool isWanted = declared && declared->state != "destroyed"_L1 && !isArchiving;
                QString detail = u"recorded %1 but not found in reality"_s.arg(record->state);
                const QString snapshot = m_reality.newestSnapshots.value(name);
                if (isWanted && !snapshot.isEmpty())
                    detail += u"; `%2` restores it from its newest snapshot, %1"_s
                              .arg(snapshot, mentionCommand({u"undelete"_s, u"storage"_s, name}));
                m_report.drift.append({u"storage"_s, name, missing, detail, isWanted, snapshot});
            }
            told.insert(name, entry);
        }
        unavailable.removeDuplicates();
        m_report.unavailable += unavailable;
        m_report.reality.insert(u"storages"_s, told);
    }

    void compareStorage(const QString &name, const live::Resource &found, const meta::StorageRecord *record)
    {
        static const QStringList sound{u"available"_s, u"in-use"_s, u"active"_s, u"ready"_s};
        const model::Storage *declared = m_configuration.storage(name);
        if (!record) {
            QString detail = u"%1 %2 exists but meta-state has no record of it"_s.arg(typeOf(name), found.id);
            if (!declared)
                detail += u" (and it is not in the YAML)"_s;
            add(u"storage"_s, name, foreign, detail);
            return;
        }
        if (record->state == "active"_L1)
            compareSettings({aws::storagesKind, name}, ownerOf(name), found.settings, found.tags);
        if (record->state == "destroyed"_L1) {
            add(u"storage"_s, name, stale, u"recorded destroyed but %1 still exists"_s.arg(found.id));
        } else if (record->state == "active"_L1 && !sound.contains(found.state)) {
            add(u"storage"_s, name, stale, u"recorded active but provider state is %1"_s.arg(found.state));
        } else if (record->state == "active"_L1 && declared && !declared->lifecycle.entries().isEmpty() && found.hasLifecycle == false) {
            add(u"storage"_s, name, stale, u"declares a data lifecycle that the resource does not carry yet (run storage)"_s);
        }
    }

    void compareSettings(const model::ItemRef &item, const QString &builderName, const QMap<QString, QString> &settings, const live::AwsTags &tags)
    {
        const model::Builder *builder = m_configuration.builder(item.kind == aws::storagesKind ? config::BuilderClass::Storage : config::BuilderClass::Instance, builderName);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        if (!runtime)
            return;
        const SettingsDrift found = compareWithApplied(meta::Resources(m_meta).find(item.kind, item.name), *builder, *runtime, settings, tags);
        const QString resource = aws::moduleAddress(item) + u'.' + (item.kind == aws::storagesKind ? aws::dataAddress(typeOf(item.name)) : u"aws_instance.this"_s);
        for (const deployed::Difference &one : found.differences)
            m_report.drift.append({item.kind.chopped(1), item.name, changed, one.sentence, false, {}, resource, one.key});
        if (found.skipped.isEmpty())
            m_compared.insert(item);
        if (!found.differences.isEmpty())
            m_report.valuesInAws.insert(item, found.actual);
        if (!found.skipped.isEmpty())
            m_report.notCompared.append(u"%1 of %2"_s.arg(found.skipped.join(u", "_s), item.name));
    }

    void untracked()
    {
        if (!m_reality.untracked && m_report.unavailable.isEmpty())
            m_report.unavailable.append(u"untracked resources: "_s + m_reality.untracked.error().message);
        for (const Untracked &one : m_reality.untracked.value_or(QList<Untracked>())) {
            const auto found = m_reality.storages.value(one.item.name).value_or(std::nullopt);
            if (!found || found->id != one.id) // otherwise compareStorage() has reported it
                add(one.item.kind.chopped(1), one.item.name, foreign, u"%1 has its tags but is not recorded: a duplicate, or left by an interrupted apply"_s.arg(one.id));
        }
        if (!m_reality.unrecorded && m_report.unavailable.isEmpty())
            m_report.unavailable.append(u"untracked resources: "_s + m_reality.unrecorded.error().message);
        m_report.unrecordedResources = m_reality.unrecorded.value_or(QList<Untracked>());
        for (const Untracked &one : std::as_const(m_report.unrecordedResources)) {
            if (std::ranges::contains(m_reality.untracked.value_or(QList<Untracked>()), one.id, &Untracked::id))
                continue;
            add(one.item.kind.chopped(1), one.item.name.isEmpty() ? one.id : one.item.name, foreign, describeUnrecorded(m_configuration, one));
            if (!one.isAddress()) // a run deals with that by itself
                m_report.unrecorded.append(m_report.drift.last().detail);
        }
    }

    void parts()
    {
        QSet<model::ItemRef> same = m_compared;
        for (const Drift &one : std::as_const(m_report.drift))
            same.remove({one.kind + u's', one.name});
        for (const RootParts &root : m_reality.roots) {
            if (addPartDrift(m_report, root)
                && std::ranges::all_of(root.parts, [&](const Part &part) { return part.item.kind.isEmpty() || same.contains(part.item); }))
                m_report.verifiedRoots.insert(root.root);
        }
    }

    QString ownerOf(const QString &name) const
    {
        const model::Storage *storage = m_configuration.storage(name);
        return storage ? storage->type : m_meta.storageState.value(name).facts.value(u"builder"_s);
    }

    QString typeOf(const QString &name) const
    {
        const auto *builder = m_configuration.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, ownerOf(name));
        return builder ? builder->traits().capability : QString();
    }

    bool isToBeReplaced(const QString &name) const
    {
        const model::Instance *instance = m_configuration.instance(name);
        const model::Builder *builder = instance ? m_configuration.builder(config::BuilderClass::Instance, instance->type) : nullptr;
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        return runtime && aws::viewOf({.configuration = m_configuration, .meta = m_meta}, *instance, *runtime).replaced;
    }

    void instances()
    {
        QJsonObject told;
        for (const auto &[name, answer] : m_reality.instances.asKeyValueRange()) {
            if (!answer) {
                m_report.unavailable.append(u"instances/%1: %2"_s.arg(name, answer.error().message));
            } else if (!*answer) {
                add(u"instance"_s, name, missing, u"recorded as launched but not found in the account"_s
                    + (isToBeReplaced(name) ? QString() : u"; `%1` launches it again with its storages, and `%2` removes it"_s
                                        .arg(mentionCommand({u"replace"_s, name}), mentionCommand({u"remove"_s, u"instance"_s, name}))), !isToBeReplaced(name));
            } else {
                told.insert(name, QJsonObject{{u"instance_id"_s, (*answer)->id}, {u"provider_hostname"_s, (*answer)->hostname}});
                compareInstance(name, **answer);
            }
        }
        m_report.reality.insert(u"instances"_s, told);
    }

    void compareInstance(const QString &name, const live::Machine &machine)
    {
        if (machine.state.startsWith("stop"_L1))
            m_report.notes.append(u"instances/%1: STOPPED (switched off; not drift)"_s.arg(name));
        const model::Instance *instance = m_configuration.instance(name);
        if (instance && instance->ephemeral) {
            standingEphemeral(*instance, machine);
            return;
        }
        if (instance)
            compareSettings(instance->ref(), instance->type, machine.settings, machine.tags);
        const QString pin = m_meta.pins.instances.value(name);
        if (pin.isEmpty() || pin == machine.image)
            return;
        if (const QString next = m_meta.pins.pendingReplacements.value(name); !next.isEmpty()) {
            m_report.notes.append(u"instances/%1: booted %2; the next run replaces it by one of build %3"_s.arg(name, machine.image, next));
            return;
        }
        add(u"instance"_s, name, changed,
            u"booted image %1 != pinned build %2 (to keep the instance as it is: upgrade instance %3 --to %1)"_s.arg(machine.image, pin, name));
    }

    void standingEphemeral(const model::Instance &instance, const live::Machine &machine)
    {
        QString detail = u"ephemeral instance is STANDING (booted %1)"_s.arg(machine.image);
        const yaml::Record last = lastVerification(m_meta, instance.name);
        if (!last.isNull() && !last[u"ok"_s].boolean())
            detail += u"; verification failed at %1"_s.arg(last[u"time"_s].text());
        add(u"instance"_s, instance.name, changed, detail + u" -- the next run verifies it again and tears it down"_s);
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const Reality &m_reality;
    StateReport m_report;
    QSet<model::ItemRef> m_compared; ///< in all of their settings and tags
};

} // namespace

QJsonObject Drift::toJson() const
{
    QJsonObject object{{u"kind"_s, kind}, {u"name"_s, name}, {u"drift"_s, drift}, {u"detail"_s, detail}, {u"hard"_s, hard}};
    for (const auto &[key, text] : {std::pair(u"snapshot"_s, snapshot), {u"resource"_s, resource}, {u"setting"_s, setting}, {u"root"_s, root}}) {
        if (!text.isEmpty())
            object.insert(key, text);
    }
    if (!added.isEmpty())
        object.insert("added"_L1, QJsonArray::fromStringList(added));
    return object;
}

Drift Drift::fromJson(const QJsonValue &json)
{
    const auto text = [&](QStringView key) { return json[key].toString(); };
    return {text(u"kind"), text(u"name"), text(u"drift"), text(u"detail"), json[u"hard"].toBool(), text(u"snapshot"), text(u"resource"), text(u"setting"),
            json[u"added"].toVariant().toStringList(), text(u"root")};
}

bool StateReport::isHard() const
{
    return std::ranges::any_of(drift, &Drift::hard);
}

bool StateReport::isStrictlyWrong() const
{
    return !unavailable.isEmpty() || std::ranges::any_of(drift, [](const Drift &one) { return one.drift != stale; });
}

int StateReport::count(const QString &name) const
{
    return int(std::ranges::count(drift, name, &Drift::drift));
}

QJsonObject StateReport::counts() const
{
    QJsonObject object{{u"unavailable"_s, int(unavailable.size())}, {u"hard"_s, int(std::ranges::count(drift, true, &Drift::hard))}};
    for (const QString &one : classes)
        object.insert(one, count(one));
    return object;
}

QByteArray StateReport::encode() const
{
    QJsonArray list;
    for (const Drift &one : drift)
        list.append(one.toJson());
    QJsonObject summary;
    for (const QString &one : classes)
        summary.insert(one, count(one));
    const QJsonObject report{{u"run"_s, run},
                             {u"reality"_s, reality},
                             {u"drift"_s, list},
                             {u"unavailable"_s, QJsonArray::fromStringList(unavailable)},
                             {u"notes"_s, QJsonArray::fromStringList(notes)},
                             {u"not_compared"_s, QJsonArray::fromStringList(notCompared)},
                             {u"summary"_s, summary}};
    return QJsonDocument(report).toJson();
}

StateReport compareState(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality, const QString &run)
{
    StateReport report = Comparison(configuration, meta, reality).take(run);
    const auto allFailed = [](const auto &answers) { return std::ranges::none_of(answers, [](const auto &one) { return one.has_value(); }); };
    report.hasNoAnswer = !report.unavailable.isEmpty() && allFailed(reality.images) && allFailed(reality.storages) && allFailed(reality.instances);
    return report;
}

QByteArray withRecordsOf(const StateReport &now, const QByteArray &older)
{
    const QJsonObject before = QJsonDocument::fromJson(older).object();
    StateReport merged = now;
    merged.reality = before[u"reality"_s].toObject();
    for (const QJsonValue &value : before[u"drift"_s].toArray()) {
        const Drift one = Drift::fromJson(value);
        // Pins, and how they stand to the builds, are judged by the records alone.
        if (one.kind != "pin"_L1 && !(one.kind == "image"_L1 && one.drift == stale))
            merged.drift.append(one);
    }
    for (const QJsonValue &one : before[u"unavailable"_s].toArray())
        merged.unavailable.append(one.toString());
    for (const QJsonValue &one : before[u"notes"_s].toArray())
        merged.notes.append(one.toString());
    merged.notCompared = before[u"not_compared"_s].toVariant().toStringList();
    return merged.encode();
}

} // namespace csis::operations
