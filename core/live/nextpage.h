// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace csis::live {

/// The token of the page after this one, in the response of EC2, IAM or a JSON service. Empty on the last
/// page.
QString nextPageToken(const QByteArray &body);

} // namespace csis::live
