// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "core/deployed/document.h"
#include "core/live/awsrequest.h"

namespace csis::deployed {

struct ResourceKind;

/// What AWS says about one resource; nothing if it does not exist. An error is never an absence.
using Found = Result<std::optional<QJsonObject>>;

/// One account and region. It sends each request once, however often it is asked.
class Account
{
public:
    Account() = default;
    Q_DISABLE_COPY_MOVE(Account)
    virtual ~Account() = default;

    /// The entry with this ID in the listing of a kind.
    virtual Found listed(const ResourceKind &kind, const QString &id) = 0;
    virtual Found ask(const live::AwsCall &call) = 0;
};

/// Turns the values at a path into the text that is recorded and compared.
using Format = QString (*)(const QJsonArray &values);

QString asText(const QJsonArray &values);
/// Sorted, as in "[a, b]".
QString asList(const QJsonArray &values);
/// The last part of an ARN, which leaves the account out.
QString asName(const QJsonArray &values);
QString asDigest(const QJsonArray &values);
/// The digest of a JSON document, whichever of its equivalent forms AWS returns.
QString asPolicy(const QJsonArray &values);

/// One value that an apply sets, with its paths in a state and in what AWS says.
struct Field
{
    QString key;
    QString inState;
    QString inAws;
    Format format = asText;
    Format awsFormat = nullptr; ///< if it is another
    /// It comes from a further request, and is compared only if that was sent.
    bool isDetail = false;
};

/// A request for all resources of a kind in a region.
struct Listing
{
    live::AwsRequest request; ///< for EFS, the action is a path
    QString entries;
    QStringList id; ///< the paths of its parts
};

/// All that is known about one type of resource: how it is found, compared, priced and named. Paths are those
/// of valuesAt().
struct ResourceKind
{
    enum class Role {
        Item,    ///< the instance or the storage itself, whose settings and tags are in resources.yaml
        Part,    ///< it belongs to an item or to a root module
        Setting, ///< it is compared as a setting of its item
        Account, ///< cloud::AccountComparison compares it with the configuration
        Unowned, ///< a run creates it, but no state has it
        InState, ///< it does not exist in AWS
    };

    QString type;
    const char *noun = "";
    Role role = Role::Part;
    QStringList id = {QStringLiteral("id")}; ///< the paths of its parts in a state
    bool isInBucket = false;                 ///< its ID follows the name of its bucket, which may be secret
    QList<Field> fields = {};
    /// If one of these YAML keys is encrypted, the fields could reveal its value, and are not recorded.
    QStringList keys = {};
    /// The attributes that any refresh can change in a state, although no apply has touched the resource.
    QStringList refreshed = {};

    std::optional<Listing> listing = {};
    /// Finds one resource, or adds details to its entry in the listing.
    Found (*read)(Account &account, const QString &id, QJsonObject entry) = nullptr;
    /// Adds what other listings say about it.
    Found (*join)(Account &account, QJsonObject entry) = nullptr;
    QString state = {};
    QString tags = {};

    /// What it costs as a leftover, without rates.
    QList<cost::CostLine> (*charges)(const QJsonObject &entry) = nullptr;
    QString billedAs = {}; ///< as in operations::BilledResource

    static const QList<ResourceKind> &all();
    /// Null for a type that only a user's own module has.
    static const ResourceKind *of(QStringView type);
    static bool isItem(QStringView type);

    /// Empty if it has none but its type.
    QString name() const;
    /// Whether an entry is of a resource that is deleted, or about to be.
    bool isGone(const QJsonObject &entry) const;
    /// Without `asksForEach`, it reads only listings. Error: "account.not-asked" if that cannot tell.
    Found find(Account &account, const QString &resourceId, bool asksForEach) const;
};

/// The parts at these paths, with colons between them.
QString idAt(const QJsonValue &document, const QStringList &paths);
/// A GET request to a service that is asked by paths.
live::AwsCall getCall(const QString &service, const QString &path, const QString &query = {});
/// `entry` with the response to a further request. It is gone if that finds nothing.
Found withDetails(Account &account, const live::AwsCall &call, QJsonObject entry);

QList<ResourceKind> computeKinds();
QList<ResourceKind> storageKinds();

} // namespace csis::deployed
