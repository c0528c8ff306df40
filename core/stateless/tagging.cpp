// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/tagging.h"

#include "core/stateless/argumentstag.h"
#include "core/stateless/clusterkinds.h"
#include "core/stateless/declaredsettings.h"
#include "core/stateless/deposedobjects.h"
#include "core/stateless/planchecks.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

bool isRecordOnly(const Address &address, const Policy &policy)
{
    return policy.recordOnly.covers(address.type, address.text());
}

} // namespace

Tags liveMarkers(const QJsonObject &attributes)
{
    Tags tags = tagsIn(attributes);
    const QString key = QString::fromLatin1(revisionTag);
    if (const QJsonValue revision = attributes["metadata"_L1][0]["annotations"_L1][key]; revision.isString())
        tags.insert(key, revision.toString());
    return tags;
}

bool usesArgumentsTag(const PlannedInstance &instance, bool revealsRemovals)
{
    return revealsRemovals || (tagsIn(instance.before).contains(QLatin1StringView(argumentsTag)) &&
                               !refreshesInstancesForTags(instance));
}

void Tagging::assume(const Address &address, const Tags &live, const Context &context)
{
    // An address that does not fit in tags is an error only if it turns out to be declared.
    std::ignore = decide(address, live, context, false);
}

QList<Error> Tagging::update(const PlanView &view, const Context &context)
{
    QList<Error> errors;
    const DeclaredSettings settings =
        context.revealsRemovals ? findDeclaredSettings(view, context.blocks) : DeclaredSettings();
    for (const PlannedInstance &instance : view.instances) {
        const QString address = instance.address.text();
        if (!instance.isDeclared())
            continue;
        if (instance.isReplacedBy(u"tags"_s) && catalog().taggedByRecord.contains(instance.address.type))
            m_fixedTags.insert(address);
        Tags live = liveMarkers(instance.before);
        if (instance.destroys()) // its successor starts with AWS's defaults
            live.remove(QString::fromLatin1(settingsTag));
        else if (context.revealsRemovals)
            forgetSettingsThatStay(live);
        if (!context.hasRecords && instance.actions == QStringList{u"create"_s, u"delete"_s})
            live.insert(QString::fromLatin1(generationTag), QString::number(generationOf(live) + 1));
        if (const TypeRow *row = rowOf(instance.address.type);
            row && usesArgumentsTag(instance, context.revealsRemovals))
            setArgumentsTag(live, *row,
                            plannedArguments(*row, instance,
                                             context.blocks.value(instance.address.declaration()).written));
        const bool isChanged = instance.isNew() || m_revised.contains(address);
        if (const Result<void> decided =
                decide(instance.address, live, context, isChanged, settings.types.value(address));
            !decided)
            errors.append(decided.error());
    }
    return errors;
}

void Tagging::revise(const PlanView &view, const Context &context)
{
    for (const PlannedInstance &instance : view.instances) {
        if (instance.isDeclared() && !instance.isNoOp() && m_tags.contains(instance.address.text()) &&
            !isRecordOnly(instance.address, context.policy) && !refreshesInstancesForTags(instance))
            m_revised.insert(instance.address.text());
    }
}

Result<void> Tagging::decide(const Address &address, const Tags &live, const Context &context, bool isChanged,
                             const QStringList &settings)
{
    const TypeRow *row = rowOf(address.type);
    const bool isDiscovered = row && row->isTaggable();
    const QString revisionKey = QString::fromLatin1(revisionTag);
    const bool isClusterObject =
        clusterKindOf(address.type) && (context.hasRecords || live.contains(revisionKey));
    if (!isDiscovered && !isClusterObject &&
        !(context.hasRecords && catalog().taggedByRecord.contains(address.type)))
        return {};
    if (const bool byRecord = isRecordOnly(address, context.policy);
        byRecord || m_fixedTags.contains(address.text())) {
        Tags kept = context.policy.repairsMarkers && byRecord ? Tags() : live;
        kept.removeIf([](const auto &tag) { return !isMarkerTag(tag.key()); });
        m_tags.insert(address.text(), kept);
        return {};
    }
    Result<Tags> tags = isDiscovered      ? tagsFor(address, context.scope, context.binding)
                        : isClusterObject ? Tags()
                                          : markerTags(context.scope.estate, address);
    if (!tags) // a record identifies the resource even if its address does not fit in tags
        return isDiscovered ? std::unexpected(tags.error()) : Result<void>();
    for (const char *name : {revisionTag, argumentsTag, generationTag}) {
        if (const QString key = QString::fromLatin1(name); live.contains(key))
            tags->insert(key, live.value(key));
    }
    if (context.hasRecords && isChanged)
        tags->insert(revisionKey, QString::number(m_revision));
    const QString settingsKey = QString::fromLatin1(settingsTag);
    if (const QString value = settingsTagValue(live.value(settingsKey), settings); !value.isEmpty())
        tags->insert(settingsKey, value);
    m_tags.insert(address.text(), *tags);
    return {};
}

} // namespace csis::stateless
