// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/keyaccounts.h"
#include "widgets/operations/editsheet.h"

namespace csis::shell {

class Workspace;

/// Gets published keys for a sheet, which owns it. It asks only when the sheet's button is pressed, because a
/// name that is half typed may be someone else's.
class KeyLookup : public QObject
{
    Q_OBJECT

public:
    KeyLookup(EditSheet *sheet, const Workspace *workspace);

    const rules::PublishedKeys &published() const { return m_published; }
    /// Makes the sheet's button get the keys, if some are missing.
    static void offer(EditSheet::Outcome &outcome, const QList<rules::KeyAccount> &accounts,
                      const rules::PublishedKeys &published);

private:
    rules::PublishedKeys m_published;
    int m_answered = 0;
};

} // namespace csis::shell
