// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/defaultsupgrade.h"

#include "core/config/projectedit.h"
#include "core/model/instances.h"
#include "core/model/singlefile.h"
#include "core/schema/shorthandedit.h"
#include "core/yaml/derived.h"

using namespace Qt::StringLiterals;

namespace csis::config {

Result<QByteArray> upgradeDefaults(const QByteArray &written)
{
    const Place top{model::singleFile};
    ProjectEdit edit(yaml::Source{top.file, written});
    edit.set(top / u"defaults", u"2"_s, yaml::Writing::Plain);
    for (qsizetype i = 0; i < edit.at(top / u"users").items().size(); ++i)
        edit.set(top / u"users" / i / u"admin", u"true"_s, yaml::Writing::Plain);
    for (qsizetype i = 0; i < edit.at(top / u"instances").items().size(); ++i) {
        const Place entry = top / u"instances" / i;
        const yaml::Node instance = edit.at(entry);
        if (!instance.entry(u"internet"))
            edit.setYaml(entry / u"internet", u"false"_s);
        if (!instance.entry(u"home"))
            edit.setYaml(entry / u"home", u"none"_s);
        const QList<yaml::Node> mounts = yaml::asList(instance.find(u"storages"));
        for (qsizetype j = 0; !instance.entry(u"mount_root") && j < mounts.size(); ++j) {
            if (!mounts[j].find(u"mount_point").isScalar())
                edit.set(entry / u"storages" / j / u"mount_point", model::StorageMapping().mountPoint);
        }
    }
    return edit.contents(top.file);
}

} // namespace csis::config
