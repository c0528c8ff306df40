// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/recordtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

using yaml::Record;

void span(QList<terraform::ProvenanceSpan> &spans, int first, int last, const terraform::SourceList &sources)
{
    for (const terraform::Source &source : sources)
        spans.append({first, last, source.item, source.key});
}

} // namespace

Fragment entryFragment(const QString &name, const terraform::SourceList &nameSources,
                       const QList<RecordField> &fields)
{
    Record::Map values;
    std::map<QString, const RecordField *> byName;
    for (const RecordField &field : fields) {
        values[field.name] = field.value;
        byName[field.name] = &field;
    }
    // The entry is written below a key, which is then cut off, so that it is indented and wrapped as in its file.
    const QByteArray whole = yaml::writeRecord(Record::Map{{u"k"_s, Record::Map{{name, std::move(values)}}}});
    Fragment fragment;
    fragment.bytes = whole.sliced(whole.indexOf('\n') + 1);
    const QByteArrayList lines = fragment.bytes.chopped(1).split('\n');
    fragment.lines = int(lines.size());
    span(fragment.spans, 0, fragment.lines - 1, nameSources);
    // A field starts at the fifth column. Only the items of its list start there too.
    const auto continuesField = [&](int line) { return lines[line].size() < 5 || lines[line][4] == ' ' || lines[line][4] == '-'; };
    int line = 1;
    for (const auto &[key, field] : byName) {
        const int first = line++;
        while (line < fragment.lines && continuesField(line))
            ++line;
        span(fragment.spans, first, line - 1, field->sources);
    }
    return fragment;
}

void RecordText::field(const QString &key, const Record &value, const terraform::SourceList &sources)
{
    Fragment fragment;
    fragment.bytes = yaml::writeRecord(Record(Record::Map{{key, value}}));
    fragment.lines = int(fragment.bytes.count('\n'));
    span(fragment.spans, 0, fragment.lines - 1, sources);
    append(fragment);
}

void RecordText::section(const QString &key, const QList<std::pair<QString, Fragment>> &entries, const terraform::SourceList &sources)
{
    if (entries.isEmpty()) {
        field(key, Record(Record::Map{}), sources);
        return;
    }
    std::vector<const std::pair<QString, Fragment> *> sorted;
    sorted.reserve(size_t(entries.size()));
    qsizetype bytes = m_bytes.size();
    for (const auto &entry : entries) {
        sorted.push_back(&entry);
        bytes += entry.second.bytes.size();
    }
    std::ranges::sort(sorted, {}, [](const auto *entry) -> const QString & { return entry->first; });
    Fragment head{key.toUtf8() + ":\n", 1, {}};
    span(head.spans, 0, 0, sources);
    m_bytes.reserve(bytes + head.bytes.size());
    m_provenance.reserve(entries.size() + 8);
    append(head);
    for (const auto *entry : sorted)
        append(entry->second);
}

void RecordText::append(const Fragment &fragment)
{
    m_bytes.append(fragment.bytes);
    m_provenance.add(m_lines, fragment.spans);
    m_lines += fragment.lines;
}

terraform::EmittedFile RecordText::file(const QString &path) const
{
    return {path, m_bytes, 0644, m_provenance};
}

} // namespace csis::lifecycle
