// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/logging/diagnosticlog.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTextStream>

#include <cerrno>

#include <fcntl.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::logging {

Q_LOGGING_CATEGORY(net, "csis.net", QtInfoMsg)
Q_LOGGING_CATEGORY(cloud, "csis.cloud", QtInfoMsg)
Q_LOGGING_CATEGORY(process, "csis.process", QtInfoMsg)

namespace {

constexpr const char *logVariable = "CSIS_LOG";

int logDescriptor = -1;
QtMessageHandler otherMessages = nullptr;

// One write for each line, so that the lines of threads and processes do not mix.
void appendToLog(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    if (!QByteArrayView(context.category).startsWith("csis.")) {
        otherMessages(type, context, message);
        return;
    }
    const QByteArray line =
        u"%1 [%2] %3: %4\n"_s
            .arg(QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs), QString::number(::getpid()),
                 QLatin1StringView(context.category), message)
            .toUtf8();
    [[maybe_unused]] const ssize_t written = ::write(logDescriptor, line.constData(), size_t(line.size()));
}

} // namespace

void startFromEnvironment()
{
    if (qEnvironmentVariableIsEmpty(logVariable))
        return;
    const QString path = QFileInfo(qEnvironmentVariable(logVariable)).absoluteFilePath();
    logDescriptor =
        ::open(QFile::encodeName(path).constData(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
    if (logDescriptor < 0) {
        const QString cause = qt_error_string(errno);
        QTextStream(stderr)
            << QCoreApplication::translate(
                   "csis::logging",
                   "warning: cannot write the log to %1: %2. Set CSIS_LOG to a writable file.")
                   .arg(path, cause)
            << '\n';
        qunsetenv(logVariable);
        return;
    }
    // Child processes run in other directories.
    qputenv(logVariable, QFile::encodeName(path));
    otherMessages = qInstallMessageHandler(appendToLog);
    QLoggingCategory::setFilterRules(u"csis.*.debug=true"_s);
    qCDebug(process, "%s %s started by process %d", qPrintable(QCoreApplication::applicationName()),
            CSIS_VERSION, int(::getppid()));
}

QByteArray name(const QString &text)
{
    // Only this variable provides identities, and child processes inherit it.
    return qEnvironmentVariableIsEmpty("CSIS_CONFIG_IDENTITY") ? text.simplified().toUtf8() : "***"_ba;
}

QByteArray identifier(const QString &text)
{
    static const QRegularExpression form(
        uR"(\A([A-Z][A-Za-z0-9.]{1,80}|(aws|http|process)\.[a-z-]{1,20})\z)"_s);
    return form.match(text).hasMatch() ? text.toLatin1() : "-"_ba;
}

} // namespace csis::logging
