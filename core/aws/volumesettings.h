// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/storages.h"

namespace csis::aws {

/// The settings of one EBS volume. An unset one is left to the module.
struct VolumeSettings
{
    int size = 0; ///< GiB
    QString type;
    std::optional<int> iops;
    std::optional<int> throughput;

    QString effectiveType() const { return type.isEmpty() ? QStringLiteral("gp3") : type; }

    friend bool operator==(const VolumeSettings &, const VolumeSettings &) = default;
};

/// A storage's own keys override its builder's.
inline VolumeSettings volumeSettingsOf(const model::EbsBuilder &builder, const model::Storage &storage)
{
    return {storage.size.value_or(builder.size),
            storage.volumeType.isEmpty() ? builder.volumeType : storage.volumeType, storage.iops,
            storage.throughput};
}

} // namespace csis::aws
