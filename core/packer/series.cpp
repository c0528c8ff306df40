// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/packer/series.h"

#include "core/aws/place.h"
#include "core/schema/scalars.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::packer {
namespace {

QString firstSet(QStringList candidates)
{
    candidates.removeAll(QString());
    return candidates.value(0);
}

yaml::Node entryOrItem(const yaml::Node &entry, const model::Item &item, QStringView key)
{
    const yaml::Node own = entry.find(key);
    return own.isMissing() || own.isNull() ? item.node.find(key) : own;
}

/// One series for each runtime of `entries` that Packer can bake on.
QList<Series> seriesOnRuntimes(const config::Configuration &configuration, const Series &common,
                               const QList<model::ImageRuntime> &entries)
{
    QList<Series> found;
    for (const model::ImageRuntime &entry : entries) {
        Series series = common;
        series.entry = entry.node;
        series.builder =
            configuration.builderAs<model::ImageBuilder>(config::BuilderClass::Image, entry.imageBuilder);
        series.runtime = series.builder ? aws::runtimeOf(configuration, *series.builder) : nullptr;
        if (series.runtime && !std::ranges::contains(found, series.runtime, &Series::runtime))
            found.append(series);
    }
    return found;
}

qsizetype generationOf(const config::Configuration &configuration, const model::Image &image)
{
    qsizetype depth = 0;
    for (const model::Image *step = &image; step && depth <= configuration.images.size(); ++depth)
        step = configuration.image(step->sourceImage);
    return depth;
}

} // namespace

QString scalarOf(const yaml::Node &node)
{
    return node.isNull() ? QString() : node.text();
}

QStringList textsOf(const yaml::Node &node)
{
    QStringList texts;
    for (const yaml::Node &item : node.isSequence() ? node.items() : QList{node}) {
        if (item.isScalar() && !item.isNull())
            texts.append(item.text());
    }
    return texts;
}

const model::Item &Series::item() const
{
    return image ? static_cast<const model::Item &>(*image) : *os;
}

VendorImage Series::vendorImage() const
{
    VendorImage vendor;
    vendor.stock.amiId = scalarOf(baseEntry.find(u"image_id"));
    if (!vendor.stock.amiId.isEmpty())
        return vendor;
    const yaml::Node query = entryOrItem(baseEntry, *os, u"query");
    const yaml::Node filters = query.find(u"filters");
    for (const yaml::Entry &filter : filters.entries())
        vendor.filters.insert(filter.key.text(), textsOf(filter.value));
    if (vendor.filters.isEmpty()) {
        vendor.stock = aws::readStockImage(entryOrItem(baseEntry, *os, u"stock_image"));
        return vendor;
    }
    vendor.owners = textsOf(os->node.find(u"owners")) + runtime->defaultOwners +
                    textsOf(baseEntry.find(u"owners")) + textsOf(query.find(u"owners"));
    vendor.owners.removeDuplicates();
    vendor.stock.owner = vendor.owners.value(0);
    vendor.stock.name = vendor.filters.value(u"name"_s).value(0, os->name);
    return vendor;
}

QString Series::machineType() const
{
    return firstSet({scalarOf(entry.find(u"machine_type")), scalarOf(entry.find(u"default_machine_type")),
                     scalarOf(builder->node.find(u"default_machine_type")), runtime->defaultMachineType});
}

QString Series::sshUser() const
{
    static const QMap<QString, QString> usual{
        {u"debian"_s, u"admin"_s}, {u"ubuntu"_s, u"ubuntu"_s}, {u"fedora"_s, u"fedora"_s}};
    return firstSet({scalarOf(entry.find(u"ssh_username")), scalarOf(baseEntry.find(u"ssh_username")),
                     scalarOf(os->node.find(u"config_username")), runtime->sshUsername,
                     runtime->defaultConfigUsername, usual.value(os->type, u"ec2-user"_s)});
}

QString Series::diskSize() const
{
    if (image)
        return image->primaryDiskSize ? QString::number(*image->primaryDiskSize) : QString();
    return scalarOf(entryOrItem(entry, *os, u"default_primary_disk_size"));
}

QString Series::updatePolicy() const
{
    const bool isAutomatic = schema::booleanWord(os->node.find(u"auto_update").text()).value_or(false);
    return firstSet(
        {scalarOf(os->node.find(u"update").find(u"policy")), isAutomatic ? u"full"_s : u"none"_s});
}

yaml::Node Series::tests() const
{
    return entryOrItem(entry, item(), u"tests");
}

model::Tags Series::tags() const
{
    model::Tags tags = runtime->tags;
    tags.insert(builder->tags);
    tags.insert(item().tags);
    const yaml::Node own = entry.find(u"tags");
    for (const yaml::Entry &tag : own.entries())
        tags.insert(tag.key.text(), scalarOf(tag.value));
    return tags;
}

QString Series::sessionProfile() const
{
    return runtime->sessionMechanism.isEmpty()
               ? QString()
               : firstSet({runtime->sessionInstanceProfile, runtime->iamInstanceProfile});
}

QList<Series> allSeries(const config::Configuration &configuration)
{
    if (!configuration.settings.config.bakeImages)
        return {};
    QList<Series> all;
    for (const config::BuilderPtr &builder : configuration.builders.value(config::BuilderClass::Os)) {
        if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get()))
            all += seriesOnRuntimes(configuration, {.os = os}, os->runtimes);
    }
    QMap<QString, yaml::Node> baseEntries;
    for (Series &base : all)
        baseEntries.insert(base.key(), base.baseEntry = base.entry);

    for (const model::Image &image : configuration.images) {
        const model::OsBuilder *os = aws::osBuilderOf(configuration, image);
        if (!os)
            continue;
        const model::Image *parent = configuration.image(image.sourceImage);
        for (Series &series : seriesOnRuntimes(configuration, {.os = os, .image = &image}, image.runtimes)) {
            series.parent = parent ? parent->name : os->name;
            series.baseEntry = baseEntries.value(os->name + u'@' + series.runtime->name);
            if (!entryOrItem(series.entry, image, u"stock_image").isMapping() ||
                image.modifications.size() > 0)
                all.append(series);
        }
    }
    std::ranges::stable_sort(all, {}, [&](const Series &series) {
        return series.image ? generationOf(configuration, *series.image) : 0;
    });
    return all;
}

} // namespace csis::packer
