// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/address.h"

#include <QByteArray>
#include <QJsonObject>
#include <QList>
#include <QStringList>

namespace csis::stateless {

/// One object as the tool is told of it: just enough for the provider to find and read it.
struct Seed {
    Address address;
    QString id;
    QString provider;       ///< alias of its configuration in the root; empty: the one without
    int schemaVersion = 0;
    QJsonObject attributes; ///< beside the id
    QStringList dependencies; ///< blocks that must outlive it
    QJsonObject record = {};  ///< from the record store; used instead of the id, attributes and schema version
    QString deposed = {};     ///< the key of an object that an unfinished replacement has left
    bool isTainted = false;
    bool createsBeforeDestroy = false;

    friend bool operator==(const Seed &, const Seed &) = default;
};

/// A state of version 4 that holds these objects and nothing else about them. It lives as long as the run that reads it.
/// `providerSource` is the provider's full name, "registry.terraform.io/hashicorp/aws".
QByteArray writeProjection(const QList<Seed> &seeds, const QString &providerSource);

/// A state that holds the outputs of another and no object at all, so that other roots can read them. Sensitive ones are left
/// out. Errors: "stateless.state".
Result<QByteArray> outputsOf(const QByteArray &state);

} // namespace csis::stateless
