// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/volumesettings.h"
#include "core/cost/prices.h"
#include "core/model/schedule.h"

namespace csis::cost {

/// One charge: a quantity of a meter, and its rate.
struct CostLine
{
    /// Why there is this charge, where the meter does not tell.
    enum class Purpose {
        Plain,
        Scheduled,
        StartedByHand,
        StopsWhenIdle,
        Ephemeral,
        RootVolume,
        AssumedRootVolume, ///< the size is the AMI's, which is not known yet
        Backup,
        Archive,
        Unmeasured, ///< it is billed by a quantity that AWS did not report
    };

    Meter meter = Meter::Instance;
    QString variant = {};
    std::optional<double> quantity = {}; ///< in a month; nothing if it depends on usage
    Purpose purpose = Purpose::Plain;
    std::optional<double> rate = {}; ///< nothing if the price is unknown

    /// Nothing if the quantity or the rate is not known.
    std::optional<double> monthly() const
    {
        return quantity && rate ? std::optional(*quantity * *rate) : std::nullopt;
    }

    friend bool operator==(const CostLine &, const CostLine &) = default;
};

// The estimate and the difference of a plan build their lines with these functions. The lines have no rates.

/// The hours that a schedule runs its instance in a month of the term without days off.
double scheduledHours(const model::Schedule &schedule);
/// A size of 0 and an empty type stand for those of the AMI, and are assumed to be 8 GiB and gp3.
CostLine rootVolumeLine(int size, const QString &type = {});
/// The storage of an EBS volume, and the IOPS and throughput that its price does not include.
QList<CostLine> volumeLines(const aws::VolumeSettings &volume);

} // namespace csis::cost
