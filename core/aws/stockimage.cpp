// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/stockimage.h"

#include "core/aws/place.h"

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

QString StockImage::description() const
{
    if (!amiId.isEmpty())
        return amiId;
    return ssmParameter.isEmpty() ? u"owner %1, name %2"_s.arg(owner, name) : ssmParameter;
}

StockImage readStockImage(const yaml::Node &node)
{
    const auto text = [&](QStringView key) {
        return node.find(key).isNull() ? QString() : node.find(key).text();
    };
    StockImage stock{text(u"ami_id"), text(u"ssm_parameter"), text(u"owner"), text(u"name"), {}, {}};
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
        StockImage stock = readStockImage(node);
        stock.sources = sources;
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

QString originOf(const meta::BuildRecord &build)
{
    return build.raw[u"origin"_s].text();
}

} // namespace csis::aws
