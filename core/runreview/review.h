// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/portrules.h"
#include "core/cost/plancost.h"
#include "core/events/notices.h"
#include "core/model/item.h"
#include "core/pending/commonchanges.h"

#include <QDateTime>
#include <QMap>

namespace csis::runreview {

/// The kind of an item that is a single resource, named by its address. Runs without a project have only
/// these.
inline constexpr QLatin1StringView resourceKind{"resources"};

/// Ordered from the most to the least destructive.
enum class ReviewAction { Destroy, Replace, Forget, Update, Create, Import, Move };

struct ResourceChange
{
    QString address;
    ReviewAction action = ReviewAction::Update;
    QList<gate::Attribute> attributes;
    QString id = {};
    std::optional<events::ResourceProgress> progress = {}; ///< once the apply has reached it
    QString type = {};
    bool isTainted = false; ///< an earlier apply did not finish creating it

    aws::PortChanges ports = {};

    bool operator==(const ResourceChange &) const = default;
};

/// The planned changes of one storage or instance. `item.kind` is empty for a root module's shared resources.
struct ItemChanges
{
    model::ItemRef item;
    QString root;
    ReviewAction action = ReviewAction::Move;
    QList<ResourceChange> resources;
    QStringList notes; ///< side effects, outages, and why a deletion is allowed
    bool blocked = false;
    bool destroysData = false;
    bool widensAccess = false; ///< and nothing in a configuration vouches for that
    bool applied = false;
    cost::Difference cost = {};
    QList<events::EffectKind> effects = {};
    bool isAdopted = false;              ///< it exists in AWS, and enters the state
    bool isExposed = false;              ///< the gate found that it widens access, even if that is allowed
    QStringList exposures = {};          ///< the rules that found it
    QList<events::Change> findings = {}; ///< the changes that the gate had to allow or block
    bool isTeardown = false;             ///< it only removes an ephemeral instance that the forecast has

    qsizetype finishedResources() const
    {
        return std::ranges::count_if(resources, [this](const ResourceChange &one) {
            return applied || (one.progress && one.progress->state == events::ResourceProgress::State::Done);
        });
    }
};

/// A remedy with its title and subject.
struct Remedy : gate::Remedy
{
    model::ItemRef item = {};
    QString storage = {};        ///< the storage to unmount from `item`
    QStringList attributes = {}; ///< those that force the replacement which an edit would avoid
    QString value = {};          ///< if set, the edit writes it there; a tag has two `attributes`
    std::optional<SettingChange> reverted =
        {}; ///< if set, the edit gives this setting its applied value again
    friend bool operator==(const Remedy &, const Remedy &) = default;
};

/// Why a run cannot continue.
struct RunBlock
{
    QString title;
    QStringList reasons; ///< exactly as the run reported them
    QStringList advice = {};
    QList<Remedy> remedies = {};
    model::ItemRef item = {}; ///< the one that is blocked or that a step failed on, if that is known
    QStringList rules = {};   ///< the ID of each reason, if they have any
    // The same for Studio, where it is known in other words than a terminal's.
    QString heading = {};
    QStringList sentences = {};
    QString step = {}; ///< the one that failed
    QString root = {}; ///< the root module whose plan the gate has blocked

    bool isFailure() const { return rules.isEmpty(); }
};

/// One item of a run, from the click to the result.
struct ChangeRow
{
    enum class State { Waiting, Planned, Running, Done, Blocked, Failed, NotApplied, Left };

    model::ItemRef item;
    QString title;
    pending::Verb verb = pending::Verb::Update;
    QString description = {}; ///< the main settings of a new item
    QList<pending::ChangeLine> lines = {};
    QList<pending::ChangeLine> commonLines =
        {}; ///< `Review::commonChanges` has these, so they are not in `lines`
    cost::Difference cost = {};
    bool isApplicable = true; ///< the run does at least a part of it
    State state = State::Waiting;
    QString status = {}; ///< the state in words
    QString result = {}; ///< its ID and address, once it is applied
    QString advice = {}; ///< why it is not done
    QList<Remedy> remedies = {};

    QString root = {};
    ReviewAction action =
        ReviewAction::Update;               ///< on its main resource; JSON has this, and people read `verb`
    QList<ResourceChange> outstanding = {}; ///< what is planned and not applied yet
    bool isPlanned = false;                 ///< otherwise it is only forecast
    bool isApplied = false;
    bool isInRun = true;      ///< otherwise its plan lacks it, or only the comparison afterward found it
    bool exceedsList = false; ///< its plan holds more than the pending changes

    bool operator==(const ChangeRow &) const = default;
    pending::ChangeLine::Weight weight() const
    {
        return lines.isEmpty() ? pending::ChangeLine::Weight::Routine
                               : std::ranges::max_element(lines, {}, &pending::ChangeLine::weight)->weight;
    }
};

struct ResourceDrift
{
    model::ItemRef item;
    QString address;
    bool deleted = false;
    QList<gate::Attribute> attributes;
};

struct DeployedResource
{
    model::ItemRef item;
    QString id;
    QString address;
};

/// Everything needed to decide about a run. Studio's review page and the `review` command both show this.
struct Review
{
    enum class Status {
        None,
        Running,
        AwaitingApproval,
        Applying,
        DryRunPassed,
        NoChanges,
        Planned,
        Applied,
        Blocked,
        Cancelled,
        Stopped,
        Failed
    };

    QString run;
    events::RunKind kind = events::RunKind::Project;
    QDateTime started;
    Status status = Status::None;
    bool sandbox = false;
    QStringList accounts;
    QMap<ReviewAction, int> totals; ///< numbers of resources
    QList<ItemChanges> items;       ///< those not applied yet first, then the most destructive
    QList<RunBlock> blocks;
    QList<ResourceDrift> drift;
    QList<DeployedResource> resources;
    QStringList notes;           ///< the status of each root module, in sentences
    QList<events::Note> notices; ///< the final losses first
    QList<events::Gate> gates;
    QMap<QString, QString>
        approvable;       ///< root module -> digest of its plan, which passed the gate and awaits an answer
    bool loading = false; ///< attribute changes are still being read
    bool isOutdated = false; ///< the configuration changed after the plan
    /// Of the changes in `totals`. Nothing until their plans are read.
    std::optional<cost::Difference> cost = {};
    QStringList priceSources = {};
    QHash<model::ItemRef, QString> activity; ///< the progress of a side effect, such as a snapshot
    bool hasUnplannedRoots = false;          ///< whose changes `cost` lacks

    /// The forecast for the root modules that are not planned yet. Nothing if the run sent no forecast.
    std::optional<QList<events::PendingItem>> expected = {};
    std::optional<events::Ask> nameQuestion = {};    ///< the run waits for a typed name
    std::optional<events::Remaining> remaining = {}; ///< once an apply has compared again

    bool isUntouched = false;   ///< the run certainly changed nothing
    bool isSingleFile = false;  ///< its user has never seen the names of its root modules
    QList<ChangeRow> rows = {}; ///< of a project or of `bootstrap`; their order never changes during a run
    /// Shared resources that only follow from `rows`. Only JSON lists them.
    QList<ChangeRow> incidentalRows = {};
    QList<pending::CommonChange> commonChanges = {}; ///< access, and what several rows share
    QStringList news = {};                           ///< what a second question has that was not approved
    QList<events::Skipped> skipped = {};

    QStringList commonTexts() const
    {
        QStringList texts;
        for (const pending::CommonChange &change : commonChanges)
            texts.append(change.text);
        return texts;
    }
    /// The printed texts of the notices.
    QStringList warnings() const
    {
        QStringList texts;
        for (const events::Note &note : notices)
            texts.append(note.message);
        return texts;
    }

    /// Whether the run is blocked by something that preparing the account would add.
    bool needsPreparation() const
    {
        return gates.isEmpty() && std::ranges::any_of(blocks, [](const RunBlock &block) {
                   return std::ranges::contains(block.remedies, Remedy::Kind::Bootstrap, &Remedy::kind);
               });
    }

    bool asksToDelete() const { return nameQuestion && !asksToRevoke(); }
    bool asksToRevoke() const { return nameQuestion && nameQuestion->id == events::Ask::revocation; }

    /// Whether the run had nothing more to do, although something is not in effect or not checked.
    bool leavesChanges() const
    {
        if (status != Status::Applied && status != Status::NoChanges)
            return false;
        if (events::meaningOf(notices) != events::Note::Meaning::Nothing)
            return true;
        return remaining ? !remaining->isEmpty() : !std::ranges::all_of(rows, &ChangeRow::isApplicable);
    }

    /// Whether the storage of that name is archived, which loses none of its data.
    bool archives(const QString &name) const
    {
        const auto isNamed = [&](const ChangeRow &row) { return row.item.name == name; };
        const auto row = std::ranges::find_if(rows, isNamed);
        return std::ranges::count_if(rows, isNamed) == 1 && row->verb == pending::Verb::Archive &&
               row->weight() != pending::ChangeLine::Weight::Loss;
    }

    /// The names that the user must type to approve the `approvable` plans.
    QStringList namesToConfirm() const
    {
        if (nameQuestion)
            return asksToRevoke() ? QStringList() : QStringList{nameQuestion->name};
        QStringList names;
        for (const ItemChanges &changes : items) {
            if ((changes.destroysData || changes.widensAccess) && approvable.contains(changes.root))
                names.append(changes.item.kind == resourceKind ? changes.root : changes.item.name);
        }
        for (const events::PendingItem &later : expected.value_or(QList<events::PendingItem>())) {
            if (later.isDeleted())
                names.append(later.name);
        }
        names.removeDuplicates();
        return names;
    }
};

} // namespace csis::runreview
