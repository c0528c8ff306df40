// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/keyaccounts.h"

#include <QProcessEnvironment>

#include <stop_token>

namespace csis::runs {

// Where the keys of new users come from. No run uses these.

/// Asks the sites for one account after the other, and reports each unless it is stopped. Once a site
/// has failed as a whole, its other accounts get the same error without a request.
void fetchPublishedKeys(const QList<rules::KeyAccount> &accounts, const QProcessEnvironment &environment,
                        const rules::KeysFetched &report, const std::stop_token &stop = {});

/// The text of a list of people. "-" is standard input. Errors name the file.
Result<QString> readListFile(const QString &path);
/// The public keys in a file, which is read in the same way.
Result<QStringList> readKeyFile(const QString &path);

} // namespace csis::runs
