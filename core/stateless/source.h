// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/hcl/evaluate.h"
#include "core/hcl/syntax.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

namespace csis::stateless {

/// "type.name" of each block whose `count` makes instances that are alike: no argument but the tags asks for count.index, and
/// more than one can be made. Their objects are told apart by slots.
QStringList alikeSets(const QList<hcl::Syntax> &files);

/// The values of a root's variables as far as the text tells them: defaults, then what the environment has (`inherited`), then
/// the files of values in their order, then texts of the command line.
hcl::Constant knownVariables(const QList<hcl::Syntax> &files, const QList<hcl::Syntax> &values, const QMap<QString, QString> &texts,
                             const QMap<QString, QString> &inherited = {});

/// Variables' values that stand in JSON, as a file of values has them in native syntax.
hcl::Syntax nativeValues(const QJsonObject &values);

struct AssumedRole {
    QString arn;
    QString sessionName;
    QString externalId;

    friend bool operator==(const AssumedRole &, const AssumedRole &) = default;
};

/// One configuration of the AWS provider in a root.
struct ProviderPlace {
    QString alias;
    QString region;  ///< empty: the environment's or the profile's
    QString profile;
    bool isKnown = true; ///< false: an argument depends on what only the tool knows
    QList<AssumedRole> roles = {}; ///< in the order in which they are assumed
    QByteArray expression = {};    ///< if not known: what OpenTofu must evaluate for placeOfValue()
    Location where = {};           ///< if not known

    friend bool operator==(const ProviderPlace &, const ProviderPlace &) = default;
};
ProviderPlace providerPlace(const hcl::Syntax &file, hcl::NodeId block, const hcl::Scope &scope);
ProviderPlace placeOfValue(const hcl::Constant &value);
/// Where a root works. `variables` are the values of its variables as far as they are known.
QList<ProviderPlace> providerPlaces(const QList<hcl::Syntax> &files, const hcl::Constant &variables);

/// The values of `tofu-estate` that stand in the files as plain text, each once.
QStringList estatesIn(const QList<hcl::Syntax> &files);

} // namespace csis::stateless
