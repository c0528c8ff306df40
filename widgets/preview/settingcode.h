// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/preview/itemcode.h"

namespace csis::preview {

/// What a key of the project itself causes among the generated files.
struct SettingCode
{
    const PreviewFile *file = nullptr; ///< null if it affects none
    LineRange lines = {};              ///< empty if the file is not HCL
    bool isOfAccount = false;          ///< it goes into the root module that prepares the account
};

/// `key` is a top-level key such as `internal_ports`, or one such as `config.live_updates`.
SettingCode codeOfSetting(const Comparison &files, const QString &key);

} // namespace csis::preview
