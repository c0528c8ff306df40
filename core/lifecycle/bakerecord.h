// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"
#include "core/packer/buildtemplate.h"

namespace csis::lifecycle {

/// Empty unless an input of the build is encrypted.
struct FingerprintSalt
{
    QString plaintext;
    QString encrypted;
};

/// A finished Packer build.
struct BakedImage
{
    QString ami;
    QString name;
    QString architecture;
    packer::BuildValues values;
    bool isSimulated = false; ///< no provisioner ran
    FingerprintSalt salt = {};
};

/// lineage.yaml with the build and, for an image, pins.yaml with its pin on the parent. Instances' pins stay.
QMap<QString, QByteArray> recordBake(const config::Configuration &configuration, const meta::MetaState &meta,
                                     const packer::Series &series, const BakedImage &baked,
                                     const QString &time);

} // namespace csis::lifecycle
