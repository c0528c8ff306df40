// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/packer/modification.h"

#include "core/base/text.h"
#include "core/config/modificationfiles.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::packer {
namespace {

void addFiles(Modification &modification, const config::Configuration &configuration)
{
    QStringList paths;
    QStringList folders;
    for (const QString &written : modification.paths) {
        paths.append(config::modificationPath(written));
        if (modification.isAnsible())
            folders += config::playbookFolders(paths.last());
    }
    for (const auto &[path, bytes] : configuration.modificationFiles.asKeyValueRange()) {
        const auto contains = [&path](const QString &folder) { return path.startsWith(folder + u'/'); };
        if (!paths.contains(path) && std::ranges::none_of(folders, contains))
            continue;
        if (bytes)
            modification.files.insert(path, *bytes);
        else
            modification.privateLinks.append(path);
    }
}

} // namespace

// NOLINTNEXTLINE(misc-no-recursion): the YAML reader limits the depth
QJsonValue jsonOf(const yaml::Node &node)
{
    if (node.isMapping()) {
        QJsonObject object;
        for (const yaml::Entry &entry : node.entries())
            object.insert(entry.key.text(), jsonOf(entry.value));
        return object;
    }
    if (node.isSequence()) {
        QJsonArray array;
        for (const yaml::Node &item : node.items())
            array.append(jsonOf(item));
        return array;
    }
    if (node.isMissing() || node.isNull())
        return QJsonValue::Null;
    const QString &text = node.text();
    if (node.style() != yaml::Style::Plain)
        return text;
    if (text == "true"_L1 || text == "false"_L1)
        return text == "true"_L1;
    return QString::number(text.toInt()) == text ? QJsonValue(text.toInt()) : QJsonValue(text);
}

QMap<QString, QString> Modification::environment() const
{
    QMap<QString, QString> values;
    const yaml::Node declared = setting(u"environment_vars");
    for (const yaml::Entry &entry : declared.entries())
        values.insert(entry.key.text(), scalarOf(entry.value));
    for (const QString &pair : textsOf(declared))
        values.insert(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    for (auto variable = variables.begin(); variable != variables.end(); ++variable) {
        const QJsonValue value = variable.value();
        const QJsonDocument nested =
            value.isArray() ? QJsonDocument(value.toArray()) : QJsonDocument(value.toObject());
        values.insert(variable.key(), value.isArray() || value.isObject()
                                          ? QString::fromUtf8(nested.toJson(QJsonDocument::Compact))
                                          : value.toVariant().toString());
    }
    return values;
}

QString Modification::contentHash() const
{
    QJsonObject inputs{{u"ansible"_s, isAnsible()},
                       {u"variables"_s, variables},
                       {u"paths"_s, QJsonArray::fromStringList(paths)}};
    for (const QStringView key : {u"script", u"ensure"})
        inputs.insert(key, jsonOf(node.find(key)));
    for (const QStringView key : {u"environment_vars", u"execute_command", u"configuration_user",
                                  u"extra_arguments", u"ansible_connection"})
        inputs.insert(key, jsonOf(setting(key)));
    for (const auto &[path, bytes] : files.asKeyValueRange())
        inputs.insert(u"file "_s + path, sha256Hex(bytes));
    return sha256Hex(QJsonDocument(inputs).toJson(QJsonDocument::Compact));
}

QList<Modification> modificationsOf(const config::Configuration &configuration, const Series &series)
{
    QList<Modification> found;
    if (!series.image)
        return found;
    for (const yaml::Node &node : series.image->modifications.items()) {
        Modification modification{.name = scalarOf(node.find(u"name")), .node = node};
        const QString type = scalarOf(node.find(u"type"));
        modification.builder = type.isEmpty() || type == "default"_L1
                                   ? configuration.defaultBuilder(config::BuilderClass::Mod)
                                   : configuration.builder(config::BuilderClass::Mod, type);
        modification.paths = textsOf(node.find(modification.isAnsible() ? u"playbooks"_s : u"scripts"_s));
        addFiles(modification, configuration);
        for (const yaml::Node &variables :
             {series.builder->variables, series.image->variables, node.find(u"config")}) {
            for (const yaml::Entry &entry : variables.entries())
                modification.variables.insert(entry.key.text(), jsonOf(entry.value));
        }
        found.append(modification);
    }
    return found;
}

} // namespace csis::packer
