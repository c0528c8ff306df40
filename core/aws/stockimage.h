// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"
#include "core/model/distributions.h"
#include "core/terraform/sources.h"

namespace csis::aws {

/// The value of a `stock_image:` key: an existing AMI that instances boot without a bake.
struct StockImage
{
    QString amiId;
    QString ssmParameter;
    QString owner;
    QString name;
    QStringList preinstalled;
    terraform::SourceList sources; ///< the keys that select this value
    QString distribution = {};     ///< if it is set, `ssmParameter` follows from it
    bool detectsOs = false;

    /// Identifies the lookup in lineage.yaml and in messages.
    QString description() const;
    /// The one whose parameter it reads, or null.
    const model::Distribution *knownDistribution() const;

    friend bool operator==(const StockImage &, const StockImage &) = default;
};

StockImage readStockImage(const yaml::Node &node, bool isArm = false);

/// The nearest `stock_image:` on the way from an image through its parents to its OS builder. At each step,
/// the `runtimes:` entry for `runtime` takes precedence.
std::optional<StockImage> stockImageOf(const config::Configuration &configuration, const model::Image &image,
                                       const QString &runtime);

/// Without `architecture`, the instances decide. The rule instance.architecture reports a mixture.
bool needsArm(const config::Configuration &configuration, const model::Image &image, const QString &runtime);

/// The OS builder at the end of the `source_image` chain, or null.
const model::OsBuilder *osBuilderOf(const config::Configuration &configuration, const model::Image &image);

/// The newest recorded build of an image on a runtime, or null.
const meta::BuildRecord *newestBuild(const meta::MetaState &meta, const QString &image,
                                     const QString &runtime);

/// Several images can use one AMI. Prefers the record of `image` on `runtime`, then any record of `image`.
QList<meta::BuildRecord>::const_iterator findBuild(const meta::MetaState &meta, const QString &id,
                                                   const QString &image, const QString &runtime);

/// The size in GiB of the root volume of a new instance of a stock image: the image's `primary_disk_size`,
/// but no less than its AMI needs. Nothing leaves it to the AMI.
std::optional<int> launchRootSize(const meta::MetaState &meta, const model::Image &image,
                                  const QString &runtime);
/// As recorded for the newest build; 0 if it is not known.
int amiRootSize(const meta::MetaState &meta, const QString &image, const QString &runtime);

/// "stock" or "registered"; empty for a build that a bake recorded.
QString originOf(const meta::BuildRecord &build);

} // namespace csis::aws
