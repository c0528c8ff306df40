// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/keylookup.h"

#include "widgets/workspace/workspace.h"

namespace csis::shell {

KeyLookup::KeyLookup(EditSheet *sheet, const Workspace *workspace) : QObject(sheet)
{
    connect(sheet, &EditSheet::keysRequested, this,
            [this, sheet, workspace](const QList<rules::KeyAccount> &accounts) {
                const QList<rules::KeyAccount> missing = rules::accountsWithoutKeys(accounts, m_published);
                const int total = int(missing.size());
                m_answered = 0;
                sheet->showProgress(0, total);
                workspace->fetchKeys(
                    this, missing,
                    [this, sheet, total](const rules::KeyAccount &account, const Result<QStringList> &keys) {
                        m_published.insert(account, keys);
                        sheet->showProgress(++m_answered, total);
                    });
            });
}

void KeyLookup::offer(EditSheet::Outcome &outcome, const QList<rules::KeyAccount> &accounts,
                      const rules::PublishedKeys &published)
{
    outcome.missingKeys = rules::accountsWithoutKeys(accounts, published);
    if (outcome.missingKeys.isEmpty())
        return;
    outcome.apply = tr("Get the keys");
    outcome.notes.append(
        tr("Studio gets the published keys once, and shows their fingerprints before it adds anyone."));
}

} // namespace csis::shell
