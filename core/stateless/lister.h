// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/markers.h"

#include <QHash>

#include <functional>

namespace csis::stateless {

struct ApiRequest
{
    QString service; ///< a key of Catalog::services
    QString action;
    QByteArray method;
    QString path; ///< percent-encoded, with the query
    QByteArray body;
    QByteArray contentType;
    QByteArray target;
    QByteArrayList headers = {};
};

/// Fills in a request of the catalog. The path is empty if one of its placeholders has no value.
ApiRequest buildRequest(const QJsonObject &spec, const QJsonObject &context);

/// The error that a Transport returns when the resource named in a request does not exist.
inline constexpr QLatin1StringView notFoundError("aws.not-found");
/// The error code that S3 returns for a bucket without tags.
inline constexpr QLatin1StringView noBucketTags("NoSuchTagSet");
/// Sends a request and returns the body of a successful response.
using Transport = std::function<Result<QByteArray>(const ApiRequest &)>;

struct ListedItem
{
    QString id;
    QJsonObject fields; ///< the item and its context, for templates
};

/// Converts the contents of the root element to JSON. Repeated elements become lists. Errors: "aws.answer".
Result<QJsonObject> xmlToJson(const QByteArray &xml, QString *rootName = nullptr);

/// Reads tags from maps or from key-value pairs in any of AWS's spellings.
Tags tagsAt(const QJsonObject &fields, const QString &path);

/// Runs catalog listings in one account and region. Each distinct request is sent once.
class Lister
{
public:
    Lister(Transport transport, QJsonObject context);

    /// All items of all pages. If `scope` names a parent that does not exist, the list is empty.
    Result<QList<ListedItem>> list(const Listing &listing, const QJsonObject &scope = {});
    /// False if the `if` conditions of a listing rule it out. Its list is then empty.
    bool appliesHere(const Listing &listing, const QJsonObject &scope = {}) const;
    /// The listings of a type, with each one that fails replaced by its fallback, if it has one.
    QList<Listing> usableListings(const TypeRow &row);
    /// Adds the per-item responses to `item`. Returns false if they show that it is gone or is not wanted.
    Result<bool> readDetails(const Listing &listing, ListedItem &item);

private:
    Result<QList<ListedItem>> listIn(const Listing &listing, const QJsonObject &scope);
    Result<QJsonValue> pages(const QJsonObject &spec, QJsonObject context);

    Transport m_transport;
    QJsonObject m_context;
    QHash<QByteArray, std::optional<Result<QJsonObject>>> m_responses;
};

} // namespace csis::stateless
