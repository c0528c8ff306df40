// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include <memory>

namespace csis::stateserver {

/// The state server's panel in a window of its own, for a user who has no project.
std::unique_ptr<QWidget> makeServerWindow();

} // namespace csis::stateserver
