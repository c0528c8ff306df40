// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/filechecks.h"

#include "workers/store/say.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::stateless {

namespace {

QString declarationOf(const gate::ResourceChange &change)
{
    return Address{
        change.module, change.isData ? QString(u"data."_s + change.type) : change.type, change.name, {}}
        .declaration();
}

bool runsCommand(const gate::ResourceChange &change, const BlockGraph &graph)
{
    return (change.actions.contains("create"_L1) && graph.runsCommand(declarationOf(change), false)) ||
           (change.actions.contains("delete"_L1) && graph.runsCommand(declarationOf(change), true));
}

// Empty if the change may write any file, and without a value if it writes none.
std::optional<QString> fileWrittenBy(const gate::ResourceChange &change, const BlockGraph &graph)
{
    if (runsCommand(change, graph) || change.type == "external"_L1)
        return QString();
    if (change.type == "archive_file"_L1)
        return change.after["output_path"_L1].toString();
    if (!change.isData && (change.type == "local_file"_L1 || change.type == "local_sensitive_file"_L1))
        return change.after["filename"_L1].toString();
    return std::nullopt;
}

constexpr std::array fileArguments{"source"_L1, "source_file"_L1, "source_dir"_L1, "filename"_L1,
                                   "zip_file"_L1};

QStringList filesReadBy(const gate::ResourceChange &change)
{
    QStringList files;
    for (const QLatin1StringView argument : fileArguments)
        files.append(change.after[argument].toString());
    return files;
}

bool namesFile(const gate::ResourceChange &change)
{
    return std::ranges::any_of(fileArguments, [&](QLatin1StringView argument) {
        return !change.after[argument].toString().isEmpty() || change.afterUnknown[argument].toBool();
    });
}

bool looksElsewhere(const gate::ResourceChange &reader, const QString &written, const BlockGraph &graph)
{
    if (written.isEmpty() && !namesFile(reader))
        return false;
    if (!written.startsWith(u'/'))
        return graph.usesOriginalPath(declarationOf(reader));
    return std::ranges::any_of(filesReadBy(reader), [&](const QString &path) {
        return !path.isEmpty() && written.endsWith(u'/' + QDir::cleanPath(path));
    });
}

// The archive provider also leaves out everything below a directory that matches. Character classes and
// alternatives are taken literally here, which can only cause a refusal.
bool isExcludedBy(const QString &path, const QString &glob)
{
    QString pattern = QRegularExpression::escape(glob).replace(uR"(\/)"_s, u"/"_s);
    pattern.replace(QRegularExpression(uR"((?<![^/])\\\*\\\*/)"_s), u"(.*/)?"_s)
        .replace(uR"(\*)"_s, u"[^/]*"_s)
        .replace(uR"(\?)"_s, u"[^/]"_s);
    return QRegularExpression(u'^' + pattern + u"(/|$)"_s).match(path).hasMatch();
}

// A data source that the plan has read appears only in its prior state.
void collectReadArchives(const QJsonValue &module, QMap<QString, QJsonValue> &into)
{
    for (const QJsonValue resource : module["resources"_L1].toArray()) {
        if (resource["type"_L1] == "archive_file"_L1 && resource["mode"_L1] == "data"_L1)
            into.insert(resource["address"_L1].toString(), resource["values"_L1]);
    }
    for (const QJsonValue child : module["child_modules"_L1].toArray())
        collectReadArchives(child, into);
}

} // namespace

QList<Error> checkFilesWrittenByApply(const gate::DetailedPlan &plan, const BlockGraph &graph)
{
    if (!graph.usesOriginalPaths())
        return {};
    QList<gate::ResourceChange> changes = plan.resources;
    changes.removeIf([&](const gate::ResourceChange &one) {
        return one.actions.contains("no-op"_L1) || (!one.after.isObject() && !runsCommand(one, graph));
    });
    QMultiMap<QString, QString> written;
    for (const gate::ResourceChange &change : std::as_const(changes)) {
        if (const std::optional<QString> file = fileWrittenBy(change, graph))
            written.insert(declarationOf(change), *file);
    }
    QMap<QString, Error> errors;
    for (const gate::ResourceChange &reader : std::as_const(changes)) {
        const QString block = declarationOf(reader);
        const QStringList earlier = graph.dependenciesOf(block);
        for (const auto &[writer, file] : written.asKeyValueRange()) {
            if (earlier.contains(writer) && looksElsewhere(reader, file, graph))
                errors.insert(block, {u"stateless.written-file"_s,
                                      say("%1 could miss a file that %2 writes during the apply, because "
                                          "absolute and relative paths lead to different directories. "
                                          "Use path.module instead of abspath() and path.cwd, and a "
                                          "subdirectory as `source_dir`.")
                                          .arg(block, writer)});
        }
    }
    return errors.values();
}

QList<Error> checkRecordsStayPrivate(const gate::DetailedPlan &plan, const QByteArray &json,
                                     const EstateRequest &request)
{
    const QString store = QFileInfo(request.records).canonicalFilePath();
    if (store.isEmpty())
        return {};
    const QString name = request.estate + u"/records.json"_s;
    const QString file = store + u'/' + name;
    const auto resolved = [&request](const QString &path) {
        return path.isEmpty() ? path : QFileInfo(QDir(request.root), path).canonicalFilePath();
    };
    QMap<QString, QJsonValue> archives;
    if (json.contains("\"archive_file\""))
        collectReadArchives(QJsonDocument::fromJson(json)["prior_state"_L1]["values"_L1]["root_module"_L1],
                            archives);
    QList<Error> errors;
    for (const gate::ResourceChange &change : plan.resources) {
        if (change.type == "archive_file"_L1)
            archives.insert(change.address, change.after);
        if (change.after.isObject() && (change.index.toString().endsWith(name) ||
                                        std::ranges::contains(filesReadBy(change), file, resolved)))
            errors.append(
                {u"stateless.records-exposed"_s, say("%1 would upload the record store, which can contain "
                                                     "secrets. Move %2 out of the uploaded directory.")
                                                     .arg(change.address, store)});
    }
    for (const auto &[address, values] : std::as_const(archives).asKeyValueRange()) {
        const QString directory = resolved(values["source_dir"_L1].toString());
        if (directory.isEmpty() || !file.startsWith(directory + u'/'))
            continue;
        const QString inside = QDir(directory).relativeFilePath(file);
        if (std::ranges::none_of(values["excludes"_L1].toVariant().toStringList(),
                                 std::bind_front(isExcludedBy, inside)))
            errors.append(
                {u"stateless.records-exposed"_s,
                 say("%1 would include the record store, which can contain secrets. Add \"%2\" to its "
                     "`excludes`.")
                     .arg(address, directory == store
                                       ? request.estate
                                       : QDir(directory).relativeFilePath(store).remove(u"/.sandbox"_s))});
    }
    return errors;
}

} // namespace csis::stateless
