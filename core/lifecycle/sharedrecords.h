// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"
#include "core/terraform/rootresult.h"

namespace csis::lifecycle {

/// Who wrote a revision of the shared records.
struct Author
{
    Occasion occasion;
    QString who;
    QString commit; ///< empty if the configuration had uncommitted changes
};

/// A root module's share of meta-state, as its backend stores it for all clones.
struct SharedRecords
{
    /// The last change to a module call, or to a resource outside of one. It outlives them.
    struct Change
    {
        QString digest; ///< of its resources in the state; empty if it has none
        qint64 revision = 0;
        QString name; ///< of the storage or instance
        QString what; ///< "created", "protected", "renamed" and so on
        QString from; ///< the name before a rename
        QString at;
        QString who;
        qint64 since = 0;      ///< the revision at which the name got its current resource
        QString reusedAt;      ///< the last change to an earlier resource of that name, if there was one
        QString appliedDigest; ///< see RootState
    };

    qint64 revision = 0;
    QString run;
    QString commit;
    QStringList lineages;          ///< of the states that have held these records
    QMap<QString, Change> changes; ///< by address
    yaml::Record files;            ///< the root module's entries: file name, section, entry name

    QMap<qint64, QString> commits; ///< the latest that were applied, by revision

    /// Starts the next revision.
    void advance(const Author &author);
    QByteArray encode() const;
    /// Errors: "records.shared".
    static Result<SharedRecords> decode(const QByteArray &text);
};

/// What the backend of a root module holds.
struct BackendView
{
    std::optional<RootState> state; ///< nothing in stateless mode
    std::optional<SharedRecords> records;

    qint64 revision() const { return records ? records->revision : 0; }
};

/// A mapping from entry names in one file of meta-state.
struct RecordSection
{
    QString file;
    QString key;
};

/// "storages" or "instances".
QString itemKindOf(const Root &root);
/// The sections that have an entry for each storage or instance of the root module.
QList<RecordSection> itemSections(const Root &root);
/// The root module to which meta-state assigns an item. Empty if it does not say.
QString recordedRoot(const meta::MetaState &meta, const model::ItemRef &item);
/// The same, but an instance of format 1, which records none, belongs to its own builder or the default one.
QString rootOfItem(const config::Configuration &configuration, const meta::MetaState &meta,
                   const model::ItemRef &item);
/// The names that have an entry in any of itemSections(). `files` is shaped like SharedRecords::files.
QStringList namesIn(const yaml::Record &files, const Root &root);
/// All files of `meta` by name, with encrypted values as the text of their markers.
yaml::Record sealedFiles(const meta::MetaState &meta);

/// The revision that follows `stored` once `meta` has recorded an apply. Nothing if `stored` is up to date.
/// `stored.state` is the state after that apply; without one, only meta-state is compared.
std::optional<SharedRecords> nextRevision(const config::Configuration &configuration,
                                          const meta::MetaState &meta, const Root &root,
                                          const BackendView &stored, const Author &author);

/// Declares the resource that holds the shared records, once the state has it. Older versions do not declare
/// it, so their gate blocks every plan of that state.
std::optional<EmittedFile> sharedRecordsFile(const terraform::RootResult &result,
                                             const meta::MetaState &meta);

} // namespace csis::lifecycle
