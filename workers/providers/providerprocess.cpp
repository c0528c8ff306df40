// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/providerprocess.h"

#include <QFile>

#include <csignal>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

QProcessEnvironment pluginEnvironment(QProcessEnvironment environment, const QString &socketFolder)
{
    // The cookie is a public constant of the plugin protocol.
    environment.insert(u"TF_PLUGIN_MAGIC_COOKIE"_s,
                       u"d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"_s);
    environment.insert(u"PLUGIN_PROTOCOL_VERSIONS"_s, u"5"_s);
    environment.insert(u"PLUGIN_UNIX_SOCKET_DIR"_s, socketFolder);
    environment.remove(u"PLUGIN_CLIENT_CERT"_s);
    environment.remove(u"PLUGIN_MULTIPLEX_GRPC"_s);
    environment.remove(reattachVariable);
    // The logs are discarded. Not formatting them, and collecting garbage less often, saves CPU time.
    environment.insert(u"TF_LOG_SDK"_s, u"off"_s);
    environment.insert(u"TF_LOG_PROVIDER_AWS"_s, u"off"_s);
    if (!environment.contains(u"GOGC"_s))
        environment.insert(u"GOGC"_s, u"400"_s);
    return environment;
}

} // namespace

ProviderProcess::ProviderProcess(const process::Command &command, const QString &socketFolder)
    : m_socketFolder(socketFolder), m_socket(new QLocalSocket),
      m_connection(GrpcConnection::Role::Client, m_socket)
{
    connect(&m_process, &QProcess::readyReadStandardOutput, this, &ProviderProcess::readHandshake);
    connect(&m_process, &QProcess::errorOccurred, this, &ProviderProcess::abandon);
    connect(&m_process, &QProcess::finished, this, &ProviderProcess::abandon);
    m_startTimeout.callOnTimeout(this, &ProviderProcess::abandon);
    m_startTimeout.start(std::chrono::minutes(1));

    m_process.setProcessEnvironment(pluginEnvironment(command.environment, socketFolder));
    m_process.setWorkingDirectory(command.folder);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.setStandardErrorFile(QProcess::nullDevice()); // it can contain credentials
    m_guardian.guard(m_process, 0);                         // a provider ignores interrupts
    m_process.start(command.program, command.arguments);
    m_group = m_process.processId();
    m_guardian.childStarted();
    // What the provider prints after the handshake goes into this stream, and blocks it if nobody reads.
    m_connection.call("/plugin.GRPCStdio/StreamStdio", grpcBody({}), [](const GrpcReply &) {});
}

ProviderProcess::~ProviderProcess()
{
    m_process.disconnect(this);
    killGroup();
    m_process.kill(); // it may not have its own group yet
    m_process.waitForFinished();
}

void ProviderProcess::call(const QByteArray &method, const QByteArray &body, GrpcConnection::Handler handler)
{
    m_connection.call(method, body, std::move(handler));
}

// The first line is "1|5|unix|PATH|grpc|", where a certificate would follow.
void ProviderProcess::readHandshake()
{
    if (!m_startTimeout.isActive() || !m_process.canReadLine())
        return;
    m_startTimeout.stop();
    const QString line = QFile::decodeName(m_process.readLine().trimmed());
    const QString path = line.section(u'|', 3, -3);
    if (line != u"1|5|unix|%1|grpc|"_s.arg(path) || !path.startsWith(m_socketFolder + u'/'))
        return abandon();
    m_socket->connectToServer(path);
}

void ProviderProcess::abandon()
{
    m_startTimeout.stop();
    killGroup();
    m_connection.close();
}

// The group includes programs such as a credential_process.
void ProviderProcess::killGroup()
{
    if (m_group > 0)
        ::kill(-pid_t(std::exchange(m_group, 0)), SIGKILL);
}

} // namespace csis::providers
