// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/secrets/archives.h"

#include "core/secrets/zipreader.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <limits>

namespace csis::secrets {
namespace {

constexpr qsizetype largestMember = 64 * 1024 * 1024;
constexpr qsizetype largestArchive = 4 * largestMember;

QByteArray inflateWithZlib(QByteArrayView compressed, int windowBits, qsizetype limit)
{
    z_stream stream = {};
    if (inflateInit2(&stream, windowBits) != Z_OK)
        return {};
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(compressed.data()));
    stream.avail_in = uInt(std::min<qint64>(compressed.size(), std::numeric_limits<uInt>::max()));
    QByteArray out;
    std::array<char, 16384> buffer;
    for (int status = Z_OK; status == Z_OK && out.size() < limit;) {
        stream.next_out = reinterpret_cast<Bytef *>(buffer.data());
        stream.avail_out = uInt(buffer.size());
        status = inflate(&stream, Z_NO_FLUSH);
        out.append(buffer.data(), qsizetype(buffer.size() - stream.avail_out));
        if (status == Z_STREAM_END && windowBits > MAX_WBITS) // gzip files can be concatenated
            status = inflateReset(&stream);
    }
    inflateEnd(&stream);
    out.truncate(limit);
    return out;
}

QList<ArchiveMember> gzipMember(QByteArrayView file)
{
    constexpr int gzipFormat = 16 + MAX_WBITS;
    return {ArchiveMember{{}, inflateWithZlib(file, gzipFormat, largestMember)}};
}

// Tolerant, because a secret in a duplicate or damaged member is still a secret.
QList<ArchiveMember> zipMembers(QByteArrayView file)
{
    constexpr quint64 mostMembers = 10'000;
    const auto archive = ZipReader::open(file, ZipReader::Mode::Tolerant);
    const quint64 count = archive ? std::min(archive->count(), mostMembers) : 0;
    QList<ArchiveMember> members;
    qsizetype total = 0;
    for (quint64 index = 0; index < count && total < largestArchive; ++index) {
        members.append(ArchiveMember{QString::fromUtf8(archive->name(index)), archive->read(index, largestMember).bytes});
        total += members.last().bytes.size();
    }
    return members;
}

} // namespace

QList<ArchiveMember> membersOf(QByteArrayView file)
{
    if (file.startsWith(QByteArrayView("\x1f\x8b", 2)))
        return gzipMember(file);
    if (file.startsWith(QByteArrayView("PK\3\4", 4)))
        return zipMembers(file);
    return {};
}

} // namespace csis::secrets
