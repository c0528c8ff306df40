// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/singlefilerules.h"

#include "core/base/names.h"
#include "core/config/projectedit.h"
#include "core/model/singlefile.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::rules {

QList<Rule> singleFileRules()
{
    return {
        {u"project.implied"_s, Severity::Error},
        {u"project.two-layouts"_s, Severity::Error},
        {u"runtime.default-subnet"_s, Severity::Error},
    };
}

void relocateImplied(QList<Diagnostic> &problems, const yaml::Node &singleFile, const yaml::Node &implied)
{
    const yaml::Entry *defaults = singleFile.entry(u"defaults");
    for (Diagnostic &problem : problems) {
        if (problem.where.file != model::impliedFile)
            continue;
        problem.fixes.clear();
        // A key that a written entry implies can be set in that entry.
        const yaml::Path path =
            yaml::pathAt(implied, problem.where.range.begin.line, problem.where.range.begin.column).mid(0, 2);
        if (const yaml::Path written = config::entryPath(
                singleFile, {path.value(0).key, safeName(yaml::at(implied, path).find(u"name").text())});
            !written.isEmpty()) {
            problem.where = {model::singleFile, yaml::at(singleFile, written).find(u"name").range()};
            continue;
        }
        problem.related.append(
            {problem.where,
             QCoreApplication::translate("csis::rules", "implied; `write-defaults` makes it editable")});
        problem.where = {model::singleFile, defaults ? defaults->key.range() : SourceRange()};
    }
}

} // namespace csis::rules
