// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/secrets/zipreader.h"

#include <zip.h>

#include <array>

namespace csis::secrets {

ZipReader::ZipReader(zip *archive) : m_archive(archive, zip_discard) {}

std::expected<ZipReader, ZipReader::Problem> ZipReader::open(QByteArrayView bytes, Mode mode)
{
    if (bytes.isEmpty()) // libzip would treat it as a new archive
        return std::unexpected(Problem::NotAnArchive);
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t *source = zip_source_buffer_create(bytes.data(), zip_uint64_t(bytes.size()), 0, &error);
    const int flags = ZIP_RDONLY | (mode == Mode::Strict ? ZIP_CHECKCONS : 0);
    zip_t *archive = source ? zip_open_from_source(source, flags, &error) : nullptr;
    const int code = zip_error_code_zip(&error);
    zip_error_fini(&error);
    if (archive)
        return ZipReader(archive);
    zip_source_free(source);
    if (code == ZIP_ER_EXISTS)
        return std::unexpected(Problem::DuplicateMember);
    return std::unexpected(bytes.contains("PK\1\2") || bytes.startsWith("PK\3\4") ? Problem::Damaged
                                                                                  : Problem::NotAnArchive);
}

quint64 ZipReader::count() const
{
    return quint64(zip_get_num_entries(m_archive.get(), 0));
}

QByteArray ZipReader::name(quint64 index) const
{
    return zip_get_name(m_archive.get(), index, ZIP_FL_ENC_RAW);
}

std::optional<quint64> ZipReader::find(const QByteArray &name) const
{
    const zip_int64_t index = zip_name_locate(m_archive.get(), name.constData(), ZIP_FL_ENC_RAW);
    return index < 0 ? std::nullopt : std::optional(quint64(index));
}

quint64 ZipReader::size(quint64 index) const
{
    zip_stat_t facts;
    return zip_stat_index(m_archive.get(), index, 0, &facts) == 0 ? facts.size : 0;
}

ZipReader::Content ZipReader::read(quint64 index, qsizetype limit) const
{
    Content content;
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t *)> file(zip_fopen_index(m_archive.get(), index, 0),
                                                                  zip_fclose);
    std::array<char, 16384> buffer;
    while (file && content.bytes.size() <= limit) {
        const zip_int64_t length = zip_fread(file.get(), buffer.data(), buffer.size());
        if (length <= 0) { // libzip verifies the checksum in the read that finds the end
            content.complete = length == 0 && quint64(content.bytes.size()) == size(index);
            break;
        }
        content.bytes.append(buffer.data(), length);
    }
    content.bytes.truncate(limit);
    return content;
}

} // namespace csis::secrets
