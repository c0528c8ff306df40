// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/projecttag.h"

#include <algorithm>

namespace csis::aws {

QString projectTagValue(const QString &id)
{
    constexpr qsizetype longest = 63;
    QString tag = id.toLower().left(longest);
    std::ranges::replace_if(
        tag, [](QChar c) { return (c < u'a' || c > u'z') && (c < u'0' || c > u'9') && c != u'_'; },
        QChar(u'-'));
    return tag;
}

bool isProjectId(const model::GlobalSettings &settings, const QString &id)
{
    const auto matches = [&](const QString &own) { return id == own || id == projectTagValue(own); };
    return !id.isEmpty() && (matches(settings.id) || std::ranges::any_of(settings.formerIds, matches));
}

} // namespace csis::aws
