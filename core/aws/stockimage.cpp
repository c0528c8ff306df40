// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/stockimage.h"

#include "core/aws/place.h"
#include "core/model/instancekeys.h"
#include "core/schema/scalars.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QList<const model::Image *> ancestry(const config::Configuration &configuration, const model::Image &image)
{
    QList<const model::Image *> chain;
    for (const model::Image *next = &image; next && !chain.contains(next);
         next = configuration.image(next->sourceImage))
        chain.append(next);
    return chain;
}

yaml::Node stockNode(const config::Configuration &configuration, const model::Item &item,
                     const QList<model::ImageRuntime> &entries, const QString &runtime)
{
    for (const model::ImageRuntime &entry : entries) {
        const model::Builder *builder =
            configuration.builder(config::BuilderClass::Image, entry.imageBuilder);
        const model::AwsRuntime *target = builder ? runtimeOf(configuration, *builder) : nullptr;
        if (yaml::Node node = entry.node.find(u"stock_image");
            node.isMapping() && target && target->name == runtime)
            return node;
    }
    return item.node.find(u"stock_image");
}

} // namespace

bool needsArm(const config::Configuration &configuration, const model::Image &image, const QString &runtime)
{
    for (const model::Image *step : ancestry(configuration, image)) {
        if (!step->architecture.isEmpty())
            return step->architecture == "arm64"_L1 || step->architecture == "aarch64"_L1;
    }
    const auto *target = configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime);
    const auto first = std::ranges::find(configuration.instances, image.name, &model::Instance::image);
    if (!target || first == configuration.instances.end())
        return false;
    return model::isArmType(first->machineType.isEmpty() ? target->defaultMachineType : first->machineType);
}

const model::Distribution *StockImage::knownDistribution() const
{
    for (const QString &one : model::distributionNames()) {
        const model::Distribution *named = model::distribution(one);
        if (ssmParameter == named->parameterFor(false) || ssmParameter == named->parameterFor(true))
            return named;
    }
    return nullptr;
}

QString StockImage::description() const
{
    if (!amiId.isEmpty())
        return amiId;
    return ssmParameter.isEmpty() ? u"owner %1, name %2"_s.arg(owner, name) : ssmParameter;
}

StockImage readStockImage(const yaml::Node &node, bool isArm)
{
    const auto text = [&](QStringView key) {
        return node.find(key).isNull() ? QString() : node.find(key).text();
    };
    StockImage stock{text(u"ami_id"), text(u"ssm_parameter"), text(u"owner"), text(u"name"), {}, {}};
    if (const model::Distribution *named = model::distribution(text(u"distribution"))) {
        stock.distribution = named->name;
        stock.ssmParameter = named->parameterFor(isArm);
    }
    stock.detectsOs = schema::booleanWord(text(u"detect_os")).value_or(false);
    const yaml::Node preinstalled = node.find(u"preinstalled");
    for (const yaml::Node &item : preinstalled.items())
        stock.preinstalled.append(item.text());
    return stock;
}

const model::OsBuilder *osBuilderOf(const config::Configuration &configuration, const model::Image &image)
{
    return configuration.builderAs<model::OsBuilder>(config::BuilderClass::Os,
                                                     ancestry(configuration, image).last()->sourceImage);
}

std::optional<StockImage> stockImageOf(const config::Configuration &configuration, const model::Image &image,
                                       const QString &runtime)
{
    terraform::SourceList sources;
    const auto declaredBy = [&](const auto &item) -> std::optional<StockImage> {
        const yaml::Node node = stockNode(configuration, item, item.runtimes, runtime);
        if (!node.isMapping())
            return std::nullopt;
        StockImage stock =
            readStockImage(node, node.entry(u"distribution") && needsArm(configuration, image, runtime));
        stock.sources = sources;
        if (!stock.distribution.isEmpty())
            stock.sources.append({image.ref(), u"architecture"_s});
        stock.sources.append({item.ref(), node.identity() == item.node.find(u"stock_image").identity()
                                              ? u"stock_image"_s
                                              : u"runtimes"_s});
        return stock;
    };
    for (const model::Image *step : ancestry(configuration, image)) {
        if (auto stock = declaredBy(*step))
            return stock;
        sources.append({step->ref(), u"source_image"_s});
    }
    const model::OsBuilder *os = osBuilderOf(configuration, image);
    return os ? declaredBy(*os) : std::nullopt;
}

const meta::BuildRecord *newestBuild(const meta::MetaState &meta, const QString &image,
                                     const QString &runtime)
{
    for (const meta::BuildRecord &build : std::views::reverse(meta.lineage)) {
        if (build.series == image && (build.runtime.isEmpty() || build.runtime == runtime))
            return &build;
    }
    return nullptr;
}

QList<meta::BuildRecord>::const_iterator findBuild(const meta::MetaState &meta, const QString &id,
                                                   const QString &image, const QString &runtime)
{
    const auto best = std::ranges::max_element(meta.lineage, {}, [&](const meta::BuildRecord &build) {
        return std::tuple(build.buildId == id, build.series == image, build.runtime == runtime);
    });
    return best != meta.lineage.end() && best->buildId == id ? best : meta.lineage.end();
}

int amiRootSize(const meta::MetaState &meta, const QString &image, const QString &runtime)
{
    const meta::BuildRecord *newest = newestBuild(meta, image, runtime);
    return newest ? int(newest->raw[u"root_size"_s].integer()) : 0;
}

std::optional<int> launchRootSize(const meta::MetaState &meta, const model::Image &image,
                                  const QString &runtime)
{
    return image.primaryDiskSize.transform(
        [&](int size) { return std::max(size, amiRootSize(meta, image.name, runtime)); });
}

QString originOf(const meta::BuildRecord &build)
{
    return build.raw[u"origin"_s].text();
}

} // namespace csis::aws
