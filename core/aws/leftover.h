// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QString>

namespace csis::aws {

/// A resource that a killed apply created and no state has. The plan imports it, so that the gate and the
/// review see what becomes of it.
struct Leftover
{
    QString id;
    bool isDiscarded = false; ///< the same plan replaces it
    QMap<QString, QString> parts =
        {};                     ///< import IDs of what belongs to an instance, by address in its module
    QString securityGroup = {}; ///< the one of its root module
};

} // namespace csis::aws
