// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/lineofwork.h"

#include "core/aws/addresses.h"
#include "core/config/impliedvalues.h"
#include "core/config/sourcetree.h"
#include "core/model/singlefile.h"
#include "core/yaml/reader.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {

Declarations declarationsIn(const QMap<QString, QByteArray> &files)
{
    Declarations found;
    for (const auto &[file, bytes] : files.asKeyValueRange()) {
        for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
            if (file != model::singleFile && !(file.startsWith(kind + u'/') && config::isYaml(file)))
                continue;
            const yaml::Node root = yaml::read({file, bytes}).root;
            QList<yaml::Node> entries = root.find(kind).items();
            const qsizetype written = entries.size();
            if (file == model::singleFile && kind == aws::storagesKind)
                entries += config::impliedHomes(root);
            for (qsizetype i = 0; i < entries.size(); ++i) {
                Declaration declaration{file, i < written ? i : -1};
                for (const yaml::Node &name :
                     yaml::asList(entries[i].find(u"moved_from")) + yaml::asList(entries[i].find(u"aliases")))
                    declaration.earlierNames.append(safeName(name.text()));
                if (entries[i].find(u"state").text().toLower() != "destroyed"_L1)
                    found.insert({kind, safeName(entries[i].find(u"name").text())}, declaration);
            }
        }
    }
    return found;
}

} // namespace csis::lifecycle
