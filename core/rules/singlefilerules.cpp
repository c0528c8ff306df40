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
        {u"project.outdated-defaults"_s, Severity::Error},
        {u"project.two-layouts"_s, Severity::Error},
        {u"runtime.default-subnet"_s, Severity::Error},
    };
}

void relocateImplied(QList<Diagnostic> &problems, const yaml::Node &singleFile, const yaml::Node &implied)
{
    // The settings that turn an implied value into a problem.
    static const QHash<QString, QString> causes{{u"config.member-tags"_s, u"csis_config_tag"_s},
                                                {u"image.bake"_s, u"bake_images"_s}};
    const yaml::Entry *defaults = singleFile.entry(u"defaults");
    for (Diagnostic &problem : problems) {
        if (problem.where.file != model::impliedFile)
            continue;
        problem.fixes.clear();
        const yaml::Path whole =
            yaml::pathAt(implied, problem.where.range.begin.line, problem.where.range.begin.column);
        const yaml::Entry *cause = whole.value(0).key == "runtime_builders"_L1
                                       ? singleFile.entry(model::singleFileKeyFor(whole.last().key))
                                       : singleFile.find(u"config").entry(causes.value(problem.id));
        if (cause) {
            problem.where = {model::singleFile, cause->key.range()};
            continue;
        }
        // A key that a written entry implies can be set in that entry.
        const yaml::Path path = whole.mid(0, 2);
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
