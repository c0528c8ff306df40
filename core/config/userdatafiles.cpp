// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/userdatafiles.h"

#include "core/base/encoding.h"
#include "core/config/loadstate.h"
#include "core/config/modificationfiles.h"
#include "core/config/sandboxsources.h"
#include "core/config/say.h"
#include "core/model/instancedefaults.h"
#include "core/secrets/markers.h"

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

constexpr auto userdataFileId = "instance.userdata-file"_L1;

// Far more than fits into the 16 KB of user data after compression.
constexpr qint64 largestScript = 1'000'000;

// The script is sent to AWS and stored in meta-state, so no path may lead to a private file.
Result<QString> scriptPath(const QString &written)
{
    const QString path = modificationPath(written);
    if (path.isEmpty() || path.startsWith(u'~') || path.contains(u'\\') || path.contains(u':'))
        return failure(userdataFileId,
                       Say::tr("Write the path of a file inside the project that is not hidden, "
                               "such as scripts/setup.sh."));
    if (isYaml(path))
        return failure(userdataFileId, Say::tr("This is a YAML file. Name a file with shell lines."));
    if (isInReservedDirectory(path))
        return failure(userdataFileId,
                       Say::tr("The directory %1 has another purpose. Move the script out of it.")
                           .arg(path.section(u'/', 0, 0)));
    return path;
}

Result<QByteArray> readScript(const Files &files, const QString &root, const QString &path)
{
    const QString base = root.endsWith(u'/') ? root : QString(root + u'/');
    if (!files.isFile(base + path))
        return failure(userdataFileId,
                       Say::tr("There is no such file. The path is relative to the project's directory."));
    if (linksToPrivateFile(files, root, path))
        return failure(userdataFileId,
                       Say::tr("A symbolic link leads out of the project or to a private file. "
                               "Copy the script into the project."));
    if (files.size(base + path) > largestScript)
        return failure(userdataFileId,
                       Say::tr("The file is far larger than the 16 KB that AWS allows. Write a "
                               "short script that downloads it."));
    return files.read(base + path);
}

// As YAML would give it for the same lines.
Result<QString> scriptText(const QByteArray &bytes)
{
    return decodeText(bytes).and_then([](QString text) -> Result<QString> {
        if (text.trimmed().isEmpty())
            return failure(userdataFileId,
                           Say::tr("The file is empty. Write the script, or remove the key."));
        if (!secrets::markersIn(QStringView(text)).isEmpty())
            return failure(userdataFileId,
                           Say::tr("A file cannot contain an encrypted value. Use `userdata`, or "
                                   "read the secret from Parameter Store."));
        return text.replace("\r\n"_L1, "\n"_L1).replace(u'\r', u'\n');
    });
}

Result<QString> scriptOf(const SourceTree &tree, const model::Instance &instance)
{
    if (const yaml::Node text = instance.node.find(u"userdata"); !text.isMissing() && !text.isNull())
        return failure(userdataFileId, Say::tr("`userdata` is set too. Keep one of the two keys."));
    // Files are read before values are decrypted or rendered, which gives them this style.
    if (instance.node.find(u"userdata_file").style() == yaml::Style::Literal)
        return failure(userdataFileId,
                       Say::tr("Write a plain path on one line, without templates or encryption."));
    return scriptPath(instance.userdataFile).and_then([&](const QString &path) -> Result<QString> {
        if (const auto bytes = tree.files.constFind(path); bytes != tree.files.cend())
            return scriptText(*bytes);
        return std::unexpected(tree.scripts.value(path).value_or(
            failure(userdataFileId, Say::tr("The file was not read.")).error()));
    });
}

} // namespace

void readUserdataFiles(const Files &files, SourceTree &tree, QMap<QString, QByteArray> texts)
{
    for (const auto &[file, bytes] : std::as_const(texts).asKeyValueRange()) {
        if (belongsToTarget(file) || tree.scripts.contains(file) || !bytes.contains("userdata_file"))
            continue;
        const yaml::Node root = yaml::read({file, bytes}).root;
        for (const yaml::Node &entry :
             root.find(u"instances").items() + QList{root.find(QString(model::instanceDefaultsKey))}) {
            const Result<QString> path = scriptPath(entry.find(u"userdata_file").text());
            if (!path || tree.scripts.contains(*path) || tree.files.contains(*path))
                continue;
            const Result<QByteArray> script = readScript(files, tree.root, *path);
            tree.scripts.insert(*path, script ? std::nullopt : std::optional(script.error()));
            if (script)
                tree.files.insert(*path, *script);
        }
    }
}

QStringList loadUserdataFiles(LoadState &state)
{
    QStringList used;
    // Writing to the list would copy the instances that the loader has cached.
    for (qsizetype i = 0; i < state.configuration.instances.size(); ++i) {
        const model::Instance &instance = state.configuration.instances.at(i);
        const yaml::Node written = instance.node.find(u"userdata_file");
        if (!written.isScalar() || written.isNull())
            continue;
        const Result<QString> script = scriptOf(state.tree, instance);
        if (!script) {
            state.error(userdataFileId,
                        Say::tr("instance '%1': cannot use the `userdata_file` '%2'. %3")
                            .arg(instance.name, instance.userdataFile, script.error().message),
                        instance.placeOf(written));
            continue;
        }
        used.append(modificationPath(instance.userdataFile));
        state.configuration.instances[i].userdata = *script;
    }
    used.removeDuplicates();
    return used;
}

} // namespace csis::config
