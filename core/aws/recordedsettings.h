// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/resources.h"
#include "core/model/awsruntime.h"

namespace csis::aws {

/// The settings of a deployed instance or storage that are in effect, according to meta-state of any format.
class RecordedSettings
{
public:
    /// `opened` decrypts the values, and may be null.
    RecordedSettings(meta::ResourceRecord record, const secrets::Opened *opened);

    const meta::ResourceRecord &record() const { return m_record; }
    /// As it is stored, which may be encrypted. Empty if it is not known.
    QString stored(const QString &key) const { return m_record.settings.value(key); }
    /// Empty if it is not known or cannot be decrypted.
    QString value(const QString &key) const { return decrypted(stored(key)); }
    QString decrypted(const QString &text) const;

    // These overwrite what is known, and leave the rest.
    void readInto(model::InstanceOptions &instance) const;
    void readInto(model::Storage &storage) const;

private:
    meta::ResourceRecord m_record;
    const secrets::Opened *m_opened;
};

inline bool hasEncryptedPart(const QString &text)
{
    return text.contains(QLatin1StringView("ENC[age:"));
}

/// Whether a tag belongs to AWS or to stateless mode, or is ignored. No apply removes such a tag.
bool isUnmanagedTag(const model::AwsRuntime &runtime, const QString &key);

} // namespace csis::aws
