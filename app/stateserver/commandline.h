// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

#include <QJsonObject>

#include <functional>
#include <memory>

namespace CLI {
class App;
}

namespace csis::stateserver {

inline constexpr QLatin1StringView systemConfigFile("/etc/csis-state-server/config.yaml");

/// What a command prints: `lines`, or `json` with --json.
struct Report
{
    QStringList lines;
    QJsonObject json; ///< empty if the command wrote its own output
    int exitCode = 0;
    QString auditNote = {}; ///< for the audit log, instead of the first line
};

/// Declares the options of one command. Each returned value is filled in before the command runs. A name
/// without dashes is a positional argument.
class Command
{
public:
    template<class T> using Value = std::shared_ptr<const T>;

    explicit Command(CLI::App *app) : m_app(app) {}

    Value<QString> required(const char *name, const char *help,
                            const std::vector<std::string> &choices = {}) const;
    Value<QString> text(const char *name, const char *help, const char *fallback = "") const;
    Value<QStringList> list(const char *name, const char *help, const QStringList &fallback) const;
    Value<int> number(const char *name, const char *help, int fallback, int least, int most) const;
    Value<bool> flag(const char *name, const char *help) const;

private:
    friend class CommandLine;
    CLI::App *m_app;
};

/// Parses the arguments, runs one command and prints its report. An error with the ID "usage" exits with
/// code 2, any other with code 1.
class CommandLine
{
public:
    CommandLine();
    ~CommandLine();

    Command add(const char *name, const char *help);
    void onRun(Command command, std::function<Result<Report>()> action);
    /// For a command that needs the configuration.
    void onRun(Command command, std::function<Result<Report>(const statestore::ServerSettings &)> action);

    /// The same, and records the command and its result in the audit log. `path` is the state it is about.
    void onAuditedRun(Command command,
                      std::function<Result<Report>(const statestore::ServerSettings &)> action,
                      const Command::Value<QString> &path = {});

    QString configFile() const { return *m_configFile; }
    int run(int argc, char **argv);

private:
    std::unique_ptr<CLI::App> m_app;
    Command::Value<QString> m_configFile;
    Command::Value<bool> m_isJson;
    std::function<Result<Report>()> m_action;
};

Result<statestore::ServerSettings> loadSettings(const QString &path);

/// Records a command in the audit log, or warns if it cannot: a full disk must not prevent a repair.
void audit(const statestore::ServerSettings &settings, const QString &command, const Result<Report> &report,
           const QString &path = {});

void writeOutput(const QByteArray &bytes);

} // namespace csis::stateserver
