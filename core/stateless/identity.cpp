// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/identity.h"

#include "core/stateless/templates.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QResource>

#include <algorithm>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray builtInStatelessCatalog()
{
    Q_INIT_RESOURCE(statelesscatalog);
    return QResource(u":/stateless/catalog.json"_s).uncompressedData();
}

namespace csis::stateless {
namespace {

Listing readListing(const QJsonValue &json)
{
    Listing listing;
    listing.request = json["request"_L1].toObject();
    for (const QJsonValue &detail : json["then"_L1].toArray())
        listing.details.append(detail.toObject());
    listing.parentAttribute = json["state"_L1].toString();
    listing.within = json["within"_L1].toString();
    listing.document = json["document"_L1].toString();
    listing.items = json["items"_L1].toString();
    listing.id = json["id"_L1].toString();
    listing.tags = json["tags"_L1].toString();
    listing.attributes = json["set"_L1].toObject();
    listing.where = json["where"_L1].toObject();
    listing.implicit = json["implicit"_L1].toObject();
    listing.unique = json["unique"_L1].toObject();
    listing.match = json["match"_L1].toObject();
    listing.automatic = json["automatic"_L1].toObject();
    listing.indexId = json["indexId"_L1].toString();
    listing.isFallback = json["fallback"_L1].toBool();
    listing.inlineArgument = json["inline"_L1].toString();
    listing.alternatives = json["unless"_L1].toString().split(u' ', Qt::SkipEmptyParts);
    listing.blocksParent = json["blocking"_L1].toBool();
    return listing;
}

TypeRow readTypeRow(const QString &type, const QJsonValue &json)
{
    static const QMap<QString, Finding> findings{{u"tags"_s, Finding::Marker}, {u"name"_s, Finding::Name}, {u"parent"_s, Finding::Parents}};
    TypeRow row;
    row.type = type;
    row.family = json["like"_L1].toString(type);
    row.service = json["service"_L1].toString();
    row.untagRequest = json["untag"_L1].toObject();
    row.taintRequest = json["taint"_L1].toObject();
    row.finding = findings.value(json["found"_L1].toString(), Finding::Record);
    row.layer = json["layer"_L1].toInt();
    row.schemaVersion = json["version"_L1].toInt();
    row.id = json["name"_L1].toString();
    row.key = json["key"_L1].toString(row.id);
    row.seeds = json["seeds"_L1].toVariant().toStringList();
    row.settings = json["settings"_L1].toVariant().toStringList() << u"timeouts"_s;
    row.switches = json["switches"_L1].toVariant().toStringList();
    row.evidence = json["evidence"_L1].toObject();
    row.needsRecords = json["needsRecords"_L1].toObject();
    row.unrecorded = json["unrecorded"_L1].toObject();
    row.remembered = json["remembered"_L1].toObject();
    row.staysInPlace = json["staysInPlace"_L1].toObject();
    row.generatedName = json["generated"_L1].toString();
    row.parentType = json["parent"_L1]["type"_L1].toString();
    row.parentArgument = json["parent"_L1]["argument"_L1].toString();
    row.parentAttribute = json["parent"_L1]["attribute"_L1].toString();
    row.peerArgument = json["peer"_L1].toString();
    for (const QJsonValue &listing : json["list"_L1].toArray())
        row.listings.append(readListing(listing));
    row.needsLookup = json["lookup"_L1].toBool();
    row.hasTagBlocks = json["tagBlocks"_L1].toBool();
    row.copiesTags = json["copiesTags"_L1].toBool();
    row.likeDefault = json["likeDefault"_L1].toObject();
    row.isRenamedInPlace = json["renamedInPlace"_L1].toBool();
    row.isTested = json["tested"_L1].toBool();
    return row;
}

Catalog readCatalog(const QByteArray &bytes)
{
    const QJsonObject json = QJsonDocument::fromJson(bytes).object();
    Catalog read{json["provider"_L1].toString(), json["services"_L1].toObject(), readListing(json["index"_L1]),
                 readListing(json["globalIndex"_L1]), readListing(json["ec2Index"_L1]), readListing(json["regions"_L1]), {}, {}, json["mapped"_L1].toObject()};
    for (const QJsonValue &type : json["taggedByRecord"_L1].toArray())
        read.taggedByRecord.insert(type.toString());
    const QJsonObject types = json["types"_L1].toObject();
    for (auto one = types.begin(); one != types.end(); ++one)
        read.types.insert(one.key(), readTypeRow(one.key(), one.value()));
    return read;
}

Catalog &activeCatalog()
{
    static Catalog active = readCatalog(builtInStatelessCatalog());
    return active;
}

} // namespace

const Catalog &catalog()
{
    return activeCatalog();
}

bool useCatalog(const QByteArray &json)
{
    Catalog read = readCatalog(json);
    if (read.types.isEmpty())
        return false;
    activeCatalog() = std::move(read);
    return true;
}

void useMappedTypes()
{
    Catalog &active = activeCatalog();
    for (auto one = active.mapped.constBegin(); one != active.mapped.constEnd(); ++one) {
        active.types.insert(one.key(), readTypeRow(one.key(), one.value()));
        active.taggedByRecord.remove(one.key());
    }
}

const TypeRow *rowOf(const QString &type)
{
    const auto found = catalog().types.constFind(type);
    return found == catalog().types.constEnd() ? nullptr : &*found;
}

QString serviceOf(const TypeRow &row)
{
    return row.service;
}

bool isGlobalService(const QString &service)
{
    return hasValue(catalog().services[service]["global"_L1]);
}

bool isLogical(const QString &type)
{
    static const QStringList beginnings{u"null_"_s, u"random_"_s, u"time_"_s, u"tls_"_s, u"local_"_s, u"terraform_data"_s, u"archive_"_s};
    return std::ranges::any_of(beginnings, [&type](const QString &one) { return type.startsWith(one); });
}

QJsonObject CloudPlace::context() const
{
    return {{u"@region"_s, region}, {u"@account"_s, account}, {u"@partition"_s, partition}};
}

std::optional<QString> idOf(const TypeRow &row, const QJsonObject &arguments, const CloudPlace &place)
{
    return expand(row.id, merged(arguments, place.context()));
}

QJsonObject seedsOf(const TypeRow &row, const QJsonObject &arguments)
{
    QJsonObject seeds;
    for (const QString &name : row.seeds + row.settings) {
        if (const QJsonValue value = arguments.value(name); hasValue(value))
            seeds.insert(name, value);
    }
    return seeds;
}

} // namespace csis::stateless
