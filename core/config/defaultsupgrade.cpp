// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/defaultsupgrade.h"

#include "core/base/names.h"
#include "core/config/projectedit.h"
#include "core/model/instances.h"
#include "core/model/singlefile.h"
#include "core/yaml/derived.h"

using namespace Qt::StringLiterals;

namespace csis::config {

bool hasOutdatedDefaults(const yaml::Node &written)
{
    return written.find(u"defaults").text().toInt() == 1;
}

Result<QByteArray> upgradeDefaults(const QByteArray &written)
{
    const Place top{model::singleFile};
    ProjectEdit edit(yaml::Source{top.file, written});
    if (!hasOutdatedDefaults(edit.at(top)))
        return written;
    const auto writeOut = [&](const Place &key, const QString &value) {
        if (edit.at(key).isMissing())
            edit.setYaml(key, value);
    };
    const auto forEachIn = [&](QStringView list, const auto &visit) {
        for (qsizetype i = 0; i < edit.at(top / list).items().size(); ++i)
            visit(top / list / i, safeName(edit.at(top / list / i / u"name").text()));
    };
    edit.set(top / u"defaults", u"2"_s, yaml::Writing::Plain);
    writeOut(top / u"config" / u"member_tags", u"false"_s);
    // Version 1 gave sudo even to a user with `admin: false`, who now gets what was meant.
    forEachIn(u"users", [&](const Place &user, const QString &) { writeOut(user / u"admin", u"true"_s); });
    forEachIn(u"storages", [&](const Place &storage, const QString &name) {
        if (name.endsWith("-home"_L1))
            writeOut(storage / u"backup", u"false"_s);
    });
    forEachIn(u"instances", [&](const Place &instance, const QString &) {
        writeOut(instance / u"internet", u"false"_s);
        writeOut(instance / u"home", u"none"_s);
        const QList<yaml::Node> mounts = yaml::asList(edit.at(instance / u"storages"));
        for (qsizetype i = 0; edit.at(instance / u"mount_root").isMissing() && i < mounts.size(); ++i) {
            if (!mounts[i].find(u"mount_point").isScalar())
                edit.set(instance / u"storages" / i / u"mount_point", model::StorageMapping().mountPoint);
        }
    });
    return edit.contents(top.file);
}

} // namespace csis::config
