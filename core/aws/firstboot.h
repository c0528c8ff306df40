// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountlist.h"
#include "core/aws/stockimage.h"

namespace csis::aws {

/// The OS type of an instance that finds out for itself whether it has apt or dnf.
inline constexpr QLatin1StringView detectedOs{"linux"};

/// What the reconciler does on a stock image in place of a bake.
struct FirstBoot
{
    StockImage image;
    QString osType;
    AccountList accounts;
    QString agentRegion;           ///< where the SSM agent is downloaded; empty without a session mechanism
    terraform::SourceList sources; ///< of the OS type and the agent

    /// Set for a build that isForeignBake(). It has its prerequisites, and this administrator with keys.
    QString bakedAdmin = {};

    friend bool operator==(const FirstBoot &, const FirstBoot &) = default;
};

/// True for a build that the Python program baked, or that `state import` found by the tags of a bake.
bool isForeignBake(const meta::BuildRecord &build);

/// Nothing unless the image has a stock image on this runtime, or a bake made its newest
/// build. Accounts are never baked, and FirstBoot::image is empty without a stock image.
std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime,
                                     const meta::BuildRecord *newest = nullptr);

/// A program that an instance needs.
struct Prerequisite
{
    QString command;
    /// A package, or a URL in which `{arch}` and `{machine}` stand for the architecture. With `detectedOs`,
    /// it can be APT|DNF.
    QString source;
};

/// The programs for the storage types ("ebs", "efs", "s3", or "nfs" for EFS without its helper), after the
/// SSM agent if `agentRegion` is set.
QList<Prerequisite> prerequisites(const QString &osType, const QStringList &storageTypes,
                                  const QString &agentRegion);

/// Shell lines that install those into an image. They call a function `fail MESSAGE` that the surrounding
/// script defines.
QString prerequisiteScript(const QString &osType, const QStringList &storageTypes,
                           const QString &agentRegion = {});

bool usesApt(const QString &osType);

/// Whether a stock image neither has nor can install the EFS mount helper, which access points require.
bool lacksEfsHelper(const QString &osType, const StockImage &stock);

} // namespace csis::aws
