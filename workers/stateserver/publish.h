// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QStringList>

namespace csis::stateserver {

struct PublishOptions
{
    QString address;     ///< the URL of the source state
    QStringList outputs; ///< the outputs to publish
    QString valuesFile;  ///< the output of `tofu output -json`, or "-"; empty: read the source state
};

/// Writes `<address>-addresses`, a state that has the chosen outputs and no resources. Returns false if it
/// was already up to date. Errors: "publish.output", "publish.target", those of StateClient.
Result<bool> publishOutputs(const PublishOptions &options);

} // namespace csis::stateserver
