// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/terraform/gated.h"

#include <QCoreApplication>
#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::terraform {
namespace {

QString say(const char *text)
{
    return QCoreApplication::translate("csis::terraform", text);
}

Step toolStep(const GatedRoot &root, StepKind kind, const QString &title, const QStringList &arguments, const QString &why)
{
    return {kind, title, root.tool, root.prepended + arguments + root.appended, why};
}

// What the tree asks for, in its own words. Hundreds of reasons help nobody: the gate's report has them all.
QString asked(const QList<Sanction> &list)
{
    constexpr qsizetype shown = 3;
    QStringList reasons;
    QSet<QString> seen;
    for (const Sanction &sanction : list) {
        if (sanction.reason.isEmpty() || seen.contains(sanction.reason))
            continue;
        seen.insert(sanction.reason);
        reasons.append(sanction.reason);
    }
    const qsizetype more = reasons.size() - shown;
    QString text = reasons.first(qMin(reasons.size(), shown)).join(u"; "_s);
    if (more > 0)
        text += u"; "_s + say("%1 more").arg(more);
    return text;
}

QStringList overlayArguments(const QStringList &overlays)
{
    QStringList arguments;
    for (const QString &overlay : overlays)
        arguments << u"--overlay"_s << overlay;
    return arguments;
}

SourcedStep plan(const GatedRoot &root)
{
    QStringList arguments{u"plan"_s, u"-input=false"_s, u"-out=tfplan"_s};
    SourceList sources = root.toolSources + root.applySources; // ephemeral instances are planned only if it may apply
    if (root.migrating) // a move is accepted only when the plan at the new place is clean; a change ends with 2
        arguments << u"-detailed-exitcode"_s;
    for (const Sanction &replacement : root.replacements) {
        arguments << u"-replace="_s + replacement.address;
        sources += replacement.sources;
    }
    QStringList why{say("Saves the plan to a file, so that the gate and the apply use the same plan.")};
    if (root.migrating)
        why.append(say("The plan must show no changes at the new state location."));
    if (const QString reasons = asked(root.replacements); !reasons.isEmpty())
        why.append(say("Replacement requested for: %1.").arg(reasons));
    return {toolStep(root, StepKind::Plan, u"plan"_s, arguments + root.planArguments, why.join(u' ')), sources};
}

SourcedStep gate(const GatedRoot &root)
{
    QStringList arguments{u"gate-plan"_s, u"--planfile"_s, u"tfplan"_s, u"--tofu"_s, root.tool};
    SourceList sources = root.toolSources;
    for (const QList<Sanction> &list : {root.sanctions, root.replacements}) {
        for (const Sanction &sanction : list) {
            if (arguments.contains(sanction.address))
                continue;
            arguments << u"--allow-destroy"_s << sanction.address;
            sources += sanction.sources;
        }
    }
    if (root.guards)
        arguments << u"--guards"_s << guardsFile();
    sources.append({settingsRef(), u"gate_guards"_s});
    QStringList why{say("Blocks any destroy that the configuration does not request.")};
    if (const QString reasons = asked(root.sanctions + root.replacements); !reasons.isEmpty())
        why.append(say("Requested: %1.").arg(reasons));
    return {{StepKind::Gate, u"gate"_s, systemProgram(), arguments, why.join(u' ')}, sources};
}

SourcedStep receiptCheck(const GatedRoot &root)
{
    SourcedStep check = gate(root);
    check.step.kind = StepKind::Unmount;
    check.step.title = u"check the unmount receipts"_s;
    check.step.why = say("A volume is detached only after it has been unmounted.");
    check.sources += root.applySources;
    for (const auto &[pair, reasons] : root.unmounted) {
        check.step.arguments << u"--require-unmounted"_s << pair;
        check.sources += reasons;
    }
    return check;
}

SourcedStep listEffects(const GatedRoot &root)
{
    QStringList arguments{u"side-effect"_s, u"list"_s};
    SourceList sources = root.toolSources;
    for (const EffectStep &effect : root.effects) {
        arguments << effect.step();
        sources += effect.sources;
    }
    arguments << u"--lifecycle"_s << root.applyKey << u"--root"_s << root.root << u"--tofu"_s << root.tool;
    return {systemStep(StepKind::ListEffects, u"list the side effects"_s, root.treeRoot, root.overlays, arguments,
                       say("Work outside the plan is listed with its resource IDs before anything is changed.")),
            sources};
}

void appendEffects(const GatedRoot &root, const QList<EffectKind> &kinds, QList<SourcedStep> &steps)
{
    for (const EffectKind kind : kinds) {
        for (const EffectStep &effect : root.effects) {
            if (effect.kind != kind)
                continue;
            QStringList arguments{u"side-effect"_s, effectName(kind), effect.item, u"--lifecycle"_s, root.applyKey, u"--root"_s, root.root};
            if (!root.applyRuntime.isEmpty())
                arguments << u"--apply-runtime"_s << root.applyRuntime;
            steps.append({systemStep(StepKind::Transition, effectName(kind) + u' ' + effect.item, root.treeRoot, root.overlays, arguments,
                                     say("Acts on the resource ID that was listed with the plan.")),
                          effect.sources + root.applySources});
            steps.last().step.item = effect.item;
        }
    }
}

// Other steps, which can take hours, come between an unmount and the detach.
void appendRechecks(const GatedRoot &root, QList<SourcedStep> &steps)
{
    for (SourcedStep check : root.beforeApply) {
        if (check.step.storage.isEmpty())
            continue;
        check.step.title += u" if it has started"_s;
        check.step.arguments.append(u"--recheck"_s);
        check.step.why = say("A stopped instance may have started and mounted the storage since it was checked.");
        check.sources += root.applySources;
        steps.append(check);
    }
}

Step stateStep(const GatedRoot &root, const QString &title, const QStringList &arguments, const QString &why)
{
    return systemStep(StepKind::Other, title, root.treeRoot, root.overlays, QStringList{u"state-migration"_s} + arguments, why);
}

void appendMove(const GatedRoot &root, QList<SourcedStep> &steps)
{
    const SourceList sources = root.toolSources + root.backendSources;
    steps.append({stateStep(root, u"begin the state migration"_s,
                            {u"begin"_s, u"--workspace"_s, root.workspace, u"--tofu"_s, root.tool, u"--backend-config"_s,
                             root.backendFile, u"--location"_s, root.location, u"--run"_s, root.runId},
                            say("Checks both locations and backs up the state before moving it to %1.").arg(root.location)),
                  sources});
    steps.append({toolStep(root, StepKind::Init, u"init and migrate the state"_s,
                           {u"init"_s, u"-input=false"_s, u"-migrate-state"_s, u"-force-copy"_s,
                            u"-backend-config="_s + root.backendFile},
                           say("Copies the state to its new location.")),
                  sources});
}

void appendPrePlan(const GatedRoot &root, QList<SourcedStep> &steps)
{
    if (root.prePlan.isEmpty())
        return;
    SourceList all;
    for (const ToolCall &call : root.prePlan)
        all += call.sources;
    if (root.prePlanBackup)
        steps.append({stateStep(root, u"back up the state"_s,
                                {u"backup"_s, u"--workspace"_s, root.workspace, u"--tofu"_s, root.tool, u"--run"_s, root.runId},
                                say("The next step removes entries from the state; the backup lets you undo that.")),
                      all});
    for (const ToolCall &call : root.prePlan)
        steps.append({toolStep(root, StepKind::Other, call.arguments.join(u' '), call.arguments, say("Updates the state before planning.")), root.toolSources + call.sources});
}

} // namespace

QStringList applyCheckArguments(const GatedRoot &root)
{
    QStringList arguments{u"apply-check"_s, u"--lifecycle"_s, root.applyKey};
    if (!root.root.isEmpty()) {
        arguments << u"--root"_s << root.root;
        for (const QString &alias : root.aliases)
            arguments << u"--root-alias"_s << alias;
    }
    arguments += overlayArguments(root.overlays);
    if (!root.applyRuntime.isEmpty())
        arguments << u"--apply-runtime"_s << root.applyRuntime;
    return arguments;
}

Step runnerInit(const GatedRoot &root)
{
    QStringList arguments{u"init"_s, u"-input=false"_s, u"-reconfigure"_s};
    if (!root.backendFile.isEmpty())
        arguments << u"-backend-config="_s + root.backendFile;
    return toolStep(root, StepKind::Init, u"init"_s, arguments,
                    say("Initializes the directory with the current backend settings."));
}

QList<SourcedStep> gatedSequence(const GatedRoot &root)
{
    QList<SourcedStep> steps;
    // A failed plan must leave nothing for the gate to read.
    steps.append(SourcedStep{{StepKind::Clean, u"remove the old plan"_s, u"rm"_s, {u"-f"_s, u"tfplan"_s},
                             say("Prevents the gate from reading an old plan if planning fails.")}, {}});
    if (root.migrating)
        appendMove(root, steps);
    else
        steps.append({runnerInit(root), root.toolSources + root.backendSources});
    appendPrePlan(root, steps);
    steps += root.beforePlan;
    steps.append(plan(root));
    steps.append(gate(root));
    if (!root.effects.isEmpty())
        steps.append(listEffects(root));
    if (root.migrating)
        steps.append({stateStep(root, u"record the state migration"_s,
                                {u"finish"_s, u"--workspace"_s, root.workspace, u"--run"_s, root.runId},
                                say("The plan at the new location showed no changes, so the migration is complete.")),
                      root.backendSources});
    if (!root.mayApply)
        return steps;
    if (!root.applyKey.isEmpty())
        steps.append({{StepKind::ApplyCheck, u"apply check"_s, systemProgram(), applyCheckArguments(root),
                       say("Checks apply_%1 again, in case the configuration has changed.").arg(root.applyKey)},
                      root.applySources});
    for (SourcedStep step : root.beforeApply) {
        step.sources += root.applySources;
        steps.append(step);
    }
    if (!root.unmounted.isEmpty())
        steps.append(receiptCheck(root));
    using enum EffectKind;
    // Checks come first and deletions last, so that a failure leaves as much as possible.
    // A run plans again after a detach, so that comes before whatever else changes an instance.
    if (std::ranges::contains(root.effects, Detach, &EffectStep::kind)) {
        appendEffects(root, {CheckDetached, SecureSsh, Stop}, steps);
        appendRechecks(root, steps);
        appendEffects(root, {Detach, SetTypes, ReleaseAddresses}, steps);
    } else {
        appendEffects(root, {CheckDetached, SecureSsh, SetTypes, ReleaseAddresses, Stop}, steps);
    }
    appendEffects(root, {RootSnapshot, Snapshot, FinalSnapshot, Empty, DeleteSnapshot, DeleteLeftover}, steps);
    if (!root.unmounted.isEmpty())
        appendRechecks(root, steps);
    steps.append({toolStep(root, StepKind::Apply, u"apply"_s, {u"apply"_s, u"-input=false"_s, u"tfplan"_s},
                           say("Applies exactly the plan that passed the gate.")),
                  root.applySources + root.toolSources});
    appendEffects(root, {GrantAccess, Restore, AssignAddresses, UpdateInstances}, steps);
    for (SourcedStep step : root.afterApply) {
        step.sources += root.applySources;
        steps.append(step);
    }
    return steps;
}

QList<Step> mirrorReads(const GatedRoot &root, const QList<QStringList> &calls)
{
    QList<Step> steps{systemStep(StepKind::Other, u"create the decrypted working copy"_s, root.treeRoot, root.overlays,
                                 {u"materialize"_s, u"."_s}, say("Decrypts values into a directory that is never committed.")),
                      runnerInit(root)};
    for (const QStringList &call : calls)
        steps.append(toolStep(root, StepKind::Other, call.value(0), call, say("This step reads decrypted values.")));
    return steps;
}

QList<Step> generationSteps(const GatedRoot &root, bool dryRun)
{
    QStringList init{u"init"_s};
    if (dryRun)
        init << u"-backend=false"_s;
    else if (!root.backendFile.isEmpty())
        init << u"-reconfigure"_s << u"-backend-config="_s + root.backendFile;
    return {toolStep(root, StepKind::Other, u"fmt"_s, {u"fmt"_s}, say("Formats the generated files.")),
            toolStep(root, StepKind::Init, u"init"_s, init,
                     dryRun ? say("Installs providers and modules. A dry run does not access the state.")
                            : say("Installs providers and modules, and configures the backend.")),
            toolStep(root, StepKind::Other, u"validate"_s, {u"validate"_s}, say("Checks the generated files for errors before planning."))};
}

Step systemStep(StepKind kind, const QString &title, const QString &root, const QStringList &overlays,
                const QStringList &arguments, const QString &why)
{
    return {kind, title, systemProgram(),
            QStringList{u"--root-dir"_s, root, u"--no-dry-run"_s} + overlayArguments(overlays) + arguments, why};
}

} // namespace csis::terraform
