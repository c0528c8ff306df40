// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/secrets/references.h"

#include "core/base/text.h"
#include "core/secrets/markers.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::secrets {

QMap<QString, QString> replaceWithReferences(QByteArray &text, const QByteArray &map)
{
    constexpr qsizetype keyDigits = 12;
    QMap<QString, QString> markers;
    const QList<MarkerPlace> places = markersIn(QByteArrayView(text));
    for (const MarkerPlace &place : places | std::views::reverse) {
        const QByteArray marker = text.sliced(place.begin, place.length);
        const QString key = u"value_"_s + sha256Hex(marker).first(keyDigits);
        markers.insert(key, QString::fromLatin1(marker));
        // A dollar sign before the reference would escape it, so each one becomes an interpolation itself.
        qsizetype begin = place.begin;
        while (begin > 0 && text[begin - 1] == '$')
            --begin;
        const QByteArray reference =
            "${\"$\"}"_ba.repeated(place.begin - begin) + "${" + map + "[\"" + key.toLatin1() + "\"]}";
        text.replace(begin, place.begin + place.length - begin, reference);
    }
    return markers;
}

} // namespace csis::secrets
