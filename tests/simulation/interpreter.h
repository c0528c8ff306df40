// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/evaluate.h"

#include <QJsonObject>
#include <QMap>

#include <functional>

namespace csis::test {

/// One instance of a `resource` or `data` block, with its arguments evaluated.
struct ConfiguredResource
{
    QString address;
    QString type;
    bool isData = false;
    QJsonObject arguments;
    QStringList ignored; ///< its `ignore_changes`
};

/// Evaluates a folder of HCL and the modules that it calls. No value is ever unknown. What it cannot evaluate
/// ends the process.
class ModuleInterpreter
{
public:
    /// Returns all attributes that the resource will have.
    using Provider = std::function<QJsonObject(const ConfiguredResource &)>;

    ModuleInterpreter(QString folder, QString prefix, QJsonObject variables, Provider provider);

    /// Passes every resource to the provider, each after those that it refers to, and returns the outputs.
    QJsonObject run(const std::function<bool(const QString &)> &isTargeted = {});
    /// The source text of the attributes of each block of a type, such as `moved`.
    QList<QMap<QString, QString>> literalBlocks(QByteArrayView type) const;

private:
    struct Definition
    {
        hcl::Syntax file;
        hcl::NodeId node = hcl::noNode;
    };

    hcl::Constant resolve(const QByteArray &name);
    hcl::Constant expand(const QByteArray &name, const Definition &block, hcl::Scope scope);
    hcl::Scope scopeOf(const Definition &definition);

    QString m_folder;
    QString m_prefix;
    QJsonObject m_variables;
    Provider m_provider;
    QList<hcl::Syntax> m_files;
    QMap<QByteArray, Definition> m_definitions; ///< by the name that expressions use
    QMap<QByteArray, hcl::Constant> m_values;
};

/// The attributes of a file without references, such as a backend configuration.
QJsonObject readAttributes(const QString &path);
/// Ends the process as OpenTofu does.
[[noreturn]] void failWith(const QString &message);

} // namespace csis::test
