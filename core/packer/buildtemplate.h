// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/collector.h"
#include "core/packer/series.h"

namespace csis::packer {

/// A disposable machine on 127.0.0.1 that replaces the sandbox's build instance.
struct Guest
{
    int port = 0; ///< 0: there is none
    QString user; ///< empty: the series' SSH user
    QString keyFile;
};

/// Where a template is built. The default is AWS.
struct BuildSite
{
    bool isSandbox = false; ///< provisioners then run on `guest` or not at all
    QString endpoint;       ///< of EC2, if it is not the usual one
    Guest guest;
    bool hasBuiltInPlugins = false; ///< as Packer has before 1.10

    bool isSimulated() const { return isSandbox && guest.port == 0; }
};

/// What is known only when a bake starts.
struct BuildValues
{
    QString sourceAmi;
    QString rootDevice;
    QString run;
    QString fingerprint;
    QString token; ///< the value of `bakeTag`

    /// The contents of a `.auto.pkrvars.json` file.
    QByteArray toJson() const;
};

/// The tag on everything that one build creates. Cleaning up removes only what has it.
inline constexpr QLatin1StringView bakeTag{"csis_bake"};

/// Whether the template has `required_plugins`, and so needs `packer init`.
bool requiresPlugins(const Series &series, const BuildSite &site);

/// The template of a series, with its scripts and playbooks. `folder` is empty or ends in a slash.
QList<EmittedFile> buildFiles(const config::Configuration &configuration, const Series &series,
                              const QString &folder, const BuildSite &site = {});

/// The AMI of the last build in Packer's manifest.json; empty if there is none.
QString amiInManifest(const QByteArray &manifest);

} // namespace csis::packer
