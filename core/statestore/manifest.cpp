// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/manifest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr int manifestVersion = 1;

} // namespace

QByteArray writeManifest(const Manifest &manifest)
{
    QJsonArray keys;
    for (const QByteArray &key : manifest.keys)
        keys.append(QString::fromLatin1(key));
    QJsonObject files;
    for (auto file = manifest.files.cbegin(); file != manifest.files.cend(); ++file)
        files.insert(file.key(), QString::fromLatin1(*file));
    return QJsonDocument(QJsonObject{{u"version"_s, manifestVersion}, {u"at"_s, QString::fromLatin1(manifest.at)}, {u"keys"_s, keys}, {u"files"_s, files},
                                     {u"sample_id"_s, QString::fromLatin1(manifest.sampleId)}, {u"store_id"_s, QString::fromLatin1(manifest.storeId)}}).toJson();
}

Result<Manifest> readManifest(const QByteArray &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text).object();
    if (object.value("version"_L1).toInt() != manifestVersion || !object.value("files"_L1).isObject() || object.value("keys"_L1).toArray().isEmpty())
        return failure(u"backup.manifest"_s, u"this is not a state server backup, or a newer version wrote it"_s);
    Manifest manifest;
    manifest.at = object.value("at"_L1).toString().toLatin1();
    manifest.sampleId = object.value("sample_id"_L1).toString().toLatin1();
    manifest.storeId = object.value("store_id"_L1).toString().toLatin1();
    for (const QJsonValue key : object.value("keys"_L1).toArray())
        manifest.keys.append(key.toString().toLatin1());
    const QJsonObject files = object.value("files"_L1).toObject();
    for (auto file = files.begin(); file != files.end(); ++file)
        manifest.files.insert(file.key(), file->toString().toLatin1());
    return manifest;
}

QString manifestFault(const Manifest &manifest, const QMap<QString, QByteArray> &found)
{
    for (auto file = manifest.files.cbegin(); file != manifest.files.cend(); ++file) {
        if (!found.contains(file.key()))
            return u"%1 is missing"_s.arg(file.key());
        if (found.value(file.key()) != *file)
            return u"%1 is damaged"_s.arg(file.key());
    }
    for (auto file = found.cbegin(); file != found.cend(); ++file) {
        if (!manifest.files.contains(file.key()))
            return u"%1 is not in the manifest"_s.arg(file.key());
    }
    return {};
}

QByteArrayList missingKeys(const Manifest &manifest, const KeyRing &keys)
{
    QByteArrayList missing;
    for (const QByteArray &digest : manifest.keys) {
        if (std::ranges::none_of(keys.keys(), [&digest](const StateKey &key) { return key.digest == digest; }))
            missing.append(digest);
    }
    return missing;
}

} // namespace csis::statestore
