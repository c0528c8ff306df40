// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/encoding.h"

#include <QCoreApplication>
#include <QStringConverter>

using namespace Qt::StringLiterals;

namespace csis {

constexpr QByteArrayView utf8Mark("\xEF\xBB\xBF");

QByteArray asUtf8(const QByteArray &bytes)
{
    const auto encoding = QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8);
    if (encoding == QStringConverter::Utf8)
        return bytes;
    const QByteArray converted = QString(QStringDecoder(encoding)(bytes)).toUtf8().prepend(utf8Mark);
    return encodedLike(bytes, converted) == bytes ? converted : bytes;
}

QByteArray encodedLike(QByteArrayView original, const QByteArray &bytes)
{
    const auto encoding = QStringConverter::encodingForData(original).value_or(QStringConverter::Utf8);
    if (encoding == QStringConverter::Utf8 || !bytes.startsWith(utf8Mark) || !bytes.isValidUtf8())
        return bytes;
    return QStringEncoder(encoding)(QString::fromUtf8(bytes).prepend(QChar::ByteOrderMark));
}

Result<QString> decodeText(const QByteArray &bytes)
{
    const QByteArray text = asUtf8(bytes);
    if (!text.isValidUtf8() || text.contains('\0'))
        return failure(u"text.encoding"_s, notUtf8Message());
    return QString::fromUtf8(text);
}

QString notUtf8Message()
{
    return QCoreApplication::translate("csis",
                                       "This file is not UTF-8 text. Save it with the encoding UTF-8.");
}

} // namespace csis
