// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/sandbox/sandbox.h"

#include "workers/files/atomic.h"
#include "workers/files/privatefiles.h"
#include "workers/net/transfer.h"
#include "workers/process/bundle.h"
#include "workers/process/command.h"
#include "workers/process/processid.h"
#include "workers/sandbox/seed.h"
#include "workers/tools/installer.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>
#include <QProcess>
#include <QRegularExpression>
#include <QThread>

#include <algorithm>
#include <csignal>
#include <filesystem>

using namespace Qt::StringLiterals;

namespace csis::sandbox {
namespace {

QString tr(const char *text)
{
    return QCoreApplication::translate("csis::sandbox", text);
}

// Marks the folder of a project's copy, which uses the emulator of the original.
constexpr auto borrowedMarker = "/borrowed"_L1;

bool hasContents(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && file.readAll() == bytes;
}

Result<void> writeFile(const QString &path, const QByteArray &bytes)
{
    if (hasContents(path, bytes))
        return {};
    const auto written = files::replaceFile(path, bytes, {.root = {}, .mode = 0600});
    return written ? written : failure(u"sandbox.unwritable"_s, written.error().message);
}

Result<void> post(const Running &running, const QString &path, const std::stop_token &stop)
{
    constexpr int timeoutMs = 15000;
    const Result<net::Response> response = net::transfer({.method = "POST",
                                                          .url = running.endpoint.resolved(QUrl(path)).toString(),
                                                          .headers = {"Authorization: Bearer " + running.key.toUtf8()},
                                                          .noProxy = u"*"_s,
                                                          .timeoutMs = timeoutMs},
                                                         stop);
    if (response && response->status == 200)
        return {};
    const QString cause = response ? QString::fromUtf8(response->body) : response.error().message;
    return failure(u"sandbox.control"_s, tr("the sandbox at %1 did not respond: %2").arg(running.endpoint.toString(), cause));
}

// Without any key, the tools would look for real credentials.
QString accessKeyOf(const Running &running)
{
    return running.key.isEmpty() ? u"sandbox"_s : running.key;
}

QJsonObject readObject(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

QString tail(const QString &path, qint64 start = 0)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    file.seek(qMax<qint64>(start, file.size() - 1000));
    return QString::fromUtf8(file.readAll()).trimmed().section(u'\n', -4);
}

// Never follows a symbolic link: it could lead to the project's real records.
Result<void> removeEntry(const QString &path)
{
    std::error_code error;
    std::filesystem::remove_all(QFileInfo(path).filesystemFilePath(), error);
    if (error)
        return failure(u"sandbox.unwritable"_s, tr("Cannot remove %1: %2").arg(path, QString::fromStdString(error.message())));
    return {};
}

bool waitForEnd(qint64 pid, qint64 start, int timeoutMs, const std::stop_token &stop = {})
{
    QElapsedTimer clock;
    clock.start();
    while (process::processStart(pid) == start) {
        if (clock.elapsed() > timeoutMs || stop.stop_requested())
            return false;
        QThread::msleep(20);
    }
    return true;
}

} // namespace

QStringList endpointVariables(const QProcessEnvironment &environment)
{
    static const QRegularExpression endpoint(u"\\A(AWS_ENDPOINT_URL.*|(TF_)?AWS_(S3|STS|IAM|DYNAMODB)_ENDPOINT)\\z"_s);
    QStringList names = environment.keys().filter(endpoint);
    names.removeIf([&](const QString &name) { return environment.value(name).isEmpty(); });
    names.sort();
    return names;
}

QProcessEnvironment withoutRedirects(QProcessEnvironment environment)
{
    // A provider that is running already has its own endpoints and credentials.
    const QStringList others{u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s, u"TF_REATTACH_PROVIDERS"_s};
    for (const QString &name : endpointVariables(environment) + others) {
        const bool isOwn = name == "AWS_ENDPOINT_URL"_L1 || environment.value(name) == "http://s3-control.sandbox.invalid"_L1;
        if (!isOwn)
            environment.remove(name);
    }
    return environment;
}

Result<Launcher> findLauncher()
{
    Launcher launcher{qEnvironmentVariable("CSIS_SANDBOX_PYTHON"), qEnvironmentVariable("CSIS_SANDBOX_LAUNCHER")};
    const QString share = QDir::cleanPath(QCoreApplication::applicationDirPath() + u"/../share/csis-studio/sandbox"_s);
    if (launcher.script.isEmpty())
        launcher.script = share + u"/launcher.py"_s;
    if (!QFileInfo(launcher.script).isFile()) {
        return failure(u"sandbox.no-launcher"_s,
                       tr("Cannot find the sandbox launcher at %1. Set CSIS_SANDBOX_LAUNCHER to its path.").arg(launcher.script));
    }
    if (launcher.python.isEmpty())
        launcher.python = QFileInfo(share + u"/venv/bin/python"_s).isExecutable() ? share + u"/venv/bin/python"_s : u"python3"_s;
    if (qEnvironmentVariableIsEmpty("CSIS_SANDBOX_PYTHON") && launcher.python == "python3"_L1 && tools::canInstall())
        launcher.python = process::bundledProgram(launcher.python);
    const Result<QString> python = process::resolveProgram(launcher.python, QProcessEnvironment::systemEnvironment());
    if (!python) {
        return failure(u"sandbox.no-python"_s,
                       tr("The sandbox needs Python: %1. Install Python 3 or set CSIS_SANDBOX_PYTHON.").arg(python.error().message));
    }
    launcher.python = *python;
    launcher.script = QFileInfo(launcher.script).absoluteFilePath();
    return launcher;
}

Sandbox::Sandbox(const QString &treeRoot) : m_folder(QDir(treeRoot).absoluteFilePath(u".csis/sandbox"_s)) {}

QString Sandbox::logFile() const
{
    return m_folder + u"/log"_s;
}

std::optional<Running> Sandbox::status() const
{
    const QString path = m_folder + u"/sandbox.json"_s;
    const QJsonObject record = readObject(path);
    const qint64 pid = record["pid"_L1].toInteger();
    if (record.isEmpty())
        return std::nullopt;
    if (process::processStart(pid) == 0 || process::processStart(pid) != record["start"_L1].toInteger()) {
        QFile::remove(path);
        QFile::remove(m_folder + u"/ready.json"_s);
        return std::nullopt;
    }
    return Running{pid, QUrl(record["endpoint"_L1].toString()), record["started"_L1].toString(), record["key"_L1].toString()};
}

Result<Running> Sandbox::start(const config::Configuration &configuration, const meta::MetaState &meta, int timeoutMs,
                               const std::stop_token &stop)
{
    if (QFile::exists(m_folder + borrowedMarker)) {
        if (const std::optional<Running> running = status())
            return *running;
        return failure(u"sandbox.start"_s, tr("The sandbox was stopped in the meantime."));
    }
    if (const auto made = files::makePrivateDirectory(QFileInfo(m_folder).path()); !made)
        return failure(u"sandbox.unwritable"_s, made.error().message);
    if (!QDir().mkpath(m_folder))
        return failure(u"sandbox.unwritable"_s, tr("Cannot create %1").arg(m_folder));
    QLockFile lock(m_folder + u"/start.lock"_s);
    lock.setStaleLockTime(0); // installing the emulator can take minutes
    QElapsedTimer clock;
    clock.start();
    while (!lock.tryLock(int(std::clamp<qint64>(timeoutMs - clock.elapsed(), 0, 100)))) {
        if (stop.stop_requested())
            return failure(u"sandbox.cancelled"_s, tr("cancelled"));
        if (clock.hasExpired(timeoutMs) || lock.error() != QLockFile::LockFailedError)
            return failure(u"sandbox.busy"_s, tr("Another process is starting this sandbox (%1). Try again when it has finished.").arg(m_folder + u"/start.lock"_s));
    }
    const QString seedFile = m_folder + u"/seed.json"_s;
    if (const auto written = writeFile(seedFile, seedFor(configuration, meta)); !written)
        return std::unexpected(written.error());
    // An emulator without a key answers everyone. Its journal restores the resources.
    if (const std::optional<Running> running = status(); running && running->key.isEmpty()) {
        if (const Result<bool> stopped = this->stop(timeoutMs, stop); !stopped)
            return std::unexpected(stopped.error());
    } else if (running) {
        if (const auto seeded = post(*running, u"/_csis/seed"_s, stop); !seeded)
            return std::unexpected(seeded.error());
        return *running;
    }
    Result<Launcher> launcher = findLauncher();
    if (!launcher)
        return std::unexpected(launcher.error());
    if (qEnvironmentVariableIsEmpty("CSIS_SANDBOX_PYTHON") && !launcher->python.endsWith("/sandbox/venv/bin/python"_L1) && tools::canInstall()) {
        const Result<QString> python = tools::install(tools::Download::Emulator, stop);
        if (!python)
            return failure(stop.stop_requested() ? u"sandbox.cancelled"_s : u"sandbox.no-python"_s, python.error().message);
        launcher->python = *python;
    }
    const qint64 logStart = QFileInfo(logFile()).size();

    const QString readyFile = m_folder + u"/ready.json"_s;
    QFile::remove(readyFile);
    QProcess child;
    child.setProgram(launcher->python);
    child.setArguments({launcher->script, u"--host"_s, u"127.0.0.1"_s, u"--port"_s, u"0"_s, u"--seed"_s, seedFile, u"--ready"_s, readyFile,
                        u"--data"_s, m_folder + u"/data"_s, u"--log"_s, logFile()});
    child.setWorkingDirectory(m_folder);
    child.setStandardInputFile(QProcess::nullDevice());
    child.setStandardOutputFile(m_folder + u"/launcher.out"_s);
    child.setStandardErrorFile(m_folder + u"/launcher.err"_s);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (name.startsWith("AWS_"_L1) || name.startsWith("MOTO_"_L1))
            environment.remove(name);
    }
    child.setProcessEnvironment(environment);
    qint64 pid = 0;
    if (!child.startDetached(&pid))
        return failure(u"sandbox.start"_s, tr("%1 could not be started: %2").arg(launcher->python, child.errorString()));
    const qint64 begun = process::processStart(pid);

    clock.start();
    while (true) {
        const QJsonObject ready = readObject(readyFile);
        if (ready["pid"_L1].toInteger() == pid) {
            const Running running{pid, QUrl(ready["endpoint"_L1].toString()), ready["started"_L1].toString(), ready["key"_L1].toString()};
            const QJsonObject record{{u"pid"_s, pid},
                                     {u"start"_s, begun},
                                     {u"endpoint"_s, running.endpoint.toString()},
                                     {u"port"_s, running.endpoint.port()},
                                     {u"started"_s, running.started},
                                     {u"key"_s, running.key},
                                     {u"account_id"_s, readObject(seedFile).value("account_id"_L1)},
                                     {u"log"_s, logFile()}};
            if (const auto written = writeFile(m_folder + u"/sandbox.json"_s, QJsonDocument(record).toJson()); !written) {
                ::kill(static_cast<pid_t>(pid), SIGTERM);
                return std::unexpected(written.error());
            }
            return running;
        }
        if (process::processStart(pid) != begun || begun == 0) {
            return failure(u"sandbox.start"_s,
                           tr("The sandbox failed to start: %1 (log: %2)")
                               .arg(tail(m_folder + u"/launcher.err"_s) + tail(logFile(), logStart), logFile()));
        }
        const bool cancelled = stop.stop_requested();
        if (cancelled || clock.elapsed() > timeoutMs) {
            ::kill(static_cast<pid_t>(pid), SIGTERM);
            if (!waitForEnd(pid, begun, 2000))
                ::kill(static_cast<pid_t>(pid), SIGKILL);
            if (cancelled)
                return failure(u"sandbox.cancelled"_s, tr("cancelled"));
            return failure(u"sandbox.timeout"_s, tr("the sandbox was not ready within %1 s; see %2").arg(timeoutMs / 1000).arg(logFile()));
        }
        QThread::msleep(30);
    }
}

Result<void> Sandbox::lendTo(const Sandbox &borrower, const config::Configuration &configuration, const meta::MetaState &meta,
                             const std::stop_token &stop)
{
    constexpr int timeoutMs = 60000;
    if (!status() || !hasContents(m_folder + u"/seed.json"_s, seedFor(configuration, meta))) {
        if (const Result<Running> started = start(configuration, meta, timeoutMs, stop); !started)
            return std::unexpected(started.error());
    }
    return writeFile(borrower.m_folder + borrowedMarker, {}).and_then([&] {
        return writeFile(borrower.m_folder + u"/sandbox.json"_s, QJsonDocument(readObject(m_folder + u"/sandbox.json"_s)).toJson());
    });
}

Result<bool> Sandbox::stop(int timeoutMs, const std::stop_token &stop)
{
    const std::optional<Running> running = status();
    if (!running)
        return false;
    const qint64 begun = process::processStart(running->pid);
    ::kill(static_cast<pid_t>(running->pid), SIGTERM);
    if (!waitForEnd(running->pid, begun, timeoutMs, stop)) {
        if (stop.stop_requested())
            return true; // its record is cleared away by whoever looks next
        ::kill(static_cast<pid_t>(running->pid), SIGKILL);
        if (!waitForEnd(running->pid, begun, 5000))
            return failure(u"sandbox.stop"_s, tr("Cannot stop the sandbox (process %1)").arg(running->pid));
    }
    QFile::remove(m_folder + u"/sandbox.json"_s);
    QFile::remove(m_folder + u"/ready.json"_s);
    return true;
}

Result<void> Sandbox::reset(const std::stop_token &stop)
{
    // An emulator keeps the account with which it started. The next run starts one for the project's new account.
    if (readObject(m_folder + u"/sandbox.json"_s).value("account_id"_L1) != readObject(m_folder + u"/seed.json"_s).value("account_id"_L1)) {
        constexpr int timeoutMs = 60000;
        if (const Result<bool> stopped = this->stop(timeoutMs, stop); !stopped)
            return std::unexpected(stopped.error());
    }
    const std::optional<Running> running = status();
    if (const auto emptied = running ? post(*running, u"/_csis/reset"_s, stop) : removeEntry(m_folder + u"/data"_s); !emptied)
        return emptied;
    for (const auto name : {"meta-state"_L1, "state"_L1, "generated"_L1, "_private"_L1}) {
        if (const auto removed = removeEntry(m_folder + u'/' + name); !removed)
            return removed;
    }
    return {};
}

QMap<QString, QString> Sandbox::variables(const config::Configuration &configuration, const Running &running) const
{
    const QString endpoint = running.endpoint.toString();
    return {{u"AWS_ENDPOINT_URL"_s, endpoint},
            // S3 Control needs a host name: see packaging/sandbox/s3_control.py. HTTPS does not use this proxy.
            {u"AWS_ENDPOINT_URL_S3_CONTROL"_s, u"http://s3-control.sandbox.invalid"_s},
            {u"HTTP_PROXY"_s, endpoint},
            {u"AWS_ACCESS_KEY_ID"_s, accessKeyOf(running)},
            {u"AWS_SECRET_ACCESS_KEY"_s, u"sandbox"_s},
            {u"AWS_REGION"_s, defaultRegion(configuration)},
            {u"AWS_CONFIG_FILE"_s, m_folder + u"/aws-config"_s},
            {u"AWS_SHARED_CREDENTIALS_FILE"_s, m_folder + u"/aws-credentials"_s},
            {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s},
            {u"NO_PROXY"_s, u"127.0.0.1,localhost"_s},
            {u"no_proxy"_s, u"127.0.0.1,localhost"_s}};
}

Result<QProcessEnvironment> Sandbox::environment(QProcessEnvironment base, const config::Configuration &configuration,
                                                 const Running &running) const
{
    if (const auto written = writeAwsFiles(configuration, running); !written)
        return std::unexpected(written.error());
    base = withoutRedirects(base);
    for (const QString &name : base.keys()) {
        if (name.startsWith("AWS_"_L1) || name == "CSIS_AWS_DIR"_L1)
            base.remove(name);
    }
    QMap<QString, QString> set = variables(configuration, running);
    set.insert(u"GOGC"_s, base.value(u"GOGC"_s, u"400"_s)); // fewer garbage collections in the provider
    // Keep the user's proxy exceptions for provider downloads. "*" would also exclude S3 Control.
    QStringList direct = base.value(u"NO_PROXY"_s, base.value(u"no_proxy"_s)).remove(u' ').split(u',', Qt::SkipEmptyParts);
    if (direct.removeAll(u"*"_s) > 0) {
        for (const QString &name : {u"HTTPS_PROXY"_s, u"https_proxy"_s, u"http_proxy"_s, u"ALL_PROXY"_s, u"all_proxy"_s})
            base.remove(name);
    }
    direct = set.value(u"NO_PROXY"_s).split(u',') + direct;
    direct.removeDuplicates();
    set.insert(u"NO_PROXY"_s, direct.join(u','));
    set.insert(u"no_proxy"_s, direct.join(u','));
    for (auto variable = set.cbegin(); variable != set.cend(); ++variable)
        base.insert(variable.key(), *variable);
    return base;
}

Result<void> Sandbox::writeAwsFiles(const config::Configuration &configuration, const Running &running) const
{
    QByteArray settings;
    QByteArray keys;
    const QByteArray endpoint = running.endpoint.toString().toUtf8();
    const QByteArray region = defaultRegion(configuration).toUtf8();
    for (const QString &profile : QStringList{u"default"_s} + profiles(configuration)) {
        const QByteArray name = profile.toUtf8();
        settings += (name == "default" ? "[default]\n" : "[profile " + name + "]\n") + "region = " + region
            + "\nendpoint_url = " + endpoint + "\n\n";
        keys += "[" + name + "]\naws_access_key_id = " + accessKeyOf(running).toUtf8() + "\naws_secret_access_key = sandbox\n\n";
    }
    if (const auto written = writeFile(m_folder + u"/aws-config"_s, settings); !written)
        return written;
    return writeFile(m_folder + u"/aws-credentials"_s, keys);
}

} // namespace csis::sandbox
