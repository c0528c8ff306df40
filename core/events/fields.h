// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <array>
#include <tuple>

/// The JSON name of each event, field and enumerator. Only the codec includes this.
namespace csis::events::fields {

template<class Member> struct Field
{
    const char *key;
    Member member;
    bool omitsEmpty; ///< an empty std::optional is left out in any case
};

constexpr auto always(const char *key, auto member)
{
    return Field{key, member, false};
}

constexpr auto ifSet(const char *key, auto member)
{
    return Field{key, member, true};
}

/// In the order of Payload.
inline constexpr std::array eventNames{"run-started",
                                       "diagnostic",
                                       "target",
                                       "blocked",
                                       "note",
                                       "plan-of-run",
                                       "step-started",
                                       "step-finished",
                                       "output",
                                       "progress",
                                       "resource-progress",
                                       "quiet",
                                       "emission",
                                       "waiting",
                                       "estate",
                                       "plan",
                                       "gate",
                                       "ask",
                                       "answer",
                                       "record",
                                       "resources",
                                       "stop",
                                       "run-finished",
                                       "forecast",
                                       "remaining",
                                       "skipped"};
static_assert(eventNames.size() + 1 == std::variant_size_v<Payload>);

/// In the order of the enumerators. An unknown name is read as the field's default value.
template<class Enum> inline constexpr auto names = nullptr;
template<> inline constexpr std::array names<RunKind>{"project", "bootstrap", "stateless", "bake"};
template<> inline constexpr std::array names<RunVerdict>{"ok", "failed", "refused", "stopped"};
template<>
inline constexpr std::array names<StepKind>{"clean", "init",    "plan",        "gate",  "apply-check",
                                            "apply", "unmount", "side-effect", "other", "list-side-effects"};
template<> inline constexpr std::array names<Note::Meaning>{"nothing", "not-checked", "not-done"};
template<> inline constexpr std::array names<Skipped::What>{"plan", "refresh"};
template<> inline constexpr std::array names<Answer::Choice>{"no", "yes"};
template<>
inline constexpr std::array names<ResourceProgress::Action>{"create", "update", "destroy", "import"};
template<> inline constexpr std::array names<ResourceProgress::State>{"running", "done", "failed"};
template<> inline constexpr std::array names<Severity>{"error", "warning", "info"};
template<> inline constexpr std::array names<gate::Outcome>{"passed", "refused", "not-evaluated"};
template<> inline constexpr std::array names<gate::Sanction>{"none", "sanctioned", "refused"};
template<> inline constexpr std::array names<gate::LossClass>{"harmless", "outage", "exposure", "loss"};
template<> inline constexpr std::array names<gate::Attribute::Kind>{"same", "added", "changed", "removed"};
template<>
inline constexpr std::array names<gate::Remedy::Kind>{
    "run-again",        "allow-change", "allow-destroy",   "ignore",  "adopt",    "move",
    "replace-instance", "edit-item",    "confirm-unmount", "command", "bootstrap"};
template<>
inline constexpr std::array names<PendingItem::Action>{"update", "create", "replace", "destroy", "forget"};
template<>
inline constexpr std::array names<PendingItem::Power>{"unknown", "running", "stopped", "was-stopped"};
template<>
inline constexpr std::array names<HomeLocation::Kind>{"storage", "instance-storage", "root-volume"};
template<>
inline constexpr std::array names<Consequence>{"in-place",        "waiting",     "access",  "restart",
                                               "lost-protection", "replacement", "deletion"};
template<>
inline constexpr std::array names<AccessChange::Kind>{
    "loses-login", "loses-sudo", "loses-key",    "renamed",    "gains-login",   "gains-sudo",
    "gains-key",   "has-docker", "loses-docker", "has-no-key", "gets-last-day", "loses-last-day"};

template<>
inline constexpr std::array names<EffectKind>{
    "check",           "stop",           "snapshot", "snapshot",   "empty",           "delete-snapshot",
    "delete-snapshot", "update",         "unmount",  "check",      "snapshot",        "set-type",
    "release-address", "assign-address", "detach",   "secure-ssh", "delete-leftover", "grant-access",
    "retire",          "alias",          "bake",     "release",    "tag-release",     "untag-release",
    "delete-image",    "unknown"};
static_assert(names<EffectKind>.size() == std::size_t(EffectKind::Unknown) + 1);

template<class T> inline constexpr auto of = nullptr;

// NOLINTBEGIN(bugprone-macro-parentheses)
#define CSIS_FIELDS(Type, ...)                                                                               \
    template<>                                                                                               \
    inline constexpr auto of<Type> = [] {                                                                    \
        using T = Type;                                                                                      \
        return std::tuple{__VA_ARGS__};                                                                      \
    }()
// NOLINTEND(bugprone-macro-parentheses)

CSIS_FIELDS(Related, always("message", &T::message));
CSIS_FIELDS(Diagnostic, always("id", &T::id), always("severity", &T::severity),
            always("message", &T::message), ifSet("related", &T::related), ifSet("fixes", &T::fixes),
            ifSet("arguments", &T::arguments), ifSet("advice", &T::advice));

CSIS_FIELDS(gate::Remedy, always("kind", &T::kind), always("arguments", &T::arguments),
            ifSet("title", &T::title), ifSet("task", &T::task), ifSet("itemKind", &T::itemKind),
            ifSet("item", &T::itemName));
CSIS_FIELDS(Advice, ifSet("sentence", &T::sentence), always("remedies", &T::remedies));
CSIS_FIELDS(gate::Block, always("rule", &T::id), always("message", &T::message),
            ifSet("address", &T::address), ifSet("arguments", &T::arguments));
CSIS_FIELDS(gate::Loss, always("rule", &T::rule), always("class", &T::lossClass), always("text", &T::text),
            ifSet("sanctionedBy", &T::sanctionedBy), ifSet("why", &T::why));
CSIS_FIELDS(gate::FailedCheck, always("address", &T::address), always("status", &T::status));
CSIS_FIELDS(gate::Attribute, always("path", &T::path), always("kind", &T::kind), always("before", &T::before),
            always("after", &T::after), ifSet("sensitive", &T::sensitive), ifSet("unknown", &T::unknown),
            ifSet("replaces", &T::replaces));
CSIS_FIELDS(Counts, always("create", &T::create), always("update", &T::update),
            always("replace", &T::replace), always("destroy", &T::destroy),
            always("unchanged", &T::unchanged));
CSIS_FIELDS(Change, always("address", &T::address), always("type", &T::type), always("actions", &T::actions),
            always("sanction", &T::sanction), always("reason", &T::reason),
            ifSet("sanctionedBy", &T::sanctionedBy), ifSet("declaredBy", &T::declaredBy),
            ifSet("actionReason", &T::actionReason), ifSet("replacePaths", &T::replacePaths),
            ifSet("previousAddress", &T::previousAddress), ifSet("explanation", &T::explanation),
            ifSet("class", &T::worst), ifSet("imported", &T::isImported), ifSet("deposed", &T::isDeposed),
            ifSet("losses", &T::losses));
CSIS_FIELDS(Drift, always("changed", &T::changed), always("vanished", &T::vanished));
CSIS_FIELDS(GateReport, always("verdict", &T::verdict), ifSet("rule", &T::rule), always("blocks", &T::blocks),
            always("changes", &T::changes), ifSet("counts", &T::counts), ifSet("notes", &T::notes),
            ifSet("drift", &T::drift), ifSet("checks", &T::checks), ifSet("fingerprint", &T::fingerprint),
            ifSet("record", &T::record));

CSIS_FIELDS(Account, always("account", &T::account), ifSet("runtime", &T::runtime),
            ifSet("region", &T::region));
CSIS_FIELDS(EstateChange, always("address", &T::address), always("id", &T::id), always("action", &T::action),
            always("attributes", &T::attributes), ifSet("previousAddress", &T::previousAddress),
            ifSet("deposed", &T::isDeposed));
CSIS_FIELDS(ReleasedResource, always("address", &T::address), always("id", &T::id));
CSIS_FIELDS(UnownedResource, always("type", &T::type), always("id", &T::id), always("region", &T::region),
            always("name", &T::name));
CSIS_FIELDS(AdoptionCandidate, always("address", &T::address), always("id", &T::id),
            always("matched", &T::matched), always("blocks", &T::blocks));
CSIS_FIELDS(ForeignResources, always("resources", &T::resources), always("candidates", &T::candidates),
            always("otherEstates", &T::otherEstates), always("searched", &T::searched),
            always("notSearched", &T::notSearched));
CSIS_FIELDS(Estate, always("estate", &T::estate), always("known", &T::known),
            always("complete", &T::complete), always("targets", &T::targets), always("changes", &T::changes),
            always("released", &T::released), always("kept", &T::kept), always("notes", &T::notes),
            always("foreign", &T::foreign), always("listsForeign", &T::listsForeign));

CSIS_FIELDS(RunSettings, always("noTool", &T::noTool), always("commit", &T::commit));
CSIS_FIELDS(RunStarted::Target, always("kind", &T::kind));
CSIS_FIELDS(RunStarted, always("kind", &T::kind), always("lifecycles", &T::lifecycles),
            always("options", &T::options), always("target", &T::target), always("tree", &T::tree),
            always("digest", &T::digest), always("folder", &T::folder), always("pid", &T::pid));
CSIS_FIELDS(TargetChecked, always("kind", &T::kind), always("description", &T::description),
            always("accounts", &T::accounts));
CSIS_FIELDS(Blocked, always("reason", &T::id), always("message", &T::message));
CSIS_FIELDS(Note, always("text", &T::message), ifSet("result", &T::isResult), ifSet("final", &T::isFinal),
            ifSet("detail", &T::isDetail), ifSet("id", &T::id), always("meaning", &T::meaning),
            ifSet("arguments", &T::arguments), ifSet("advice", &T::advice));
CSIS_FIELDS(Step, always("id", &T::id), always("title", &T::title), always("kind", &T::kind),
            ifSet("parent", &T::parent), ifSet("lifecycle", &T::lifecycle), ifSet("root", &T::root),
            ifSet("phase", &T::phase), ifSet("command", &T::command), ifSet("why", &T::why),
            ifSet("item", &T::item), ifSet("storage", &T::storage));
CSIS_FIELDS(StepsPlanned, always("steps", &T::steps));
CSIS_FIELDS(StepStarted, always("step", &T::step));
CSIS_FIELDS(StepFinished, always("step", &T::step), ifSet("exit", &T::exit), ifSet("duration", &T::duration),
            ifSet("reason", &T::reason), ifSet("skipped", &T::skipped), ifSet("advice", &T::advice));
CSIS_FIELDS(Output, always("step", &T::step), always("stream", &T::stream), always("text", &T::text));
CSIS_FIELDS(Progress, always("step", &T::step), always("done", &T::done), always("total", &T::total),
            always("what", &T::what));
CSIS_FIELDS(ResourceProgress, always("root", &T::root), always("address", &T::address),
            always("action", &T::action), always("state", &T::state), ifSet("elapsed", &T::elapsed));
CSIS_FIELDS(Quiet, always("step", &T::step), always("seconds", &T::seconds));
CSIS_FIELDS(FilesWritten::File, always("path", &T::path), always("digest", &T::digest),
            always("state", &T::state));
CSIS_FIELDS(FilesWritten, always("files", &T::files));
CSIS_FIELDS(Waiting::Destroy, always("address", &T::address), always("reason", &T::reason));
CSIS_FIELDS(Waiting, always("root", &T::root), always("producers", &T::producers),
            ifSet("destroys", &T::destroys));
CSIS_FIELDS(Skipped, always("root", &T::root), always("lifecycle", &T::lifecycle), always("what", &T::what));
CSIS_FIELDS(AccessChange, always("user", &T::user), always("kind", &T::kind),
            ifSet("formerName", &T::formerName), ifSet("wasRevoked", &T::wasRevoked),
            ifSet("lastDay", &T::lastDay));
CSIS_FIELDS(HomeLocation, always("kind", &T::kind), always("name", &T::name),
            ifSet("endangered", &T::isEndangered));
CSIS_FIELDS(SettingChange, always("key", &T::key), ifSet("before", &T::before), always("after", &T::after),
            always("consequence", &T::consequence), ifSet("owner", &T::owner),
            ifSet("obstacle", &T::obstacle), ifSet("inside", &T::isInside), ifSet("advice", &T::advice),
            ifSet("label", &T::label));
CSIS_FIELDS(PendingItem, always("root", &T::root), always("kind", &T::kind), always("name", &T::name),
            always("action", &T::action), ifSet("type", &T::type), ifSet("formerName", &T::formerName),
            ifSet("settings", &T::settings), ifSet("attached", &T::attached), ifSet("detached", &T::detached),
            ifSet("updates", &T::updates), ifSet("restated", &T::restated),
            ifSet("changedInAws", &T::changedInAws), ifSet("joinsGroups", &T::joinsGroups),
            ifSet("changesHostKey", &T::changesHostKey), ifSet("access", &T::access),
            ifSet("homes", &T::homes), ifSet("keepsSnapshot", &T::keepsSnapshot),
            ifSet("startsEmpty", &T::startsEmpty), ifSet("unfinished", &T::isUnfinished),
            ifSet("obstacle", &T::obstacle), always("power", &T::power),
            ifSet("updatesAtBoot", &T::updatesAtBoot), always("monthly", &T::monthly),
            ifSet("addsUsage", &T::addsUsage), ifSet("unknownPrice", &T::hasUnknownPrice),
            ifSet("advice", &T::advice), ifSet("ephemeral", &T::isEphemeral),
            ifSet("snapshotMonthly", &T::snapshotMonthly));
CSIS_FIELDS(Forecast, always("items", &T::items), ifSet("drift", &T::drift));
CSIS_FIELDS(Remaining, always("items", &T::items), ifSet("unchecked", &T::unchecked));
CSIS_FIELDS(Plan, always("root", &T::root), always("counts", &T::counts), always("digest", &T::digest),
            ifSet("path", &T::path), ifSet("pass", &T::pass));
CSIS_FIELDS(SideEffect, always("step", &T::step), always("kind", &T::kind), always("id", &T::id),
            always("text", &T::text), always("destroysData", &T::destroysData));
CSIS_FIELDS(Gate, always("root", &T::root), always("unchanged", &T::unchanged),
            always("sideEffects", &T::sideEffects), ifSet("report", &T::report));
CSIS_FIELDS(Ask, always("id", &T::id), always("root", &T::root), always("digest", &T::digest),
            always("counts", &T::counts), ifSet("fingerprint", &T::fingerprint), ifSet("prompt", &T::prompt),
            ifSet("name", &T::name));
CSIS_FIELDS(Answer, always("id", &T::id), always("root", &T::root), always("answer", &T::answer));
CSIS_FIELDS(RecordWritten, always("file", &T::file), always("old", &T::before), always("new", &T::after));
CSIS_FIELDS(Resources::Resource, always("kind", &T::kind), always("name", &T::name), always("id", &T::id),
            always("address", &T::address));
CSIS_FIELDS(Resources, always("root", &T::root), always("resources", &T::resources));
CSIS_FIELDS(Stopping, always("step", &T::step), always("how", &T::how));
CSIS_FIELDS(RunFinished, always("verdict", &T::verdict), always("exit", &T::exit),
            ifSet("cancelled", &T::cancelled), ifSet("duration", &T::duration), always("error", &T::error),
            always("reason", &T::reason), always("summary", &T::summary), ifSet("advice", &T::advice));
CSIS_FIELDS(Incompatible, always("version", &T::version));

#undef CSIS_FIELDS

} // namespace csis::events::fields
