// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

namespace csis::cost {

/// An EC2 instance type. Of the newest and of retired types only the name is known, and `cpus` is 0.
struct InstanceType
{
    QString name;
    int cpus = 0;
    double memoryGiB = 0;
    int gpus = 0;
    QString gpuModel;
    QString architecture;    ///< as EC2 names it: "x86_64", "arm64", "arm64_mac"
    int instanceStoreGB = 0; ///< local disks, which a stop erases
};

/// All types, sorted by family and then by size. packaging/aws/make_tables.py generates the table.
const QList<InstanceType> &instanceTypes();
/// Null if there is no such type.
const InstanceType *instanceType(const QString &name);
/// The type of `architecture` that is closest to `type` in GPUs, vCPUs, memory and purpose, and then the
/// cheapest. Null if there is none.
const InstanceType *nearestType(const InstanceType &type, const QString &architecture);

} // namespace csis::cost
