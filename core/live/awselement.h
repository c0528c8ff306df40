// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsxml.h"

#include <vector>

namespace csis::live {

/// One element of an answer: its text, and what is in it by name.
struct Element {
    QString name;
    QString text;
    std::vector<Element> children;

    /// The first child of a name; one without a name when there is none.
    const Element &operator[](QLatin1StringView child) const;
    bool isMissing() const { return name.isEmpty(); }
    /// `<tagSet>` as a map; of `<item><key/><value/></item>`.
    QMap<QString, QString> tags() const;
};

/// The outermost element, which must be called `root` unless that is empty. Errors: "aws.answer".
Result<Element> parse(const QByteArray &xml, QLatin1StringView root);

/// What is wrong when a list or an entry's id is not there.
std::unexpected<Error> noList(QLatin1StringView set);
std::unexpected<Error> noId(QLatin1StringView id);

/// One page of a list. Errors: "aws.answer".
template<class T> Result<Page<T>> readPage(const QByteArray &xml, QLatin1StringView root, QLatin1StringView set, QLatin1StringView id,
                                           T (*make)(const Element &))
{
    const Result<Element> answer = parse(xml, root);
    if (!answer)
        return std::unexpected(answer.error());
    const Element &list = (*answer)[set];
    // A list that is not there is not an empty one.
    if (list.isMissing())
        return noList(set);
    Page<T> page;
    for (const Element &item : list.children) {
        if (item.name != QLatin1StringView("item") || item[id].text.isEmpty())
            return noId(id);
        page.items.append(make(item));
    }
    return page;
}

} // namespace csis::live
