// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/stateserver/commandline.h"

#include "workers/stateserver/auditlog.h"

#include <CLI/CLI.hpp>

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <cstdio>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr int usageExitCode = 2;

// Lock holders and resource names come from clients and must not control the terminal.
QByteArray printable(QString line)
{
    static const QRegularExpression control(u"\\p{Cc}"_s);
    return line.replace(control, u"?"_s).toUtf8() + '\n';
}

} // namespace

Result<statestore::ServerSettings> loadSettings(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(
            u"config.unreadable"_s,
            u"cannot read %1: %2. Use --config, or create it with 'init'."_s.arg(path, file.errorString()));
    auto settings = statestore::readSettings(file.readAll(), QFileInfo(file).absolutePath());
    if (!settings)
        settings.error().message.prepend(path + u": "_s);
    else
        settings->configFile = QFileInfo(file).absoluteFilePath();
    return settings;
}

void audit(const statestore::ServerSettings &settings, const QString &command, const Result<Report> &report,
           const QString &path)
{
    CommandRecord record{.command = command, .path = path, .exitCode = report ? report->exitCode : 1};
    if (!report)
        record.note = report.error().message;
    else
        record.note = report->auditNote.isEmpty() ? report->lines.value(0) : report->auditNote;
    if (const auto recorded = recordCommand(settings, record); !recorded)
        std::fputs(printable(u"csis-state-server: "_s + recorded.error().message).constData(), stderr);
}

void writeOutput(const QByteArray &bytes)
{
    std::fwrite(bytes.constData(), 1, size_t(bytes.size()), stdout);
}

Command::Value<QString> Command::text(const char *name, const char *help, const char *fallback) const
{
    const auto value = std::make_shared<QString>(QString::fromUtf8(fallback));
    m_app
        ->add_option_function<std::string>(
            name, [value](const std::string &given) { *value = QString::fromStdString(given); }, help)
        ->default_str(fallback);
    return value;
}

Command::Value<QString> Command::required(const char *name, const char *help,
                                          const std::vector<std::string> &choices) const
{
    auto value = text(name, help);
    CLI::Option *option = m_app->get_option(name)->required();
    if (!choices.empty())
        option->check(CLI::IsMember(choices));
    return value;
}

Command::Value<QStringList> Command::list(const char *name, const char *help,
                                          const QStringList &fallback) const
{
    const auto value = std::make_shared<QStringList>(fallback);
    const auto assign = [value](const std::vector<std::string> &given) {
        value->clear();
        for (const std::string &one : given)
            value->append(QString::fromStdString(one));
    };
    m_app->add_option_function<std::vector<std::string>>(name, assign, help)
        ->allow_extra_args(false)
        ->delimiter(',')
        ->default_str(fallback.join(u',').toStdString());
    return value;
}

Command::Value<int> Command::number(const char *name, const char *help, int fallback, int least,
                                    int most) const
{
    const auto value = std::make_shared<int>(fallback);
    m_app->add_option_function<int>(
             name, [value](int given) { *value = given; }, help)
        ->check(CLI::Range(least, most))
        ->default_str(std::to_string(fallback));
    return value;
}

Command::Value<bool> Command::flag(const char *name, const char *help) const
{
    const auto value = std::make_shared<bool>(false);
    m_app->add_flag_callback(name, [value] { *value = true; }, help);
    return value;
}

CommandLine::CommandLine()
    : m_app(std::make_unique<CLI::App>(
          "An HTTP state backend for OpenTofu and Terraform, with encryption, locking and access rules.",
          "csis-state-server"))
{
    m_app->require_subcommand(1);
    m_app->set_version_flag("--version", CSIS_VERSION);
    m_app->fallthrough();
    const Command global(m_app.get());
    m_configFile = global.text("-c,--config", "The configuration file", systemConfigFile.data());
    m_isJson = global.flag("--json", "Print the result or error as JSON");
}

CommandLine::~CommandLine() = default;

Command CommandLine::add(const char *name, const char *help)
{
    return Command(m_app->add_subcommand(name, help));
}

void CommandLine::onRun(Command command, std::function<Result<Report>()> action)
{
    command.m_app->callback([this, action = std::move(action)] { m_action = action; });
}

void CommandLine::onRun(Command command,
                        std::function<Result<Report>(const statestore::ServerSettings &)> action)
{
    onRun(command,
          [this, action = std::move(action)] { return loadSettings(configFile()).and_then(action); });
}

void CommandLine::onAuditedRun(Command command,
                               std::function<Result<Report>(const statestore::ServerSettings &)> action,
                               const Command::Value<QString> &path)
{
    const QString name = QString::fromStdString(command.m_app->get_name());
    onRun(command, [name, path, action = std::move(action)](const statestore::ServerSettings &settings) {
        Result<Report> report = action(settings);
        audit(settings, name, report, path ? *path : QString());
        return report;
    });
}

int CommandLine::run(int argc, char **argv)
{
    try {
        m_app->parse(argc, argv);
    } catch (const CLI::ParseError &error) {
        return m_app->exit(error) == 0 ? 0 : usageExitCode;
    }
    Result<Report> report = m_action();
    if (!report) {
        const Error error = report.error();
        std::fputs(printable(u"csis-state-server: "_s + error.message.simplified()).constData(), stderr);
        report = Report{.json = {{u"error"_s, error.message}, {u"id"_s, error.id}},
                        .exitCode = error.id == "usage"_L1 ? usageExitCode : 1};
    }
    if (!*m_isJson) {
        for (const QString &line : std::as_const(report->lines))
            writeOutput(printable(line));
    } else if (!report->json.isEmpty()) {
        writeOutput(QJsonDocument(report->json).toJson());
    }
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) {
        std::perror("csis-state-server: cannot write the output");
        return 1;
    }
    return report->exitCode;
}

} // namespace csis::stateserver
