// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/rowresult.h"

#include "core/people/userlist.h"

#include <array>

using namespace Qt::StringLiterals;

namespace csis::people {

QString RowResult::sentence() const
{
    return aboutRow(row, name, remarks.join(u' '));
}

QString RowResult::details() const
{
    QStringList parts = remarks;
    if (isAdmin && changesUser())
        parts.prepend(tr("Administrator."));
    if (!keys.isEmpty())
        parts.append(keys.join(u", "_s));
    return parts.join(u' ');
}

QString RowResult::label(Status status)
{
    const std::array labels{tr("new"),     tr("updated"), tr("already there"),   tr("duplicate"),
                            tr("skipped"), tr("bad"),     tr("not on the list"), tr("to be removed")};
    return labels.at(std::size_t(status));
}

QString RowResult::word(Status status)
{
    constexpr std::array words{"new"_L1,     "updated"_L1, "existing"_L1, "duplicate"_L1,
                               "skipped"_L1, "bad"_L1,     "absent"_L1,   "removed"_L1};
    return words.at(std::size_t(status));
}

// A cell that is no name could be anything, such as a part of a private key.
QString aboutRow(int row, const QString &name, const QString &sentence)
{
    if (row == 0)
        return sentence;
    return isLoginName(name) ? RowResult::tr("Row %1 (%2): %3").arg(QString::number(row), name, sentence)
                             : RowResult::tr("Row %1: %2").arg(QString::number(row), sentence);
}

} // namespace csis::people
