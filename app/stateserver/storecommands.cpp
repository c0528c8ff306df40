// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/stateserver/commands.h"

#include "workers/stateserver/administration.h"
#include "workers/stateserver/backup.h"
#include "workers/stateserver/backupbucket.h"
#include "workers/stateserver/migration.h"
#include "workers/stateserver/rekey.h"
#include "workers/stateserver/server.h"
#include "workers/stateserver/startup.h"

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {
namespace {

Report verifyReport(const statestore::VerifyReport &found, const QStringList &quarantined)
{
    QStringList lines;
    for (const QString &file : quarantined)
        lines.append(u"Moved %1 to damaged/"_s.arg(file));
    QJsonArray problems;
    for (const auto &[file, message] : found.problems.asKeyValueRange()) {
        if (quarantined.contains(file))
            continue;
        lines.append(file + u": "_s + message);
        problems.append(QJsonObject{{u"file"_s, file}, {u"message"_s, message}});
    }
    lines.append(u"Files checked: %1. Problems: %2."_s.arg(found.files).arg(problems.size()));
    if (!problems.isEmpty())
        lines.append(u"Repair a state with 'rollback' or 'restore', a lock with 'unlock', and an earlier "
                     "version with 'verify --quarantine'."_s);
    Report report{.lines = lines,
                  .json = {{u"files"_s, found.files}, {u"problems"_s, problems}},
                  .exitCode = problems.isEmpty() ? 0 : 1};
    if (!quarantined.isEmpty()) {
        report.json.insert(u"quarantined", QJsonArray::fromStringList(quarantined));
        report.auditNote = u"quarantined "_s + quarantined.join(u", ");
    }
    return report;
}

void addVerify(CommandLine &cli)
{
    const Command command = cli.add("verify", "Check that every state, version and lock can be read");
    const auto quarantines = command.flag("--quarantine", "Move damaged earlier versions out of the history");
    cli.onRun(command, [=](const ServerSettings &settings) {
        return verifyStore(settings).and_then([&](const statestore::VerifyReport &found) -> Result<Report> {
            if (!*quarantines || found.damagedVersions.isEmpty())
                return verifyReport(found, {});
            auto report = quarantine(settings, found).transform([&](const QStringList &moved) {
                return verifyReport(found, moved);
            });
            audit(settings, u"verify"_s, report);
            return report;
        });
    });
}

Result<Report> newKey(const ServerSettings &settings)
{
    return addKey(settings).transform([&] {
        const QString next = settings.store == statestore::StoreKind::Directory
                                 ? u"Restart the server to use it."_s
                                 : u"Copy the file to every server, then restart them together."_s;
        return Report{.lines = {u"Added a key to %1. %2"_s.arg(settings.keyFile, next)},
                      .json = {{u"key_file"_s, settings.keyFile}}};
    });
}

Result<Report> rekey(const ServerSettings &settings)
{
    return rekeyStore(settings).transform([&](const Rekeyed &done) {
        Report report{.lines = {u"Files encrypted again: %1."_s.arg(done.files)},
                      .exitCode = done.problems.isEmpty() ? 0 : 1};
        QJsonArray problems;
        for (const auto &[file, message] : done.problems.asKeyValueRange()) {
            report.lines.append(file + u": "_s + message);
            problems.append(QJsonObject{{u"file"_s, file}, {u"message"_s, message}});
        }
        report.lines.append(
            problems.isEmpty()
                ? u"The store needs only the first key of %1 now. Earlier backups and store.before-* directories still use the old keys."_s
                      .arg(settings.keyFile)
                : u"Keep the old keys. Run 'verify' for the fixes, and then 'rekey' again."_s);
        report.json = {{u"files"_s, done.files}, {u"problems"_s, problems}};
        return report;
    });
}

Result<Report> newStore(const ServerSettings &settings)
{
    return createStore(settings).transform(
        [] { return Report{.lines = {u"Created an empty store."_s}, .json = {{u"created"_s, true}}}; });
}

FinishedBackup warnOfDamage(const FinishedBackup &finished)
{
    for (const QString &problem : finished.damage)
        Server::say(u"backed up although damaged: "_s + problem);
    return finished;
}

Report uploadReport(const FinishedBackup &uploaded)
{
    Report report{
        .lines = {u"Uploaded "_s + uploaded.name},
        .json = {{u"backup"_s, uploaded.name}, {u"expired"_s, QJsonArray::fromStringList(uploaded.expired)}}};
    for (const QString &name : uploaded.expired)
        report.lines.append(u"Deleted expired backup "_s + name);
    report.auditNote = report.lines.join(u". ");
    return report;
}

void addBackup(CommandLine &cli)
{
    const Command command = cli.add("backup", "Write all states, versions and locks to a tar archive");
    const auto file = command.text("file", "The archive (default: standard output)");
    const auto toBucket =
        command.flag("--bucket", "Stream the archive to backup_bucket and delete expired backups");
    const auto allowsDamage = command.flag(
        "--allow-damaged", "Back up a damaged store as it is, and replace or delete no older backup");
    cli.onAuditedRun(command, [=](const ServerSettings &settings) -> Result<Report> {
        if (*toBucket && !file->isEmpty())
            return failure(u"usage"_s,
                           u"specify either a file or --bucket; the bucket's name is in the configuration"_s);
        const BackupOptions options{.file = *file, .allowsDamage = *allowsDamage};
        if (*toBucket)
            return backupToBucket(settings, options).transform(warnOfDamage).transform(uploadReport);
        return backup(settings, options).transform(warnOfDamage).transform([&](const FinishedBackup &) {
            return file->isEmpty() ? Report() : Report{.json = {{u"backup"_s, *file}}, .auditNote = *file};
        });
    });
}

Result<Report> listBackups(const ServerSettings &settings)
{
    return BackupBucket::open(settings).and_then(&BackupBucket::list).transform([](const QStringList &names) {
        return Report{.lines = names, .json = {{u"backups"_s, QJsonArray::fromStringList(names)}}};
    });
}

Report restoreReport(const Restored &restored, bool isDryRun)
{
    for (const QString &name : restored.unreadable)
        Server::say(u"%1 was damaged before the backup was taken"_s.arg(name));
    Report report{.lines = {isDryRun ? u"The backup can be restored. Nothing was changed."_s
                            : restored.before.isEmpty()
                                ? u"Restored."_s
                                : u"Restored. The previous states are in "_s + restored.before},
                  .json = {{u"previous"_s, restored.before},
                           {u"damaged"_s, QJsonArray::fromStringList(restored.unreadable)}}};
    const auto add = [&report](const QString &key, const QStringList &paths, const QString &meaning) {
        report.json.insert(key, QJsonArray::fromStringList(paths));
        for (const QString &path : paths)
            report.lines.insert(report.lines.size() - 1, path + u": "_s + meaning);
    };
    const RestoreChanges &changes = restored.changes;
    add(u"reverted"_s, changes.reverted, u"goes back to the backup, and its newer versions are kept"_s);
    add(u"revived"_s, changes.revived, u"was deleted or is not in this store, and comes back"_s);
    add(u"repaired"_s, changes.repaired, u"is lost or cannot be read, and goes back to the backup"_s);
    add(u"kept"_s, changes.kept, u"not in the backup, and is kept"_s);
    add(u"dropped"_s, changes.dropped, u"not in the backup, and is not kept"_s);
    add(u"kept_locks"_s, changes.keptLocks, u"is locked, and the lock is kept"_s);
    add(u"damaged_locks"_s, changes.damagedLocks,
        u"has a lock that cannot be read, and stays locked until you run 'unlock'"_s);
    add(u"restored_locks"_s, changes.restoredLocks,
        u"was locked in the backup, and is locked again until you run 'unlock'"_s);
    add(u"left_out"_s, changes.leftOut, u"cannot be read or decrypted, so it is not kept"_s);
    report.auditNote = report.lines.join(u"; "_s);
    return report;
}

void addRestore(CommandLine &cli)
{
    const Command command =
        cli.add("restore", "Return states to those in a backup, and keep their newer versions");
    const auto file = command.required(
        "file", "The archive, or - for standard input; with --bucket, a backup name or 'latest'");
    const auto fromBucket = command.flag("--bucket", "Download the archive from backup_bucket");
    const auto key = command.text("--key", "The key file that the backup was written with");
    const auto identity =
        command.text("--identity", "An age identity file that decrypts the key in the archive");
    const auto unit = command.text("--unit", "A systemd unit to stop before the restore and start after it");
    const auto dropsNewer = command.flag("--drop-newer", "Do not keep the states that the backup lacks");
    const auto isKeyLost =
        command.flag("--key-lost", "Restore although no server has the database's current key");
    const auto isDryRun = command.flag("--dry-run", "Check the backup and name the states that would change");
    const auto states = command.list("--state", "Restore only the state at this path; can be repeated", {});
    cli.onAuditedRun(command, [=](const ServerSettings &settings) -> Result<Report> {
        if (*dropsNewer && !states->isEmpty())
            return failure(u"usage"_s,
                           u"specify either --state or --drop-newer; --state changes no other state"_s);
        return restore(settings, {.archive = *file,
                                  .key = *key,
                                  .identity = *identity,
                                  .unit = *unit,
                                  .fromBucket = *fromBucket,
                                  .dropsNewer = *dropsNewer,
                                  .isKeyLost = *isKeyLost,
                                  .isDryRun = *isDryRun,
                                  .states = *states})
            .transform([&](const Restored &restored) { return restoreReport(restored, *isDryRun); });
    });
}

void addMigrate(CommandLine &cli)
{
    const Command command = cli.add("migrate", "Move all states between the data directory and PostgreSQL");
    const auto to = command.required("--to", "The destination", {"postgresql", "directory"});
    cli.onAuditedRun(command, [=](const ServerSettings &settings) {
        const auto kind =
            *to == "directory"_L1 ? statestore::StoreKind::Directory : statestore::StoreKind::PostgreSql;
        return migrateStore(settings, kind).transform([&](qsizetype count) {
            return Report{
                .lines =
                    {u"Files copied and verified: %1. Set 'store: %2' in the configuration and start the server."_s
                         .arg(count)
                         .arg(*to)},
                .json = {{u"files"_s, count}, {u"store"_s, *to}}};
        });
    });
}

} // namespace

void addStoreCommands(CommandLine &commandLine)
{
    commandLine.onAuditedRun(commandLine.add("create-store", "Create an empty store"), newStore);
    addVerify(commandLine);
    commandLine.onAuditedRun(
        commandLine.add("new-key", "Add an encryption key, which the server uses after a restart"), newKey);
    commandLine.onAuditedRun(commandLine.add("rekey", "Encrypt all states and versions with the newest key"),
                             rekey);
    addBackup(commandLine);
    commandLine.onRun(commandLine.add("backups", "List the backups in backup_bucket, oldest first"),
                      listBackups);
    addRestore(commandLine);
    addMigrate(commandLine);
}

} // namespace csis::stateserver
