// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/singlefilerules.h"

#include "core/model/singlefile.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::rules {

QList<Rule> singleFileRules()
{
    // clang-format off
    return {
        {u"project.implied"_s, u"A single file declares what it already implies"_s, Severity::Error, nullptr,
         u"The builders, the state backend, the group and the image of a project in `csis.yaml` are implied."_s,
         u"Run `cs-image-system write-defaults`, and edit the files that it creates."_s},
        {u"project.two-layouts"_s, u"The project has both a single file and directories"_s, Severity::Error, nullptr,
         u"With both, it is unclear which resources are declared. A merge or an interrupted `write-defaults` can leave both."_s,
         u"Remove `csis.yaml` if the directories are complete. Otherwise remove the directories, and run `write-defaults` again."_s},
        {u"runtime.default-subnet"_s, u"`subnet_id: default` has no zone"_s, Severity::Error, nullptr,
         u"`default` selects the default VPC's subnet in one zone. Only the runtime's default subnet can use it."_s,
         u"Add `availability_zone`, or specify the subnet's ID. Another VPC always needs the ID."_s,
         u"subnets: [{subnet_id: default, is_default: true}]"_s,
         u"subnets: [{subnet_id: default, availability_zone: us-east-1a, is_default: true}]"_s},
    };
    // clang-format on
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
