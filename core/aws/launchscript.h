// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/reconciler.h"

namespace csis::aws {

/// EC2's limit, in bytes.
inline constexpr qsizetype maxUserDataSize = 16384;

/// The user data of an instance: it installs the reconciler and gives it the declaration and the `userdata`.
struct LaunchScript
{
    /// A template of OpenTofu in which only our own variables are filled in.
    terraform::EmittedFile file;
    QByteArray plaintext; ///< of the template, with the encrypted values opened
    const ReconcilerProgram *program = nullptr;

    static LaunchScript of(const InstanceRootView &root, const InstanceView &instance);

    /// A reference such as ${ebs["x"].volume_id} is at least as long as its ID. An enrollment token is not
    /// counted.
    qsizetype size() const;
    bool needsCompression() const { return size() > maxUserDataSize; }
    /// An estimate that errs on the large side.
    qsizetype compressedSize() const;
    bool fits() const { return !needsCompression() || compressedSize() <= maxUserDataSize; }
};

} // namespace csis::aws
