// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/shorthandedit.h"

#include "core/schema/shorthand.h"

namespace csis::schema {

Result<QList<TextEdit>> editLongForm(const yaml::Source &source, const yaml::Node &root, const Kind &kind,
                                     qsizetype depth, const yaml::Path &collection, const MakeEdits &edit)
{
    yaml::Path path = collection;
    while (path.size() > depth && yaml::at(root, path).isMissing())
        path.removeLast();
    const yaml::Node written = yaml::at(root, path);
    if (!written.isScalar())
        return edit(source, root);
    const yaml::Node expansion =
        yaml::at(longForm(kind, yaml::at(root, path.first(depth))), path.sliced(depth));
    if (!expansion.isMapping() && !expansion.isSequence())
        return edit(source, root);

    const Result<QList<TextEdit>> replaced = yaml::replaceWithCollection(source, root, path, expansion);
    if (!replaced)
        return replaced;
    const yaml::Source expanded{source.file, yaml::apply(source, *replaced)};
    return edit(expanded, yaml::read(expanded).root).transform([&](const QList<TextEdit> &edits) {
        // The long form is in brackets, so the edits changed nothing around it.
        const SourceRange &range = written.range();
        const QByteArray text = yaml::apply(expanded, edits)
                                    .sliced(range.begin.offset)
                                    .chopped(source.bytes.size() - range.end.offset);
        return QList<TextEdit>{{range, QString::fromUtf8(text)}};
    });
}

} // namespace csis::schema
