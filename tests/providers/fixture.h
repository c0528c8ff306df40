// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/providers/reuse.h"

#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>

#include <list>

namespace csis::test {

/// OpenTofu or Terraform with the real AWS provider, an emulator on loopback, and a root module to plan.
class ProviderFixture
{
public:
    /// The name of what is not installed; empty if the fixture can be used.
    static QString missing(const QString &program, const QString &mirror);

    ProviderFixture(QString program, QString mirror);
    ~ProviderFixture();

    /// Starts with the account 111111111111.
    Result<void> start();
    /// Starts an emulator that has a bucket named "state", and points the AWS configuration file at it.
    /// Returns its URL.
    Result<QString> useNewAccount(const QString &id);
    /// Makes a new root module the current one and initializes it.
    Result<void> createRoot(const QMap<QString, QByteArray> &files);

    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString root() const { return m_root; }
    QString cache() const { return path(QStringLiteral("cache")); }
    /// A relative path is in the current root module.
    bool write(const QString &path, const QByteArray &bytes) const;
    QByteArray read(const QString &path) const;

    process::Command command(const QStringList &arguments) const;
    Result<providers::Attachment> attach(const process::Command &command);
    /// The standard output of a command that must succeed. With `attached`, an ordinary start is an error.
    Result<QByteArray> run(const QStringList &arguments, bool attached);
    /// Plans and shows. The JSON lacks what differs between any two plans.
    Result<QJsonObject> plan(bool attached);
    Result<QJsonObject> show(bool attached);
    /// Forgets what earlier commands have loaded or failed at.
    void newRun() { m_reuse = providers::ProviderReuse(cache()); }

private:
    QString m_program;
    QString m_mirror;
    QTemporaryDir m_folder;
    std::list<QProcess> m_emulators;
    QProcessEnvironment m_environment;
    providers::ProviderReuse m_reuse;
    QString m_root;
    int m_rootCount = 0;
};

/// Runs a command with the attachment's environment.
Result<process::Captured> runAttached(process::Command command, const providers::Attachment &attachment);
/// The AWS providers among the children of a process.
QList<qint64> providersOf(qint64 parent);
/// An aliased configuration that is passed to a module, a provider function, and a file that the provider
/// reads.
QMap<QString, QByteArray> sampleRoot();
/// Applies the sample with a resource and a data source whose types only the state has afterwards.
Result<void> applySampleAndRemoveBlocks(ProviderFixture &fixture);
/// The address and the actions of each change in a plan.
QStringList changesIn(const QJsonObject &plan);

} // namespace csis::test
