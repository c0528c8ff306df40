// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/oldimages.h"

#include "core/aws/imageage.h"
#include "core/aws/imagearchitecture.h"
#include "core/aws/instanceroot.h"
#include "core/base/remedies.h"
#include "core/operations/pinning.h"
#include "workers/cloud/lookups.h"
#include "workers/process/aside.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

struct OldImageText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::OldImages)
};

/// Instances that get the same note.
struct OldLaunch
{
    QString image;
    QString ami;
    QString pinned; ///< the instance, if its own pin holds it back

    auto operator<=>(const OldLaunch &) const = default;
};

void noteOldLaunch(const Checkout &checkout, const model::AwsRuntime &runtime, const OldLaunch &launch,
                   const QStringList &instances, int months)
{
    const auto stock =
        aws::stockImageOf(checkout.emitted(), *checkout.emitted().image(launch.image), runtime.name);
    const meta::BuildRecord *newest = aws::newestBuild(checkout.meta(), launch.image, runtime.name);
    QString current = newest ? newest->buildId : launch.ami;
    if (stock && stock->amiId.isEmpty() && (!newest || aws::originOf(*newest) == "stock"_L1)) {
        const Result<cloud::Ami> found = process::aside([&] {
            return checkout.clientOf(runtime).and_then(
                [&](const cloud::AwsClient &client) { return cloud::findAmi(client, *stock); });
        });
        current = found ? found->id : QString(); // without an answer, the command finds out
    }
    const QString text =
        OldImageText::tr(
            "The AMI for %1 is at least %2 months old, and lacks the security updates since then.")
            .arg(instances.join(u", "_s), QString::number(months));
    Advice advice{text};
    if (current != launch.ami)
        advice.remedies = {launch.pinned.isEmpty() ? Remedies::currentAmi(launch.image)
                                                   : Remedies::upgradeImage(launch.pinned)};
    checkout.session.note(Notice::OldImage, offering(advice), {.advice = advice});
}

} // namespace

void noteOldImages(const Checkout &checkout)
{
    const config::Configuration &configuration = checkout.emitted();
    const meta::MetaState &meta = checkout.meta();
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        std::map<OldLaunch, QStringList> launches;
        for (const model::Instance *instance : owner.instances) {
            const QString &name = instance->name;
            if (!runtime || !checkout.request.covers(instance->ref()) ||
                !configuration.image(instance->image) || instance->imagePolicy == "follow"_L1 ||
                (meta.launchParams.value(name).launched && !meta.pins.pendingReplacements.contains(name)))
                continue;
            if (const QString pin = aws::heldPin(configuration, meta, *instance, runtime->name);
                !pin.isEmpty())
                launches[{instance->image, pin, operations::isPinnedByPlan(meta, name) ? QString() : name}]
                    .append(name);
            else if (const meta::BuildRecord *newest = aws::newestBuild(meta, instance->image, runtime->name))
                launches[{instance->image, newest->buildId, {}}].append(name);
        }
        for (const auto &[launch, instances] : launches) {
            if (const int months = aws::imageMonths(meta, launch.ami, QDateTime::currentDateTimeUtc());
                months >= aws::oldImageMonths)
                noteOldLaunch(checkout, *runtime, launch, instances, months);
        }
    }
}

} // namespace csis::runs
