// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/singlefilerules.h"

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

void relocateImplied(QList<Diagnostic> &problems, const yaml::Node &singleFile)
{
    const yaml::Entry *defaults = singleFile.entry(u"defaults");
    for (Diagnostic &problem : problems) {
        if (problem.where.file != model::impliedFile)
            continue;
        problem.related.append(
            {problem.where,
             QCoreApplication::translate("csis::rules", "implied; `write-defaults` makes it editable")});
        problem.where = {model::singleFile, defaults ? defaults->key.range() : SourceRange()};
        problem.fixes.clear();
    }
}

} // namespace csis::rules
