// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/interpreter.h"

#include "core/hcl/functions.h"
#include "tests/support/program.h"

#include <QCryptographicHash>

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

using hcl::Constant;
using hcl::NodeId;
using hcl::NodeKind;

QJsonValue jsonOf(const Constant &value)
{
    QJsonArray list;
    QJsonObject object;
    switch (value.kind()) {
    case Constant::Kind::Boolean:
        return value.toBoolean();
    case Constant::Kind::Number:
        return value.toNumber().text().toDouble();
    case Constant::Kind::Text:
        return QString::fromUtf8(value.bytes());
    case Constant::Kind::List:
        for (const Constant &item : value.items())
            list.append(jsonOf(item));
        return list;
    case Constant::Kind::Object:
        for (const hcl::Member &member : value.members())
            object.insert(QString::fromUtf8(member.key), jsonOf(member.value));
        return object;
    default:
        return {};
    }
}

Constant withMember(const Constant &object, const QByteArrayList &path, const Constant &value)
{
    if (path.isEmpty())
        return value;
    std::vector<hcl::Member> members = object.members();
    auto at = std::ranges::lower_bound(members, path.first(), {}, &hcl::Member::key);
    if (at == members.end() || at->key != path.first())
        at = members.insert(at, {path.first(), Constant::object({})});
    at->value = withMember(at->value, path.sliced(1), value);
    return Constant::object(std::move(members));
}

Constant constantOf(const QJsonValue &value)
{
    if (value.isArray()) {
        std::vector<Constant> items;
        for (const QJsonValue item : value.toArray())
            items.push_back(constantOf(item));
        return Constant::list(std::move(items));
    }
    if (value.isObject()) {
        std::vector<hcl::Member> members;
        for (const QString &key : value.toObject().keys())
            members.push_back({key.toUtf8(), constantOf(value[key])});
        return Constant::object(std::move(members));
    }
    return value.isString()   ? Constant::text(value.toString().toUtf8())
           : value.isDouble() ? Constant::number(value.toInteger())
           : value.isBool()   ? Constant::boolean(value.toBool())
                              : Constant::null();
}

hcl::Scope scopeFrom(const Constant &object)
{
    hcl::Scope scope;
    for (const hcl::Member &member : object.members())
        scope.insert(member.key, member.value);
    return scope;
}

Constant valueOf(const hcl::Syntax &file, NodeId expression, const hcl::Scope &scope);

// What our modules need beyond the functions that the product evaluates.
Constant callModuleFunction(QByteArrayView name, std::span<const Constant> arguments)
{
    const QJsonValue in = jsonOf(Constant::list({arguments.begin(), arguments.end()}));
    QString text = in[0].toString();
    if (name == "templatefile") {
        const hcl::Syntax file = hcl::parseExpression("<<SIMULATED\n" + fileBytes(text) + "SIMULATED\n");
        return valueOf(file, file.child(file.root(), 0), scopeFrom(arguments[1]));
    }
    if (name == "sensitive" || name == "nonsensitive" || name == "base64gzip")
        return arguments[0];
    if (name == "file") // only the reconciler is read this way, and nothing runs it
        return Constant::text(QCryptographicHash::hash(fileBytes(text), QCryptographicHash::Sha256).toHex());
    if (name == "basename")
        return constantOf(text.section(u'/', -1));
    if (name == "sha256")
        return Constant::text(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex());
    if (name == "substr")
        return constantOf(text.mid(in[1].toInt(), in[2].toInt()));
    if (name == "anytrue")
        return constantOf(in[0].toArray().contains(true));
    if (name == "ceil")
        return constantOf(std::ceil(in[0].toDouble()));
    if (name == "replace" && in[1].toString().startsWith(u'/'))
        return constantOf(
            text.replace(QRegularExpression(in[1].toString().sliced(1).chopped(1)), in[2].toString()));
    if (name == "formatlist" || name == "concat") {
        QJsonArray items;
        for (const QJsonValue list : in.toArray()) {
            for (const QJsonValue item : list.toArray())
                items.append(name == "concat" ? item : QString(text).replace("%s"_L1, item.toString()));
        }
        return constantOf(items);
    }
    return hcl::callFunction(name, arguments);
}

Constant valueOf(const hcl::Syntax &file, NodeId expression, const hcl::Scope &scope)
{
    const hcl::Evaluation result = hcl::evaluate(file, expression, scope, callModuleFunction);
    if (!result.value.isWhole())
        failWith(u"the simulation cannot evaluate `%1` in %2. %3"_s.arg(
            QString::fromUtf8(file.textOf(expression).left(300)), file.file(),
            result.diagnostics.value(0).message));
    return result.value;
}

NodeId lastChild(const hcl::Syntax &file, NodeId node)
{
    NodeId last = hcl::noNode;
    for (const NodeId child : file.children(node))
        last = child;
    return last;
}

/// The expression of an attribute of a body, or the body of a block in it.
NodeId partOf(const hcl::Syntax &file, NodeId body, QByteArrayView name)
{
    for (const NodeId child : file.children(body)) {
        if (file.nameOf(child) == name)
            return lastChild(file, child);
    }
    return hcl::noNode;
}

QJsonObject argumentsOf(const hcl::Syntax &file, NodeId body, hcl::Scope scope)
{
    static const QByteArrayList special{"count",     "for_each",  "provider",
                                        "providers", "lifecycle", "depends_on"};
    QJsonObject arguments;
    for (const NodeId child : file.children(body)) {
        const NodeId content = lastChild(file, child);
        const bool isDynamic = file.nameOf(child) == "dynamic";
        const QByteArray name =
            isDynamic ? *file.literalOf(file.child(child, 0)) : file.nameOf(child).toByteArray();
        const QString key = QString::fromUtf8(name);
        if (special.contains(name))
            continue;
        if (file.node(child).kind == NodeKind::Attribute) {
            arguments.insert(key, jsonOf(valueOf(file, content, scope)));
            continue;
        }
        QJsonArray blocks = arguments.value(key).toArray();
        if (isDynamic) {
            const Constant each = valueOf(file, partOf(file, content, "for_each"), scope);
            for (const Constant &item : each.items()) {
                scope.insert(name, Constant::object({{"value", item}}));
                blocks.append(argumentsOf(file, partOf(file, content, "content"), scope));
            }
        } else {
            blocks.append(argumentsOf(file, content, scope));
        }
        arguments.insert(key, blocks);
    }
    return arguments;
}

} // namespace

void failWith(const QString &message)
{
    std::fprintf(stderr, "Error: %s\n", qPrintable(message));
    std::exit(1);
}

QJsonObject readAttributes(const QString &path)
{
    const hcl::Syntax file = hcl::parse(path, fileBytes(path));
    return argumentsOf(file, file.root(), {});
}

ModuleInterpreter::ModuleInterpreter(QString folder, QString prefix, QJsonObject variables, Provider provider)
    : m_folder(std::move(folder)), m_prefix(std::move(prefix)), m_variables(std::move(variables)),
      m_provider(std::move(provider))
{
    static const QMap<QByteArray, QByteArrayList> prefixes{{"variable", {"var"}},
                                                           {"resource", {}},
                                                           {"data", {"data"}},
                                                           {"module", {"module"}},
                                                           {"output", {"output"}}};
    for (const QFileInfo &source : QDir(m_folder).entryInfoList({u"*.tf"_s})) {
        const hcl::Syntax &file =
            m_files.emplaceBack(hcl::parse(source.filePath(), fileBytes(source.filePath())));
        if (!file.diagnostics().isEmpty())
            failWith(formatDiagnostic(file.diagnostics().first()));
        for (const NodeId block : file.children(file.root())) {
            const QByteArray type = file.nameOf(block).toByteArray();
            QByteArrayList name = prefixes.value(type);
            for (const NodeId child : file.children(block)) {
                if (file.node(child).kind == NodeKind::Label)
                    name.append(*file.literalOf(child));
            }
            if (prefixes.contains(type))
                m_definitions.insert(name.join('.'), {file, lastChild(file, block)});
            for (const NodeId local : file.children(lastChild(file, block))) {
                if (type == "locals")
                    m_definitions.insert("local." + file.nameOf(local).toByteArray(),
                                         {file, lastChild(file, local)});
            }
        }
    }
    for (const QString &name : m_variables.keys()) {
        if (!m_prefix.isEmpty() && !m_definitions.contains("var." + name.toUtf8()))
            failWith(u"Unsupported argument %1 of the module %2"_s.arg(name, m_folder));
    }
}

QJsonObject ModuleInterpreter::run(const std::function<bool(const QString &)> &isTargeted)
{
    QJsonObject outputs;
    for (const QByteArray &name : m_definitions.keys()) {
        if (isTargeted && !isTargeted(QString::fromUtf8(name).replace("output."_L1, "module."_L1)))
            continue;
        if (const Constant value = resolve(name); name.startsWith("output."))
            outputs.insert(QString::fromUtf8(name.split('.').last()), jsonOf(value));
    }
    return outputs;
}

QList<QMap<QString, QString>> ModuleInterpreter::literalBlocks(QByteArrayView type) const
{
    QList<QMap<QString, QString>> blocks;
    for (const hcl::Syntax &file : m_files) {
        for (const NodeId block : file.children(file.root())) {
            if (file.nameOf(block) != type)
                continue;
            QMap<QString, QString> &attributes = blocks.emplaceBack();
            for (const NodeId child : file.children(lastChild(file, block))) {
                const NodeId value = lastChild(file, child);
                attributes.insert(
                    QString::fromUtf8(file.nameOf(child)),
                    QString::fromUtf8(file.literalOf(value).value_or(file.textOf(value).toByteArray())));
            }
        }
    }
    return blocks;
}

hcl::Scope ModuleInterpreter::scopeOf(const Definition &definition)
{
    static const QRegularExpression reference(uR"((?<![\w.])(data\.)?\w+\.[\w-]+)"_s);
    Constant all = constantOf(QJsonObject{{u"path"_s, QJsonObject{{u"module"_s, m_folder}}}});
    for (const auto &match :
         reference.globalMatch(QString::fromUtf8(definition.file.textOf(definition.node)))) {
        if (const QByteArray name = match.captured().toUtf8(); m_definitions.contains(name))
            all = withMember(all, name.split('.'), resolve(name));
    }
    return scopeFrom(all);
}

Constant ModuleInterpreter::resolve(const QByteArray &name)
{
    if (m_values.contains(name))
        return m_values[name];
    m_values.insert(name, {}); // a comment may name its own block
    const Definition definition = m_definitions.value(name);
    const auto &[file, node] = definition;
    Constant value;
    if (name.startsWith("var.")) {
        const QJsonValue given = m_variables.value(QString::fromUtf8(name.sliced(4)));
        value = given.isUndefined() ? valueOf(file, partOf(file, node, "default"), {}) : constantOf(given);
    } else if (name.startsWith("local.") || name.startsWith("output.")) {
        value = valueOf(file, name.startsWith("local.") ? node : partOf(file, node, "value"),
                        scopeOf(definition));
    } else {
        value = expand(name, definition, scopeOf(definition));
    }
    return *m_values.insert(name, value);
}

Constant ModuleInterpreter::expand(const QByteArray &name, const Definition &block, hcl::Scope scope)
{
    const auto &[file, body] = block;
    const auto instance = [&](const QString &index) {
        const QString local = QString::fromUtf8(name);
        ConfiguredResource resource{m_prefix + local + index, local.section(u'.', -2, -2),
                                    name.startsWith("data."), argumentsOf(file, body, scope)};
        if (name.startsWith("module.")) {
            const QString source = QDir(m_folder).filePath(resource.arguments.take("source"_L1).toString());
            return ModuleInterpreter(source, resource.address + u'.', resource.arguments, m_provider).run();
        }
        if (const NodeId lifecycle = partOf(file, body, "lifecycle");
            lifecycle && partOf(file, lifecycle, "ignore_changes"))
            resource.ignored = QString::fromUtf8(file.textOf(partOf(file, lifecycle, "ignore_changes")))
                                   .split(QRegularExpression(u"^\\[|, |\\]$"_s));
        return m_provider(resource);
    };
    if (const NodeId count = partOf(file, body, "count")) {
        QJsonArray instances;
        for (int i = 0; i < jsonOf(valueOf(file, count, scope)).toInt(); ++i)
            instances.append(instance(u"[%1]"_s.arg(i)));
        return constantOf(instances);
    }
    if (const NodeId each = partOf(file, body, "for_each")) {
        const QJsonValue collection = jsonOf(valueOf(file, each, scope));
        QJsonObject instances = collection.toObject();
        for (const QJsonValue key : collection.toArray())
            instances.insert(key.toString(), key);
        for (const QString &key : instances.keys()) {
            scope.insert("each",
                         constantOf(QJsonObject{{u"key"_s, key}, {u"value"_s, instances.value(key)}}));
            instances.insert(key, instance(u"[\"%1\"]"_s.arg(key)));
        }
        return constantOf(instances);
    }
    return constantOf(instance({}));
}

} // namespace csis::test
