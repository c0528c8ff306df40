// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/pool.h"

#include "tests/providers/poolsettings.h"
#include "workers/files/largefile.h"
#include "workers/providers/providerprocess.h"
#include "workers/providers/schemaloader.h"
#include "workers/providers/socketfolder.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QLocalServer>

#include <protozero/pbf_reader.hpp>
#include <QRegularExpression>

#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace csis::providers;

namespace csis::test {
namespace {

constexpr std::chrono::seconds poolIdleTime{20};

// Every word in the sources that could be a type.
TypeNames namedTypes(const QDir &sources)
{
    const QRegularExpression type(u"aws_[a-z0-9_]+"_s);
    TypeNames names;
    for (const auto folder : {"core"_L1, "examples"_L1, "tests"_L1, "tfmodules"_L1}) {
        QDirIterator walk(sources.filePath(folder), {u"*.tf"_s, u"*.py"_s, u"*.cpp"_s, u"*.h"_s}, QDir::Files,
                          QDirIterator::Subdirectories);
        while (walk.hasNext()) {
            const QString text =
                QString::fromLatin1(files::readLargeFile(walk.next()).value_or(QByteArray()));
            for (const QRegularExpressionMatch &match : type.globalMatch(text))
                names.insert(match.captured().toLatin1());
        }
    }
    return names;
}

// OpenTofu decodes the schema for every command. This keeps a twentieth: the named types, except huge ones.
Result<Schema> schemaForTests(const Schema &schema)
{
    constexpr size_t maximumBytes = 12000;
    constexpr protozero::pbf_tag_type resources = 2;
    constexpr protozero::pbf_tag_type dataSources = 3;
    TypeNames all;
    TypeNames huge;
    protozero::pbf_reader reader(schema.types.constData(), size_t(schema.types.size()));
    while (reader.next()) {
        if (reader.tag() != resources && reader.tag() != dataSources) {
            reader.skip();
        } else if (protozero::pbf_reader entry = reader.get_message(); entry.next(1)) {
            (entry.length() > maximumBytes ? huge : all)
                .insert(QByteArray::fromStdString(entry.get_string()));
        }
    }
    return trimSchema(schema, (all - huge) & namedTypes(QDir(qEnvironmentVariable("CSIS_SOURCE_DIR"))));
}

/// The provider processes that nobody has borrowed.
class ProviderPool
{
public:
    ProviderPool(process::Command command, QString socketFolder)
        : m_command(std::move(command)), m_socketFolder(std::move(socketFolder))
    {
    }

    std::unique_ptr<ProviderProcess> take()
    {
        if (m_idle.empty())
            return std::make_unique<ProviderProcess>(m_command, m_socketFolder);
        std::unique_ptr<ProviderProcess> provider = std::move(m_idle.back());
        m_idle.pop_back();
        return provider;
    }

    void giveBack(std::unique_ptr<ProviderProcess> provider) { m_idle.push_back(std::move(provider)); }

    /// The replies to PrepareProviderConfig, by request. The provider validates its own whole schema for
    /// each.
    QHash<QByteArray, GrpcReply> preparedConfigurations;

private:
    process::Command m_command;
    QString m_socketFolder;
    std::vector<std::unique_ptr<ProviderProcess>> m_idle;
};

/// One borrower's exclusive use of a provider. A provider that was stopped, has failed or is still working
/// ends with the loan, so killing a command also kills what its provider was doing.
class ProviderLoan : public QObject
{
public:
    ProviderLoan(ProviderPool &pool, const Schema &schema, QLocalSocket *borrower)
        : m_pool(pool), m_schema(schema)
    {
        borrower->setParent(this);
        m_server.setSocketOptions(QLocalServer::UserAccessOption);
        connect(&m_server, &QLocalServer::newConnection, this, &ProviderLoan::accept);
        connect(borrower, &QLocalSocket::disconnected, this, &QObject::deleteLater);
        connect(borrower, &QLocalSocket::readyRead, this, [this, borrower] {
            if (!borrower->canReadLine())
                return;
            if (m_server.listen(QFile::decodeName(borrower->readLine().chopped(1))))
                borrower->write("\n");
            else
                deleteLater();
        });
    }

    ~ProviderLoan() override
    {
        if (m_provider && m_isReusable && m_unanswered == 0)
            m_pool.giveBack(std::move(m_provider));
    }

private:
    void accept()
    {
        QLocalSocket *socket = m_server.nextPendingConnection();
        connect(socket, &QLocalSocket::disconnected, this, &QObject::deleteLater);
        m_connection.emplace(GrpcConnection::Role::Server, socket);
        connect(&*m_connection, &GrpcConnection::requested, this, &ProviderLoan::answer);
        m_server.close();
    }

    void answer(int stream, const QByteArray &method, const QByteArray &body)
    {
        if (!method.startsWith(providerService))
            return m_connection->reply(stream, {GrpcReply::Unimplemented, {}, {}});
        if (method.endsWith("/GetSchema"))
            return m_connection->reply(stream, {GrpcReply::Ok, {}, grpcBody(m_schema.types)});
        const bool prepares = method.endsWith("/PrepareProviderConfig");
        if (prepares && m_pool.preparedConfigurations.contains(body))
            return m_connection->reply(stream, m_pool.preparedConfigurations.value(body));
        if (method.endsWith("/Stop"))
            m_isReusable = false;
        if (!m_provider)
            m_provider = m_pool.take();
        ++m_unanswered;
        m_provider->call(method, body, [this, stream, prepares, body](const GrpcReply &reply) {
            --m_unanswered;
            if (prepares && reply.status == GrpcReply::Ok)
                m_pool.preparedConfigurations.insert(body, reply);
            m_isReusable = m_isReusable && reply.status == GrpcReply::Ok;
            m_connection->reply(stream, reply);
        });
    }

    ProviderPool &m_pool;
    const Schema &m_schema;
    int m_unanswered = 0;
    bool m_isReusable = true;
    QLocalServer m_server;
    std::optional<GrpcConnection> m_connection;
    std::unique_ptr<ProviderProcess> m_provider;
};

} // namespace

int runProviderPool(int listener, const QString &provider, const QProcessEnvironment &environment)
{
    const Result<SocketFolder> sockets = SocketFolder::create();
    if (!sockets || qEnvironmentVariableIsEmpty("CSIS_SOURCE_DIR"))
        return 1;
    // The path has the provider's version, so it can stand in for the checksum.
    const QString cache = QCoreApplication::applicationDirPath() + u"/pool-schemas"_s;
    const Result<Schema> schema =
        loadSchema({provider, provider.toUtf8()}, cache, sockets->path()).and_then(schemaForTests);
    QLocalServer server;
    if (!schema || !server.listen(listener))
        return 1;

    ProviderPool pool({provider, {}, QDir::currentPath(), environment}, sockets->path());
    int loans = 0;
    QTimer idle;
    idle.callOnTimeout(&server, &QCoreApplication::quit);
    idle.start(poolIdleTime);
    QObject::connect(&server, &QLocalServer::newConnection, &server, [&] {
        QLocalSocket *borrower = server.nextPendingConnection();
        if (!isPeerThisUser(int(borrower->socketDescriptor())))
            return borrower->deleteLater();
        ++loans;
        idle.stop();
        QObject::connect(new ProviderLoan(pool, *schema, borrower), &QObject::destroyed, &idle, [&] {
            if (--loans == 0)
                idle.start();
        });
    });
    return QCoreApplication::exec();
}

} // namespace csis::test
