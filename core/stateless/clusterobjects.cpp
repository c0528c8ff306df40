// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/clusterobjects.h"

#include "core/stateless/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

Tags textsOf(const QJsonValue &value)
{
    Tags texts;
    for (const QString &key : value.toObject().keys())
        texts.insert(key, value[key].toString());
    return texts;
}

// The provider reads such a label or annotation only if the state has it already.
bool isReadFromStateOnly(const QString &key, const QJsonValue &ignored)
{
    const QString domain = key.section(u'/', 0, 0);
    const bool isInternal = domain.endsWith("kubernetes.io"_L1) && domain != "app.kubernetes.io"_L1 &&
                            domain != "service.beta.kubernetes.io"_L1;
    return isInternal ||
           std::ranges::any_of(ignored.toVariant().toStringList(), [&key](const QString &pattern) {
               return key.contains(QRegularExpression(pattern));
           });
}

// The first argument whose later change or removal the provider would not notice without a state.
QString unreadableArgument(const PlannedInstance &instance, const QJsonObject &provider)
{
    for (const QString &name : {u"labels"_s, u"annotations"_s}) {
        for (const QString &key : instance.after["metadata"_L1][0][name].toObject().keys()) {
            if (isReadFromStateOnly(key, provider[u"ignore_"_s + name]))
                return u"metadata.%1[\"%2\"]"_s.arg(name, key);
        }
    }
    if (!instance.address.type.startsWith("kubernetes_secret"_L1))
        return {};
    for (const QString &name : {u"binary_data"_s, u"binary_data_wo_revision"_s, u"data_wo_revision"_s}) {
        const QJsonValue value = instance.after[name];
        if (value.isDouble() || !value.toObject().isEmpty() || instance.entry.afterUnknown[name].toBool())
            return name;
    }
    return {};
}

} // namespace

bool fitsInLabel(const QString &estate)
{
    constexpr qsizetype maxLength = 63;
    return estate.size() <= maxLength && !estate.endsWith(u'-');
}

ClusterObjects::ClusterObjects(QString estate, Policy policy, QString providerSource)
    : m_estate(std::move(estate)), m_policy(std::move(policy)), m_providerSource(std::move(providerSource))
{
}

Result<void> ClusterObjects::add(const ClusterKind &kind, const QByteArray &list, const QString &alias)
{
    const QJsonObject document = QJsonDocument::fromJson(list).object();
    if (!document["kind"_L1].toString().endsWith("List"_L1))
        return failure(u"stateless.discovery"_s,
                       tr("The cluster's response for %1 is not a list").arg(kind.path));
    for (const QJsonValue &item : document["items"_L1].toArray()) {
        const QJsonValue metadata = item["metadata"_L1];
        const Tags labels = textsOf(metadata["labels"_L1]);
        const std::optional<Address> address =
            parseAddress(metadata["annotations"_L1][QLatin1StringView(addressTag)].toString());
        if (labels.value(QLatin1StringView(estateTag)) != m_estate || !address ||
            !kind.types.contains(address->type) || !metadata["ownerReferences"_L1].toArray().isEmpty() ||
            metadata["deletionTimestamp"_L1].isString())
            continue;
        const QString space = metadata["namespace"_L1].toString();
        const QString id = (space.isEmpty() ? QString() : space + u'/') + metadata["name"_L1].toString();
        const Object object{{m_policy.moved(*address), id, alias, kind.schemaVersion, {}, {}},
                            metadata["uid"_L1].toString(),
                            labels};
        const QString key = object.seed.address.text();
        m_listed.insert(object.uid + u' ' + key);
        m_revision = std::max<qint64>(
            m_revision, metadata["annotations"_L1][QLatin1StringView(revisionTag)].toString().toUInt());
        // Two provider configurations may reach the same cluster.
        if (const auto other = m_objects.constFind(key); other == m_objects.cend())
            m_objects.insert(key, object);
        else if (other->uid != object.uid)
            return failure(
                u"stateless.duplicate-marker"_s,
                tr("%1 and %2 are both annotated as %3. Remove the label tofu-estate from the copy.")
                    .arg(other->seed.id, id, key));
    }
    return {};
}

bool ClusterObjects::learn(const PlanView &view)
{
    const QList<Seed> before = seeds();
    for (const PlannedInstance &instance : view.instances) {
        const auto object = m_objects.find(instance.previousAddress.isEmpty() ? instance.address.text()
                                                                              : instance.previousAddress);
        if (object == m_objects.end())
            continue;
        if (instance.isDeclared()) {
            object->seed.provider = view.blocks.value(instance.address.declaration()).provider;
            // These only steer the provider, and the cluster does not know them.
            for (const QString &name : instance.after.keys()) {
                if (name.startsWith("wait_"_L1) || name == "timeouts"_L1)
                    object->seed.attributes.insert(name, instance.after[name]);
            }
        } else if (m_policy.undeclaredTagged == Policy::Undeclared::Keep ||
                   m_policy.preserves(object->labels)) {
            m_kept.append(object.key());
            m_objects.erase(object);
        }
    }
    return seeds() != before;
}

QList<Seed> ClusterObjects::seeds() const
{
    QList<Seed> seeds;
    for (const Object &object : m_objects) {
        Seed seed = object.seed;
        seed.record.insert("provider"_L1, u"provider[\"%1\"]"_s.arg(m_providerSource) +
                                              (seed.provider.isEmpty() ? QString() : u'.' + seed.provider));
        // A namespace is destroyed after its objects.
        for (const Object &other : m_objects) {
            if (other.seed.address.type.startsWith("kubernetes_namespace"_L1) &&
                seed.id.startsWith(other.seed.id + u'/'))
                seed.dependencies.append(other.seed.address.declaration());
        }
        seeds.append(seed);
    }
    return seeds;
}

Result<void> ClusterObjects::checkDeclared(const PlannedInstance &instance, const QJsonObject &provider) const
{
    const QString address = instance.address.text();
    const auto hasMark = [&instance](QLatin1StringView map, const char *key, const QString &value) {
        return instance.after["metadata"_L1][0][map][QLatin1StringView(key)] == value ||
               instance.entry.afterUnknown["metadata"_L1][0][map].toBool();
    };
    if (!hasMark("labels"_L1, estateTag, m_estate) || !hasMark("annotations"_L1, addressTag, address))
        return failure(u"stateless.ignore-changes"_s, tr("%1 would not get its label and annotation. Write a "
                                                         "plain metadata block, do not ignore its changes, "
                                                         "and use no quotes or backslashes in keys.")
                                                          .arg(address));
    const QString owner =
        instance.before["metadata"_L1][0]["labels"_L1][QLatin1StringView(estateTag)].toString(m_estate);
    if (owner != m_estate)
        return failure(
            u"stateless.other-estate"_s,
            tr("%1: the imported resource is already managed in estate %2. Release it there first.")
                .arg(address, owner));
    if (const QString argument = unreadableArgument(instance, provider); !argument.isEmpty())
        return failure(u"stateless.needs-records"_s,
                       tr("%1: only a record can show a later change of `%2`").arg(address, argument));
    return {};
}

QList<Error> ClusterObjects::check(const PlanView &view, const ClusterProviders &providers) const
{
    QList<Error> errors;
    for (const PlannedInstance &instance : view.instances) {
        if (!clusterKindOf(instance.address.type))
            continue;
        const auto provider = providers.constFind(view.blocks.value(instance.address.declaration()).provider);
        const bool isReleased = instance.forgets() || (instance.isDeclared() ? m_policy.untagsDeclared
                                                                             : m_policy.undeclaredTagged ==
                                                                                   Policy::Undeclared::Untag);
        if (isReleased)
            errors.append(
                {u"stateless.policy"_s,
                 tr("%1: a Kubernetes object cannot be released here. Remove its block, and remove its "
                    "label tofu-estate with kubectl.")
                     .arg(instance.address.text())});
        else if (!instance.isDeclared())
            continue;
        else if (provider == providers.cend())
            errors.append({u"stateless.provider-place"_s,
                           tr("%1: discovery needs its provider \"kubernetes\" block in the root module, "
                              "without for_each. Add one, or pass --records.")
                               .arg(instance.address.text())});
        else if (const Result<void> checked = checkDeclared(instance, provider->value_or(QJsonObject()));
                 !checked)
            errors.append(checked.error());
    }
    return errors;
}

} // namespace csis::stateless
