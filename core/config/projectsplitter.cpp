// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectsplitter.h"

#include "core/config/impliedvalues.h"
#include "core/config/say.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/yaml/edits.h"

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// The text of one top-level key, with the comments above it.
struct Section
{
    yaml::Entry entry;
    QByteArray text;
};

QList<Section> sectionsOf(const QByteArray &bytes)
{
    const QByteArrayList lines = (bytes.startsWith("\xEF\xBB\xBF") ? bytes.sliced(3) : bytes).split('\n');
    const QList<yaml::Entry> entries = yaml::read({model::singleFile, bytes}).root.entries();
    QList<Section> sections;
    qsizetype begin = 0;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const bool isLast = i + 1 == entries.size();
        qsizetype end = isLast ? lines.size() : entries[i + 1].key.range().begin.line;
        while (!isLast && end > begin && lines[end - 1].startsWith('#'))
            --end;
        QByteArray text;
        for (; begin < end; ++begin) {
            if (const QByteArray bare = lines[begin].trimmed();
                !lines[begin].startsWith(bare) || (bare != "---" && bare != "..."))
                text += lines[begin] + '\n';
        }
        sections.append({entries[i], text});
    }
    return sections;
}

// The comments of a key with a scalar value.
QByteArray commentsOf(const Section &section)
{
    QByteArray comments;
    const QByteArray value = section.entry.value.text().toUtf8();
    for (const QByteArray &line : section.text.split('\n')) {
        const bool isComment = line.trimmed().startsWith('#');
        if (!isComment && section.entry.key.text() == "defaults"_L1)
            continue; // a remark on that line is about the single file
        const qsizetype valueAt = isComment ? -1 : line.indexOf(value);
        const qsizetype start = line.indexOf('#', valueAt < 0 ? 0 : valueAt + value.size());
        if (start >= 0)
            comments += line.sliced(start) + '\n';
    }
    return comments;
}

QString fileOfKey(const QString &key)
{
    static const QHash<QString, QString> files{
        {u"users"_s, u"groups/people.yaml"_s},           {u"groups"_s, u"groups/people.yaml"_s},
        {u"storages"_s, u"storages/storages.yaml"_s},    {u"images"_s, u"images/images.yaml"_s},
        {u"instances"_s, u"instances/instances.yaml"_s}, {u"executables"_s, u"cfg/tools.yml"_s},
        {u"runtime_builders"_s, u"cfg/aws.yml"_s},       {u"state_backends"_s, u"cfg/state.yml"_s}};
    if (model::singleFileKeysKind().field(key))
        return key.startsWith("state"_L1) ? u"cfg/state.yml"_s : u"cfg/aws.yml"_s;
    return files.value(key, model::builderClassKeys().contains(key) ? u"cfg/builders.yml"_s
                                                                    : u"cfg/_config.yml"_s);
}

// Adds the keys of the mapping `implied`, which is part of `impliedBytes`, that the one at `path` lacks.
Result<void> addKeys(yaml::Source &file, const yaml::Path &path, const yaml::Node &implied,
                     const QByteArray &impliedBytes)
{
    for (const yaml::Entry &entry : implied.entries()) {
        const yaml::Node root = yaml::read(file).root;
        if (!yaml::at(root, path).find(entry.key.text()).isMissing())
            continue;
        const SourceRange &range = entry.value.range();
        const QByteArray value =
            impliedBytes.sliced(range.begin.offset, range.end.offset - range.begin.offset);
        const auto edits =
            yaml::insertAt(file, root, path + yaml::Path{{entry.key.text()}}, QString::fromUtf8(value));
        if (!edits)
            return std::unexpected(edits.error());
        file.bytes = yaml::apply(file, *edits);
    }
    return {};
}

Result<void> applyTo(yaml::Source &file, const Result<QList<TextEdit>> &edits)
{
    return edits.transform([&](const QList<TextEdit> &list) { file.bytes = yaml::apply(file, list); });
}

// `added` is an entry of the implied list.
Result<void> completeEntry(yaml::Source &file, const QString &list, const yaml::Node &added,
                           const QByteArray &impliedBytes)
{
    const yaml::Node root = yaml::read(file).root;
    const QString name = added.find(u"name").text();
    const QList<yaml::Node> entries = root.find(list).items();
    const auto entry =
        std::ranges::find(entries, name, [](const yaml::Node &one) { return one.find(u"name").text(); });
    const yaml::Path path{{list}, {{}, entry - entries.begin()}};
    Result<void> status;
    if (entry == entries.end())
        status = applyTo(file, yaml::appendItem(file, root, {{list}}, u"name: "_s + yaml::writeScalar(name)));
    else if (entry->entry(u"image") && added.entry(u"image"))
        status = applyTo(file, yaml::setKey(file, root, path, u"image"_s, added.find(u"image").text()));
    return status.and_then([&] { return addKeys(file, path, added, impliedBytes); });
}

// The written group takes over from the users' `admin` keys.
Result<void> dropAdminKeys(yaml::Source &file)
{
    Result<void> status;
    for (qsizetype i = 0; status && i < yaml::read(file).root.find(u"users").items().size(); ++i) {
        const yaml::Node root = yaml::read(file).root;
        if (const yaml::Path user{{u"users"_s}, {{}, i}}; yaml::at(root, user).entry(u"admin"))
            status = applyTo(file, yaml::removeKey(file, root, user, u"admin"_s));
    }
    return status;
}

Result<QByteArray> withImpliedKeys(const QByteArray &written, const QByteArray &impliedBytes)
{
    const yaml::Node implied = yaml::read({model::impliedFile, impliedBytes}).root;
    yaml::Source file{model::singleFile, written};
    Result<void> status = addKeys(file, {{u"config"_s}}, implied.find(u"config"), impliedBytes);
    for (const QString &list : model::singleFileLists()) {
        const QList<yaml::Node> additions = implied.find(list).items();
        for (const yaml::Node &added : additions)
            status = status.and_then([&] { return completeEntry(file, list, added, impliedBytes); });
    }
    return status.and_then([&] { return dropAdminKeys(file); }).transform([&] { return file.bytes; });
}

} // namespace

Result<QMap<QString, QByteArray>> splitSingleFile(const QByteArray &written, const VolumeZones &deployed)
{
    if (yaml::read({model::singleFile, written}).root.style() == yaml::Style::Flow)
        return failure(u"edit.unsupported"_s,
                       Say::tr("%1 is written in braces. Put each top-level key on a line of its own.")
                           .arg(model::singleFile));
    const QByteArray implied = impliedText(written, deployed);
    return withImpliedKeys(written, implied).transform([&](const QByteArray &complete) {
        QMap<QString, QByteArray> files;
        for (const Section &section : sectionsOf(complete)) {
            const QString &key = section.entry.key.text();
            files[fileOfKey(key)] +=
                model::singleFileKeysKind().field(key) ? commentsOf(section) : section.text;
        }
        for (const Section &section : sectionsOf(implied)) {
            const QString &key = section.entry.key.text();
            if (key == "config"_L1 || model::singleFileLists().contains(key))
                continue;
            QByteArray &file = files[fileOfKey(key)];
            file += file.isEmpty() || file.endsWith("\n\n") ? "" : "\n";
            file += section.text.sliced(section.text.indexOf(key.toUtf8() + ':'));
        }
        for (QByteArray &file : files) {
            while (file.endsWith("\n\n"))
                file.chop(1);
        }
        return files;
    });
}

} // namespace csis::config
