// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/settingchange.h"

using namespace Qt::StringLiterals;

namespace csis {

SettingChange listChange(const QString &key, QStringList before, QStringList after)
{
    constexpr qsizetype mostCommon = 4;
    before.sort();
    after.sort();
    after.removeDuplicates();
    before.removeDuplicates();
    QStringList common;
    std::ranges::set_intersection(before, after, std::back_inserter(common));
    if (common.size() > mostCommon) {
        for (QStringList *list : {&before, &after}) {
            list->removeIf([&](const QString &entry) { return std::ranges::binary_search(common, entry); });
            list->append(u"…"_s);
        }
    }
    return {key, listValue(before), listValue(after)};
}

} // namespace csis
