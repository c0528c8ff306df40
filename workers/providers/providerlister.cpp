// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/providerlister.h"

#include "core/providers/say.h"
#include "workers/providers/package.h"
#include "workers/providers/reuse.h"
#include "workers/providers/schemaloader.h"

#include <QFile>
#include <QtEndian>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::providers {
namespace {

// Each message of a stream has a flag byte and a length of four bytes before it.
std::optional<QByteArrayList> streamedMessages(QByteArrayView body)
{
    constexpr qsizetype prefix = 5;
    QByteArrayList messages;
    while (!body.isEmpty()) {
        const qsizetype size =
            body.size() < prefix ? body.size() : prefix + qFromBigEndian<quint32>(body.sliced(1).data());
        const std::optional<QByteArray> message = grpcMessage(body.left(size).toByteArray());
        if (!message)
            return std::nullopt;
        messages.append(*message);
        body = body.sliced(size);
    }
    return messages;
}

} // namespace

ProviderLister::ProviderLister(QString rootFolder, QProcessEnvironment environment, QJsonObject arguments)
    : m_command{{}, {}, std::move(rootFolder), std::move(environment)}, m_arguments(std::move(arguments))
{
}

Result<void> ProviderLister::start(const std::stop_token &stop)
{
    const QString cache = ProviderReuse::defaultCacheFolder();
    QFile lockFile(m_command.folder + u"/.terraform.lock.hcl"_s);
    const Result<Package> package =
        readLockFile(lockFile.open(QIODevice::ReadOnly) ? lockFile.readAll() : QByteArray())
            .and_then([&](const LockedProvider &locked) {
                return verifyPackage(m_command.folder + u"/.terraform"_s, locked, cache);
            });
    if (!package)
        return std::unexpected(package.error());
    Result<SocketFolder> sockets = SocketFolder::create();
    if (!sockets)
        return std::unexpected(sockets.error());
    const QString socketFolder = m_sockets.emplace(std::move(*sockets)).path();
    const Result<Schema> schema = loadSchema(*package, cache, socketFolder);
    if (!schema)
        return std::unexpected(schema.error());
    m_schema = *schema;
    m_command.program = package->executable;
    m_provider.emplace(m_command, socketFolder);
    return configureRequest(m_schema, m_arguments)
        .and_then([&](const QByteArray &request) { return call("Configure", request, stop); })
        .and_then([](const QByteArrayList &response) { return readConfigureResponse(response.value(0)); });
}

Result<QByteArrayList> ProviderLister::call(const char *method, const QByteArray &message,
                                            const std::stop_token &stop)
{
    const std::optional<GrpcReply> reply = m_provider->call(method, message, 15min, stop);
    if (!reply && stop.stop_requested())
        return failure(u"http.cancelled"_s, tr("cancelled"));
    if (!reply)
        return failure(u"provider.list"_s,
                       tr("the provider did not answer %1 within 15 minutes").arg(QLatin1StringView(method)));
    const std::optional<QByteArrayList> messages = streamedMessages(reply->body);
    if (reply->status != GrpcReply::Ok || !messages)
        return failure(u"provider.list"_s,
                       tr("the provider failed in %1: %2")
                           .arg(QLatin1StringView(method), QString::fromUtf8(reply->statusText)));
    return *messages;
}

Result<ProviderObject> ProviderLister::withTags(const QByteArray &type, const ProviderObject &listed,
                                                const std::stop_token &stop)
{
    if (!listed.attributes["tags_all"_L1].toObject().isEmpty())
        return listed;
    return call("ReadResource", readRequest(type, listed), stop).and_then([](const QByteArrayList &response) {
        return readReadResponse(response.value(0));
    });
}

Result<QJsonArray> ProviderLister::list(const QByteArray &type, const std::stop_token &stop)
{
    if (!m_started)
        m_started = start(stop);
    const Result<QByteArrayList> events =
        m_started->and_then([&] { return listRequest(m_schema, type); })
            .and_then([&](const QByteArray &request) { return call("ListResource", request, stop); });
    if (!events)
        return std::unexpected(events.error());
    QJsonArray resources;
    for (const QByteArray &event : *events) {
        const Result<std::optional<ProviderObject>> listed = readListEvent(event);
        if (!listed)
            return std::unexpected(listed.error());
        const Result<ProviderObject> resource =
            listed->transform([&](const ProviderObject &one) { return withTags(type, one, stop); })
                .value_or(ProviderObject());
        if (!resource)
            return std::unexpected(resource.error());
        if (!resource->attributes.isEmpty())
            resources.append(resource->attributes);
    }
    return resources;
}

} // namespace csis::providers
