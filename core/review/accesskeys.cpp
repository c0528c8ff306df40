// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/review/accesskeys.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::review {

bool triesToEndAccess(const model::User &user, const yaml::Entry &entry)
{
    static const QRegularExpression ends(
        u"disab|inactiv|deactiv|expir|(^|[-_b])lock|suspend|revo[kc]|remov|delet|banned|den(y|ied)|left|leav|until|offboard|terminat|retired|departed|archived|no_?login|(^|_)ends?($|_)|last_day"_s);
    static const QRegularExpression grants(
        u"enab|activ|access|login|allow|ssh|present|ensure|^stat(e|us)$|shell"_s);
    static const QRegularExpression refusal(u"^(false|no|off|0|none|absent|gone|former)$|/false$"_s);
    const bool isIgnoredShell = entry.key.text() == "shell"_L1 && user.shell.isEmpty();
    if (!user.isEnabled || (model::userKind().field(entry.key.text()) && !isIgnoredShell))
        return false;
    const QString key = entry.key.text().toLower();
    const QString value = entry.value.text().toLower();
    const bool saysNo = value.contains(refusal);
    if (key.contains(ends))
        return !saysNo && value != "never"_L1 && !entry.value.isNull();
    return (key.contains(grants) || model::userKind().keysLike(key).contains("is_enabled"_L1)) &&
           (saysNo || (!value.contains(u' ') && value.contains(ends)));
}

} // namespace csis::review
