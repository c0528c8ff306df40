// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/mirror.h"

#include "workers/stateless/writtenfiles.h"
#include "workers/store/say.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int mostModules = 1000;

// What a tool leaves in a root, and a state above all, is none of a run without one.
bool isLeftover(const QString &name)
{
    return name == ".terraform"_L1 || name.contains(".tfstate"_L1) || name == "tfplan"_L1 || name.startsWith("tfplan."_L1);
}

bool isCode(const QString &name)
{
    return name.endsWith(".tf"_L1) || name.endsWith(".tofu"_L1) || name.endsWith(".tf.json"_L1) || name.endsWith(".tofu.json"_L1);
}

// How many folders the paths in a text lead up at most.
int climbIn(const QByteArray &text)
{
    static const QRegularExpression steps(u"(?:\\.\\./)*\\.\\.(?=[/\"])"_s);
    qsizetype most = 0;
    for (const QRegularExpressionMatch &match : steps.globalMatch(QString::fromUtf8(text)))
        most = std::max(most, (match.capturedLength() + 1) / 3);
    return int(most);
}

QString above(QString folder, int steps)
{
    for (; steps > 0 && folder != "/"_L1; --steps)
        folder = QFileInfo(folder).path();
    return folder;
}

QStringList localSources(const hcl::Syntax &file)
{
    QStringList sources;
    for (const hcl::NodeId block : file.children(file.root())) {
        if (file.node(block).kind != hcl::NodeKind::Block || file.nameOf(block) != "module")
            continue;
        for (const hcl::NodeId body : file.children(block)) {
            for (const hcl::NodeId item : file.children(body)) {
                if (file.node(item).kind != hcl::NodeKind::Attribute || file.nameOf(item) != "source")
                    continue;
                const QString source = QString::fromUtf8(file.literalOf(file.child(item, 0)).value_or(QByteArray()));
                if (source.startsWith("./"_L1) || source.startsWith("../"_L1))
                    sources.append(source);
            }
        }
    }
    return sources;
}

} // namespace

Result<QList<hcl::Syntax>> readModuleFiles(const QString &folder)
{
    QList<hcl::Syntax> files;
    for (const QString &name : QDir(folder).entryList(QDir::Files | QDir::Hidden, QDir::Name)) {
        if (!isCode(name) || name.startsWith(u'.'))
            continue;
        QFile file(folder + u'/' + name);
        if (!file.open(QIODevice::ReadOnly))
            return failure(u"stateless.root"_s, say("Cannot read %1").arg(file.fileName()));
        files.append(hcl::parse(file.fileName(), file.readAll()));
    }
    return files;
}

Result<SourceTree> readSourceTree(const QString &root, const QByteArray &values)
{
    // Links are followed once, here: above a linked folder lies what the tool finds there.
    SourceTree tree{QFileInfo(root).canonicalFilePath(), {}, {}};
    if (!QFileInfo(tree.root).isDir())
        return failure(u"stateless.root"_s, say("%1 is not a directory").arg(root));
    tree.top = above(tree.root, climbIn(values));
    QStringList waiting{tree.root};
    while (!waiting.isEmpty()) {
        const QString folder = waiting.takeFirst();
        if (tree.modules.contains(folder))
            continue;
        const Result<QList<hcl::Syntax>> files = readModuleFiles(folder);
        if (!files)
            return std::unexpected(files.error());
        tree.modules.insert(folder, *files);
        if (tree.modules.size() > mostModules)
            return failure(u"stateless.root"_s, say("%1 calls too many modules").arg(root));
        for (const hcl::Syntax &file : *files) {
            const QString highest = above(folder, climbIn(file.text()));
            if (!(tree.top + u'/').startsWith(highest == "/"_L1 ? highest : highest + u'/'))
                continue;
            tree.top = highest;
        }
        for (const hcl::Syntax &file : *files) {
            for (const QString &source : localSources(file)) {
                const QString module = QFileInfo(QDir::cleanPath(folder + u'/' + source)).canonicalFilePath();
                if (module.isEmpty())
                    return failure(u"stateless.root"_s, say("%1: module %2 does not exist").arg(file.file(), source));
                // The top holds every folder that is opened.
                while (tree.top != "/"_L1 && !(module + u'/').startsWith(tree.top + u'/'))
                    tree.top = QFileInfo(tree.top).path();
                waiting.append(module);
            }
        }
    }
    if (tree.modules.value(tree.root).isEmpty())
        return failure(u"stateless.root"_s, say("%1 contains no .tf files").arg(root));
    return tree;
}

Result<Mirror> Mirror::make(const SourceTree &source, const QString &folder)
{
    Mirror mirror(source.top, folder);
    const QStringList modules = source.modules.keys();
    mirror.m_modules = {modules.begin(), modules.end()};
    for (const QString &module : modules) {
        if (const auto opened = mirror.open(module); !opened)
            return std::unexpected(opened.error());
    }
    return mirror;
}

QString Mirror::inside(const QString &original) const
{
    return QDir::cleanPath(m_folder + u'/' + QDir(m_top).relativeFilePath(original));
}

// Makes a folder and those above it real ones. What lies in it are copies where it is a module's, which the tool or we may
// write to, and links elsewhere.
Result<void> Mirror::open(const QString &original)
{
    if (m_opened.contains(original))
        return {};
    if (original != m_top) {
        if (const auto above = open(QFileInfo(original).path()); !above)
            return above;
    }
    m_opened.insert(original);
    const QString copy = inside(original);
    if (QFileInfo(copy).isSymLink())
        QFile::remove(copy);
    if (!QDir().mkpath(copy))
        return failure(u"stateless.copy"_s, say("Cannot create %1").arg(copy));
    const bool isModule = m_modules.contains(original);
    for (const QFileInfo &entry : QDir(original).entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot)) {
        const QString target = copy + u'/' + entry.fileName();
        if (isModule && isLeftover(entry.fileName()))
            continue;
        const bool made = isModule && entry.isFile() ? QFile::copy(entry.filePath(), target) : QFile::link(entry.filePath(), target);
        if (!made && !QFileInfo(target).isSymLink())
            return failure(u"stateless.copy"_s, say("Cannot copy %1 to %2").arg(entry.filePath(), target));
        if (made && isModule && entry.isFile()) { // an archive of these files holds their modes
            std::error_code error;
            std::filesystem::permissions(QFileInfo(target).filesystemFilePath(), std::filesystem::status(entry.filesystemFilePath(), error).permissions(), error);
            copyModificationTime(entry.filesystemFilePath(), QFileInfo(target).filesystemFilePath(), error);
        }
    }
    return {};
}

} // namespace csis::stateless
