// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/nextpage.h"

#include "core/live/awselement.h"

#include <QJsonDocument>
#include <QJsonValue>

using namespace Qt::StringLiterals;

namespace csis::live {

// Most responses have no token, and are not parsed a second time.
QString nextPageToken(const QByteArray &body)
{
    if (QByteArrayView(body).trimmed().startsWith('{')) {
        if (!body.contains("\"NextToken\"") && !body.contains("\"NextMarker\""))
            return {};
        const QJsonDocument page = QJsonDocument::fromJson(body);
        return page["NextToken"_L1].toString(page["NextMarker"_L1].toString());
    }
    if (!body.contains("<nextToken>") && !body.contains("<Marker>"))
        return {};
    const Element page = parse(body, {}).value_or(Element());
    for (const Element &result : page.children) {
        if (result["IsTruncated"_L1].text == "true"_L1)
            return result["Marker"_L1].text;
    }
    return page["nextToken"_L1].text;
}

} // namespace csis::live
