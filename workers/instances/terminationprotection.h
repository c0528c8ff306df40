// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/rootinputs.h"

namespace csis::runs {

/// Keeps EC2's termination protection in step with `protect`. It guards against the console and other tools;
/// some provider versions switch it off before a destroy, so no run relies on it and a failure is a warning.
class TerminationProtection
{
public:
    /// Call while meta-state still has the policies of the last apply.
    explicit TerminationProtection(const RootInputs &inputs);

    /// Switches it off for the instances whose entries no longer have `protect`.
    void lift();
    /// Switches it on for the protected instances, as meta-state records them now.
    void enforce() const;

private:
    QStringList protectedIds(bool declared) const;
    void set(const QStringList &instances, bool enabled) const;

    RootInputs m_inputs;
    QStringList m_toLift;
};

} // namespace csis::runs
