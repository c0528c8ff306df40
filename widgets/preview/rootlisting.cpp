// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/rootlisting.h"

#include "core/terraform/gated.h"
#include "widgets/preview/previewmodel.h"

using namespace Qt::StringLiterals;

namespace csis::preview {
namespace {

constexpr int mostOpenLines = 400;

QString headingOf(const QString &path)
{
    return u"# ━━━ "_s + shortFileName(path);
}

QByteArray withHeading(const QString &heading, const QByteArray &bytes)
{
    return heading.toUtf8() + '\n' + bytes + (bytes.isEmpty() || bytes.endsWith('\n') ? "" : "\n");
}

} // namespace

std::pair<model::ItemRef, QString> RootListing::sourceOf(int line) const
{
    std::pair<model::ItemRef, QString> innermost;
    const auto next = std::ranges::upper_bound(parts, line, {}, &Part::firstLine);
    if (next == parts.begin())
        return innermost;
    const Part &part = *std::prev(next);
    for (const terraform::PlacedSpan span : part.file.provenance) {
        if (LineRange{span.first, span.last}.contains(line - part.firstLine))
            innermost = {span.item, span.key};
    }
    return innermost;
}

RootListing rootListing(const QString &folder, const QList<lifecycle::EmittedFile> &files,
                        const std::optional<QMap<QString, QByteArray>> &earlier)
{
    RootListing made{.listing = {.path = folder + u".tf"_s}, .parts = {}};
    QMap<QString, QByteArray> removed = earlier.value_or(QMap<QString, QByteArray>());
    const auto nameOf = [&](const lifecycle::EmittedFile &file) { return file.path.mid(folder.size() + 1); };
    // The gate's file describes one run, so it is no change of the root module.
    const auto isChanged = [&](const lifecycle::EmittedFile &file) {
        return earlier && nameOf(file) != terraform::guardsFile() &&
               earlier->value(nameOf(file)) != file.bytes;
    };
    for (const lifecycle::EmittedFile &file : files)
        removed.remove(nameOf(file));
    made.changedFiles = int(std::ranges::count_if(files, isChanged) + removed.size());
    int line = 0;
    for (const lifecycle::EmittedFile &file : files) {
        const QString name = nameOf(file);
        const QString heading = headingOf(file.path);
        const QByteArray text = withHeading(heading, file.bytes);
        const int lines = int(text.count('\n')) - 1; // without the heading
        if (!isChanged(file))
            made.listing.applied += text;
        else if (earlier && earlier->contains(name))
            made.listing.applied += withHeading(heading, earlier->value(name));
        if (made.changedFiles > 0 ? isChanged(file) : name.endsWith(".tf"_L1) && line < mostOpenLines) {
            for (Fold fold :
                 boilerplateIn({.path = file.path, .bytes = file.bytes, .provenance = file.provenance})) {
                fold.id.prepend(name);
                fold.lines = {fold.lines.first + line + 1, fold.lines.last + line + 1};
                made.listing.folds.append(fold);
            }
        } else {
            const QString summary = PreviewModel::tr("… %n line(s)", nullptr, lines);
            made.listing.folds.append({name, {line, line + lines}, heading + u"  "_s, summary});
        }
        made.listing.text += text;
        made.parts.append({file, line + 1});
        line += lines + 1;
    }
    for (const auto &[name, bytes] : removed.asKeyValueRange())
        made.listing.applied += withHeading(headingOf(folder + u'/' + name), bytes);
    if (made.changedFiles == 0)
        made.listing.applied.clear();
    return made;
}

} // namespace csis::preview
