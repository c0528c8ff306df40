// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/schemaloader.h"

#include "core/providers/say.h"
#include "workers/providers/cachefile.h"
#include "workers/providers/providerclient.h"

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

std::optional<Schema> askProvider(const Package &package, const QString &socketFolder)
{
    // The environment is empty, so that nothing of the user's can end up in the cache.
    ProviderClient provider({package.executable, {}, socketFolder, QProcessEnvironment()}, socketFolder);
    const auto call = [&provider](const char *method) {
        return provider.call(method, {}, std::chrono::minutes(2)).value_or(GrpcReply());
    };
    const GrpcReply types = call("GetSchema");
    const std::optional<QByteArray> message = grpcMessage(types.body);
    if (types.status != GrpcReply::Ok || !message)
        return std::nullopt;
    const GrpcReply identities = call("GetResourceIdentitySchemas");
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
    schema = askProvider(package, socketFolder);
    if (!schema)
        return failure(u"reuse.provider"_s, tr("%1 did not provide its schema").arg(package.executable));
    file.write(encodeSchema(*schema));
    return *schema;
}

} // namespace csis::providers
