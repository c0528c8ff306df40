// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/starter.h"

#include "core/config/projectedit.h"
#include "core/config/projectids.h"
#include "core/model/singlefile.h"

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

constexpr qsizetype firstEntry = 0;
constexpr auto asText = yaml::Writing::Text;

QString projectId(const QString &name)
{
    const QString id = config::shortProjectId(name);
    return id.isEmpty() ? u"project"_s : id;
}

void fillAccount(const StarterValues &values, config::ProjectEdit &file, const config::Place &top)
{
    const QString id = projectId(values.project);
    if (file.at(top / u"id").isScalar())
        file.set(top / u"id", id, asText);
    if (const config::Place runtime = top / u"runtime_builders" / firstEntry; file.at(runtime).isMapping()) {
        file.set(runtime / u"region", values.region, asText);
        file.set(runtime / u"account_id", values.account, asText);
        file.set(runtime / u"credentials" / u"profile_name", values.profile, asText);
        file.set(runtime / u"session_instance_profile", starterRole(values), asText);
        file.set(runtime / u"networking" / u"network", values.subnets.first().vpc, asText);
        file.remove(runtime / u"networking" / u"addl_security_groups");
        QStringList entries;
        for (const Subnet &subnet : values.subnets)
            entries.append(u"subnet_id: %1\navailability_zone: %2"_s.arg(yaml::writeScalar(subnet.id),
                                                                         yaml::writeScalar(subnet.zone)));
        entries.first() += u"\nis_default: true"_s;
        file.setList(runtime / u"networking" / u"subnets", entries);
    }
    if (const config::Place backend = top / u"state_backends" / firstEntry; file.at(backend).isMapping()) {
        file.set(backend / u"bucket", starterBucket(values, u"state"_s), asText);
        file.set(backend / u"key", id, asText);
        file.set(backend / u"region", values.region, asText);
        file.set(backend / u"profile", values.profile, asText);
    }
    for (const QString &list : {u"storage_builders"_s, u"storages"_s}) {
        for (qsizetype i = 0; i < file.at(top / list).items().size(); ++i) {
            if (const config::Place key = top / list / i / u"bucket_name"; file.at(key).isScalar())
                file.set(key, starterBucket(values, file.at(key).text().section(u'-', -1)), asText);
        }
    }
}

// Writes only what the implied values do not cover.
void fillSingleFile(const StarterValues &values, config::ProjectEdit &file, const config::Place &top)
{
    if (!values.project.isEmpty())
        file.set(top / u"id", projectId(values.project), asText);
    if (!values.region.isEmpty())
        file.set(top / u"region", values.region, asText);
    if (values.subnets.isEmpty())
        return;
    const Subnet &first = values.subnets.first();
    if (!values.isDefaultVpc) {
        file.addAfter(top / u"subnet_id", u"region"_s, first.id);
        file.addAfter(top / u"network", u"region"_s, first.vpc);
        for (qsizetype i = 0; values.hasInternetGateway && i < file.at(top / u"instances").items().size();
             ++i) {
            if (const config::Place key = top / u"instances" / i / u"internet"; file.at(key).isMissing())
                file.setYaml(key, u"true"_s);
        }
    } else if (first.zone != values.region + u'a') {
        file.addAfter(top / u"availability_zone", u"region"_s, first.zone);
    }
    file.addAfter(top / u"account_id", u"region"_s, values.account);
    file.addAfter(top / u"profile", u"region"_s, values.profile);
}

} // namespace

QString starterBucket(const StarterValues &values, const QString &suffix)
{
    return QStringList{projectId(values.project), values.account, values.region, suffix}.join(u'-');
}

QString starterRole(const StarterValues &values)
{
    return u"csis-%1-%2"_s.arg(projectId(values.project), values.region);
}

Result<QByteArray> fillStarter(const StarterValues &values, const QString &path, const QByteArray &bytes)
{
    if (!path.endsWith(".yml"_L1) && !path.endsWith(".yaml"_L1))
        return bytes;
    config::ProjectEdit file(yaml::Source{path, bytes});
    const config::Place top{path};
    if (path == model::singleFile)
        fillSingleFile(values, file, top);
    else if (!values.subnets.isEmpty())
        fillAccount(values, file, top);
    // The first user of a standard template is the admin of its first group.
    for (const config::Place &key :
         {top / u"users" / firstEntry / u"name", top / u"groups" / firstEntry / u"admins" / firstEntry}) {
        if (!values.user.isEmpty() && file.at(key).isScalar())
            file.set(key, values.user, asText);
    }
    QStringList keys;
    for (const QString &key : values.publicKeys)
        keys.append(yaml::writeScalar(key));
    if (!keys.isEmpty() && file.at(top / u"users" / firstEntry).isMapping())
        file.setList(top / u"users" / firstEntry / u"public_keys", keys);
    return file.contents(path);
}

} // namespace csis::live
