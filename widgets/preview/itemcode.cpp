// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/itemcode.h"

#include "core/aws/addresses.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::preview {
namespace {

QByteArray moduleHeader(const model::ItemRef &item)
{
    return "module \"" + aws::moduleAddress(item).section(u'.', 1).toUtf8() + "\" {";
}

bool comesFrom(const terraform::PlacedSpan &span, const model::ItemRef &item, const QString &key)
{
    return span.item == item && (key.isEmpty() || span.key == key || span.key.startsWith(key + u'.') ||
                                 key.startsWith(span.key + u'.'));
}

// The first run of lines that have one of the words.
LineRange linesWith(const QStringList &lines, const LineRange &within, const QStringList &words)
{
    static const QRegularExpression between(uR"([^\w.+/-]+)"_s);
    LineRange found;
    for (int line = within.first; line <= within.last; ++line) {
        if (std::ranges::any_of(lines.value(line).split(between, Qt::SkipEmptyParts),
                                [&](const QString &word) { return words.contains(word); }))
            found = {found.isEmpty() ? line : found.first, line};
        else if (!found.isEmpty())
            break;
    }
    return found;
}

} // namespace

const PreviewFile *fileOfItem(const Comparison &files, const model::Item &item, const QString &key,
                              const QString &shown)
{
    const auto find = [&](const auto &matches) -> const PreviewFile * {
        const auto fits = [&](const PreviewFile &file) {
            return (file.path.endsWith(".tf"_L1) || file.path.endsWith(".hcl"_L1)) && matches(file);
        };
        if (const PreviewFile *current = files.file(shown); current && fits(*current))
            return current;
        const auto found = std::ranges::find_if(files.files, fits);
        return found == files.files.end() ? nullptr : &*found;
    };
    const model::ItemRef ref = item.ref();
    if (item.kind == aws::instancesKind || item.kind == aws::storagesKind)
        return find(
            [header = moduleHeader(ref)](const PreviewFile &file) { return file.bytes.contains(header); });
    // A user can decide a line by being left out of it.
    const QByteArray name = item.kind == "users"_L1 ? item.name.toUtf8() : QByteArray();
    for (const QString &wanted : {key, QString()}) {
        if (const PreviewFile *found = find([&](const PreviewFile &file) {
                return std::ranges::any_of(
                           file.provenance,
                           [&](const terraform::PlacedSpan &span) { return comesFrom(span, ref, wanted); }) &&
                       file.bytes.contains(name);
            }))
            return found;
    }
    return nullptr;
}

LineRange moduleCallIn(const PreviewFile &file, const model::ItemRef &item)
{
    const qsizetype at = item.kind == aws::instancesKind || item.kind == aws::storagesKind
                             ? file.bytes.indexOf(moduleHeader(item))
                             : -1;
    const int line = at < 0 ? -1 : int(QByteArrayView(file.bytes).first(at).count('\n'));
    return {line, line};
}

LineRange linesOfKey(const PreviewFile &file, const model::ItemRef &item, const QString &key,
                     const QStringList &words)
{
    const QStringList lines = QString::fromUtf8(file.bytes).split(u'\n');
    LineRange best;
    std::tuple<bool, bool, int> bestRank;
    for (const terraform::PlacedSpan span : file.provenance) {
        if (!comesFrom(span, item, key))
            continue;
        const LineRange whole{span.first, span.last};
        const LineRange named = linesWith(lines, whole, words);
        const std::tuple rank(lines.value(span.last).startsWith(u'#'), named.isEmpty(),
                              span.last - span.first);
        if (best.isEmpty() || rank < bestRank) {
            best = named.isEmpty() ? whole : named;
            bestRank = rank;
        }
    }
    return best;
}

} // namespace csis::preview
