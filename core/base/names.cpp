// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/names.h"

#include <QStringList>
#include <QVarLengthArray>

#include <algorithm>
#include <array>
#include <numeric>
#include <string_view>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis {
namespace {

// Stops once the distance is certain to exceed `limit`.
qsizetype editDistance(QStringView a, QStringView b, qsizetype limit)
{
    const qsizetype width = b.size() + 1;
    QVarLengthArray<qsizetype, 96> rows(3 * width);
    QVarLengthArray<QChar, 32> folded(b.begin(), b.end());
    for (QChar &c : folded)
        c = c.toCaseFolded();
    qsizetype *row = rows.data(), *last = row + width, *beforeLast = last + width; // two swapped letters count as one edit
    std::iota(row, last, 0);
    for (qsizetype i = 0; i < a.size(); ++i) {
        row = std::exchange(beforeLast, std::exchange(last, row));
        const QChar letter = a[i].toCaseFolded();
        qsizetype least = row[0] = i + 1;
        for (qsizetype j = 0; j < b.size(); ++j) {
            row[j + 1] = std::min({row[j] + 1, last[j + 1] + 1, last[j] + (letter == folded[j] ? 0 : 1)});
            if (i > 0 && j > 0 && a[i] == b[j - 1] && a[i - 1] == b[j])
                row[j + 1] = std::min(row[j + 1], beforeLast[j - 1] + 1);
            least = std::min(least, row[j + 1]);
        }
        if (least > limit)
            return least;
    }
    return row[b.size()];
}

// True for what neither lower case nor the other names' rules would change.
bool isSafe(QChar c)
{
    const char16_t u = c.unicode();
    return u > u' ' && u < 0x7F && u != u':' && !(u >= u'A' && u <= u'Z');
}

// A character of a safe name as it stands in a label.
char16_t inLabel(QChar c)
{
    constexpr auto turned = [] {
        std::array<bool, u'_'> table{};
        for (const char16_t one : std::u16string_view(u":+ ./\\-@"))
            table[one] = true;
        return table;
    }();
    return c.unicode() < turned.size() && turned[c.unicode()] ? u'_' : c.unicode();
}

} // namespace

QString safeName(QStringView name)
{
    const QStringView trimmed = name.trimmed();
    // Nearly every name is written as it is called.
    if (std::ranges::all_of(trimmed, isSafe))
        return trimmed.toString();
    QString safe = trimmed.toString().toLower();
    safe.replace(u' ', u'_').replace(u':', u'_');
    return safe;
}

QString superSafeName(QStringView name)
{
    QString safe = safeName(name);
    QChar *const begin = safe.data();
    std::ranges::transform(begin, begin + safe.size(), begin, inLabel);
    return safe;
}

size_t hclLabelHash(QStringView name)
{
    if (!std::ranges::all_of(name, isSafe))
        return qHash(hclLabel(name));
    QVarLengthArray<QChar, 64> label(name.size());
    std::ranges::transform(name, label.begin(), inLabel);
    return qHash(QStringView(label.data(), label.size()));
}

bool isReservedWord(QStringView word)
{
    const QStringView trimmed = word.trimmed();
    const auto is = [&](QLatin1StringView reserved) { // of the same length
        for (qsizetype i = 0; i < trimmed.size(); ++i) {
            const char16_t c = trimmed[i].unicode();
            if (c >= 0x80 || (c | 0x20) != char16_t(reserved[i].toLatin1()))
                return false;
        }
        return true;
    };
    switch (trimmed.size()) {
    case 0: return true;
    case 4: return is("self"_L1) || is("none"_L1) || is("null"_L1);
    case 5: return is("empty"_L1);
    case 7: return is("default"_L1);
    default: return false;
    }
}

QString runId(Clock::Instant start)
{
    using namespace std::chrono;
    const sys_time<microseconds> local{start.sinceEpoch + start.zoneOffset};
    const auto day = floor<days>(local);
    const year_month_day date{day};
    const hh_mm_ss time{local - day};
    constexpr QChar zero = u'0';
    return u"%1_%2_%3t%4_%5_%6_%7"_s.arg(int(date.year()), 4, 10, zero)
        .arg(unsigned(date.month()), 2, 10, zero)
        .arg(unsigned(date.day()), 2, 10, zero)
        .arg(time.hours().count(), 2, 10, zero)
        .arg(time.minutes().count(), 2, 10, zero)
        .arg(time.seconds().count(), 2, 10, zero)
        .arg(time.subseconds().count(), 6, 10, zero);
}

QStringList didYouMean(QStringView word, const QStringList &names, qsizetype most)
{
    std::vector<std::pair<qsizetype, QString>> near;
    const qsizetype limit = std::max<qsizetype>(1, word.size() / 3);
    for (const QString &name : names) {
        if (std::abs(name.size() - word.size()) > limit)
            continue;
        if (const qsizetype distance = editDistance(word, name, limit); distance <= limit)
            near.emplace_back(distance, name);
    }
    std::ranges::stable_sort(near, {}, &std::pair<qsizetype, QString>::first);
    QStringList best;
    for (qsizetype i = 0; i < std::min<qsizetype>(most, qsizetype(near.size())); ++i)
        best.append(near[i].second);
    return best;
}

} // namespace csis
