// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/sharedbackend.h"

#include "core/aws/instanceroot.h"
#include "core/base/names.h"
#include "core/base/text.h"
#include "core/gate/storedvalue.h"
#include "core/meta/applied.h"
#include "core/model/statelessbackend.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/toolsignin.h"
#include "workers/files/atomic.h"
#include "workers/files/materialize.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString leaseStoreOf(const terraform::Binding &binding)
{
    const auto *backend = dynamic_cast<const model::StatelessBackend *>(binding.backend);
    return backend ? backend->leaseStore : QString();
}

} // namespace

QList<std::shared_ptr<SharedBackend>> SharedBackend::ofProject(const LoadedTree &tree, const Options &options)
{
    const config::ConfigurationPtr &configuration = tree.configuration;
    const config::Configuration &sealed = configuration->forEmission();
    QList<std::shared_ptr<SharedBackend>> backends;
    const auto add = [&](const QString &lifecycle, const model::Builder &builder) {
        const model::AwsRuntime *runtime = aws::runtimeOf(sealed, builder);
        if (!runtime || (!options.runtime.isEmpty() && options.runtime != runtime->name))
            return;
        const terraform::Binding binding = terraform::bindWorkspace(sealed, builder, runtime);
        const QString location =
            binding
                ? binding.kind->location(*binding.backend, binding.stateOf(builder.name)).value_or(QString())
                : QString();
        if (location.isEmpty() ||
            (!terraform::estateAt(location).isEmpty() && leaseStoreOf(binding).isEmpty()))
            return;
        backends.append(std::make_shared<SharedBackend>(
            configuration, builder,
            lifecycle::Root{
                .lifecycle = lifecycle, .name = builder.name, .runtime = runtime->name, .location = location},
            options));
        if (!meta::appliedRoots(tree.meta).value(builder.name).lineage.isEmpty())
            backends.last()->expectState(StateStore::Expected::Probably);
    };
    if (tree.target == Target::Sandbox || !sealed.settings.config.useStateBackends)
        return {};
    for (const aws::StorageOwner &owner : aws::storageOwners(sealed))
        add(u"storage"_s, *owner.builder);
    for (const aws::InstanceOwner &owner : aws::instanceOwners(sealed))
        add(u"instance-image"_s, *owner.builder);
    return backends;
}

SharedBackend::SharedBackend(config::ConfigurationPtr configuration, const model::Builder &builder,
                             lifecycle::Root root, Options options)
    : m_configuration(std::move(configuration)), m_builder(builder), m_root(std::move(root)),
      m_options(std::move(options))
{
    const config::Configuration &sealed = m_configuration->forEmission();
    m_binding = terraform::bindWorkspace(sealed, builder, aws::runtimeOf(sealed, builder));
    m_options.environment = cloud::environmentFor(*aws::runtimeOf(sealed, builder), m_options.environment);
}

bool SharedBackend::isStateless() const
{
    return !terraform::estateAt(m_root.location).isEmpty();
}

bool SharedBackend::hasLocking() const
{
    const auto *s3 = dynamic_cast<const model::S3Backend *>(m_binding.backend);
    return !s3 || s3->useLockfile || !s3->dynamodbTable.isEmpty();
}

QString SharedBackend::keyPrefix() const
{
    return (isStateless() ? terraform::estateAt(m_root.location) : m_root.name) + u"/project"_s;
}

QString SharedBackend::workspaceOf(Part part) const
{
    return part == Part::State ? m_root.name : m_root.name + u"_csis_lease"_s;
}

// A module with nothing but a backend needs no provider, so its commands take a fraction of a second.
Result<BackendClient> SharedBackend::clientOf(Part part, const std::stop_token &stop) const
{
    const QString path =
        u"backends/%1/%2"_s.arg(superSafeName(m_root.name), part == Part::State ? u"state"_s : u"lease"_s);
    const QDir project(m_options.project.isEmpty() ? m_configuration->root : m_options.project);
    const QString source = project.filePath(u".csis/"_s + path);
    terraform::Workspace head(workspaceOf(part), u"_private/"_s + path, true);
    head.bind(m_binding);
    const QString backendFile = u"settings.tfbackend.hcl"_s;
    const QMap<QString, QByteArray> sources{
        {backendFile, head.backendFile(backendFile).value_or(terraform::EmittedFile()).bytes},
        {u"backend.tf"_s, "terraform {\n  backend \"" + m_binding.kind->type() + "\" {}\n}\n"}};
    for (const auto &[name, bytes] : sources.asKeyValueRange()) {
        if (contentsOf(source + u'/' + name) == bytes)
            continue;
        if (const Result<void> written = files::replaceFile(source + u'/' + name, bytes); !written)
            return std::unexpected(written.error());
    }
    // Version 0.5 kept a lock file here. Its copy would make the commands ask for a provider.
    QFile::remove(source + u"/.terraform.lock.hcl"_s);
    const Result<QString> copy = files::materialize(source, project.path(), u".csis"_s);
    if (!copy)
        return std::unexpected(copy.error());
    terraform::GatedRoot tool;
    aws::setTool(tool, *m_configuration, m_builder);
    const BackendClient client({tool.tool, tool.prepended, *copy, m_options.environment}, tool.appended);
    const QString stamp = tool.tool + m_options.environment.value(u"TF_CLI_ARGS_init"_s);
    return client.initialize(backendFile, sha256Hex(stamp.toUtf8() + sources.values().join()).toUtf8(), stop)
        .transform([&] { return client; });
}

std::shared_ptr<StateStore> SharedBackend::storeOf(Part part) const
{
    constexpr int leaseLockSeconds = 20;
    terraform::GatedRoot tool;
    aws::setTool(tool, *m_configuration, m_builder);
    // A wrapper may sign in by itself.
    const bool isPlainTool = QStringList{u"tofu"_s, u"terraform"_s}.contains(tool.tool.section(u'/', -1)) &&
                             tool.prepended.isEmpty() && tool.appended.isEmpty();
    const terraform::Binding binding =
        terraform::bindWorkspace(*m_configuration, m_builder, aws::runtimeOf(*m_configuration, m_builder));
    const bool isLease = part == Part::Lease;
    return std::make_shared<StateStore>(
        isPlainTool ? BucketState::of(binding, workspaceOf(part), m_options.environment) : nullptr,
        std::bind_front(&SharedBackend::clientOf, this, part),
        isLease ? "csis_lease"_L1 : gate::sharedRecordsName,
        isLease ? StateStore::Sharing::Alone : StateStore::Sharing::WithResources,
        isLease ? leaseLockSeconds : m_options.lockTimeoutSeconds);
}

Result<void> SharedBackend::open()
{
    if (m_records)
        return {};
    if (!isStateless()) {
        m_records = m_state = storeOf(Part::State);
        m_leases = storeOf(Part::Lease);
        return {};
    }
    const model::AwsRuntime &runtime = *aws::runtimeOf(*m_configuration, m_builder);
    const QString store = leaseStoreOf(terraform::bindWorkspace(*m_configuration, m_builder, &runtime));
    return stateless::RecordStore::open(
               stateless::RecordStore::locate(store, m_configuration->root),
               {superSafeName(m_root.name), runtime.region, runtime.credentials.profileName},
               m_options.environment, 0)
        .transform([this](const auto &opened) { m_records = m_leases = opened; });
}

void SharedBackend::expectState(StateStore::Expected expected)
{
    if (!isStateless() && open())
        m_state->expect(expected);
}

std::optional<QByteArray> SharedBackend::lastState() const
{
    return m_state && m_version ? std::optional(m_state->state()) : std::nullopt;
}

Result<lifecycle::BackendView> SharedBackend::read(const std::stop_token &stop)
{
    const Result<stateless::RecordStore::Value> stored = open().and_then(
        [&] { return m_state ? m_state->read(stop) : m_records->get(keyPrefix() + u"/meta-state.yaml"_s); });
    return stored.and_then(std::bind_front(&SharedBackend::viewOf, this));
}

Result<lifecycle::BackendView> SharedBackend::viewOf(const stateless::RecordStore::Value &stored)
{
    lifecycle::BackendView view;
    if (m_state) {
        const Result<lifecycle::RootState> state = lifecycle::readRootState(m_state->state());
        if (!state)
            return std::unexpected(state.error());
        view.state = *state;
    }
    if (!stored.bytes.isEmpty()) {
        const Result<lifecycle::SharedRecords> records = lifecycle::SharedRecords::decode(stored.bytes);
        if (!records)
            return std::unexpected(records.error());
        view.records = *records;
    }
    m_version = stored.version;
    return m_view.emplace(view);
}

Result<lifecycle::BackendView> SharedBackend::write(const lifecycle::SharedRecords &records)
{
    const Result<bool> written = m_records->putIf(keyPrefix() + u"/meta-state.yaml"_s, records.encode(),
                                                  m_version.value_or(QString()));
    if (!written)
        return std::unexpected(written.error());
    if (!*written)
        return failure(u"run.stale"_s, tr("another run wrote to the backend at the same time"));
    const std::optional<stateless::RecordStore::Value> own =
        m_state ? m_state->lastWritten({}) : std::nullopt;
    return own ? viewOf(*own) : read();
}

Result<void> SharedBackend::waitForLock(const std::stop_token &stop)
{
    return open().and_then([&] { return m_state ? m_state->waitForLock(stop) : Result<void>(); });
}

// The lease cannot be in the state itself: writing it would make the saved plan stale.
Result<std::shared_ptr<stateless::RecordStore>> SharedBackend::leaseStore()
{
    return open().transform([this] { return m_leases; });
}

} // namespace csis::runs
