// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/numerickeys.h"

#include <algorithm>
#include <QRegularExpression>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

/// An index or a numeric key in an address.
struct NumberInAddress
{
    qsizetype start = 0; ///< of its bracket
    qsizetype length = 0;
    QString digits;
    QString name; ///< as numericKeysOf() gives it
    bool isKey = false;
};

// From last to first, so that replacing one does not shift the next. No key of a tag contains a bracket.
QList<NumberInAddress> numbersIn(const QString &address)
{
    static const QRegularExpression number(uR"(\[("?)(0|[1-9][0-9]*)\1\])"_s);
    static const QRegularExpression anyKey(uR"(\[[^\]]*\])"_s);
    QList<NumberInAddress> numbers;
    for (const QRegularExpressionMatch &match : number.globalMatch(address)) {
        numbers.prepend({match.capturedStart(), match.capturedLength(), match.captured(2),
                         address.first(match.capturedStart()).remove(anyKey) + keyText(match.captured(2)),
                         match.capturedLength(1) > 0});
    }
    return numbers;
}

// A moved block that keeps the numbers also keeps their kinds, so those of `declared` apply to the old
// address.
QSet<QString> earlierNumericKeys(const PlannedInstance &moved, const QString &declared)
{
    const QList<NumberInAddress> before = numbersIn(moved.previousAddress);
    const QList<NumberInAddress> planned = numbersIn(moved.address.text());
    const QList<NumberInAddress> now = numbersIn(declared);
    QSet<QString> keys;
    for (const auto &[place, to, actual] : std::views::zip(std::views::iota(0), planned, now)) {
        // It is the same number if it has the same declaration, or else the same place from the end.
        const auto named = std::ranges::find(before, to.name, &NumberInAddress::name);
        const NumberInAddress from = named != before.end() ? *named : before.value(place);
        if (actual.isKey && from.digits == to.digits && from.isKey == to.isKey)
            keys.insert(from.name);
    }
    return keys;
}

} // namespace

QString asTagged(QString address)
{
    if (!address.contains(u'"'))
        return address;
    for (const NumberInAddress &number : numbersIn(address)) {
        bool fitsAnIndex = false;
        const qint64 index = number.digits.toLongLong(&fitsAnIndex);
        if (fitsAnIndex)
            address.replace(number.start, number.length, keyText(index));
    }
    return address;
}

QSet<QString> numericKeysOf(const QString &address)
{
    QSet<QString> keys;
    for (const NumberInAddress &number : numbersIn(address)) {
        if (number.isKey)
            keys.insert(number.name);
    }
    return keys;
}

Address withNumericKeys(const Address &tagged, const QSet<QString> &keys)
{
    if (keys.isEmpty())
        return tagged;
    QString text = tagged.text();
    for (const NumberInAddress &number : numbersIn(text)) {
        if (keys.contains(number.name))
            text.replace(number.start, number.length, keyText(number.digits));
    }
    return parseAddress(text).value_or(tagged);
}

QMap<QString, Address> movedNumericKeys(const PlanView &view, const QList<Address> &declared)
{
    QHash<QString, QString> byTag;
    for (const Address &address : declared)
        byTag.insert(asTagged(address.text()), address.text());
    QMap<QString, Address> earlier;
    for (const PlannedInstance &instance : view.instances) {
        const std::optional<Address> from = parseAddress(instance.previousAddress);
        if (!from)
            continue;
        const QString to = byTag.value(asTagged(instance.address.text()));
        if (const QSet<QString> keys = earlierNumericKeys(instance, to); !keys.isEmpty())
            earlier.insert(to, withNumericKeys(*from, keys));
    }
    return earlier;
}

} // namespace csis::stateless
