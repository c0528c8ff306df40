// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/statelesscheck.h"

#include "core/events/codec.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::desk {

std::optional<StatelessCheck> parseStatelessCheck(const QByteArray &output)
{
    const QJsonObject json = QJsonDocument::fromJson(output).object();
    if (!json["findings"_L1].isArray())
        return std::nullopt;
    return StatelessCheck{events::diagnosticsFrom(json["findings"_L1]),
                          events::diagnosticsFrom(json["undecided"_L1]), json["estate"_L1].toString(),
                          json["records"_L1].toString(), json["needsRecords"_L1].toBool()};
}

} // namespace csis::desk
