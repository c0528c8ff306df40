// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/instancecontents.h"
#include "core/meta/records.h"

namespace csis::meta {

namespace file {
inline constexpr QLatin1StringView resources{"resources.yaml"};
} // namespace file

/// The latest snapshot that a run took of a storage's volume.
struct SnapshotRecord
{
    QString id;
    QString name; ///< its Name tag, which no other snapshot has
    QString volume;
    bool complete = false;
    bool keep = false; ///< a final snapshot, which no run deletes
    bool isEmpty() const { return id.isEmpty(); }
    friend bool operator==(const SnapshotRecord &, const SnapshotRecord &) = default;
};

/// A value that decided the price of a volume, until an apply changed it.
struct FormerSetting
{
    QString key;
    QString value;
    QString until; ///< in ISO 8601
    friend bool operator==(const FormerSetting &, const FormerSetting &) = default;
};

/// One entry of resources.yaml: the IDs and the removal policy of a storage or an instance. It outlives the
/// YAML entry.
struct ResourceRecord
{
    QString root;
    QString file; ///< where it was declared
    QString id;   ///< empty for a bucket, whose name may be encrypted
    bool protect = false;
    bool retain = false;
    bool finalSnapshot = false;
    bool retained = false; ///< it exists in AWS and is in no state
    /// `id` is that of an instance whose launch did not finish, or of a storage that no instance can mount
    /// yet.
    bool isUnfinished = false;
    QString createdAs;       ///< its name before the first rename
    QStringList movedFrom;   ///< names that the state may still use, oldest first
    QStringList formerNames; ///< names that it had before, oldest first
    QMap<QString, QStringList>
        movedMounts;              ///< `movedFrom` of an instance's attachments, by the storage's current name
    QMap<QString, QString> parts; ///< import IDs, by address within the module
    QStringList groups;
    QString shareMode;
    SnapshotRecord snapshot;
    /// What is in effect: see aws::Tracked. A secret is stored encrypted, or else as an empty text.
    QMap<QString, QString> settings;
    QMap<QString, QString> tags;
    QStringList moduleTags;  ///< the keys in `tags` that the configuration did not declare
    QStringList unconfirmed; ///< the keys in `settings`, or "tags", that an unfinished apply may have changed
    InstanceContents contents;
    QString lost;         ///< a volume that `undelete` found missing, and that an apply may therefore replace
    QString createdEmpty; ///< a volume that an apply was seen to create from no snapshot
    QList<FormerSetting> formerSettings; ///< oldest first

    /// Call when the state uses the current name.
    void completeRename();
    friend bool operator==(const ResourceRecord &, const ResourceRecord &) = default;
};

/// Reads and edits resources.yaml. `kind` is "storages" or "instances". Unknown keys are preserved.
class Resources
{
public:
    explicit Resources(const MetaState &meta);

    /// An empty record when there is none, as in projects last applied before this file existed.
    ResourceRecord find(const QString &kind, const QString &name) const;
    void set(const QString &kind, const QString &name, const ResourceRecord &record);
    void remove(const QString &kind, const QString &name);

    /// The instances whose launch did not finish.
    QStringList unfinished() const;

    bool isModified() const { return !(m_file == m_original); }
    const yaml::Record &record() const { return m_file; }
    QByteArray encode() const { return yaml::writeRecord(m_file); }

private:
    yaml::Record takeSection(const QString &kind);

    yaml::Record m_original;
    yaml::Record m_file;
    std::shared_ptr<const DecodedFiles> m_decoded;
};

} // namespace csis::meta
