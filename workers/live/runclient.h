// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QProcess>
#include <QProcessEnvironment>

namespace csis::live {

/// One run as a child in a process group of its own, whose events come on standard output and whose questions are
/// answered on standard input. The first stop() interrupts the group, the second terminates it and the third kills it.
class RunClient : public QObject
{
    Q_OBJECT
public:
    explicit RunClient(QObject *parent = nullptr);
    ~RunClient() override;

    void start(const QString &program, const QStringList &arguments, const QString &folder,
               const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment());
    bool isRunning() const { return m_process != nullptr; }
    bool isStopping() const { return isRunning() && m_stage > 0; }
    qint64 pid() const { return m_group; }
    /// Goes to the next step of a stop.
    void stop();
    void answer(const QByteArray &line);

Q_SIGNALS:
    void started(qint64 pid);
    void output(const QByteArray &bytes);
    void errorOutput(const QByteArray &bytes);
    /// "interrupt", "terminate" or "kill" was sent to the group.
    void stopping(const QString &stage);
    void finished(int exitCode, bool byUser);
    void failedToStart(const QString &message);

private:
    void ended(int exitCode, QProcess::ExitStatus status);
    void signalGroup(int signal) const;

    QProcess *m_process = nullptr;
    qint64 m_group = 0;
    int m_stage = 0;
};

/// The command line program: beside this program, else on PATH; empty when it is nowhere.
QString findCommandLine();

} // namespace csis::live
