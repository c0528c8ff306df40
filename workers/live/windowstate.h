// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QSettings>
#include <QStringList>

namespace csis::live {

/// What the window remembers between starts, in the XDG state folder; never in the tree and never in settings.
class WindowState
{
public:
    /// `file` for tests; empty is the user's own.
    explicit WindowState(const QString &file = {});

    QStringList recentTrees() const;
    void addRecentTree(const QString &root);
    /// The project to open at the next start.
    QString openTree() const;
    void setOpenTree(const QString &root);
    QStringList dismissedAdvice(const QString &root) const;
    void setDismissedAdvice(const QString &root, const QStringList &keys);
    QByteArray layout(const QString &root) const;
    void setLayout(const QString &root, const QByteArray &layout);
    /// What the user has read and closed of what was found for a tree (desk::missingMark).
    QString foundSeen(const QString &root) const;
    void setFoundSeen(const QString &root, const QString &mark);
    /// Whether the wizard created the project for an AWS profile.
    bool isMadeForCloud(const QString &root) const;
    void setMadeForCloud(const QString &root, bool isMade);
    QStringList paletteRecent() const;
    void setPaletteRecent(const QStringList &ids);
    /// The settings last used for each Terraform folder, by path.
    QVariantMap terraformFolders() const;
    void setTerraformFolder(const QString &folder, const QVariantMap &settings);
    /// The named run configurations of a project, by name.
    QVariantMap runConfigurations(const QString &root) const;
    void setRunConfigurations(const QString &root, const QVariantMap &configurations);
    /// Everything above, gone.
    void forget();
    int theme() const;
    void setTheme(int theme);

private:
    mutable QSettings m_settings;
};

} // namespace csis::live
