// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/statediff.h"

#include "core/base/jsonnumbers.h"
#include "core/base/tofustate.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr qsizetype longestShownValue = 2000;
constexpr qsizetype shortestEmbeddedSecret = 6; // shorter ones occur in other strings by chance

// A resource instance or an output.
struct DiffItem
{
    QJsonObject attributes;
    QSet<QString> sensitive;
};
using DiffItems = QMap<QString, DiffItem>;

QString compactJson(const QJsonValue &value)
{
    if (value.isUndefined())
        return {};
    return QString::fromUtf8(
        untagNumbers(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact)).sliced(1).chopped(1));
}

// Older clients do not record the attributes that only the provider schema marks as sensitive.
bool suggestsSecret(const QString &name)
{
    static const QRegularExpression words(
        u"passw|passphrase|secret|token|credential|(private|access|api|shared)_?key|user_data|connection_string|sensitive"_s,
        QRegularExpression::CaseInsensitiveOption);
    return words.match(name).hasMatch();
}

QString instanceAddress(const StateResource &resource, const StateInstance &instance)
{
    QString address = resource.type + u'.' + resource.name;
    if (!resource.isManaged)
        address.prepend("data."_L1);
    if (!resource.module.isEmpty())
        address.prepend(resource.module + u'.');
    if (!instance.index.isUndefined())
        address += u'[' + compactJson(instance.index) + u']';
    return instance.deposed.isEmpty() ? address : address + u" (deposed %1)"_s.arg(instance.deposed);
}

DiffItem instanceItem(const QString &type, const QJsonObject &instance)
{
    DiffItem item{.attributes = instance[u"attributes"].toObject(instance[u"attributes_flat"].toObject())};
    // These types hold secrets under neutral names, such as "result" and "value".
    bool masksAll =
        suggestsSecret(type) || type == "aws_ssm_parameter"_L1 || type == "terraform_remote_state"_L1;
    for (const auto &path : instance[u"sensitive_attributes"].toArray()) {
        const QString name = path.toArray().at(0)[u"value"].toString();
        masksAll = masksAll || name.isEmpty();
        item.sensitive.insert(name);
    }
    if (type == "terraform_data"_L1 && item.sensitive.contains(u"input"_s))
        item.sensitive.insert(u"output"_s);
    for (const QString &name : item.attributes.keys()) {
        if (masksAll)
            item.sensitive.insert(name);
        // A dynamically typed attribute is stored together with its type.
        const QJsonObject wrapper = item.attributes.value(name).toObject();
        if (type.startsWith("terraform_"_L1) && wrapper.size() == 2 && wrapper.contains(u"type") &&
            wrapper.contains(u"value"))
            item.attributes.insert(name, wrapper[u"value"]);
    }
    if (instance.contains(u"status"))
        item.attributes.insert(u"(status)", instance[u"status"]);
    return item;
}

Result<DiffItems> readDiffItems(const QByteArray &text)
{
    const Result<TofuState> state = readTofuState(text, JsonNumbers::Exact);
    if (!state && state.error().code == "encrypted"_L1)
        return failure(u"state.encrypted"_s,
                       u"cannot compare: the client encrypted this state, so the server cannot read it"_s);
    if (!state || state->json.isEmpty())
        return failure(u"state.syntax"_s, u"cannot compare: one of the versions is not a valid state"_s);
    DiffItems items;
    for (const StateResource &resource : state->resources) {
        for (const StateInstance &instance : resource.instances)
            items.insert(instanceAddress(resource, instance), instanceItem(resource.type, instance.json));
    }
    const QJsonObject &outputs = state->outputs;
    for (const QString &name : outputs.keys()) {
        DiffItem &item = items[u"output."_s + name];
        item.attributes.insert(u"value", outputs[name][u"value"]);
        if (outputs[name][u"sensitive"].toBool() || suggestsSecret(name))
            item.sensitive.insert(u"value"_s);
    }
    return items;
}

// Calls visit(text, isSecret) for every string and number in a value. Everything below a key that suggests a
// secret is secret.
template<class Visit> void visitLeaves(const QJsonValue &value, bool isSecret, const Visit &visit)
{
    if (value.isObject()) {
        const QJsonObject object = value.toObject();
        for (auto field = object.begin(); field != object.end(); ++field) {
            visit(field.key(), false);
            visitLeaves(field.value(), isSecret || suggestsSecret(field.key()), visit);
        }
    } else if (value.isArray()) {
        for (const auto &element : value.toArray())
            visitLeaves(element, isSecret, visit);
    } else if (value.isDouble() || taggedNumber(value)) {
        visit(compactJson(value), isSecret);
    } else if (!value.toString().isEmpty()) {
        visit(value.toString(), isSecret);
    }
}

// The sensitive values of both versions, used to recognize unmarked copies.
class SecretValues
{
public:
    void collect(const DiffItems &items)
    {
        for (const DiffItem &item : items) {
            for (const QString &name : item.attributes.keys()) {
                visitLeaves(item.attributes[name], item.sensitive.contains(name) || suggestsSecret(name),
                            [this](const QString &text, bool isSecret) {
                                if (isSecret)
                                    m_byPrefix[text.left(shortestEmbeddedSecret)].insert(text);
                            });
            }
        }
    }

    bool occurIn(const QJsonValue &value) const
    {
        bool found = false;
        visitLeaves(value, false, [&](const QString &text, bool) { found = found || occurInText(text); });
        return found;
    }

private:
    bool occurInText(const QString &text) const
    {
        for (qsizetype at = 0; at == 0 || at + shortestEmbeddedSecret <= text.size(); ++at) {
            const QSet<QString> candidates = m_byPrefix.value(text.mid(at, shortestEmbeddedSecret));
            if (std::ranges::any_of(candidates, [&](const QString &secret) {
                    return QStringView(text).sliced(at).startsWith(secret);
                }))
                return true;
        }
        return false;
    }

    QHash<QString, QSet<QString>> m_byPrefix;
};

QString shownValue(const QJsonValue &value, bool isMasked)
{
    if (isMasked && !value.isUndefined())
        return u"(sensitive)"_s;
    const QString text = compactJson(value);
    return text.size() > longestShownValue ? text.first(longestShownValue) + u'…' : text;
}

QStringList sortedUnion(QStringList first, const QStringList &second)
{
    first += second;
    first.removeDuplicates();
    first.sort();
    return first;
}

} // namespace

StateChange StateChange::fromJson(const QJsonObject &json)
{
    return {.action = json[u"action"].toString(),
            .address = json[u"address"].toString(),
            .attribute = json[u"attribute"].toString(),
            .before = json[u"before"].toString(),
            .after = json[u"after"].toString()};
}

QJsonObject StateChange::toJson() const
{
    return {{u"action"_s, action},
            {u"address"_s, address},
            {u"attribute"_s, attribute},
            {u"before"_s, before},
            {u"after"_s, after}};
}

Result<QList<StateChange>> diffStates(const QByteArray &before, const QByteArray &after)
{
    const auto oldItems = readDiffItems(before);
    const auto newItems = readDiffItems(after);
    if (!oldItems || !newItems)
        return std::unexpected(oldItems ? newItems.error() : oldItems.error());
    SecretValues secretValues;
    secretValues.collect(*oldItems);
    secretValues.collect(*newItems);

    QList<StateChange> changes;
    for (const QString &address : sortedUnion(oldItems->keys(), newItems->keys())) {
        if (!oldItems->contains(address) || !newItems->contains(address)) {
            changes.append(
                {.action = newItems->contains(address) ? u"added"_s : u"removed"_s, .address = address});
            continue;
        }
        const DiffItem oldItem = oldItems->value(address);
        const DiffItem newItem = newItems->value(address);
        for (const QString &name : sortedUnion(oldItem.attributes.keys(), newItem.attributes.keys())) {
            const QJsonValue oldValue = oldItem.attributes[name];
            const QJsonValue newValue = newItem.attributes[name];
            if (oldValue == newValue)
                continue;
            const bool isMasked = oldItem.sensitive.contains(name) || newItem.sensitive.contains(name) ||
                                  secretValues.occurIn(oldValue) || secretValues.occurIn(newValue);
            changes.append({.action = u"changed"_s,
                            .address = address,
                            .attribute = name,
                            .before = shownValue(oldValue, isMasked),
                            .after = shownValue(newValue, isMasked)});
        }
    }
    return changes;
}

} // namespace csis::statestore
