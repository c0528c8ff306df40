// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/process.h"
#include "workers/providers/reuse.h"

#include <QJsonValue>

#include <functional>

namespace csis::stateless {

/// terraform or tofu, started as it is, in one folder.
class Tool : public QObject
{
    Q_OBJECT
public:
    Tool(QString program, QProcessEnvironment environment, QString folder);

    struct Ended {
        process::Outcome outcome;
        QString said; ///< both of its outputs
        bool ok() const { return outcome.ok(); }
    };
    /// Runs one command to its end; `show` gets what it prints, as it comes.
    Ended run(const QStringList &arguments, const std::function<void(const QString &)> &show = {});
    /// The same for a command that changes nothing: once more when the tool could not start its provider, which happens on a
    /// busy machine.
    Ended ask(const QStringList &arguments);
    /// The JSON of a saved plan. Errors: "stateless.tool".
    Result<QByteArray> plan(const QString &file) const;

    /// Evaluates an expression with `console`. Errors: "stateless.tool".
    Result<QJsonValue> evaluate(const QByteArray &expression, const QStringList &arguments) const;

    /// Asks what runs to end, one degree less politely each time. Nothing is started afterwards.
    void stop();
    bool isStopped() const { return m_stopped; }

    process::Command command(const QStringList &arguments) const;
    providers::ProviderReuse &providers() { return m_providers; }

private:
    Ended runOnce(const process::Command &command, const std::function<void(const QString &)> &show);

    QString m_program;
    QProcessEnvironment m_environment;
    QString m_folder;
    mutable providers::ProviderReuse m_providers;
    process::Process m_process;
    bool m_stopped = false;
};

} // namespace csis::stateless
