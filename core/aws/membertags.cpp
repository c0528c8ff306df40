// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/membertags.h"

#include <set>

using namespace Qt::StringLiterals;

namespace csis::aws {

QString memberTagKey(int uid)
{
    return memberTagPrefix + QString::number(uid % memberTagCount);
}

QString memberTagPattern(int uid)
{
    return u"*:%1:*"_s.arg(uid);
}

model::Tags memberTagsOf(const AccountList &accounts)
{
    std::set<int> uids;
    for (const Login &login : accounts.logins) {
        if (const int uid = login.uid.toInt(); uid > 0)
            uids.insert(uid);
    }
    model::Tags tags;
    for (const int uid : uids) {
        const QString key = memberTagKey(uid);
        tags.insert(key, tags.value(key, u":"_s) + QString::number(uid) + u':');
    }
    return tags;
}

} // namespace csis::aws
