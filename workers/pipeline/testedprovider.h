// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Makes the `init` of a root module without a lock file select the AWS provider that the tests use. If a
/// constraint or a mirror rules that version out, the step runs again and selects the newest allowed one.
class TestedProvider
{
public:
    explicit TestedProvider(const Checkout &checkout) : m_checkout(checkout) {}

    /// Leaves any other step as it is.
    void prefer(PlannedStep &init);
    /// The same, unless the root module may have a state, which an older provider could be unable to read.
    void prefer(PlannedStep &init, const lifecycle::Root &root);

private:
    const Checkout &m_checkout;
    QByteArray
        m_lockFile; ///< of an earlier `init`, without whose checksums the next would ignore the plugin cache
};

} // namespace csis::runs
