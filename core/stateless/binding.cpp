// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/binding.h"

#include "core/stateless/numerickeys.h"
#include "core/stateless/say.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QString named(const LiveObject &object)
{
    return object.region.isEmpty() ? object.id : object.id + u" ("_s + object.region + u')';
}

class Binder
{
public:
    explicit Binder(const BindingScope &scope) : m_scope(scope)
    {
        for (const Address &address : scope.declared) {
            for (const QString &spelling : spellings(address))
                m_declared.insert(spelling, address);
        }
    }

    void take(const LiveObject &object)
    {
        const Marker marker = readMarker(object.tags, m_scope.estate);
        if (marker.kind == Marker::Kind::None || marker.kind == Marker::Kind::OtherEstate)
            return;
        if (marker.kind == Marker::Kind::Malformed)
            return refuse(object, marker.problem);
        if (marker.address.isEmpty())
            return refuse(object, tr("it has no tofu-address tag"));
        const std::optional<Address> address = addressOf(marker.address);
        if (object.type == "aws_ebs_snapshot"_L1 && address && address->type != object.type)
            return; // backups take the tags of their volume along
        if (!address || address->type != object.type)
            return refuse(object, tr("its tofu-address tag is '%1', but it is an %2").arg(marker.address, object.type));
        const bool isSet = m_scope.sets.contains(address->declaration()) && !std::holds_alternative<QString>(address->key);
        if (!isSet)
            return bind(*address, object);
        const auto *index = std::get_if<qint64>(&address->key);
        Set &set = m_sets[address->block()];
        set.members.append({named(object), marker.slot, index ? std::optional(*index) : std::nullopt});
        set.objects.append({*address, object});
    }

    Binding result()
    {
        for (auto set = m_sets.begin(); set != m_sets.end(); ++set) {
            Result<SlotMatch> match = SlotMatch::match(set->members);
            if (!match) {
                m_binding.problems.append({match.error().id, set.key() + u": "_s + match.error().message});
                continue;
            }
            for (qsizetype i = 0; i < set->objects.size(); ++i) {
                BoundObject one = set->objects[i];
                one.address.key = match->indices().at(i);
                bind(one.address, one.object);
            }
            m_binding.sets.insert(set.key(), std::move(*match));
        }
        m_binding.bound.removeIf([this](const BoundObject &one) { return m_contested.contains(one.address.text()); });
        return std::move(m_binding);
    }

private:
    struct Set {
        QList<SetMember> members;
        QList<BoundObject> objects;
    };

    std::optional<Address> addressOf(const QString &marker) const
    {
        const auto declared = m_declared.constFind(marker);
        if (declared != m_declared.constEnd())
            return *declared;
        const std::optional<Address> address = unescaped(marker);
        return address ? withNumericKeys(*address, m_scope.numericKeys) : parseAddress(marker);
    }

    void refuse(const LiveObject &object, const QString &why)
    {
        m_binding.problems.append({u"stateless.malformed-marker"_s,
                                   tr("%1 %2 belongs to this estate, but its address is unknown: %3. Fix the tag, or remove the "
                                      "tofu-estate tag.").arg(object.type, named(object), why)});
    }

    void bind(const Address &address, const LiveObject &object)
    {
        const QString text = address.text();
        const auto other = m_holders.constFind(text);
        if (other != m_holders.constEnd()) {
            m_contested.insert(text);
            m_binding.problems.append({u"stateless.duplicate-marker"_s,
                                       tr("%1 and %2 are both tagged as %3. Delete one, or remove its tofu-estate and "
                                          "tofu-address tags.").arg(*other, named(object), text)});
            return;
        }
        m_holders.insert(text, named(object));
        m_binding.bound.append({address, object});
    }

    const BindingScope &m_scope;
    QHash<QString, Address> m_declared; ///< by each way in which a tag may spell it
    QHash<QString, QString> m_holders;
    QSet<QString> m_contested; ///< addresses that several objects claim: none of them gets it
    QMap<QString, Set> m_sets;
    Binding m_binding;
};

} // namespace

Binding bindObjects(const QList<LiveObject> &objects, const BindingScope &scope)
{
    Binder binder(scope);
    for (const LiveObject &object : objects)
        binder.take(object);
    return binder.result();
}

Result<Tags> tagsFor(const Address &address, const BindingScope &scope, const Binding &binding)
{
    const auto *index = std::get_if<qint64>(&address.key);
    if (!index || !scope.sets.contains(address.declaration()))
        return markerTags(scope.estate, address);
    const Result<quint32> slot = binding.sets.value(address.block()).slotOf(*index);
    if (!slot)
        return failure(slot.error().id, address.text() + u": "_s + slot.error().message);
    return markerTags(scope.estate, address, *slot);
}

} // namespace csis::stateless
