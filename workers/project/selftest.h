// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/selftestproject.h"
#include "core/operations/selftestreport.h"
#include "workers/cloud/awsclient.h"
#include "workers/process/process.h"
#include "workers/runs/machines.h"

#include <QLockFile>

namespace csis::runs {

/// Deploys a small project with this program's own commands, verifies it and removes it again. Its directory
/// holds the project, the progress file and the report.
class SelfTest
{
public:
    struct Options
    {
        QString folder; ///< absolute
        QString profile;
        QString region;
        QString vpc;
        QString instanceType;
        int verifySeconds = 600;
    };
    using Printer = std::function<void(const QString &text)>;

    SelfTest(Options options, Printer print);

    /// Reads an unfinished test from the directory, or looks at the account for a new one. Changes nothing.
    Result<void> prepare();
    /// True if only the cleanup of an earlier test is left.
    bool resumes() const { return !m_progress.started.isEmpty(); }
    const operations::SelfTestProject &project() const { return m_project; }
    /// Names the other instances that the test would disturb; empty if there are none.
    Result<QString> networkWarning() const;

    /// Exits with 0 only if every check passed and nothing is left in the account.
    CommandAnswer run();
    /// Interrupts the current step and starts no other.
    void stop();

private:
    using Work = std::function<Result<void>()>;

    Result<void> createProject();
    Result<void> writeProject() const;
    void test();
    /// Verifies an instance, logs in to it, and runs the project's checks there.
    void testInstance(const QString &instance, const QString &system);
    bool cleanUp();
    Result<void> destroy();
    CommandAnswer finish(bool isClean);

    /// Skips a step that an earlier run completed. Returns false if it has failed or was not started.
    bool step(const QString &id, const QString &title, const Work &work);
    /// The same, but the step is untested unless what it depends on has succeeded.
    bool stepIf(bool isPossible, const QString &id, const QString &title, const Work &work);
    /// Whether a step has run and succeeded.
    bool hasSucceeded(const QString &id) const { return m_succeeded.contains(id); }
    QString instanceId(const QString &instance) const;
    Result<void> command(const QStringList &arguments);
    /// An emulator is not expected to support everything.
    Result<void> untestedIfEmulated(const Result<void> &result) const;
    Result<void> applyChanges();
    Result<void> verify(const QString &instance);
    Result<void> runOn(const QString &instance, const QString &script);
    Result<void> awaitScheduledStop();
    Result<void> planAgain();
    Result<void> deleteSnapshots();
    Result<void> checkNothingIsLeft() const;
    Result<cloud::AwsClient> client() const;
    Result<void> save() const;

    Options m_options;
    Printer m_print;
    operations::SelfTestProject m_project;
    operations::SelfTestProgress m_progress;
    QLockFile m_lock;
    process::Process m_process;
    QByteArray m_template; ///< its csis.yaml
    QStringList m_succeeded;
    QString m_output; ///< of the current step
    bool m_isEmulated = false;
    bool m_isStopped = false;
};

} // namespace csis::runs
