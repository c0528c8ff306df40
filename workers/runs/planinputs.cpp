// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/planinputs.h"

#include "core/base/text.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QStringList planInputs(const QString &folder)
{
    const QStringList patterns{u"*.tf"_s,        u"*.tf.json"_s, u"*.tofu"_s,
                               u"*.tofu.json"_s, u"*.tfvars"_s,  u"*.tfvars.json"_s,
                               u"*.tftpl"_s,     u"*.hcl"_s,     u"reconciler*.py*"_s};
    const QDir root(folder);
    QStringList folders{root.absolutePath()};
    const QJsonArray modules =
        QJsonDocument::fromJson(contentsOf(root.filePath(u".terraform/modules/modules.json"_s)))["Modules"_L1]
            .toArray();
    for (const QJsonValue &module : modules)
        folders.append(QDir::cleanPath(root.absoluteFilePath(module["Dir"_L1].toString())));
    folders.removeDuplicates();
    QStringList paths;
    for (const QString &one : std::as_const(folders)) {
        QDirIterator files(one, patterns, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (files.hasNext())
            paths.append(files.next());
    }
    // A state migration removes this file between the gate and the apply.
    paths.removeIf([](const QString &path) { return path.endsWith(".tfbackend.previous.hcl"_L1); });
    paths.removeDuplicates();
    paths.sort();
    return paths;
}

QString planInputsDigest(const QString &folder)
{
    QString listing;
    for (const QString &path : planInputs(folder))
        listing += QDir(folder).relativeFilePath(path) + u' ' + sha256Hex(contentsOf(path)) + u'\n';
    return sha256Hex(listing.toUtf8());
}

} // namespace csis::runs
