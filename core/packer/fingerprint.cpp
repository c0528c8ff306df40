// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/packer/fingerprint.h"

#include "core/base/text.h"
#include "core/packer/modification.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::packer {
namespace {

QJsonArray sortedArray(QStringList texts)
{
    texts.sort();
    return QJsonArray::fromStringList(texts);
}

QJsonObject baseInputs(const config::Configuration &configuration, const Series &series)
{
    const model::OsBuilder &os = *series.os;
    const VendorImage vendor = series.vendorImage();
    QJsonObject filters;
    for (const auto &[name, values] : vendor.filters.asKeyValueRange())
        filters.insert(name, sortedArray(values));
    QJsonObject update = jsonOf(os.node.find(u"update")).toObject();
    update.remove("refresh_days"_L1);
    update.insert(u"policy"_s, series.updatePolicy());
    const aws::StockImage &stock = vendor.stock;
    return {{u"os"_s, QJsonArray{os.type, os.family, os.familyVersion}},
            {u"vendor"_s, QJsonArray{stock.amiId, stock.ssmParameter, stock.owner, stock.name,
                                     sortedArray(vendor.owners), filters}},
            {u"identity_types"_s, sortedArray(os.identityTypes)},
            {u"storage_types"_s, sortedArray(os.storageTypes)},
            {u"admin"_s, os.adminUser},
            {u"keys"_s, sortedArray(configuration.settings.config.adminPublicKeys + os.adminPublicKeys)},
            {u"session"_s, series.runtime->sessionMechanism},
            {u"update"_s, update}};
}

QJsonObject imageInputs(const config::Configuration &configuration, const Series &series)
{
    QJsonArray modifications;
    for (const Modification &modification : modificationsOf(configuration, series))
        modifications.append(modification.contentHash());
    const model::Group *group = configuration.group(series.image->group);
    return {{u"parent"_s, series.parent},
            {u"group"_s, series.image->group},
            {u"gid"_s, group && !group->unmanaged ? group->gid.value_or(0) : 0},
            {u"modifications"_s, modifications}};
}

} // namespace

QString fingerprintOf(const config::Configuration &configuration, const Series &series)
{
    QJsonObject inputs =
        series.image ? imageInputs(configuration, series) : baseInputs(configuration, series);
    QJsonObject tests = jsonOf(series.tests()).toObject();
    tests.remove("post_bake"_L1);
    inputs.insert(u"series"_s, series.item().name);
    inputs.insert(u"tests"_s, tests);
    inputs.insert(u"disk"_s, series.diskSize());
    return sha256Hex(QJsonDocument(inputs).toJson(QJsonDocument::Compact));
}

bool hasEncryptedInputs(const config::Configuration &configuration, const Series &series)
{
    const config::Configuration &sealed = configuration.forEmission();
    const QList<Series> all = allSeries(sealed);
    const auto same = std::ranges::find(all, series.key(), &Series::key);
    return same == all.end() || fingerprintOf(sealed, *same) != fingerprintOf(configuration, series);
}

QString saltedDigest(const QString &digest, const QString &salt)
{
    return salt.isEmpty() ? digest : sha256Hex(QString(salt + digest).toUtf8());
}

} // namespace csis::packer
