// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/series.h"

#include <QJsonObject>

namespace csis::packer {

/// One entry of an image's `modifications`.
struct Modification
{
    QString name;
    yaml::Node node;
    const model::Builder *builder = nullptr; ///< null if `type` names none
    QStringList paths;                       ///< of its scripts or playbooks, as written
    QMap<QString, QByteArray> files;         ///< those of them that exist, and the playbooks' folders
    QStringList privateLinks;                ///< the links among them that were not read
    QJsonObject variables; ///< the `variables` of the image builder and the image, then its own `config`

    bool isAnsible() const { return builder && builder->type == QLatin1StringView("ansible"); }
    /// A key of the mod builder.
    yaml::Node setting(QStringView key) const { return builder ? builder->node.find(key) : yaml::Node(); }
    /// The builder's `environment_vars`, as a mapping or as NAME=VALUE, then `variables`.
    QMap<QString, QString> environment() const;
    /// A SHA-256 of everything that decides what it does.
    QString contentHash() const;
};

QList<Modification> modificationsOf(const config::Configuration &configuration, const Series &series);

/// A YAML value as JSON. Only unquoted integers, `true`, `false` and null are not strings.
QJsonValue jsonOf(const yaml::Node &node);

} // namespace csis::packer
