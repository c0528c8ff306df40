// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/keyreader.h"

#include "core/rules/publickeys.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QtEndian>

#include <bit>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr auto encodedStart = "AAAA"_L1;

// The encoded part begins with the type, after its length.
QString typeOfEncoded(const QString &encoded)
{
    const QByteArray bytes = QByteArray::fromBase64(encoded.left(128).toLatin1());
    return bytes.size() < 4 ? QString() : QString::fromLatin1(bytes.mid(4, quint8(bytes[3])));
}

bool isKeyTypeName(const QString &word)
{
    static const QRegularExpression type(
        uR"(\A(?:ssh-(?:rsa|dss|ed25519)|ecdsa-sha2-|sk-(?:ssh|ecdsa)-)\S*\z)"_s);
    return type.match(word).hasMatch();
}

bool isKeyOption(const QString &word)
{
    static const QRegularExpression option(
        uR"(\A(?:restrict|cert-authority|no-(?:pty|\w+-forwarding))(?:,|\z)|="|"\z)"_s);
    return option.match(word).hasMatch();
}

// The encoded part of a key is a series of fields, each after its length. Empty if it is damaged.
QByteArrayList fieldsOfKey(const QString &key)
{
    const auto decoded = QByteArray::fromBase64Encoding(key.simplified().section(u' ', 1, 1).toLatin1(),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    QByteArrayView rest = decoded.decoded;
    QByteArrayList fields;
    while (rest.size() >= 4) {
        const qsizetype length = qFromBigEndian<quint32>(rest.data());
        if (length > rest.size() - 4)
            return {};
        fields.append(rest.sliced(4, length).toByteArray());
        rest = rest.sliced(4 + length);
    }
    return rest.isEmpty() ? fields : QByteArrayList();
}

qsizetype bitsOfNumber(QByteArrayView bigEndian)
{
    while (bigEndian.startsWith('\0'))
        bigEndian.slice(1);
    return bigEndian.isEmpty() ? 0 : ((bigEndian.size() - 1) * 8) + std::bit_width(quint8(bigEndian.front()));
}

// Puts each key in the format of RFC 4716 on one line, without its headers.
QString withoutKeyFrames(const QString &text)
{
    static const QRegularExpression begin(uR"(-{4} ?BEGIN SSH2 PUBLIC KEY ?-{4})"_s);
    static const QRegularExpression end(uR"(-{4} ?END SSH2 PUBLIC KEY ?-{4})"_s);
    static const QRegularExpression body(uR"((?<=\s)AAAA[A-Za-z0-9+/]{12})"_s);
    const QStringList parts = text.split(begin);
    QString result = parts.first();
    for (const QString &part : parts.sliced(1)) {
        const QString framed = part.left(part.indexOf(end));
        const qsizetype start = framed.indexOf(body);
        const QString encoded =
            start < 0 ? QString(encodedStart) : framed.sliced(start).simplified().remove(u' ');
        result += u'\n' + encoded + u'\n' + part.sliced(framed.size()).remove(end);
    }
    return result;
}

/// Reads a text word by word, because a form may have replaced its line breaks with spaces.
class KeyReader
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::KeyReader)

public:
    explicit KeyReader(QString text)
    {
        text.removeIf([](QChar one) { return one.category() == QChar::Other_Format; });
        for (const QString &line : withoutKeyFrames(text).replace(u'\r', u'\n').split(u'\n')) {
            bool startsLine = true;
            for (const QString &word : line.simplified().split(u' ', Qt::SkipEmptyParts)) {
                if (word.startsWith(u'#'))
                    break;
                m_words.append({word, std::exchange(startsLine, false)});
            }
        }
    }

    Result<QStringList> read()
    {
        QStringList keys;
        bool isAfterKey = false; // on this line
        while (m_next < m_words.size()) {
            const Word &word = m_words[m_next];
            isAfterKey = isAfterKey && !word.startsLine;
            if (!startsKey(word)) {
                ++m_next;
                continue;
            }
            if (!word.startsLine && isKeyOption(m_words[m_next - 1].text))
                return rejected(tr("This key has options before its type, such as “from=”, which a project "
                                   "cannot store. Remove them."));
            if (!word.startsLine && !isAfterKey)
                return rejected(tr("There is other text before this key. Remove it."));
            const Result<QString> key = takeKey();
            if (!key)
                return std::unexpected(key.error());
            keys.append(*key);
            isAfterKey = true;
        }
        keys.removeDuplicates();
        if (keys.isEmpty())
            return rejected(tr("This is not an SSH public key. Paste the contents of the file that ends "
                               "in .pub, such as “ssh-ed25519 AAAA…”."));
        return keys;
    }

    static std::unexpected<Error> rejected(const QString &message)
    {
        return failure(u"key.invalid"_s, message);
    }

private:
    struct Word
    {
        QString text;
        bool startsLine = false;
    };

    // In a comment, a key's type alone means nothing.
    bool startsKey(const Word &word) const
    {
        if (isKeyTypeName(word.text))
            return word.startsLine || m_words.value(m_next + 1).text.startsWith(encodedStart);
        return word.startsLine && word.text.startsWith(encodedStart);
    }

    Result<QString> takeKey()
    {
        constexpr qsizetype mostPieces = 100;
        constexpr qsizetype shortestWrappedLine = 20;
        QString type = isKeyTypeName(m_words[m_next].text) ? m_words[m_next++].text : QString();
        QString encoded = m_words.value(m_next++).text;
        if (type.isEmpty())
            type = typeOfEncoded(encoded);
        if (type == "ssh-dss"_L1)
            return rejected(tr("This is a DSA key, which sshd no longer accepts. Create another with "
                               "“ssh-keygen -t ed25519”."));
        for (qsizetype pieces = 1; pieces < mostPieces; ++pieces) {
            const QString key = type + u' ' + encoded;
            if (const QString cause = whyKeyIsUnusable(key); !cause.isEmpty())
                return rejected(cause);
            if (publicKeyFault(key).isEmpty() && isCompleteKey(key))
                return key;
            // A short comment could have just the length that a cut-off key lacks.
            const Word piece = m_words.value(m_next++);
            if (piece.text.isEmpty() ||
                (pieces == 1 && !piece.startsLine && piece.text.size() < shortestWrappedLine))
                break;
            encoded += piece.text;
        }
        return rejected(tr("This key is cut off or damaged. Paste the whole line of the .pub file."));
    }

    QList<Word> m_words;
    qsizetype m_next = 0;
};

} // namespace

Result<QStringList> readPublicKeys(const QString &text)
{
    if (indexOfPrivateKey(text) < 0)
        return KeyReader(text).read();
    return KeyReader::rejected(
        KeyReader::tr("This is a private key, which must stay secret. Use the file that ends in .pub."));
}

bool looksLikeKey(const QString &text)
{
    static const QRegularExpression part(
        uR"((?:\A|\s)AAAA[A-Za-z0-9+/]{12}|ssh-(?:rsa|dss|ed25519)\b|ecdsa-sha2-|BEGIN SSH2 PUBLIC KEY)"_s);
    return text.contains(part) || indexOfPrivateKey(text) >= 0;
}

qsizetype indexOfPrivateKey(const QString &text)
{
    static const QRegularExpression start(u"PRIVATE KEY|PuTTY-User-Key-File"_s);
    return text.indexOf(start);
}

// The first field repeats the type.
bool isCompleteKey(const QString &key)
{
    const QString type = key.simplified().section(u' ', 0, 0);
    if (type.contains("-cert-"_L1))
        return true; // a certificate has fields of other kinds
    const QByteArrayList fields = fieldsOfKey(key);
    const qsizetype count = (type.contains("ed25519"_L1) ? 2 : 3) + (type.startsWith("sk-"_L1) ? 1 : 0);
    return fields.size() == count && fields.first() == type.toLatin1();
}

QString whyKeyIsUnusable(const QString &key)
{
    constexpr qsizetype fewestRsaBits = 1024; // sshd's RequiredRSASize cannot be lower
    const QString type = key.simplified().section(u' ', 0, 0);
    if (isKeyTypeName(type) && type.contains("-cert-"_L1))
        return KeyReader::tr("This is an SSH certificate, not a public key. Use the .pub file without "
                             "“-cert” in its name.");
    if (type != "ssh-rsa"_L1 || !isCompleteKey(key))
        return {};
    const qsizetype bits = bitsOfNumber(fieldsOfKey(key).last());
    return bits >= fewestRsaBits
               ? QString()
               : KeyReader::tr("This RSA key has only %1 bits, and sshd requires %2. Create "
                               "another with “ssh-keygen -t ed25519”.")
                     .arg(bits)
                     .arg(fewestRsaBits);
}

} // namespace csis::rules
