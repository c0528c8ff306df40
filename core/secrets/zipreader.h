// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <expected>
#include <memory>
#include <optional>

struct zip;

namespace csis::secrets {

/// Reads a ZIP archive from memory with libzip. The bytes must outlive the reader.
class ZipReader
{
public:
    /// Strict rejects archives that two programs could read differently, such as those with duplicate names.
    enum class Mode { Strict, Tolerant };
    enum class Problem { NotAnArchive, DuplicateMember, Damaged };

    struct Content
    {
        QByteArray bytes;      ///< what was read before the end, an error or the limit
        bool complete = false; ///< the size and the checksum match the archive's directory
    };

    static std::expected<ZipReader, Problem> open(QByteArrayView bytes, Mode mode);

    quint64 count() const;
    QByteArray name(quint64 index) const;
    std::optional<quint64> find(const QByteArray &name) const;
    /// The uncompressed size that the archive claims.
    quint64 size(quint64 index) const;
    Content read(quint64 index, qsizetype limit) const;

private:
    explicit ZipReader(zip *archive);

    std::unique_ptr<zip, void (*)(zip *)> m_archive;
};

} // namespace csis::secrets
