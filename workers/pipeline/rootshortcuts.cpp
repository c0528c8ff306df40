// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/rootshortcuts.h"

#include "core/aws/unfinishedwork.h"
#include "core/config/modulereleases.h"
#include "core/identity/serverregistry.h"
#include "core/lifecycle/recording.h"
#include "core/meta/applied.h"
#include "core/operations/sideeffects.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/accounts.h"
#include "workers/files/moduleupgrade.h"
#include "workers/instances/accessgranter.h"
#include "workers/instances/instanceupdater.h"
#include "workers/process/aside.h"
#include "workers/runs/machines.h"
#include "workers/runs/planinputs.h"

#include <QDir>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using terraform::EffectKind;

bool isEffectStep(const lifecycle::Step &step, EffectKind effect)
{
    return step.kind == lifecycle::StepKind::Transition &&
           step.arguments.value(step.arguments.indexOf("side-effect"_L1) + 1) == effectName(effect);
}

// Three side effects are steps of every run, and usually have nothing to do.
bool isRoutineStep(const lifecycle::Step &step)
{
    return (step.kind != lifecycle::StepKind::Transition && step.kind != lifecycle::StepKind::Unmount &&
            step.kind != lifecycle::StepKind::Other) ||
           isEffectStep(step, EffectKind::GrantAccess) || isEffectStep(step, EffectKind::AssignAddresses) ||
           isEffectStep(step, EffectKind::UpdateInstances);
}

// Any other data source, such as the newest AMI of a name, can change the plan of the same files.
bool hasOnlyFixedData(const TofuState &state)
{
    static const QStringList types{u"aws_caller_identity"_s,
                                   u"aws_default_tags"_s,
                                   u"aws_partition"_s,
                                   u"aws_subnet"_s,
                                   u"aws_vpc"_s,
                                   u"external"_s,
                                   u"terraform_remote_state"_s};
    return std::ranges::all_of(state.resources, [](const StateResource &one) {
        return one.isManaged || one.instances.isEmpty() || types.contains(one.type);
    });
}

QString publicAddressOf(const live::Element &instance)
{
    for (const live::Element &interface : instance["networkInterfaceSet"_L1].children) {
        if (interface["attachment"_L1]["deviceIndex"_L1].text == "0"_L1)
            return interface["association"_L1]["publicIp"_L1].text;
    }
    return {};
}

} // namespace

RootShortcuts::RootShortcuts(const RootInputs &inputs, const lifecycle::Emission &emission, QString account)
    : m_inputs(inputs), m_emission(emission), m_account(std::move(account))
{
}

bool RootShortcuts::isRoutine() const
{
    const auto movesState = [this](const lifecycle::EmittedFile &file) {
        return file.path.startsWith(m_root.folder + u'/') && file.path.endsWith("-state-changes.tf"_L1);
    };
    return m_root.lifecycle != "identity"_L1 && m_root.sanctions.isEmpty() &&
           std::ranges::all_of(m_root.deferred, isRoutineStep) &&
           std::ranges::count(m_root.deferred, lifecycle::StepKind::Plan, &lifecycle::Step::kind) == 1 &&
           std::ranges::none_of(m_emission.files, movesState) &&
           terraform::estateAt(m_root.location).isEmpty();
}

void RootShortcuts::noteInputs(const process::Command &plan, const QByteArrayList &outputs)
{
    m_folder = plan.folder;
    const QByteArrayList modules = files::moduleTexts(moduleDirectory(m_inputs.emitted)).values();
    const auto isGenerated = [this](const QString &path) {
        const QString name = QDir(m_folder).relativeFilePath(path);
        return name.startsWith("../"_L1) || name.startsWith(".terraform"_L1) ||
               m_emission.file(m_root.folder + u'/' + name);
    };
    // Other code can have resources that no observation reads, or values that differ in each plan.
    if (!m_account.isEmpty() && isRoutine() && !modules.isEmpty() &&
        std::ranges::all_of(modules, config::isReleasedModule) &&
        std::ranges::all_of(planInputs(m_folder), isGenerated))
        m_digest = SyncStamp::digestOfInputs(plan, modules + outputs);
}

RootShortcuts::Shortcut RootShortcuts::find(const QByteArray &state, bool mayChange)
{
    using enum events::Skipped::What;
    const std::optional<SyncStamp> stamp = SyncStamp::read(m_folder);
    Result<lifecycle::RootState> current = lifecycle::readRootState(state);
    const meta::AppliedRoot applied = meta::appliedRoots(m_inputs.tree.meta).value(m_root.name);
    // A revocation changes resources without their state.
    const bool followsRevocation = std::ranges::any_of(
        applied.revoked, [&](const meta::Revocation &one) { return one.run > applied.run; });
    if (m_digest.isEmpty() || !stamp || !current ||
        stamp->state != SyncStamp::digestOfState(state, m_account) || followsRevocation ||
        applied.hasLostState || !applied.unseen.isEmpty() ||
        aws::isLastApplyUnfinished(m_inputs.tree.meta, m_root.name))
        return std::nullopt;
    const Result<bool> hadSamePower = refreshPower(*current);
    if (!hadSamePower)
        return std::nullopt;
    m_state = *current;
    if (!mayChange && stamp->inputs == m_digest &&
        readTofuState(state).transform(hasOnlyFixedData).value_or(false) && isRecorded(*current) &&
        !hasSideEffects())
        return Plan;
    return stamp->isStateCurrent && *hadSamePower ? Shortcut(Refresh) : std::nullopt;
}

// The side effects and the checks of a plan depend on whether an instance runs now, which can be long after
// the observation.
Result<bool> RootShortcuts::refreshPower(lifecycle::RootState &state)
{
    cloud::QueryParameters ids;
    QHash<QString, QJsonObject *> instances;
    for (lifecycle::StateMachine &call : state.modules) {
        if (call.id.isEmpty())
            continue;
        ids.append({u"InstanceId.%1"_s.arg(ids.size() + 1), call.id});
        instances.insert(call.id, &call.state.resources[u"aws_instance.this"_s]);
    }
    const auto *runtime =
        m_inputs.emitted.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, m_root.runtime);
    if (ids.isEmpty() || !runtime)
        return ids.isEmpty();
    const auto found = process::aside([&] {
        return cloud::clientOf(*runtime, m_inputs.environment, {}, m_inputs.session.stopSource.get_token())
            .and_then([&](const cloud::AwsClient &client) { return cloud::describeInstances(client, ids); });
    });
    bool isSame = true;
    for (const live::Element &one : found.value_or(QList<live::Element>())) {
        const QString power = one["instanceState"_L1]["name"_L1].text;
        const QString address = publicAddressOf(one);
        QJsonObject *attributes = power == "running"_L1 || power == "stopped"_L1
                                      ? instances.take(one["instanceId"_L1].text)
                                      : nullptr;
        if (!attributes)
            continue;
        isSame = isSame && attributes->value("instance_state"_L1) == power &&
                 attributes->value("public_ip"_L1).toString().isEmpty() == address.isEmpty();
        attributes->insert("instance_state"_L1, power);
        attributes->insert("public_ip"_L1, address);
    }
    return instances.isEmpty() ? Result<bool>(isSame) : failure(u"machine.unsettled"_s, {});
}

gate::DetailedPlan RootShortcuts::emptyPlan() const
{
    gate::DetailedPlan plan;
    for (const auto &[module, call] : m_state.modules.asKeyValueRange()) {
        for (const auto &[address, attributes] : call.state.resources.asKeyValueRange()) {
            gate::ResourceChange &change = plan.resources.emplace_back();
            change.address = module.isEmpty() ? address : module + u'.' + address;
            change.type = address.section(u'.', 0, 0);
            change.module = module;
            change.action = gate::PlanAction::NoOp;
            change.actions = {u"no-op"_s};
            change.before = change.after = attributes;
        }
    }
    return plan;
}

bool RootShortcuts::isRecorded(const lifecycle::RootState &state) const
{
    const lifecycle::AppliedRun run{.occasion = {m_inputs.session.id, recordTime()},
                                    .launchParams = m_emission.launchParams,
                                    .state = state,
                                    .account = m_account};
    return lifecycle::recordApplied(m_inputs.emitted, m_inputs.tree.meta, m_root, run).files.isEmpty();
}

// A warning or an error counts too, so that the usual step reports it.
bool RootShortcuts::hasSideEffects() const
{
    const auto has = [this](EffectKind effect) {
        return std::ranges::any_of(
            m_root.deferred, [effect](const lifecycle::Step &step) { return isEffectStep(step, effect); });
    };
    const auto isNothing = [](const Result<QList<events::SideEffect>> &listed) {
        return listed && listed->isEmpty();
    };
    const auto registersServers = [](const auto &builder) {
        return identity::serverRegistryOf(*builder).has_value();
    };
    if (m_root.lifecycle == "storage"_L1)
        return false;
    if (!m_root.mayApply ||
        std::ranges::any_of(m_inputs.emitted.builders.value(config::BuilderClass::Group), registersServers))
        return true;
    const gate::DetailedPlan plan = emptyPlan();
    LoadedTree tree = m_inputs.tree;
    bool hasWarned = false;
    const cloud::Progress warn = [&hasWarned](const QString &) { hasWarned = true; };
    const bool isIdle = process::aside([&] {
        return isNothing(operations::resolveSideEffects({{EffectKind::AssignAddresses, m_root.name, {}}},
                                                        plan, *tree.configuration, tree.meta, {})) &&
               isNothing(InstanceUpdater(tree, m_root.name, m_inputs.environment, warn).list(plan)) &&
               (!has(EffectKind::GrantAccess) ||
                isNothing(AccessGranter(tree, m_root.name, m_inputs.environment, warn).list(plan)));
    });
    return !isIdle || hasWarned;
}

void RootShortcuts::noteInSync(const QByteArray &state, bool wasApplied) const
{
    if (const Result<lifecycle::RootState> stored = lifecycle::readRootState(state);
        stored && !stored->empty && !m_digest.isEmpty())
        SyncStamp{SyncStamp::digestOfState(state, m_account), m_digest, wasApplied || isRecorded(*stored)}
            .write(m_folder);
}

} // namespace csis::runs
