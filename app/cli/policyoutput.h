// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"

#include <QJsonObject>

namespace csis::cli {

/// Prints IAM policies: one as a JSON object, several as an array, or the one that `--part` selects.
class PolicyOutput
{
public:
    Option &declare(OptionSet &options);
    /// Returns the exit code.
    int print(const GlobalOptions &global, const QList<QJsonObject> &policies) const;

private:
    int m_part = 0;
};

} // namespace csis::cli
