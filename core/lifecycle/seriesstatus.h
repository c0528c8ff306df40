// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

#include <QDate>

namespace csis::lifecycle {

/// The series that a bake considers.
struct BakeSelection
{
    QStringList names; ///< NAME or NAME@RUNTIME; empty for all. A parent without a build is selected too.
    QString runtime;   ///< empty for all
    bool force = false;
};

/// An OS builder or an image on one runtime, with its builds.
struct SeriesStatus
{
    enum class Due { No, Forced, NoBuild, ParentBakes, ParentMoved, InputsChanged, TooOld };

    model::ItemRef item;
    QString runtime;
    QString parent;                  ///< the parent's name; empty for a base image
    QList<meta::BuildRecord> builds; ///< oldest first, without stock images
    QString head;                    ///< the newest of them; empty if there is none
    QString fingerprint;             ///< of today's configuration
    QString parentBuild; ///< what a bake starts from; empty for the vendor's AMI or the parent's next build
    bool isParentBehind = false; ///< the head was baked from another build than the parent's head
    QStringList instancesBehind; ///< pinned to another build than the head
    bool isSelected = true;
    Due due = Due::No;
    QString why;          ///< for people: why it is due or not
    QStringList problems; ///< what prevents a bake

    QString key() const { return item.name + u'@' + runtime; }
    bool bakes() const { return isSelected && due != Due::No; }
};

/// One entry for each of packer::allSeries(), in the order in which they bake. Empty without `bake_images`.
/// An invalid `today` ignores `refresh_days`.
QList<SeriesStatus> seriesStatus(const config::Configuration &configuration, const meta::MetaState &meta,
                                 QDate today, const BakeSelection &selection = {});

/// Whether NAME or NAME@RUNTIME refers to this series. Aliases count.
bool namesSeries(const config::Configuration &configuration, const QString &name, const SeriesStatus &status);

} // namespace csis::lifecycle
