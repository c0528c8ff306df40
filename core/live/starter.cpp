// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/starter.h"

#include "core/config/fileeditor.h"
#include "core/model/singlefile.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

QString projectId(const QString &name)
{
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    const QString id = name.toLower().left(24).split(separators, Qt::SkipEmptyParts).join(u'-');
    return id.isEmpty() ? u"project"_s : id;
}

void fillAccount(const StarterValues &values, config::FileEditor &file)
{
    const QString id = projectId(values.project);
    if (file.at(u"id"_s).isScalar())
        file.set(u"id"_s, id);
    if (const QString runtime = u"runtime_builders.0"_s; file.at(runtime).isMapping()) {
        file.set(runtime + u".region"_s, values.region);
        file.set(runtime + u".account_id"_s, values.account);
        file.set(runtime + u".credentials.profile_name"_s, values.profile);
        file.set(runtime + u".session_instance_profile"_s, starterRole(values));
        file.set(runtime + u".networking.network"_s, values.subnets.first().vpc);
        file.remove(runtime + u".networking.addl_security_groups"_s);
        QStringList entries;
        for (const Subnet &subnet : values.subnets)
            entries.append(u"subnet_id: %1\navailability_zone: %2"_s.arg(yaml::writeScalar(subnet.id),
                                                                         yaml::writeScalar(subnet.zone)));
        entries.first() += u"\nis_default: true"_s;
        file.setList(runtime + u".networking.subnets"_s, entries);
    }
    if (const QString backend = u"state_backends.0"_s; file.at(backend).isMapping()) {
        file.set(backend + u".bucket"_s, starterBucket(values, u"state"_s));
        file.set(backend + u".key"_s, id);
        file.set(backend + u".region"_s, values.region);
        file.set(backend + u".profile"_s, values.profile);
    }
    for (const QString &list : {u"storage_builders"_s, u"storages"_s}) {
        for (qsizetype i = 0; i < file.at(list).items().size(); ++i) {
            if (const QString key = u"%1.%2.bucket_name"_s.arg(list).arg(i); file.at(key).isScalar())
                file.set(key, starterBucket(values, file.at(key).text().section(u'-', -1)));
        }
    }
}

// Writes only what the implied values do not cover.
void fillSingleFile(const StarterValues &values, config::FileEditor &file)
{
    if (!values.project.isEmpty())
        file.set(u"id"_s, projectId(values.project));
    if (!values.region.isEmpty())
        file.set(u"region"_s, values.region);
    if (values.subnets.isEmpty())
        return;
    const Subnet &first = values.subnets.first();
    if (!values.isDefaultVpc) {
        file.addAfter(u"region"_s, u"subnet_id"_s, first.id);
        file.addAfter(u"region"_s, u"network"_s, first.vpc);
        if (values.hasInternetGateway)
            file.add(u"instances.0.internet"_s, u"true"_s);
    } else if (first.zone != values.region + u'a') {
        file.addAfter(u"region"_s, u"availability_zone"_s, first.zone);
    }
    file.addAfter(u"region"_s, u"account_id"_s, values.account);
    file.addAfter(u"region"_s, u"profile"_s, values.profile);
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
    config::FileEditor file(path, bytes);
    if (path == model::singleFile)
        fillSingleFile(values, file);
    else if (!values.subnets.isEmpty())
        fillAccount(values, file);
    // The first user of a standard template is the admin of its first group.
    for (const QString &key : {u"users.0.name"_s, u"groups.0.admins.0"_s}) {
        if (!values.user.isEmpty() && file.at(key).isScalar())
            file.set(key, values.user);
    }
    if (!values.publicKey.isEmpty() && file.at(u"users.0"_s).isMapping())
        file.setList(u"users.0.public_keys"_s, {yaml::writeScalar(values.publicKey)});
    return file.result();
}

} // namespace csis::live
