// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/settingchange.h"
#include "core/model/item.h"

namespace csis::shell {

class Workspace;

/// Gives a setting its applied value again, as one edit that can be undone, or says why it cannot. Call it
/// when the newest text is validated.
void revertSetting(Workspace *workspace, const model::ItemRef &item, const SettingChange &change);

} // namespace csis::shell
