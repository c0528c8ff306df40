// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/hcl/syntax.h"

#include <QMap>
#include <QSet>
#include <QStringList>

namespace csis::stateless {

/// The files of a module's folder that the tool reads, by name, parsed.
Result<QList<hcl::Syntax>> readModuleFiles(const QString &folder);

/// A root and the modules that it calls by path, found from the source alone.
struct SourceTree {
    QString root;                             ///< absolute
    QMap<QString, QList<hcl::Syntax>> modules; ///< by folder, the root's among them
    QString top;                              ///< the folder above which no path in them leads
};
/// `values` is the text of the variables' values, which can hold paths too. Errors: "stateless.root" (no such folder, or none
/// that holds a root), those of reading.
Result<SourceTree> readSourceTree(const QString &root, const QByteArray &values = {});

/// A copy in which the tool may work: the folders of the source tree are real ones with copies of their files, everything else
/// below its top are links, so that each relative path leads where it did. WrittenFiles brings back what an apply writes to the copy.
class Mirror
{
public:
    /// Errors: "stateless.copy".
    static Result<Mirror> make(const SourceTree &source, const QString &folder);

    /// Where a folder of the original is in the copy.
    QString inside(const QString &original) const;

private:
    Mirror(QString top, QString folder) : m_top(std::move(top)), m_folder(std::move(folder)) {}
    Result<void> open(const QString &original);

    QString m_top;
    QString m_folder;
    QSet<QString> m_modules;
    QSet<QString> m_opened;
};

} // namespace csis::stateless
