// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/deployed/appliedresource.h"

#include "core/aws/recordedsettings.h"
#include "core/base/settingchange.h"
#include "core/gate/datalesstypes.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::deployed {
namespace {

using yaml::Record;
using Texts = QMap<QString, QString>;

constexpr QLatin1StringView comparedKey{"compared"};
constexpr QLatin1StringView outsideModules{"root"};

struct DifferenceText
{
    Q_DECLARE_TR_FUNCTIONS(csis::deployed::DifferenceText)
};

Record recordOfTexts(const Texts &texts)
{
    Record::Map map;
    for (const auto &[key, text] : texts.asKeyValueRange())
        map.emplace(key, text);
    return map;
}

Texts textsOfRecord(const Record &record)
{
    Texts texts;
    for (const auto &[key, value] : record.map())
        texts.insert(key, value.text());
    return texts;
}

/// Takes from a state what is compared later, without anything that is encrypted in the project.
class StateReader
{
public:
    StateReader(const config::Configuration &configuration, std::function<bool(const QString &)> isPublic)
        : m_configuration(configuration), m_isPublic(std::move(isPublic))
    {
    }

    std::optional<AppliedResource> read(AppliedResource resource, const QJsonObject &attributes) const
    {
        const ResourceKind *kind = resource.kind();
        if (!kind || (resource.address.contains(".public_read["_L1) && isEncrypted(u"public_read"_s)))
            return std::nullopt;
        resource.id = idAt(attributes, kind->id);
        if (!isPublic(resource.id) || !isPublic(resource.fullAddress()))
            return std::nullopt;
        const bool isDerived =
            std::ranges::any_of(kind->keys, std::bind_front(&StateReader::isEncrypted, this));
        for (const Field &field : kind->fields) {
            const QString value = field.format(valuesAt(attributes, field.inState));
            resource.values.insert(field.key, isDerived || !isPublic(value) ? hiddenValue : value);
        }
        if (kind->tags.isEmpty() || kind->role == ResourceKind::Role::Item)
            return resource;
        const QJsonObject tags = attributes["tags_all"_L1].toObject(attributes["tags"_L1].toObject());
        resource.tags.emplace();
        for (const QString &key : tags.keys()) {
            const QString value = tags[key].toString();
            resource.tags->insert(isPublic(key) ? key : hiddenValue, isPublic(value) ? value : hiddenValue);
        }
        return resource;
    }

private:
    bool isEncrypted(const QString &key) const
    {
        return std::ranges::any_of(m_configuration.encryptedValues,
                                   [&](const config::EncryptedValue &one) { return one.key.contains(key); });
    }

    bool isPublic(const QString &text) const
    {
        static const QRegularExpression separators(uR"([\[\], ]+)"_s);
        return text.isEmpty() || text == unsetValue ||
               (m_isPublic(text) &&
                std::ranges::all_of(text.split(separators, Qt::SkipEmptyParts), m_isPublic));
    }

    const config::Configuration &m_configuration;
    std::function<bool(const QString &)> m_isPublic;
};

Difference differenceOf(const QString &resource, const Field &field, const QString &applied,
                        const QString &actual)
{
    if (field.format == asDigest || field.format == asPolicy)
        return {field.key, DifferenceText::tr("the %1 of %2 was changed").arg(field.key, resource)};
    QStringList added = entriesOfListValue(actual);
    QStringList removed = entriesOfListValue(applied);
    if (added.isEmpty() && removed.isEmpty())
        return {field.key, DifferenceText::tr("%1 of %2 is '%3' in AWS, but '%4' was applied")
                               .arg(field.key, resource, actual, applied)};
    removed.removeIf([&](const QString &entry) { return added.removeOne(entry); });
    const QString form =
        removed.isEmpty()
            ? DifferenceText::tr("%1 of %2 also has %3").arg(field.key, resource, added.join(u", "_s))
        : added.isEmpty()
            ? DifferenceText::tr("%1 of %2 lacks %3").arg(field.key, resource, removed.join(u", "_s))
            : DifferenceText::tr("%1 of %2 has %3 instead of %4")
                  .arg(field.key, resource, added.join(u", "_s), removed.join(u", "_s));
    return {field.key, form, added};
}

} // namespace

QString AppliedResource::name() const
{
    const QString noun = gate::isPublishedProgram(address)
                             ? DifferenceText::tr("the program that new instances fetch")
                             : kind()->name();
    return id.isEmpty() || kind()->role == ResourceKind::Role::Item
               ? noun
               : u"%1 (%2)"_s.arg(noun, values.value(u"address"_s, id));
}

bool AppliedResource::hasHiddenValues() const
{
    return std::ranges::contains(values, hiddenValue) ||
           (tags && (tags->contains(hiddenValue) || std::ranges::contains(*tags, hiddenValue)));
}

QList<Difference> AppliedResource::compare(const std::optional<QJsonObject> &found,
                                           const model::AwsRuntime &runtime) const
{
    if (!found)
        return {{{}, DifferenceText::tr("%1 no longer exists").arg(name())}};
    QList<Difference> differences;
    for (const Field &field : kind()->fields) {
        const QString applied = values.value(field.key, hiddenValue);
        const QString actual =
            (field.awsFormat ? field.awsFormat : field.format)(valuesAt(*found, field.inAws));
        if (applied != hiddenValue && applied != actual &&
            (!field.isDetail || found->contains(field.inAws.section(u'.', 0, 0))))
            differences.append(differenceOf(name(), field, applied, actual));
    }
    if (!tags || tags->contains(hiddenValue))
        return differences;
    const live::AwsTags actual = tagsAt(*found, kind()->tags);
    QStringList keys = tags->keys() + actual.keys();
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys)) {
        if (aws::isUnmanagedTag(runtime, key) || tags->value(key) == hiddenValue ||
            tags->value(key) == actual.value(key))
            continue;
        differences.append(
            {u"tags."_s + key, (!actual.contains(key)  ? DifferenceText::tr("tag %1 of %2 was removed")
                                : !tags->contains(key) ? DifferenceText::tr("tag %1 of %2 was added")
                                                       : DifferenceText::tr("tag %1 of %2 was changed"))
                                   .arg(key, name())});
    }
    return differences;
}

AppliedResources AppliedResources::from(const QMap<QString, Attributes> &modules,
                                        const config::Configuration &configuration,
                                        const std::function<bool(const QString &)> &isPublic)
{
    const StateReader reader(configuration, isPublic);
    AppliedResources applied;
    for (const auto &[module, all] : modules.asKeyValueRange()) {
        for (const auto &[address, attributes] : all.asKeyValueRange()) {
            const AppliedResource blank{module, address, {}};
            if (const ResourceKind *kind = blank.kind();
                kind && kind->role != ResourceKind::Role::Item && kind->role != ResourceKind::Role::Part) {
                if (kind->role != ResourceKind::Role::Setting && kind->role != ResourceKind::Role::InState)
                    applied.omitted.append(kind->type);
            } else if (const auto resource = reader.read(blank, attributes)) {
                applied.resources.append(*resource);
            } else {
                applied.omitted.append(address.section(u'.', 0, 0));
            }
        }
    }
    applied.omitted.removeDuplicates();
    // The rules that a user's module declares separately are not in the state of their group.
    for (AppliedResource &resource : applied.resources) {
        if (resource.kind()->type == "aws_security_group"_L1 &&
            !applied.omitted.filter(u"security_group_"_s).isEmpty())
            resource.values.clear();
    }
    return applied;
}

std::optional<AppliedResources> AppliedResources::of(const meta::AppliedRoot &root)
{
    const Record &stored = root.raw[comparedKey];
    if (!stored.isMap() || stored[u"run"_s].text() != root.run)
        return std::nullopt;
    AppliedResources applied;
    for (const Record &type : stored[u"omitted"_s].list())
        applied.omitted.append(type.text());
    for (const auto &[module, all] : stored[u"resources"_s].map()) {
        for (const auto &[address, entry] : all.map()) {
            const AppliedResource resource{
                module == outsideModules ? QString() : module, address, entry[u"id"_s].text(),
                textsOfRecord(entry[u"values"_s]),
                entry.has(u"tags"_s) ? std::optional(textsOfRecord(entry[u"tags"_s])) : std::nullopt};
            if (resource.kind())
                applied.resources.append(resource);
            else // a later version knows it
                applied.omitted.append(address.section(u'.', 0, 0));
        }
    }
    return applied;
}

void AppliedResources::storeIn(meta::AppliedRoot &root) const
{
    Record::Map modules;
    for (const AppliedResource &resource : resources) {
        Record entry{Record::Map{{u"id"_s, resource.id}}};
        if (!resource.values.isEmpty())
            entry.set(u"values"_s, recordOfTexts(resource.values));
        if (resource.tags)
            entry.set(u"tags"_s, recordOfTexts(*resource.tags));
        modules[resource.module.isEmpty() ? outsideModules : resource.module].set(resource.address, entry);
    }
    Record stored{Record::Map{{u"run"_s, root.run}, {u"resources"_s, modules}}};
    if (!omitted.isEmpty())
        stored.set(u"omitted"_s, Record::List(omitted.begin(), omitted.end()));
    root.raw.set(comparedKey, stored);
}

void AppliedResources::removeFrom(meta::AppliedRoot &root)
{
    root.raw.remove(comparedKey);
}

} // namespace csis::deployed
