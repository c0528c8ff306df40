// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/schemaloader.h"

#include "core/providers/say.h"
#include "workers/providers/cachefile.h"
#include "workers/providers/providerprocess.h"

#include <QEventLoop>
#include <QThread>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

GrpcReply callAndWait(ProviderProcess &provider, const char *name)
{
    QEventLoop loop;
    // Shared, because the reply may arrive after the timeout.
    const auto reply = std::make_shared<std::optional<GrpcReply>>();
    provider.call(providerService.toByteArray() + name, grpcBody({}),
                  [reply](const GrpcReply &received) { *reply = received; });
    QTimer timeout;
    timeout.setSingleShot(true);
    timeout.start(std::chrono::minutes(2));
    while (!*reply && timeout.isActive())
        loop.processEvents(QEventLoop::WaitForMoreEvents);
    return reply->value_or(GrpcReply());
}

std::optional<Schema> askProvider(const Package &package, const QString &socketFolder)
{
    // The environment is empty, so that nothing of the user's can end up in the cache.
    ProviderProcess provider({package.executable, {}, socketFolder, QProcessEnvironment()}, socketFolder);
    const GrpcReply types = callAndWait(provider, "GetSchema");
    const std::optional<QByteArray> message = grpcMessage(types.body);
    if (types.status != GrpcReply::Ok || !message)
        return std::nullopt;
    const GrpcReply identities = callAndWait(provider, "GetResourceIdentitySchemas");
    const Schema schema{*message, grpcMessage(identities.body)};
    if (identities.status != (schema.identities ? GrpcReply::Ok : GrpcReply::Unimplemented))
        return std::nullopt;
    return schema;
}

} // namespace

Result<Schema> loadSchema(const Package &package, const QString &cacheFolder, const QString &socketFolder)
{
    const CacheFile file(cacheFolder, u"schema"_s, package.hash);
    std::optional<Schema> schema = decodeSchema(file.read());
    if (schema)
        return *schema;
    // An event loop in this thread would deliver the caller's events.
    const std::unique_ptr<QThread> thread(
        QThread::create([&] { schema = askProvider(package, socketFolder); }));
    thread->start();
    thread->wait();
    if (!schema)
        return failure(u"reuse.provider"_s, tr("%1 did not provide its schema").arg(package.executable));
    file.write(encodeSchema(*schema));
    return *schema;
}

} // namespace csis::providers
