// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/sandbox/seed.h"

#include "core/aws/bootstraproot.h"
#include "core/aws/place.h"
#include "core/aws/stockimage.h"
#include "core/base/names.h"
#include "core/config/runtimes.h"
#include "core/packer/series.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;
using csis::config::BuilderClass;

namespace csis::sandbox {
namespace {

/// Gathers entries, each id once.
class Seed
{
public:
    void network(const model::AwsRuntime &runtime)
    {
        if (!runtime.networking)
            return;
        const model::AwsNetworking &networking = *runtime.networking;
        const QString vpc = isReservedWord(networking.network) ? QString() : networking.network;
        if (!vpc.isEmpty())
            add(u"vpcs"_s, vpc, {{u"id"_s, vpc}, {u"region"_s, runtime.region}});
        for (const model::AwsSubnet &subnet : networking.subnets) {
            if (subnet.subnetId == "default"_L1)
                continue; // the emulator has a default VPC
            QJsonObject entry{{u"id"_s, subnet.subnetId}, {u"vpc"_s, vpc}, {u"region"_s, runtime.region}, {u"public"_s, subnet.isPublic}};
            const QString zone = subnet.availabilityZone.isEmpty() ? networking.defaultAvailabilityZone() : subnet.availabilityZone;
            if (!zone.isEmpty())
                entry.insert(u"az"_s, zone);
            if (!subnet.cidr.isEmpty())
                entry.insert(u"cidr"_s, subnet.cidr);
            add(u"subnets"_s, subnet.subnetId, entry);
        }
        for (const QString &group : networking.additionalSecurityGroups + networking.sshIngressSecurityGroupIds)
            add(u"security_groups"_s, group, {{u"id"_s, group}, {u"vpc"_s, vpc}, {u"region"_s, runtime.region}});
    }

    void image(const QString &name, const QString &region, const QString &id = {})
    {
        QJsonObject entry{{u"name"_s, name}, {u"region"_s, region}};
        if (!id.isEmpty())
            entry.insert(u"id"_s, id);
        add(u"images"_s, id.isEmpty() ? region + u'/' + name : id, entry);
    }

    void stockImage(const aws::StockImage &stock, const QString &region, bool isForArm = false)
    {
        QJsonObject entry{{u"name"_s, stock.name.isEmpty() ? stock.description() : stock.name}, {u"region"_s, region}};
        if (stock.owner != "self"_L1)
            entry.insert(u"owner"_s, stock.owner.isEmpty() ? u"amazon"_s : stock.owner);
        if (!stock.amiId.isEmpty())
            entry.insert(u"id"_s, stock.amiId);
        if (stock.description().contains("arm64"_L1) || (isForArm && !stock.description().contains(QRegularExpression(u"x86_64|amd64"_s))))
            entry.insert(u"architecture"_s, u"arm64"_s);
        if (!stock.ssmParameter.isEmpty())
            entry.insert(u"parameter"_s, stock.ssmParameter);
        add(u"images"_s, region + u'/' + stock.description(), entry);
    }

    // What `bootstrap` would create.
    void prepared(const aws::BootstrapInputs &needs, const aws::RuntimeView &runtime)
    {
        for (const QString &name : needs.instanceProfiles.keys())
            add(u"roles"_s, name, {{u"name"_s, name}});
        const QString vpc = runtime.vpc == "default"_L1 ? QString() : runtime.vpc;
        if (std::ranges::any_of(needs.instances, &aws::InstanceNeeds::internet))
            add(u"gateways"_s, vpc, {{u"vpc"_s, vpc}, {u"region"_s, runtime.region}});
        for (const QString &service : needs.interfaceEndpoints)
            add(u"endpoints"_s, runtime.region + vpc + service, {{u"id"_s, service}, {u"vpc"_s, vpc}, {u"region"_s, runtime.region}});
    }

    void fileSystem(const QString &id, const QString &region) { add(u"file_systems"_s, id, {{u"id"_s, id}, {u"region"_s, region}}); }

    void bucket(const QString &name)
    {
        if (!name.isEmpty() && !m_seen.contains(u"buckets/"_s + name)) {
            m_seen.insert(u"buckets/"_s + name);
            m_buckets.append(name);
        }
    }

    QJsonObject take(const QString &region, const QString &account)
    {
        QJsonObject seed{{u"region"_s, region}, {u"buckets"_s, m_buckets}};
        if (account.size() == 12)
            seed.insert(u"account_id"_s, account);
        for (auto list = m_lists.cbegin(); list != m_lists.cend(); ++list)
            seed.insert(list.key(), *list);
        return seed;
    }

private:
    void add(const QString &list, const QString &id, const QJsonObject &entry)
    {
        if (id.isEmpty() || m_seen.contains(list + u'/' + id))
            return;
        m_seen.insert(list + u'/' + id);
        m_lists[list].append(entry);
    }

    QMap<QString, QJsonArray> m_lists;
    QJsonArray m_buckets;
    QSet<QString> m_seen;
};

// The builders that bake an image, the primary one first.
QStringList bakers(const model::Image &image)
{
    QStringList names{image.type};
    for (const model::ImageRuntime &runtime : image.runtimes)
        names.append(runtime.imageBuilder);
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

} // namespace

QByteArray seedFor(const config::Configuration &configuration, const meta::MetaState &meta)
{
    Seed seed;
    const QList<const model::AwsRuntime *> all = config::awsRuntimes(configuration);
    for (const model::AwsRuntime *runtime : all) {
        seed.network(*runtime);
        seed.prepared(aws::bootstrapNeeds(configuration, *runtime), aws::viewOf(*runtime));
        for (const model::Image &image : configuration.images) {
            if (const auto stock = aws::stockImageOf(configuration, image, runtime->name)) {
                seed.stockImage(*stock, runtime->region, aws::needsArm(configuration, image, runtime->name));
                continue;
            }
            for (const QString &baker : bakers(image))
                seed.image(image.displayName + u'-' + baker + u'*', runtime->region);
        }
    }
    for (const packer::Series &series : packer::allSeries(configuration)) {
        if (const aws::StockImage vendor = series.vendorImage().stock; vendor != aws::StockImage())
            seed.stockImage(vendor, series.runtime->region);
    }
    for (const model::Storage &storage : configuration.storages) {
        const auto *builder = configuration.builderAs<model::EfsBuilder>(BuilderClass::Storage, storage.type);
        if (const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr)
            seed.fileSystem(storage.fileSystemId, runtime->region);
    }
    for (auto pin = meta.pins.instances.cbegin(); pin != meta.pins.instances.cend(); ++pin) {
        const model::Instance *instance = configuration.instance(pin.key());
        const auto *runtime = instance ? configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, instance->runtime) : nullptr;
        if (runtime && pin->startsWith("ami-"_L1))
            seed.image(u"pinned-"_s + *pin, runtime->region, *pin);
    }
    for (const meta::BuildRecord &build : meta.lineage) {
        for (const model::AwsRuntime *runtime : all) {
            if (build.buildId.startsWith("ami-"_L1) && (build.runtime.isEmpty() || build.runtime == runtime->name))
                seed.image(u"recorded-"_s + build.buildId, runtime->region, build.buildId);
        }
    }
    for (const config::BuilderPtr &builder : configuration.builders.value(BuilderClass::StateBackend)) {
        if (const auto *backend = dynamic_cast<const model::S3Backend *>(builder.get()))
            seed.bucket(backend->bucket);
    }
    const QString account = all.isEmpty() ? QString() : all.first()->accountId;
    return QJsonDocument(seed.take(defaultRegion(configuration), account)).toJson();
}

QStringList profiles(const config::Configuration &configuration)
{
    QStringList names;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration))
        names.append(runtime->credentials.profileName);
    for (const config::BuilderPtr &builder : configuration.builders.value(BuilderClass::StateBackend)) {
        if (const auto *backend = dynamic_cast<const model::S3Backend *>(builder.get()))
            names.append(backend->profile);
    }
    names.removeAll(QString());
    names.removeDuplicates();
    names.sort();
    return names;
}

QString defaultRegion(const config::Configuration &configuration)
{
    const auto *chosen = dynamic_cast<const model::AwsRuntime *>(configuration.defaultBuilder(BuilderClass::Runtime));
    if (!chosen) {
        const QList<const model::AwsRuntime *> all = config::awsRuntimes(configuration);
        chosen = all.isEmpty() ? nullptr : all.first();
    }
    return chosen && !chosen->region.isEmpty() ? chosen->region : u"us-east-1"_s;
}

} // namespace csis::sandbox
