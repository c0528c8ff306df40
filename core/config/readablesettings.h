// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace csis::config {

/// The top-level keys of a csis.yaml that have one plain value on one line. They say how to reach the account
/// and the backend, and survive a mistake anywhere else in the file.
QByteArray readableSettings(const QByteArray &text);

} // namespace csis::config
