// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QJsonObject>
#include <QList>

namespace csis {

/// One object of a resource in a state.
struct StateInstance
{
    QJsonValue index; ///< undefined without `count` or `for_each`
    QString deposed;  ///< the key of an object that a replacement has left; empty for the current one
    bool isTainted = false;
    QJsonObject attributes;
    QJsonObject json; ///< all of it, for code that copies it
};

/// One resource block of a state.
struct StateResource
{
    QString module; ///< empty in the root module
    QString type;
    QString name;
    QString provider;
    bool isManaged = false;
    QList<StateInstance> instances = {};
};

/// An OpenTofu state of format 4.
struct TofuState
{
    QString lineage;
    qint64 serial = 0;
    QJsonObject outputs;
    QJsonObject json; ///< the whole document
    QList<StateResource> resources = {};
};

/// See readStateJson() and readExactJson().
enum class JsonNumbers { Rounded, Exact };

/// Reads what `state pull` prints, which is nothing if there is no state yet. Errors: "state.unreadable",
/// with the code "encrypted" if that is the cause. The message never shows a value of the state.
Result<TofuState> readTofuState(const QByteArray &json, JsonNumbers numbers = JsonNumbers::Rounded);

/// Reads one entry of a state's `resources`.
StateResource stateResource(const QJsonValue &json);

/// The call in the root module that an address belongs to: `module.a` for `module.a[0].module.b`.
QString moduleCallOf(const QString &address);

} // namespace csis
