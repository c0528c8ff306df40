// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/values.h"

#include "core/stateless/blocks.h"

namespace csis::stateless {
namespace {

using ValueKind = hcl::Constant::Kind;

hcl::Constant objectOf(const NamedValues &values)
{
    std::vector<hcl::Member> members;
    for (auto one = values.begin(); one != values.end(); ++one)
        members.push_back({one.key(), one.value()});
    return hcl::Constant::object(std::move(members));
}

bool isEmptyCollection(const hcl::Constant &value)
{
    return (value.kind() == ValueKind::List && value.items().empty()) ||
           (value.kind() == ValueKind::Object && value.members().empty());
}

hcl::Constant converted(hcl::Constant value, QByteArrayView type)
{
    if (!value.isEvaluated() || value.kind() == ValueKind::Null || type.isEmpty() || type == "any")
        return value;
    if (type == "string" || type == "number" || type == "bool")
        return (type == "string"   ? value.asText()
                : type == "number" ? value.asNumber()
                                   : value.asBoolean())
            .value_or(hcl::Constant());
    if (value.kind() == ValueKind::Text) { // from --var or TF_VAR_
        const hcl::Syntax parsed = hcl::parseExpression(value.bytes());
        value = parsed.diagnostics().isEmpty() ? hcl::evaluate(parsed, parsed.child(parsed.root(), 0)).value
                                               : hcl::Constant();
    }
    // OpenTofu fills in optional attributes and reorders sets.
    const bool isReshaped = type.contains("optional(") || type.contains("set(");
    return isReshaped && (type.startsWith("object") || !isEmptyCollection(value)) ? hcl::Constant() : value;
}

} // namespace

hcl::Constant moduleVariables(const QList<hcl::Syntax> &files, const NamedValues &given)
{
    NamedValues values;
    for (const hcl::Syntax &file : files) {
        for (const Block &block : blocksIn(file, file.root(), "variable")) {
            const auto source = [&](QByteArrayView name) {
                const hcl::NodeId node = argumentOf(file, block.body, name);
                return node ? file.textOf(node) : QByteArrayView();
            };
            const QByteArray name = block.labels.value(0).toUtf8();
            hcl::Constant value = given.value(name);
            const hcl::NodeId fallback = argumentOf(file, block.body, "default");
            if (fallback &&
                (!given.contains(name) || (value.kind() == ValueKind::Null && source("nullable") == "false")))
                value = hcl::evaluate(file, fallback).value;
            // A second declaration is in an override file, which only OpenTofu merges.
            values.insert(name, values.contains(name) ? hcl::Constant() : converted(value, source("type")));
        }
    }
    return objectOf(values);
}

hcl::Scope moduleScope(const QList<hcl::Syntax> &files, const hcl::Constant &variables)
{
    NamedValues locals;
    QMap<QByteArray, std::pair<const hcl::Syntax *, hcl::NodeId>> pending;
    for (const hcl::Syntax &file : files) {
        for (const Block &block : blocksIn(file, file.root(), "locals")) {
            for (const hcl::NodeId item : file.children(block.body)) {
                const QByteArray name = file.nameOf(item).toByteArray();
                if (locals.contains(name)) // overridden
                    pending.remove(name);
                else if (file.node(item).kind == hcl::NodeKind::Attribute)
                    pending.insert(name, {&file, file.child(item, 0)});
                locals.insert(name, {});
            }
        }
    }
    hcl::Scope scope{{"var", variables}, {"local", objectOf(locals)}};
    for (bool progress = true; progress;) {
        progress = false;
        for (auto one = pending.begin(); one != pending.end();) {
            const hcl::Constant value = hcl::evaluate(*one->first, one->second, scope).value;
            locals.insert(one.key(), value);
            progress = progress || value.isWhole();
            one = value.isWhole() ? pending.erase(one) : std::next(one);
        }
        scope.insert("local", objectOf(locals));
    }
    return scope;
}

Presence presenceOf(const hcl::Syntax &file, hcl::NodeId body, const hcl::Scope &scope)
{
    hcl::NodeId expression = std::max(argumentOf(file, body, "count"), argumentOf(file, body, "for_each"));
    for (const Block &lifecycle : blocksIn(file, body, "lifecycle"))
        expression = std::max(expression, argumentOf(file, lifecycle.body, "enabled"));
    if (!expression)
        return Presence::Some;
    const hcl::Constant value = hcl::evaluate(file, expression, scope).value;
    if (value.isCollection())
        return isEmptyCollection(value) ? Presence::None : Presence::Some;
    const std::optional<hcl::Constant> text = value.asText();
    if (!text || text->kind() != ValueKind::Text)
        return Presence::Unknown;
    return text->bytes() == "0" || text->bytes() == "false" ? Presence::None : Presence::Some;
}

} // namespace csis::stateless
