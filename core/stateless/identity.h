// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The type catalog. docs/dev/stateless.md describes each field.
#pragma once

#include <QJsonObject>
#include <QMap>
#include <QSet>
#include <QStringList>

#include <optional>

namespace csis::stateless {

/// What tells which object of the cloud an instance is.
enum class Finding : quint8 {
    Marker,  ///< the tags of the object: its id is the service's own
    Name,    ///< its tags, or a name that the configuration gives
    Parents, ///< what it belongs to: it has no tags of its own and is its owner's
    Record,  ///< only the record store
};

/// One way to enumerate resources: an AWS operation, or an attribute of their parent.
struct Listing {
    QJsonObject request;
    QList<QJsonObject> details; ///< requests made for each item
    QString parentAttribute;    ///< used instead of a request
    QString within;             ///< the request is repeated for each resource of this type
    QString document;           ///< a response member that holds the items as a JSON string
    QString items;
    QString id;
    QString tags;
    QJsonObject attributes;
    QJsonObject where;
    QJsonObject implicit;   ///< conditions for items that another resource created
    QJsonObject unique;     ///< arguments that no two resources share
    QJsonObject match;      ///< arguments that make a resource a candidate for adoption
    QJsonObject automatic;  ///< conditions, any of which shows that nobody created the item directly
    QString indexId;        ///< the item's ID in its service's tag index, if that is not `id`
    QString inlineArgument; ///< the parent's argument that manages the same items
    QStringList alternatives; ///< further such arguments, and resource types that manage the same items
    bool blocksParent = false;
    bool isFallback = false; ///< used only if the listing before it fails
};

/// How the resources of one type are discovered.
struct TypeRow {
    QString type;
    QString family; ///< shared by types that manage the same kind of resource
    QString service;
    Finding finding = Finding::Marker;
    int layer = 0; ///< higher layers are destroyed first
    int schemaVersion = 0;
    QString id;  ///< template over the arguments
    QString key; ///< template that is equal for two descriptions of one resource
    QStringList seeds;
    QStringList settings;
    QStringList switches; ///< the boolean settings
    QJsonObject evidence;
    QJsonObject needsRecords;
    QJsonObject unrecorded; ///< paths of arguments that only a record remembers, each with its default
    QJsonObject remembered; ///< arguments that the `tofu-arguments` tag remembers, each with its default
    QJsonObject likeDefault; ///< conditions under which AWS shows no trace of its block
    QJsonObject staysInPlace; ///< further conditions under which AWS still shows it after a destroy
    QString generatedName;
    QString parentType;
    QString parentArgument;
    QString parentAttribute;
    QString peerArgument;
    QList<Listing> listings;
    QJsonObject untagRequest;
    QJsonObject taintRequest; ///< adds the tag tofu-tainted
    bool needsLookup = false;
    bool hasTagBlocks = false;
    bool copiesTags = false;
    bool isRenamedInPlace = false;   ///< the provider can change its key without replacing it
    bool isTested = false;

    bool isTaggable() const { return finding == Finding::Marker || finding == Finding::Name; }
};

struct Catalog {
    QString providerVersion;
    QJsonObject services;
    Listing tagIndex;
    Listing globalTagIndex; ///< covers Route 53 and CloudFront
    Listing ec2TagIndex;
    Listing regions; ///< those that the account has enabled
    QMap<QString, TypeRow> types;
    QSet<QString> taggedByRecord; ///< types that can have tags, but are not discovered by them
    QJsonObject mapped;           ///< untested types that only useMappedTypes() adds
};
const Catalog &catalog();
/// Replaces the built-in catalog. Call it before any other use. Returns false if `json` is not a catalog.
bool useCatalog(const QByteArray &json);
/// Adds the types of the general Cloud Control mapping to the catalog. Call it before any use of a type.
void useMappedTypes();

/// Returns null for a type that is not in the catalog.
const TypeRow *rowOf(const QString &type);
/// The service that a taggable type belongs to: a key of Catalog::services.
QString serviceOf(const TypeRow &row);
/// True if the resources of a service belong to no region.
bool isGlobalService(const QString &service);
/// True for types that exist only in state, such as random_id.
bool isLogical(const QString &type);

/// Where a run works.
struct CloudPlace {
    QString region;
    QString account;
    QString partition = QStringLiteral("aws");

    /// The values of {@region}, {@account} and {@partition}.
    QJsonObject context() const;
};

/// The provider's id of an instance; nothing while an argument is not known yet.
std::optional<QString> idOf(const TypeRow &row, const QJsonObject &arguments, const CloudPlace &place);

/// What the provider must be told beside the id to find an object, and what only steers it.
QJsonObject seedsOf(const TypeRow &row, const QJsonObject &arguments);

} // namespace csis::stateless
