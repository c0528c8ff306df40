// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/sharedlist.h"
#include "core/lifecycle/ondisk.h"

#include <boost/iterator/indirect_iterator.hpp>

#include <array>
#include <memory>

namespace csis::preview {

using StoredFiles = std::shared_ptr<const QMap<QString, QByteArray>>;

using lifecycle::FileState;
inline constexpr int fileStateCount = int(FileState::Unknown) + 1;
using PreviewFile = lifecycle::ComparedFile;

/// The files of an emission and those that it would take away, sorted by path.
QList<PreviewFile> compare(const lifecycle::Emission &emission, const StoredFiles &onDisk, const QMap<QString, QString> &unreadable = {});

/// Files sorted by path, each shared with whoever has the same one.
class PreviewFiles
{
public:
    using Pointer = std::shared_ptr<const PreviewFile>;
    using Iterator = boost::indirect_iterator<SharedList<Pointer>::Iterator, const PreviewFile>;

    void append(Pointer file) { m_files.append(std::move(file)); }
    void replace(qsizetype index, Pointer file) { m_files.replace(index, std::move(file)); }
    /// As SharedList has it.
    qsizetype nextUnshared(qsizetype from, const PreviewFiles &other) const { return m_files.nextUnshared(from, other.m_files); }
    qsizetype size() const { return m_files.size(); }
    bool isEmpty() const { return m_files.isEmpty(); }
    const Pointer &at(qsizetype index) const { return m_files.at(index); }
    Iterator begin() const { return Iterator(m_files.begin()); }
    Iterator end() const { return Iterator(m_files.end()); }
    /// The first one whose path is not less.
    Iterator from(const QString &path) const;

private:
    SharedList<Pointer> m_files;
};

/// An emission against the disk, and against the comparison before. Immutable; made apart from any view, so that another
/// thread may do it.
struct Comparison {
    PreviewFiles files;
    std::array<int, fileStateCount> counts{};
    quint64 number = 0; ///< of this comparison; no two have the same
    quint64 before = 0; ///< number of the one that the lists below start from; 0: none
    QStringList added;
    QStringList removed;
    QStringList edited; ///< files whose generated text changed
    QStringList restated; ///< files that stayed and stand otherwise against the disk

    /// Null when there is no such file.
    const PreviewFile *file(const QString &path) const;

    // What was compared with what; another look at the same goes by what changed.
    SharedList<lifecycle::EmittedFile> emitted;
    StoredFiles onDisk;
    QMap<QString, QString> unreadable;
    QStringList ownedFolders;
};
using ComparisonPtr = std::shared_ptr<const Comparison>;

/// `files` sorted by path; `before` may be null.
ComparisonPtr comparison(const QList<PreviewFile> &files, const ComparisonPtr &before);
/// The same of an emission: files that are as they were are shared with `before`.
ComparisonPtr comparison(const lifecycle::Emission &emission, const StoredFiles &onDisk, const QMap<QString, QString> &unreadable,
                         const ComparisonPtr &before);

/// The same comparison, told from another one before it.
ComparisonPtr comparedWith(const Comparison &shown, const ComparisonPtr &before);

} // namespace csis::preview
