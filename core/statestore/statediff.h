// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QJsonObject>
#include <QList>

namespace csis::statestore {

/// One difference between two versions of a state. It never contains a sensitive value.
struct StateChange
{
    QString action;    ///< "added", "removed" or "changed"
    QString address;   ///< a resource instance, or `output.NAME`
    QString attribute; ///< empty if the whole resource or output was added or removed
    QString before;    ///< JSON or "(sensitive)"; empty if there was no value
    QString after;

    static StateChange fromJson(const QJsonObject &json);
    QJsonObject toJson() const;
};

/// Compares resources and outputs. An attribute is masked if either version marks any part of it as
/// sensitive, if its name suggests a secret, or if it contains a copy of such a value.
/// Errors: "state.syntax", "state.encrypted" (the client encrypted the state).
Result<QList<StateChange>> diffStates(const QByteArray &before, const QByteArray &after);

} // namespace csis::statestore
