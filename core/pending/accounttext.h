// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/settingchange.h"

#include <QCoreApplication>

namespace csis::pending {

/// The words for the changes of an account.
class AccountText
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::AccountText)

public:
    /// As in "AWS account", for the name of its item.
    static QString title(const QString &name);

    /// One change under its YAML key, with its consequence.
    static QString change(const SettingChange &change);
};

} // namespace csis::pending
