// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QCoreApplication>

namespace csis::stateless {

/// The remedies of a stateless run. The CLI's messages name them, and the folder window shows a button.
class FolderRemedies
{
    Q_DECLARE_TR_FUNCTIONS(csis::stateless::FolderRemedies)

public:
    static Remedy upgradeProviders()
    {
        return Remedy::runAgain(tr("Upgrade the providers"), {QStringLiteral("--upgrade-providers")});
    }
    static Remedy acceptOutdatedRecords()
    {
        return Remedy::runAgain(tr("Use the outdated records"),
                                {QStringLiteral("--accept-outdated-records")});
    }
    static Remedy preferState()
    {
        return Remedy::runAgain(tr("Keep the state's values"), {QStringLiteral("--prefer=state")});
    }
    static Remedy preferRecords()
    {
        return Remedy::runAgain(tr("Keep the record store's values"), {QStringLiteral("--prefer=records")});
    }
};

} // namespace csis::stateless
