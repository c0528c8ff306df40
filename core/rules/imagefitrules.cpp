// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Instances whose image does not suit their type or their settings.
#include "core/base/remedies.h"
#include "core/cost/instancetypes.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/instanceviewing.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// Null for other AMIs, about which nothing is known.
const model::Distribution *bootedDistribution(const Subject &subject, const aws::InstanceView &view,
                                              const model::AwsRuntime &runtime)
{
    const meta::BuildRecord *build = aws::newestBuild(subject.meta, view.image, runtime.name);
    return view.firstBoot && (!build || aws::originOf(*build) == "stock"_L1)
               ? view.firstBoot->image.knownDistribution()
               : nullptr;
}

// The image has NVIDIA's open driver. It needs the Turing generation or a later one, and a whole GPU.
bool canBeDriven(const QString &machineType)
{
    static const QStringList others = u"g2 g3 g3s g4ad g6f gr6f p2 p3 p3dn"_s.split(u' ');
    return !others.contains(machineType.section(u'.', 0, 0));
}

void checkGpuDrivers(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    const auto hasGpu = [&](const model::Instance &instance) {
        const cost::InstanceType *type = cost::instanceType(aws::machineTypeOf(configuration, instance));
        return type && type->gpuModel.startsWith("NVIDIA"_L1);
    };
    forEachView(subject, hasGpu, [&](const aws::InstanceView &view, const model::AwsRuntime &runtime) {
        const model::Distribution *booted = bootedDistribution(subject, view, runtime);
        if (!booted || booted->hasGpuDriver)
            return;
        const QString fix = !canBeDriven(view.machineType) ? RuleText::tr("use an AMI that has one")
                            : configuration.isSingleFile
                                ? RuleText::tr("set `image: gpu`")
                                : RuleText::tr("use `stock_image: {distribution: gpu}`");
        findings.add(view.ref(), u"machine_type"_s,
                     RuleText::tr("instance '%1': %2 has a GPU, but image '%3' has no driver for it; %4")
                         .arg(view.name, view.machineType, view.image, fix));
    });
}

void checkGpuImages(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    QSet<QString> gpuImages;
    for (const model::Image &image : configuration.images) {
        const auto stock = aws::stockImageOf(configuration, image, {});
        if (const model::Distribution *named = stock ? stock->knownDistribution() : nullptr;
            named && named->hasGpuDriver)
            gpuImages.insert(image.name);
    }
    const auto hasGpuImage = [&](const model::Instance &one) { return gpuImages.contains(one.image); };
    forEachView(subject, hasGpuImage, [&](const aws::InstanceView &view, const model::AwsRuntime &runtime) {
        const cost::InstanceType *type = cost::instanceType(view.machineType);
        if (!bootedDistribution(subject, view, runtime))
            return;
        if (!canBeDriven(view.machineType))
            findings.add(
                view.ref(), u"machine_type"_s,
                RuleText::tr("The driver of the GPU image cannot drive the GPU of %1. Use a type such "
                             "as g4dn.xlarge, or an AMI with a driver for this one.")
                    .arg(view.machineType));
        else if (type && type->cpus > 0 && type->gpus == 0)
            findings.add(
                view.ref(), u"image"_s,
                RuleText::tr("Instance '%1' has the GPU image, but %2 has no GPU. Set `machine_type` to "
                             "a type such as %3, or use another image.")
                    .arg(view.name, view.machineType,
                         type->architecture == "arm64"_L1 ? u"g5g.xlarge"_s : u"g4dn.xlarge"_s));
    });
}

// Only the complete reconciler chooses between apt and dnf.
void checkOsDetection(const Subject &subject, Findings &findings)
{
    QSet<QString> images;
    for (const model::Image &image : subject.configuration.images) {
        if (aws::stockImageOf(subject.configuration, image, {}).value_or(aws::StockImage()).detectsOs)
            images.insert(image.name);
    }
    const auto detectsOs = [&](const model::Instance &one) { return images.contains(one.image); };
    forEachView(subject, detectsOs, [&](const aws::InstanceView &view, const model::AwsRuntime &) {
        if (!view.canFetchProgram())
            findings.add(
                view.ref(), u"image"_s,
                RuleText::tr("Instance '%1' needs live updates to find out which Linux its AMI has. Turn "
                             "them on, remove `ephemeral`, or use another image.")
                    .arg(view.name));
    });
}

} // namespace

QList<Rule> imageFitRules()
{
    return {{u"instance.gpu-driver"_s, Severity::Warning, checkGpuDrivers},
            {u"instance.gpu-image"_s, Severity::Warning, checkGpuImages},
            {u"instance.detect-os"_s, Severity::Error, checkOsDetection}};
}

} // namespace csis::rules
