// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/envelope.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <array>

#include <openssl/evp.h>

using namespace Qt::StringLiterals;
using csis::secrets::Bytes;
using csis::secrets::bytesOf;

namespace csis::statestore {
namespace {

constexpr QByteArrayView firstLine = "csis-state 1\n";
constexpr qsizetype nonceSize = 12;
constexpr qsizetype tagSize = 16;

struct CipherDelete {
    void operator()(EVP_CIPHER_CTX *context) const { EVP_CIPHER_CTX_free(context); }
};

const EVP_CIPHER *cipherFor(size_t keySize)
{
    return keySize == 16 ? EVP_aes_128_gcm() : keySize == 24 ? EVP_aes_192_gcm() : EVP_aes_256_gcm();
}

unsigned char *raw(char *bytes)
{
    return reinterpret_cast<unsigned char *>(bytes);
}

// Appends nonce, encrypted text and tag to `file`, whose bytes so far are vouched for.
bool encrypt(QByteArray &file, QByteArrayView plain, const StateKey &key, const std::array<unsigned char, nonceSize> &nonce)
{
    const std::unique_ptr<EVP_CIPHER_CTX, CipherDelete> context(EVP_CIPHER_CTX_new());
    const qsizetype header = file.size();
    file.resizeForOverwrite(header + nonceSize + plain.size() + tagSize);
    std::ranges::copy(nonce, raw(file.data() + header));
    char *const out = file.data() + header + nonceSize;
    int size = 0;
    return context && EVP_EncryptInit_ex2(context.get(), cipherFor(key.bytes.size()), key.bytes.data(), nonce.data(), nullptr) == 1
        && EVP_EncryptUpdate(context.get(), nullptr, &size, raw(file.data()), int(header)) == 1
        && EVP_EncryptUpdate(context.get(), raw(out), &size, bytesOf(plain).data(), int(plain.size())) == 1
        && EVP_EncryptFinal_ex(context.get(), raw(out) + size, &size) == 1
        && EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_GET_TAG, int(tagSize), out + plain.size()) == 1;
}

std::optional<QByteArray> decrypt(QByteArrayView header, QByteArrayView sealed, const StateKey &key)
{
    if (sealed.size() < nonceSize + tagSize)
        return std::nullopt;
    const std::unique_ptr<EVP_CIPHER_CTX, CipherDelete> context(EVP_CIPHER_CTX_new());
    const QByteArrayView body = sealed.sliced(nonceSize, sealed.size() - nonceSize - tagSize);
    std::array<char, tagSize> tag{};
    std::ranges::copy(sealed.last(tagSize), tag.begin());
    QByteArray plain(body.size(), Qt::Uninitialized);
    int size = 0;
    const bool isWhole = context
        && EVP_DecryptInit_ex2(context.get(), cipherFor(key.bytes.size()), key.bytes.data(), bytesOf(sealed).data(), nullptr) == 1
        && EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_SET_TAG, int(tagSize), tag.data()) == 1
        && (header.isEmpty() || EVP_DecryptUpdate(context.get(), nullptr, &size, bytesOf(header).data(), int(header.size())) == 1)
        && (body.isEmpty() || EVP_DecryptUpdate(context.get(), raw(plain.data()), &size, bytesOf(body).data(), int(body.size())) == 1)
        && EVP_DecryptFinal_ex(context.get(), raw(plain.data()) + plain.size(), &size) == 1;
    return isWhole ? std::optional(plain) : std::nullopt;
}

QByteArray headerLines(const StateHeader &header)
{
    QJsonObject fields{{u"id"_s, QString::fromLatin1(header.id)},   {u"path"_s, QString::fromLatin1(header.path)},
                       {u"key"_s, QString::fromLatin1(header.key)}, {u"by"_s, QString::fromLatin1(header.by)},
                       {u"at"_s, QString::fromLatin1(header.at)},   {u"lineage"_s, QString::fromUtf8(header.lineage)},
                       {u"empty"_s, header.isEmpty}};
    if (header.hasSerial) // as text: it may have 64 bits
        fields.insert(u"serial"_s, QString::number(header.serial));
    return firstLine.toByteArray() + QJsonDocument(fields).toJson(QJsonDocument::Compact) + '\n';
}

// Where the encrypted part begins, or -1.
qsizetype headerEnd(QByteArrayView file)
{
    const qsizetype end = file.first(std::min(file.size(), longestHeader)).indexOf('\n', firstLine.size());
    return end < 0 ? -1 : end + 1;
}

std::unexpected<Error> broken()
{
    return failure(u"envelope.broken"_s, u"the file is damaged, or was not written with a key of this server"_s);
}

} // namespace

Result<QByteArray> sealState(StateHeader header, QByteArrayView state, const StateKey &key, Random &random)
{
    std::array<unsigned char, nonceSize> nonce{};
    if (!random.fill(nonce))
        return failure(u"envelope.random"_s, u"cannot get random bytes from the system"_s);
    header.key = key.id;
    QByteArray file = header.isLegacy ? QByteArray() : headerLines(header);
    if (file.size() > longestHeader || !encrypt(file, state, key, nonce))
        return failure(u"envelope.crypto"_s, u"the state could not be encrypted"_s);
    return file;
}

Result<StateHeader> readHeader(QByteArrayView file)
{
    StateHeader header;
    header.isLegacy = !file.startsWith(firstLine);
    if (header.isLegacy)
        return header;
    const qsizetype end = headerEnd(file);
    const QJsonDocument document = end < 0 ? QJsonDocument() : QJsonDocument::fromJson(file.sliced(firstLine.size(), end - firstLine.size()).toByteArray());
    if (!document.isObject())
        return broken();
    const QJsonObject fields = document.object();
    const auto text = [&fields](QLatin1StringView name) { return fields.value(name).toString().toUtf8(); };
    header.id = text("id"_L1);
    header.path = text("path"_L1);
    header.key = text("key"_L1);
    header.by = text("by"_L1);
    header.at = text("at"_L1);
    header.lineage = text("lineage"_L1);
    header.serial = text("serial"_L1).toULongLong(&header.hasSerial);
    header.isEmpty = fields.value("empty"_L1).toBool();
    return header;
}

Result<QByteArray> openState(QByteArrayView file, QByteArrayView id, const KeyRing &keys)
{
    const Result<StateHeader> header = readHeader(file);
    if (!header)
        return std::unexpected(header.error());
    if (header->isLegacy) {
        for (const StateKey &key : keys.keys()) {
            if (auto state = decrypt({}, file, key); state && !state->isEmpty())
                return *state;
        }
        return broken();
    }
    if (header->id != id)
        return failure(u"envelope.place"_s, u"the file belongs to the state %1"_s.arg(QString::fromUtf8(header->path)));
    const StateKey *key = keys.find(header->key);
    if (!key)
        return failure(u"envelope.key"_s, u"the file needs the key %1, which is not in the key file"_s.arg(QString::fromLatin1(header->key)));
    const qsizetype end = headerEnd(file);
    const auto state = decrypt(file.first(end), file.sliced(end), *key);
    if (!state)
        return broken();
    return *state;
}

Result<QByteArray> resealState(QByteArrayView file, QByteArrayView id, const KeyRing &keys, Random &random)
{
    return openState(file, id, keys).and_then([&](const QByteArray &state) { return sealState(*readHeader(file), state, keys.active(), random); });
}

} // namespace csis::statestore
