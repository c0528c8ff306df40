// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/rootpanel.h"

#include "core/lifecycle/moves.h"
#include "core/lifecycle/runnerscript.h"
#include "core/lifecycle/sandboxed.h"
#include "core/meta/applied.h"
#include "widgets/forms/fieldeditor.h"
#include "widgets/look/icons.h"
#include "widgets/workspace/elsewhere.h"

#include <QClipboard>
#include <QFormLayout>
#include <QGuiApplication>
#include <QMenu>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// A run in the sandbox has its own folders and backends.
RootModule inSandbox(RootModule shown, const rules::Verdict &verdict, lifecycle::PreviewEmitter &emitter)
{
    const config::ConfigurationPtr project = lifecycle::sandboxed(*verdict.loaded.configuration);
    lifecycle::RunOptions options = verdict.run;
    options.lifecycles = {*lifecycle::lifecycleByName(shown.root.lifecycle)};
    const lifecycle::Emission emission =
        emitter.emit(*project, lifecycle::withDeclaredMoves(*project, verdict.meta), options);
    const auto root = std::ranges::find(emission.roots, shown.root.name, &lifecycle::Root::name);
    if (root != emission.roots.end()) {
        shown.root = *root;
        shown.files = lifecycle::filesOf(emission, *root);
    }
    return shown;
}

} // namespace

struct RootPanel::Outcome
{
    RootModule shown;
    Base base;
    preview::RootListing listing;
    QString difference;
};

struct RootPanel::Job
{
    rules::VerdictPtr verdict;
    RootModule shown;
    std::shared_ptr<lifecycle::PreviewEmitter> sandboxEmitter; ///< null for the cloud
    bool isAgainstCommit = false;
    Base base;
    decltype(Workspace::readFolder) read;

    Outcome operator()() const
    {
        Outcome made{sandboxEmitter ? inSandbox(shown, *verdict, *sandboxEmitter) : shown, base, {}, {}};
        const lifecycle::Root &root = made.shown.root;
        const QString apply = meta::appliedRoots(verdict->meta).value(root.name).run;
        const QString folder = isAgainstCommit ? root.folder
                               : apply.isEmpty()
                                   ? QString()
                                   : lifecycle::appliedCopyFolder(bool(sandboxEmitter), root.name, apply);
        if (folder.isEmpty() || !read)
            made.base = {};
        else if (folder != base.folder)
            made.base = {folder, read(verdict->tree.root, folder, isAgainstCommit)};
        const bool isKnown = made.base.files && !made.base.files->isEmpty();
        made.listing = preview::rootListing(root.folder, made.shown.files,
                                            isKnown ? std::optional(*made.base.files) : std::nullopt);
        made.difference = describe(made, isKnown);
        return made;
    }

    QString describe(const Outcome &made, bool isKnown) const
    {
        if (isKnown)
            return made.listing.changedFiles > 0
                       ? tr("%n file(s) changed", nullptr, made.listing.changedFiles)
                       : tr("No file has changed.");
        if (!made.base.files)
            return made.base.files.error().message;
        if (isAgainstCommit)
            return tr("The last commit does not have these files.");
        return made.base.folder.isEmpty() ? tr("This program has not applied it yet.")
                                          : tr("This checkout has no copy of that apply.");
    }
};

RootPanel::RootPanel(Workspace *workspace) : m_workspace(workspace)
{
    auto *facts = new QFormLayout;
    facts->setContentsMargins(look::space, 0, look::spaceSmall, look::spaceSmall);
    facts->setVerticalSpacing(look::spaceTiny);
    facts->setHorizontalSpacing(look::spaceSmall);
    const auto addFact = [facts](const QString &name, QLabel *value) {
        value->setTextFormat(Qt::PlainText);
        value->setWordWrap(true);
        value->setMinimumWidth(1);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        facts->addRow(name, value);
        facts->labelForField(value)->setForegroundRole(QPalette::PlaceholderText);
    };
    addFact(tr("State"), m_state);
    addFact(tr("Reads"), m_reads);
    addFact(tr("Apply"), m_apply);
    m_comparison->addItems({tr("Against the last apply"), tr("Against the last commit")});
    m_comparison->setAccessibleName(tr("Comparison base"));
    m_difference->setTextFormat(Qt::PlainText);
    m_difference->setWordWrap(true);
    m_difference->setMinimumWidth(1);
    m_difference->setForegroundRole(QPalette::PlaceholderText);
    QToolButton *more = forms::toolButton(u"more"_s, tr("Commands for this root module"), this);
    more->setPopupMode(QToolButton::InstantPopup);
    more->setMenu(new QMenu(more));
    connect(more->menu(), &QMenu::aboutToShow, this, [this, menu = more->menu()] {
        menu->clear();
        addToMenu(menu, actionsFor(m_workspace, m_builder));
    });
    auto *row = new QHBoxLayout;
    row->setSpacing(look::spaceSmall);
    row->addWidget(m_comparison);
    row->addWidget(m_difference, 1);
    row->addWidget(more);
    facts->addRow(row);
    m_code->setAccessibleName(tr("Files of the root module"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(facts);
    layout->addWidget(m_code, 1);
    setFocusProxy(m_code);

    connect(m_comparison, &QComboBox::currentIndexChanged, this, &RootPanel::refresh);
    connect(m_code, &preview::ListingView::fileLineChosen, this, [this](int line) {
        const auto [item, key] = m_shown.sourceOf(line);
        if (const auto project = m_workspace->configuration(); project && project->item(item))
            m_workspace->showSource(project->locate(item, key));
    });
    for (const auto signal : {&Workspace::rescanAsked, &Workspace::projectChanged}) {
        connect(workspace, signal, this, [this] {
            m_base = {};
            if (isVisible())
                refresh();
        });
    }
}

void RootPanel::showRoot(const model::ItemRef &builder)
{
    m_builder = builder;
    refresh();
}

void RootPanel::refresh()
{
    const RootModule *shown = m_workspace->views() ? m_workspace->views()->roots.find(m_builder) : nullptr;
    m_isOutdated = m_isWorking;
    if (!shown || m_isWorking)
        return;
    if (!m_workspace->verdict()->emitted) {
        m_code->setStale(!m_workspace->holdsErrors());
        m_difference->setText(tr("The HCL follows once the errors in the YAML are fixed."));
        if (m_shown.listing.path.contains(u'/' + m_builder.name + u'/'))
            return;
        m_shown = {};
        m_code->setListing({}, {});
        for (QLabel *fact : {m_state, m_reads, m_apply})
            fact->clear();
        return;
    }
    const bool isSandbox = m_workspace->target() == run::Target::Sandbox;
    if (isSandbox && !m_sandboxEmitter)
        m_sandboxEmitter = std::make_shared<lifecycle::PreviewEmitter>();
    m_isWorking = true;
    m_comparison->setEnabled(!isSandbox); // its files are never committed
    if (const QSignalBlocker quiet(m_comparison); isSandbox)
        m_comparison->setCurrentIndex(0);
    workElsewhere(this,
                  Job{m_workspace->verdict(), *shown, isSandbox ? m_sandboxEmitter : nullptr,
                      m_comparison->currentIndex() == 1, m_base, m_workspace->readFolder},
                  [this](const std::shared_ptr<const Outcome> &outcome) {
                      m_isWorking = false;
                      if (outcome->shown.builder == m_builder)
                          take(*outcome);
                      if (m_isOutdated)
                          refresh();
                      else
                          m_base = outcome->base;
                  });
}

void RootPanel::take(const Outcome &outcome)
{
    const lifecycle::Root &root = outcome.shown.root;
    m_shown = outcome.listing;
    m_state->setText(root.location.isEmpty() ? tr("A local file, because it has no backend") : root.location);
    m_reads->setText(root.dependsOn.isEmpty() ? tr("No other root module") : root.dependsOn.join(u", "_s));
    m_apply->setText(permission(outcome.shown));
    m_difference->setText(outcome.difference);
    m_code->setListing(m_shown.listing, {});
    m_code->setStale(!outcome.shown.isInRun);
}

QString RootPanel::permission(const RootModule &shown)
{
    if (!shown.isInRun)
        return tr("Not in this run configuration");
    return shown.root.mayApply ? tr("Allowed")
                               : tr("Only planned, because config.%1 does not allow it")
                                     .arg(lifecycle::applyKeyOf(shown.root));
}

QList<PaletteEntry> RootPanel::actionsFor(Workspace *workspace, const model::ItemRef &builder)
{
    const RootModule *found = workspace->views() ? workspace->views()->roots.find(builder) : nullptr;
    if (!found)
        return {};
    // Calls `then` with the root module as the target has it.
    const auto target = [workspace, shown = *found, verdict = workspace->verdict()](auto then) {
        const auto find = [=, isSandbox = workspace->target() == run::Target::Sandbox] {
            lifecycle::PreviewEmitter emitter;
            return (isSandbox && verdict->emitted ? inSandbox(shown, *verdict, emitter) : shown).root;
        };
        workElsewhere(workspace->project(), find, [then](const auto &root) { then(*root); });
    };
    const auto plan = [workspace, root = found->root] {
        Q_EMIT workspace->runAsked({.lifecycles = {root.lifecycle},
                                    .mode = run::Mode::Judge,
                                    .target = workspace->target(),
                                    .scope = run::RunScope{.builders = {root.name}}});
    };
    const auto open = [workspace](const lifecycle::Root &root) {
        Q_EMIT workspace->folderAsked(workspace->root() + u'/' + root.folder);
    };
    const auto copy = [workspace](const lifecycle::Root &root) {
        QGuiApplication::clipboard()->setText(lifecycle::commandsOf(root, workspace->root()));
        workspace->showStatus(tr("Copied the commands of %1.").arg(root.name));
    };
    return {{u"plan-root"_s, tr("Plan only this"), {}, look::icon(u"gate"_s), plan},
            {u"open-root"_s, tr("Open the folder"), {}, look::icon(u"folder"_s), [=] { target(open); }},
            {u"copy-root"_s, tr("Copy the commands"), {}, look::icon(u"copy"_s), [=] { target(copy); }}};
}

} // namespace csis::shell

#include "moc_rootpanel.cpp"
