// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/modificationfiles.h"

#include "core/yaml/reader.h"

#include <QDir>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// The paths under `key` in the modifications of a file's images.
QStringList modificationPathsIn(const yaml::Node &document, QStringView key)
{
    QStringList paths;
    const yaml::Node images = document.find(u"images");
    for (const yaml::Node &image : images.items()) {
        const yaml::Node modifications = image.find(u"modifications");
        for (const yaml::Node &modification : modifications.items()) {
            const yaml::Node named = modification.find(key);
            for (const yaml::Node &path : named.isSequence() ? named.items() : QList{named})
                paths.append(modificationPath(path.text()));
        }
    }
    paths.removeAll(QString());
    return paths;
}

} // namespace

QString modificationPath(const QString &written)
{
    const QString path = QDir::cleanPath(written);
    return path.startsWith(u'/') || path.startsWith(u'.') || path.contains("/."_L1) ? QString() : path;
}

bool isInReservedDirectory(const QString &path)
{
    static const QStringList reserved{u"_private"_s, u"generated"_s, u"meta-state"_s, u"overlays"_s,
                                      u"state"_s};
    return reserved.contains(path.section(u'/', 0, 0));
}

bool linksToPrivateFile(const Files &files, const QString &root, const QString &path)
{
    const QString base = files.resolvedPath(root) + u'/';
    const QString real = files.resolvedPath(root + u'/' + path);
    if (real.isEmpty() || real == base + path)
        return false;
    const QString target = real.startsWith(base) ? modificationPath(real.sliced(base.size())) : QString();
    return target.isEmpty() || isInReservedDirectory(target);
}

QStringList playbookFolders(const QString &playbook)
{
    if (playbook.contains(u'/'))
        return {playbook.section(u'/', 0, -2)};
    return {u"roles"_s, u"tasks"_s, u"handlers"_s, u"vars"_s, u"group_vars"_s, u"files"_s, u"templates"_s};
}

QMap<QString, std::optional<QByteArray>> readModificationFiles(const Files &files, const SourceTree &tree)
{
    if (std::ranges::none_of(tree.files, [](const QByteArray &text) { return text.contains("bake_images"); }))
        return {};
    const QString base = tree.root + u'/';
    QStringList paths;
    QStringList folders;
    for (const auto &[file, bytes] : tree.files.asKeyValueRange()) {
        if (!isYaml(file) || !bytes.contains("modifications"))
            continue;
        const yaml::Node document = yaml::read({file, bytes}).root;
        paths += modificationPathsIn(document, u"scripts");
        for (const QString &playbook : modificationPathsIn(document, u"playbooks")) {
            paths.append(playbook);
            folders += playbookFolders(playbook);
        }
    }
    folders.removeDuplicates();
    for (const QString &folder : std::as_const(folders)) {
        for (const QString &file : files.list(base + folder, true).value_or(QStringList()))
            paths.append(modificationPath(file.mid(base.size())));
    }
    paths.removeAll(QString());
    QMap<QString, std::optional<QByteArray>> found;
    for (const QString &path : std::as_const(paths)) {
        if (linksToPrivateFile(files, tree.root, path))
            found.insert(path, std::nullopt);
        else if (const Result<QByteArray> bytes = files.read(base + path))
            found.insert(path, *bytes);
    }
    return found;
}

} // namespace csis::config
