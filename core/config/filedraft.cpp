// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/filedraft.h"

#include "core/base/linediff.h"
#include "core/yaml/textmap.h"

namespace csis::config {
namespace {

QList<QByteArrayView> linesWithEnds(QByteArrayView bytes)
{
    QList<QByteArrayView> lines;
    for (qsizetype at = 0; at < bytes.size();) {
        const qsizetype end = bytes.indexOf('\n', at);
        const qsizetype next = end < 0 ? bytes.size() : end + 1;
        lines.append(bytes.sliced(at, next - at));
        at = next;
    }
    return lines;
}

} // namespace

Result<void> FileDraft::take(const Result<QList<TextEdit>> &edits)
{
    return edits.transform([this](const QList<TextEdit> &list) { source.bytes = yaml::apply(source, list); });
}

FileEdit FileDraft::edit() const
{
    const QList<QByteArrayView> was = linesWithEnds(before);
    const QList<QByteArrayView> now = linesWithEnds(source.bytes);
    const yaml::TextMap map(before);
    const auto offset = [](const QList<QByteArrayView> &lines, QByteArrayView all, int line) {
        return line < lines.size() ? lines.at(line).data() - all.data() : all.size();
    };
    FileEdit made{source.file, {}};
    for (const Hunk &hunk : diffLines(was, now)) {
        const qsizetype from = offset(now, source.bytes, hunk.newBegin);
        const QByteArray text = source.bytes.sliced(from, offset(now, source.bytes, hunk.newEnd) - from);
        made.edits.append({map.range(offset(was, before, hunk.oldBegin), offset(was, before, hunk.oldEnd)),
                           QString::fromUtf8(text)});
    }
    return made;
}

} // namespace csis::config
