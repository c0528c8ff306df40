// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/source.h"

#include "core/stateless/blocks.h"
#include "core/stateless/markers.h"
#include "core/stateless/values.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using hcl::NodeId;
using hcl::NodeKind;

bool asksForIndex(const hcl::Syntax &file, NodeId node)
{
    if (file.node(node).kind == NodeKind::Traversal && file.textOf(node).startsWith("count.index"))
        return true;
    for (const NodeId child : file.children(node)) {
        if (asksForIndex(file, child))
            return true;
    }
    return false;
}

// `condition ? 1 : 0`, either way round: one instance or none, so there is nothing to tell apart.
bool isSwitch(const hcl::Syntax &file, NodeId count)
{
    if (file.node(count).kind == NodeKind::Parentheses)
        return isSwitch(file, file.child(count, 0));
    const auto isSmall = [&](NodeId arm) { return file.textOf(arm) == "0" || file.textOf(arm) == "1"; };
    return isSmall(count) || (file.node(count).kind == NodeKind::Conditional && isSmall(file.child(count, 1)) && isSmall(file.child(count, 2)));
}

bool isAlike(const hcl::Syntax &file, const Block &block)
{
    const NodeId count = argumentOf(file, block.body, "count");
    if (!count || isSwitch(file, count))
        return false;
    for (const NodeId item : file.children(block.body)) {
        if (file.nameOf(item) != "tags" && asksForIndex(file, item))
            return false;
    }
    return true;
}

// Sets of which another expression picks one by its number: `disk[count.index]`, `disk[0]`, `element(disk[*].id, 1)`. To
// whom it belongs hangs on that number.
void collectPicked(const hcl::Syntax &file, NodeId node, QSet<QByteArray> &into)
{
    static const QRegularExpression picks(u"(?:^|\\belement\\(\\s*)([a-z]\\w*\\.[\\w-]+)(?:\\[\\s*(?:count\\.index|\\d)|(?:\\[\\*\\]|\\.\\*)[^,]*,)"_s);
    const NodeKind kind = file.node(node).kind;
    if (kind == NodeKind::Traversal || kind == NodeKind::Call) {
        const QRegularExpressionMatch match = picks.match(QString::fromUtf8(file.textOf(node)));
        if (match.hasMatch())
            into.insert(match.captured(1).toUtf8());
    }
    for (const NodeId child : file.children(node))
        collectPicked(file, child, into);
}

void collectEstates(const hcl::Syntax &file, NodeId node, QStringList &into)
{
    if (file.node(node).kind == NodeKind::ObjectItem) {
        const NodeId key = file.child(node, 0);
        const NodeId value = file.child(node, 1);
        const std::optional<QByteArray> name = file.literalOf(key);
        const std::optional<QByteArray> estate = value ? file.literalOf(value) : std::nullopt;
        if (name == QByteArray(estateTag) && estate && !into.contains(QString::fromUtf8(*estate)))
            into.append(QString::fromUtf8(*estate));
    }
    for (const NodeId child : file.children(node))
        collectEstates(file, child, into);
}

// The given arguments of a block as the members of an object expression.
QByteArray memberSource(const hcl::Syntax &file, NodeId body, const QByteArrayList &names)
{
    QByteArray text;
    for (const QByteArray &name : names) {
        if (const NodeId argument = argumentOf(file, body, name))
            text += name + " = (" + file.textOf(argument).toByteArray() + "\n)\n";
    }
    return text;
}

// One list of roles for each assume_role block.
QByteArray roleSource(const hcl::Syntax &file, NodeId provider)
{
    const auto role = [&file](NodeId body) -> QByteArray { return "{\n" + memberSource(file, body, {"role_arn", "session_name", "external_id"}) + '}'; };
    QByteArrayList lists;
    for (const Block &block : blocksIn(file, provider)) {
        if (block.type == "assume_role")
            lists.append('[' + role(block.body) + ']');
        const NodeId collection = argumentOf(file, block.body, "for_each");
        if (!collection || !block.labels.contains("assume_role"_L1))
            continue;
        const NodeId iterator = argumentOf(file, block.body, "iterator");
        for (const Block &content : blocksIn(file, block.body, "content")) {
            lists.append("[for " + (iterator ? file.textOf(iterator).toByteArray() : "assume_role"_ba) + " in [for k, v in ("
                         + file.textOf(collection).toByteArray() + ") : { key = k, value = v }] : " + role(content.body) + ']');
        }
    }
    return '[' + lists.join(", ") + ']';
}

QString textMember(const hcl::Constant &object, QByteArrayView name)
{
    const hcl::Constant *value = object.kind() == hcl::Constant::Kind::Object ? object.member(name) : nullptr;
    const hcl::Constant text = value ? value->asText().value_or(hcl::Constant()) : hcl::Constant();
    return text.kind() == hcl::Constant::Kind::Text ? QString::fromUtf8(text.bytes()) : QString();
}

} // namespace

QStringList alikeSets(const QList<hcl::Syntax> &files)
{
    QSet<QByteArray> picked;
    for (const hcl::Syntax &file : files)
        collectPicked(file, file.root(), picked);
    QStringList sets;
    for (const hcl::Syntax &file : files) {
        for (const Block &block : blocksIn(file, file.root(), "resource")) {
            const QString name = block.labels.join(u'.');
            if (isAlike(file, block) && !picked.contains(name.toUtf8()))
                sets.append(name);
        }
    }
    return sets;
}

hcl::Constant knownVariables(const QList<hcl::Syntax> &files, const QList<hcl::Syntax> &values, const QMap<QString, QString> &texts,
                             const QMap<QString, QString> &inherited)
{
    QMap<QByteArray, hcl::Constant> known;
    for (auto text = inherited.begin(); text != inherited.end(); ++text)
        known.insert(text.key().toUtf8(), hcl::Constant::text(text->toUtf8()));
    for (const hcl::Syntax &file : values) {
        for (const NodeId item : file.children(file.root())) {
            if (file.node(item).kind == NodeKind::Attribute)
                known.insert(file.nameOf(item).toByteArray(), hcl::evaluate(file, file.child(item, 0)).value);
        }
    }
    for (auto text = texts.begin(); text != texts.end(); ++text)
        known.insert(text.key().toUtf8(), hcl::Constant::text(text->toUtf8()));
    return moduleVariables(files, known);
}

hcl::Syntax nativeValues(const QJsonObject &values)
{
    QByteArray text;
    for (auto one = values.begin(); one != values.end(); ++one) {
        const QByteArray list = QJsonDocument(QJsonArray{*one}).toJson(QJsonDocument::Compact);
        text += one.key().toUtf8() + " = " + list.sliced(1, list.size() - 2).replace("${", "$${").replace("%{", "%%{") + '\n';
    }
    return hcl::parse({}, text);
}

ProviderPlace placeOfValue(const hcl::Constant &value)
{
    ProviderPlace place{textMember(value, "alias"), textMember(value, "region"), textMember(value, "profile"),
                        value.kind() == hcl::Constant::Kind::Object && value.isWhole() && value.member("roles")};
    if (!place.isKnown)
        return place;
    for (const hcl::Constant &list : value.member("roles")->items()) {
        for (const hcl::Constant &role : list.items()) {
            if (const QString arn = textMember(role, "role_arn"); !arn.isEmpty())
                place.roles.append({arn, textMember(role, "session_name"), textMember(role, "external_id")});
        }
    }
    return place;
}

ProviderPlace providerPlace(const hcl::Syntax &file, NodeId block, const hcl::Scope &scope)
{
    const NodeId body = blockOf(file, block).body;
    const QByteArray source = "{\n" + memberSource(file, body, {"alias", "region", "profile"}) + "roles = " + roleSource(file, body) + "\n}";
    const hcl::Syntax parsed = hcl::parseExpression(source);
    ProviderPlace place = placeOfValue(hcl::evaluate(parsed, parsed.child(parsed.root(), 0), scope).value);
    if (!place.isKnown) {
        if (const NodeId alias = argumentOf(file, body, "alias"))
            place.alias = QString::fromUtf8(file.literalOf(alias).value_or(QByteArray()));
        place.expression = source;
        place.where = {file.file(), file.range(block)};
    }
    return place;
}

QList<ProviderPlace> providerPlaces(const QList<hcl::Syntax> &files, const hcl::Constant &variables)
{
    QList<ProviderPlace> places;
    const hcl::Scope scope = moduleScope(files, variables);
    for (const hcl::Syntax &file : files) {
        for (const Block &block : blocksIn(file, file.root(), "provider")) {
            if (block.labels == QStringList{u"aws"_s})
                places.append(providerPlace(file, block.node, scope));
        }
    }
    // Resources that name no provider use one without an alias, written or not.
    if (std::ranges::none_of(places, [](const ProviderPlace &one) { return one.alias.isEmpty(); }))
        places.append(ProviderPlace());
    return places;
}

QStringList estatesIn(const QList<hcl::Syntax> &files)
{
    QStringList estates;
    for (const hcl::Syntax &file : files)
        collectEstates(file, file.root(), estates);
    return estates;
}

} // namespace csis::stateless
