// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/historytext.h"

#include "core/aws/accountsettings.h"
#include "core/base/csv.h"

#include <array>

using namespace Qt::StringLiterals;

namespace csis::pending {

QString HistoryText::result(RunResult result)
{
    const std::array words{tr("unknown"),         tr("succeeded"), tr("generated"), tr("planned"),
                           tr("applied"),         tr("declined"),  tr("blocked"),   tr("stopped"),
                           tr("did not succeed"), tr("failed")};
    return words.at(std::size_t(result));
}

QString HistoryText::change(const AppliedChange &change)
{
    QString name = change.item.name;
    if (change.item.kind.isEmpty())
        name = tr("shared resources");
    else if (change.item.kind == aws::accountsKind)
        name = tr("the account");
    else if (!change.formerName.isEmpty())
        name = u"%1 → %2"_s.arg(change.formerName, name);
    QString text = RowText::task(change.verb, name);
    if (!change.keys.isEmpty())
        text += u" (%1)"_s.arg(change.keys.join(u", "_s));
    return change.isUnfinished ? tr("%1, not finished").arg(text) : text;
}

QString HistoryText::who(const HistoryEntry &entry)
{
    if (!entry.origin)
        return tr("unknown");
    return entry.origin->isCi ? tr("CI (%1)").arg(entry.origin->who) : entry.origin->who;
}

QStringList HistoryText::columns()
{
    return {tr("When"),   tr("Who"),           tr("Result"),      tr("Root module"), tr("Changes"),
            tr("Commit"), tr("Configuration"), tr("Allow rules"), tr("Run")};
}

QStringList HistoryText::cells(const HistoryEntry &entry)
{
    const QString unknown = tr("unknown");
    const QDateTime time = entry.time();
    const QStringList first{time.isValid() ? time.toUTC().toString(Qt::ISODate) : unknown, who(entry),
                            result(entry.result),
                            entry.origin || !entry.root.isEmpty() ? entry.root : unknown};
    if (!entry.origin)
        return first + QStringList{unknown, unknown, unknown, unknown, entry.run};
    const auto lines = [](const QStringList &texts) {
        return texts.isEmpty() ? tr("none") : texts.join(u'\n');
    };
    QStringList changes;
    for (const AppliedChange &one : entry.changes)
        changes.append(change(one));
    const QStringList configuration =
        entry.origin->overlays + QStringList{entry.origin->lifecycles.join(u", "_s)} + entry.origin->scope;
    return first + QStringList{lines(changes),
                               entry.origin->commit.isEmpty() ? tr("not committed") : entry.origin->commit,
                               configuration.join(u'\n'), lines(entry.allowed), entry.run};
}

QByteArray HistoryText::csv(const QList<HistoryEntry> &entries)
{
    QList<QStringList> rows{columns()};
    for (const HistoryEntry &entry : entries)
        rows.append(cells(entry));
    return csv::write(rows);
}

} // namespace csis::pending
