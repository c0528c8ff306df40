// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// The prompts about saving: conflicts with the disk, failed saves, and text recovered after a crash.
class FilePrompts : public QObject
{
    Q_OBJECT
public:
    explicit FilePrompts(Workspace *workspace);
    void fileSaved(const QString &file, const QByteArray &bytes);
    void fileNotSaved(const QString &file, const QString &message);
    void folderMissing();
    void fileChangedOnDisk(const QString &file);
    void fileConflict(const QString &file, const QByteArray &onDisk);
    void offerRecovered(const QStringList &files);
    /// `base` is the file that the recovered text was edited from.
    void recoveryConflict(const QString &file, const QByteArray &base);
Q_SIGNALS:
    void recoverAsked(bool restore);
    void locateAsked();

private:
    void diskBar(const QString &file, const QByteArray &onDisk, const QString &text);
    void compareWithDisk(const QString &file, const QByteArray &onDisk);

    Workspace *m_workspace;
};

} // namespace csis::shell
