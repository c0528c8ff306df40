// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/address.h"

#include <QCryptographicHash>
#include <QList>

#include <algorithm>

namespace csis::statestore {
namespace {

constexpr qsizetype mostNames = 12;
constexpr qsizetype longestName = 128;

bool isName(QByteArrayView text, bool upperCase)
{
    const auto fits = [upperCase](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '.' || letter == '_' || letter == '-'
            || (upperCase && letter >= 'A' && letter <= 'Z');
    };
    return !text.isEmpty() && text.size() <= longestName && text != "." && text != ".." && std::ranges::all_of(text, fits);
}

QByteArray hexDigest(const QByteArray &text)
{
    return QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
}

} // namespace

std::optional<StatePath> readPath(QByteArrayView text, bool upperCase)
{
    const qsizetype cut = text.indexOf('/');
    if (cut < 0 || text.count('/') >= mostNames)
        return std::nullopt;
    const QByteArrayList names = text.toByteArray().split('/');
    if (!std::ranges::all_of(names, [upperCase](const QByteArray &name) { return isName(name, upperCase); }))
        return std::nullopt;
    if (names.size() > 2 && (names.back() == "lock" || names.back() == "unlock"))
        return std::nullopt;
    return StatePath{text.first(cut).toByteArray(), text.sliced(cut + 1).toByteArray()};
}

QByteArray stateId(const StatePath &path, QByteArrayView secret)
{
    return hexDigest(secret.toByteArray() + ':' + hexDigest(path.isNested() ? path.text() : path.project + '-' + path.name));
}

} // namespace csis::statestore
