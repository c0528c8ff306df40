// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/declaration.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/operations/peoplereport.h"

#include <QDateTime>

namespace csis::operations {

/// The requests to one instance's reconciler, and what its answers mean. The const functions are thread-safe.
class LiveUpdate
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::LiveUpdate)

public:
    /// Secure installs the reconciler and turns off password logins, ahead of the declaration that asks for
    /// it.
    enum class Action { Update, Report, Secure };

    /// `launchScript` says which accounts an earlier version created.
    LiveUpdate(Action action, const config::Configuration &configuration, const meta::MetaState &meta,
               const aws::InstanceView &view, const meta::InstanceContents &known,
               const QString &launchScript = {});

    /// For `sh`. It can be repeated, and does nothing if it starts after `deadline`. The repeats of one
    /// apply have the same `attempt`.
    QString script(const QDateTime &now, const QDateTime &deadline, qint64 attempt = 0) const;

    struct Outcome
    {
        meta::InstanceContents contents;
        bool hasReport = false;
        QStringList awaited;     ///< what may still succeed by itself
        QStringList mountPoints; ///< those that lead to their storage
        bool isInstalling = false;
        /// Who is logged in. It is not part of `contents`, because those are committed.
        std::optional<QStringList> logins = {};
        std::optional<PeopleReport> people = {}; ///< likewise
    };
    /// `output` is what script() printed.
    Outcome outcome(const QString &output, const QDateTime &now) const;

private:
    /// A file system that the report should have.
    struct Expected
    {
        QString path; ///< empty for a bucket
        int size = 0;
        bool isResized = true; ///< false until the storage's root module has applied the size
    };

    Outcome simulated(const QDateTime &now) const;
    void readProblems(const QJsonObject &report, Outcome &outcome) const;
    void readAccounts(const QJsonObject &report, Outcome &outcome) const;
    void readUpkeep(QJsonObject upkeep, Outcome &outcome) const;
    void readFileSystem(const QString &name, const QJsonValue &found, Outcome &outcome) const;
    QString printable(const QString &text) const;

    Action m_action;
    std::shared_ptr<const secrets::Opened> m_opened;
    meta::InstanceContents m_known;
    meta::InstanceContents m_declared;
    QMap<QString, Expected> m_expected;
    QStringList m_withoutId;
    QString m_accountsDigest;
    QJsonObject m_request;
};

inline constexpr QLatin1StringView reportPrefix{"csis-report: "};
/// The report that a request printed; empty if there is none.
QJsonObject reportIn(const QString &output);

} // namespace csis::operations
