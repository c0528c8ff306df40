// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/snapshotlabel.h"

#include "core/overview/overviewtext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::overview {

QString SnapshotLabel::of(const operations::SnapshotStatus &snapshot)
{
    const QString taken = OverviewText::dateAndTime(snapshot.taken);
    const QString purpose = purposeOf(snapshot);
    return u"%1 (%2)"_s.arg(purpose.isEmpty() ? taken : u"%1, %2"_s.arg(taken, purpose), snapshot.id);
}

// The product names a snapshot csis-STORAGE-PURPOSE, and then its volume or its run. Others keep their name.
QString SnapshotLabel::purposeOf(const operations::SnapshotStatus &snapshot)
{
    static const QRegularExpression own(
        uR"(\Acsis-.+-(manual|move|final|leftover|archive)(?:-(?:vol-|\d)|\z))"_s);
    if (snapshot.isBackup())
        return tr("scheduled backup");
    const QString word = own.match(snapshot.name).captured(1);
    if (word == "manual"_L1)
        return tr("taken manually");
    if (word == "move"_L1)
        return tr("before a move");
    if (word == "archive"_L1)
        return tr("before archiving");
    return word.isEmpty() ? snapshot.name : tr("before a rollback or deletion");
}

} // namespace csis::overview
