// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountlist.h"
#include "core/aws/stockimage.h"

namespace csis::aws {

/// What the launch script does on a stock image in place of a bake.
struct FirstBoot
{
    StockImage image;
    QString osType;
    AccountList accounts;
    QString sessionAgent;          ///< installs the SSM agent; empty without a session mechanism
    terraform::SourceList sources; ///< of the OS type and the agent

    friend bool operator==(const FirstBoot &, const FirstBoot &) = default;
};

/// The accounts part of a launch script. With live updates it also installs the program that keeps them up to
/// date.
QList<ScriptPart> accountScript(const AccountList &accounts, bool isLive);

/// Nothing unless the image has a stock image on this runtime, or a bake of this program made its newest
/// build. Accounts are never baked, and FirstBoot::image is empty without a stock image.
std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime,
                                     const meta::BuildRecord *newest = nullptr);

/// Shell lines that define `need`, then install and check the programs for the storage types ("ebs", "efs",
/// "s3"). They call a function `fail MESSAGE` that the surrounding script defines. `first` runs before any
/// storage type.
QString prerequisiteScript(const QString &osType, const QStringList &storageTypes, const QString &first = {});

/// Installs the SSM agent unless it is there. It is meant as `first` of prerequisiteScript().
QString sessionAgentScript(const QString &osType, const QString &region);

bool usesApt(const QString &osType);

/// Whether the distribution's own repositories have the EFS mount helper, which access points require.
bool packagesEfsHelper(const QString &osType);

} // namespace csis::aws
