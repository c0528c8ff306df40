// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/reuse.h"

#include "core/providers/say.h"
#include "core/providers/usage.h"
#include "workers/files/largefile.h"
#include "workers/providers/commandcheck.h"
#include "workers/providers/relaythread.h"
#include "workers/providers/rootreader.h"
#include "workers/providers/schemaloader.h"
#include "workers/providers/socketfolder.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

QString reattachValue(const LockedProvider &provider, const QString &socket)
{
    // Without "Test", OpenTofu would kill the process "Pid" when it is done.
    const QJsonObject relay{{u"Protocol"_s, u"grpc"_s},
                            {u"ProtocolVersion"_s, 5},
                            {u"Pid"_s, QCoreApplication::applicationPid()},
                            {u"Test"_s, true},
                            {u"Addr"_s, QJsonObject{{u"Network"_s, u"unix"_s}, {u"String"_s, socket}}}};
    return QString::fromUtf8(QJsonDocument(QJsonObject{{QString::fromUtf8(provider.address), relay}})
                                 .toJson(QJsonDocument::Compact));
}

bool isApply(const process::Command &command)
{
    return command.arguments.startsWith(u"apply"_s);
}

} // namespace

struct Attachment::Data
{
    /// With the variable set, `state pull` does not spend time on the provider's checksum.
    Result<TypeNames> readTypes(const std::optional<QByteArray> &knownState = {}) const
    {
        return readRootModule(command, tofu, knownState).and_then([this](const RootModule &root) {
            return usedTypes(root, provider);
        });
    }

    process::Command command;
    QString tofu;
    LockedProvider provider;
    SocketFolder sockets;
    TypeNames types;
    std::optional<RelayThread> relay;
};

Attachment::Attachment(std::unique_ptr<Data> data) : d(std::move(data)) {}
Attachment::Attachment(Attachment &&other) noexcept = default;
Attachment &Attachment::operator=(Attachment &&other) noexcept = default;
Attachment::~Attachment() = default;

const QProcessEnvironment &Attachment::environment() const
{
    return d->command.environment;
}

std::optional<Error> Attachment::failureCause() const
{
    if (const QString reason = d->relay->failure(); !reason.isEmpty())
        return Error{u"reuse.provider"_s, reason};
    if (!QFileInfo::exists(d->sockets.relaySocket()))
        return Error{u"reuse.socket"_s, tr("the relay's socket was removed")};
    if (!d->relay->wasSchemaRequested())
        return std::nullopt;
    // OpenTofu does not call the provider for a type that the schema lacks, so the relay cannot see that.
    const Result<TypeNames> types = d->readTypes();
    if (!types)
        return types.error();
    if (!d->types.contains(*types))
        return Error{u"reuse.schema"_s,
                     tr("a type was added to the configuration or the state while the command started")};
    return std::nullopt;
}

ProviderReuse::ProviderReuse(QString cacheFolder) : m_cacheFolder(std::move(cacheFolder)) {}

QString ProviderReuse::defaultCacheFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
           u"/csis-studio/provider-reuse"_s;
}

Result<Attachment> ProviderReuse::attach(const process::Command &command, const QString &tofu)
{
    const std::optional<QByteArray> knownState = m_knownStates.take(command.folder);
    if (const Result<void> allowed = checkCommand(command, tofu); !allowed)
        return std::unexpected(allowed.error());
    if (isApply(command) && !m_allowsApplies)
        return failure(u"reuse.apply"_s, tr("this apply changes a real account"));
    // The next command may be an apply, which cannot be repeated.
    if (*m_anyFailed)
        return failure(u"reuse.provider"_s, tr("provider reuse has already failed in this run"));
    const Result<LockedProvider> provider =
        readLockFile(files::readLargeFile(command.folder + u"/.terraform.lock.hcl"_s).value_or(QByteArray()));
    if (!provider)
        return std::unexpected(provider.error());
    Result<SocketFolder> sockets = SocketFolder::create();
    if (!sockets)
        return std::unexpected(sockets.error());

    auto data = std::make_unique<Attachment::Data>(command, tofu, *provider, std::move(*sockets));
    data->command.environment.insert(reattachVariable, reattachValue(*provider, data->sockets.relaySocket()));
    const Result<TypeNames> types = data->readTypes(knownState);
    if (!types)
        return std::unexpected(types.error());
    data->types = *types;

    const Result<Package> package = verifyPackage(dataFolder(command), *provider, m_cacheFolder);
    if (!package)
        return std::unexpected(package.error());
    if (!m_schemas.contains(package->hash))
        m_schemas.insert(package->hash, loadSchema(*package, m_cacheFolder, data->sockets.path()));
    const Result<Schema> schema =
        m_schemas[package->hash].and_then([&](const Schema &whole) { return trimSchema(whole, *types); });
    if (!schema)
        return std::unexpected(schema.error());

    const auto replies = command.arguments.startsWith(u"plan"_s) ? m_planReplies : nullptr;
    if (replies)
        replies->startPlan();
    Relay::Settings settings{package->executable, command.folder, data->sockets.path(), *schema, replies,
                             m_cacheFolder,       package->hash};
    // It starts while OpenTofu waits for its backend.
    if (!replies && (isApply(command) || command.arguments.startsWith(u"plan"_s)))
        settings.environment = data->command.environment;
    data->relay.emplace(std::move(settings), data->sockets.relaySocket(), m_anyFailed);
    if (!data->relay->listen())
        return failure(u"reuse.socket"_s, tr("cannot listen on %1").arg(data->sockets.relaySocket()));
    return Attachment(std::move(data));
}

void ProviderReuse::startRepeatedPlans()
{
    m_planReplies = std::make_shared<PlanReplies>();
}

void ProviderReuse::run(const process::Command &command,
                        const std::function<bool(const process::Command &)> &attempt)
{
    if (const Result<Attachment> attachment = attach(command, command.program)) {
        process::Command attached = command;
        attached.environment = attachment->environment();
        if (attempt(attached) || isApply(command) || !attachment->failureCause())
            return;
    }
    attempt(command);
}

Result<QByteArray> ProviderReuse::output(const process::Command &command, int timeoutMs,
                                         const QString &errorId)
{
    Result<QByteArray> result;
    run(command, [&](const process::Command &one) {
        result = process::output(one, timeoutMs, errorId);
        return result.has_value();
    });
    return result;
}

} // namespace csis::providers
