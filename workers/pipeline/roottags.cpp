// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/roottags.h"

#include "core/aws/projecttag.h"
#include "workers/cloud/requests.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// The provider's own read may have come too early. No answer is no reason to fail an apply.
bool staysUntagged(const cloud::AwsClient &client, const QString &volume)
{
    const Error untagged{u"tags.refused"_s, {}};
    const Result<void> tagged = cloud::waitUntil(client, {std::chrono::seconds(10), untagged}, [&] {
        return cloud::describe(client, u"DescribeVolumes"_s, "volumeSet"_L1, {{u"VolumeId.1"_s, volume}})
            .transform([](const QList<live::Element> &found) {
                return found.isEmpty() || found.first()["tagSet"_L1].tags().contains(aws::projectTag);
            });
    });
    return !tagged && tagged.error().id == untagged.id;
}

} // namespace

Result<void> requireRootTags(const Checkout &checkout, const lifecycle::Root &root,
                             const gate::DetailedPlan &plan, const lifecycle::RootState &state)
{
    const auto *runtime =
        checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
    QStringList volumes;
    for (const gate::ResourceChange &change : plan.resources) {
        if (!runtime || change.type != "aws_instance"_L1 || !change.creates() ||
            !change.after["root_block_device"_L1][0]["tags"_L1][aws::projectTag].isString())
            continue;
        const QJsonValue device =
            state.modules.value(change.module).state.at(u"aws_instance.this.root_block_device[0]"_s);
        const QString volume = device["volume_id"_L1].toString();
        if (volume.isEmpty() || device["tags"_L1][aws::projectTag].isString())
            continue;
        if (process::aside([&] {
                const Result<cloud::AwsClient> client = checkout.clientOf(*runtime);
                return client && staysUntagged(*client, volume);
            }))
            volumes.append(volume);
    }
    if (volumes.isEmpty())
        return {};
    return failure(
        u"tags.refused"_s,
        tr("AWS has not tagged these new root volumes: %1. Check that you are allowed ec2:CreateTags, and "
           "apply again.")
            .arg(volumes.join(u", "_s)));
}

} // namespace csis::runs
