// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/stockimage.h"

namespace csis::aws {

/// Lines of a shell script, not yet escaped for `templatefile`, and the keys they come from.
struct ScriptPart
{
    QString text;
    terraform::SourceList sources;

    friend bool operator==(const ScriptPart &, const ScriptPart &) = default;
};

/// What the launch script does on a stock image in place of a bake.
struct FirstBoot
{
    StockImage image;
    QString osType;
    QList<ScriptPart> accounts;
    QString sessionAgent;          ///< installs the SSM agent; empty without a session mechanism
    terraform::SourceList sources; ///< of the OS type and the agent

    friend bool operator==(const FirstBoot &, const FirstBoot &) = default;
};

/// Nothing unless the image has a stock image on this runtime.
std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime);

/// Shell lines that define `need`, then install and check the programs for the storage types ("ebs", "efs",
/// "s3"). They call a function `fail MESSAGE` that the surrounding script defines. `first` runs before any
/// storage type.
QString prerequisiteScript(const QString &osType, const QStringList &storageTypes, const QString &first = {});

/// Whether the distribution's own repositories have the EFS mount helper, which access points require.
bool packagesEfsHelper(const QString &osType);

} // namespace csis::aws
