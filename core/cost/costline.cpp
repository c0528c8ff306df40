// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/costline.h"
#include "core/model/timetable.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cost {
namespace {

constexpr int usualRootVolumeSize = 8;
constexpr int includedGp3Iops = 3000;
constexpr int includedGp3Throughput = 125;
constexpr int io2TierSize = 32000;

} // namespace

double scheduledHours(const model::Schedule &schedule)
{
    constexpr int hoursPerWeek = 7 * 24;
    return hoursPerMonth * model::weeklyHours(schedule) / hoursPerWeek;
}

CostLine rootVolumeLine(int size, const QString &type)
{
    return {Meter::Volume, type.isEmpty() ? u"gp3"_s : type, size > 0 ? size : usualRootVolumeSize,
            size > 0 ? CostLine::Purpose::RootVolume : CostLine::Purpose::AssumedRootVolume};
}

QList<CostLine> volumeLines(const aws::VolumeSettings &volume)
{
    const QString type = volume.effectiveType();
    QList<CostLine> lines{{Meter::Volume, type, std::max(volume.size, 0)}};
    const auto add = [&](Meter meter, const QString &variant, double quantity) {
        if (quantity > 0)
            lines.append({meter, variant, quantity});
    };
    // The default is that of tfmodules/aws_storage_ebs.
    const double provisioned = volume.iops ? *volume.iops : std::clamp(50.0 * volume.size, 100.0, 3000.0);
    if (type == "gp3"_L1) {
        add(Meter::Iops, type, double(volume.iops.value_or(0)) - includedGp3Iops);
        add(Meter::Throughput, type, double(volume.throughput.value_or(0)) - includedGp3Throughput);
    } else if (type == "io1"_L1) {
        add(Meter::Iops, type, provisioned);
    } else if (type == "io2"_L1) {
        add(Meter::Iops, type, std::min<double>(provisioned, io2TierSize));
        add(Meter::Iops, u"io2.tier2"_s, std::min<double>(provisioned - io2TierSize, io2TierSize));
        add(Meter::Iops, u"io2.tier3"_s, provisioned - 2 * io2TierSize);
    }
    return lines;
}

} // namespace csis::cost
