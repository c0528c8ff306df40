// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/maintoolbar.h"

#include "core/cost/costtext.h"
#include "widgets/look/card.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/overview/tiletexts.h"
#include "widgets/run/runchoice.h"

#include <QMenu>
#include <QPushButton>
#include <QSizePolicy>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {

MainToolBar::MainToolBar(Workspace *workspace) : FittingToolBar(tr("Toolbar")), m_workspace(workspace)
{
    setObjectName(u"toolbar"_s);
    addAction(m_workspace->action(u"file.save"_s));
    addSeparator();

    m_targetButton = new QToolButton;
    m_targetButton->setPopupMode(QToolButton::InstantPopup);
    m_targetButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_targetButton->setMenu(new QMenu(m_targetButton));
    fillTargetMenu();
    connect(m_targetButton->menu(), &QMenu::aboutToShow, this, &MainToolBar::fillTargetMenu);
    addWidget(m_targetButton);
    // Without a project, the target could be mistaken for that of the Terraform folder window.
    connect(workspace, &Workspace::projectChanged, this,
            [this] { setVisible(!m_workspace->root().isEmpty()); });
    addSeparator();
    addRunButtons();
    setShortenable({workspace->action(u"file.save"_s)});
    auto *gap = new QWidget;
    gap->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    addWidget(gap);
    m_cost->setAutoRaise(true);
    m_cost->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_cost->setToolTip(tr("Show the project's estimated cost"));
    connect(m_cost, &QToolButton::clicked, workspace->action(u"view.effect"_s), &QAction::trigger);
    m_costAction = addWidget(m_cost);
    m_counter = new QToolButton;
    m_counter->setAutoRaise(true);
    m_counter->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_counter->setToolTip(tr("Show the problems"));
    connect(m_counter, &QToolButton::clicked, workspace->action(u"view.problems"_s), &QAction::trigger);
    m_counterAction = addWidget(m_counter);
    m_condition->setAutoRaise(true);
    m_condition->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(m_condition, &QToolButton::clicked, workspace->action(u"view.state"_s), &QAction::trigger);
    m_conditionAction = addWidget(m_condition);
    m_conditionAction->setVisible(false);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &MainToolBar::refreshCondition);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &MainToolBar::refreshCost);
    toggleViewAction()->setVisible(false);
    connect(&look::Look::instance(), &look::Look::changed, this, &MainToolBar::refreshTarget);
    connect(workspace, &Workspace::runConfigurationChanged, this, &MainToolBar::refreshTarget);
    connect(workspace, &Workspace::verdictChanged, this, &MainToolBar::refreshCounter);
    connect(workspace, &Workspace::typingEnded, this, &MainToolBar::refreshCounter);
    connect(workspace, &Workspace::projectChanged, this, &MainToolBar::refreshCounter);
    connect(workspace, &Workspace::verdictChanged, this, &MainToolBar::refreshCost);
    connect(workspace, &Workspace::projectChanged, this, &MainToolBar::refreshCost);
    refreshTarget();
}

void MainToolBar::fillTargetMenu()
{
    QMenu *menu = m_targetButton->menu();
    QAction *edit = m_workspace->action(u"run.set-up"_s);
    menu->clear();
    menu->addActions({m_workspace->action(u"run.sandbox"_s), m_workspace->action(u"run.cloud"_s)});
    menu->addSeparator();
    for (const auto &[name, named] : m_workspace->project()->namedRuns.asKeyValueRange()) {
        QAction *choose = menu->addAction(QString(name).replace(u'&', u"&&"_s), this,
                                          [this, named] { m_workspace->setRunConfiguration(named); });
        choose->setCheckable(true);
        choose->setChecked(named == m_workspace->runConfiguration());
        choose->setEnabled(edit->isEnabled());
    }
    menu->addSeparator();
    menu->addAction(edit);
}

void MainToolBar::addRunButtons()
{
    QAction *review = m_workspace->action(u"run.apply"_s);
    auto *reviewButton = new QPushButton;
    reviewButton->setFocusPolicy(Qt::TabFocus);
    const auto showReview = [review, reviewButton] {
        reviewButton->setText(review->iconText());
        reviewButton->setToolTip(review->toolTip());
        reviewButton->setEnabled(review->isEnabled());
    };
    const auto emphasize = [reviewButton] { look::emphasize(reviewButton, look::Role::Accent); };
    showReview();
    emphasize();
    connect(review, &QAction::changed, this, showReview);
    connect(&look::Look::instance(), &look::Look::changed, this, emphasize);
    connect(reviewButton, &QPushButton::clicked, review, &QAction::trigger);
    addWidget(reviewButton);
    auto *stop = new QToolButton;
    stop->setDefaultAction(m_workspace->action(u"run.stop"_s));
    stop->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(stop->defaultAction(), &QAction::enabledChanged, addWidget(stop), &QAction::setVisible);
}

void MainToolBar::refreshCost()
{
    const ViewsPtr &views = m_workspace->views();
    m_costAction->setVisible(views && !views->cost.items.isEmpty());
    if (!views)
        return;
    // What depends on usage or has no price is named in the breakdown.
    const QString amount = views->cost.monthly > 0
                               ? cost::CostText::amount(cost::ItemCost{.monthly = views->cost.monthly})
                               : cost::CostText::amount(views->cost);
    // An amount that has an upper limit in it is no lower limit.
    const bool isUpperLimit = std::ranges::any_of(views->cost.items, &cost::ItemCost::isUpperLimit);
    const bool isPartial = views->cost.hasUnknown && views->cost.monthly > 0 && !isUpperLimit;
    // An upper limit raises no alarm while the Overview's forecast is within the budget.
    const overview::CostOutlook &outlook = m_workspace->live()->summary()->outlook;
    const bool over = views->cost.isOverBudget() &&
                      !(isUpperLimit && outlook.forecast && outlook.forecast <= outlook.limit);
    const QString overBudget = isUpperLimit ? tr("Over budget: up to %1") : tr("Over budget: %1");
    const QString text = (over                         ? overBudget
                          : isPartial                  ? tr("At least %1")
                          : views->cost.isOverBudget() ? tr("Up to %1")
                                                       : tr("About %1"))
                             .arg(amount);
    if (text != m_cost->text()) {
        m_cost->setIcon(over ? look::icon(u"warning"_s, look::Role::Warning) : QIcon());
        m_cost->setText(text);
        fit();
    }
}

void MainToolBar::refreshCondition()
{
    const overview::Summary &summary = *m_workspace->live()->summary();
    const overview::Condition &condition = summary.condition;
    const bool isShown = !summary.rows.isEmpty() || condition.problems > 0;
    if (isShown == m_conditionAction->isVisible() && condition == m_shownCondition)
        return;
    m_shownCondition = condition;
    const auto [icon, role] = TileTexts::symbol(condition.state);
    m_condition->setIcon(look::icon(icon, role));
    m_condition->setText(condition.headline());
    m_condition->setToolTip(condition.text());
    m_conditionAction->setVisible(isShown);
    fit();
}

void MainToolBar::refreshTarget()
{

    const bool sandbox = m_workspace->target() == run::Target::Sandbox;
    const look::Role role = sandbox ? look::Role::Sandbox : look::Role::Cloud;
    m_targetButton->setIcon(look::icon(sandbox ? u"sandbox"_s : u"cloud"_s, role));
    const run::RunConfiguration &configuration = m_workspace->runConfiguration();
    const QStringList details = configuration.details();
    QString text = (QStringList{run::targetWord(configuration.target)} + details).join(u" · "_s);
    if (sandbox && details.isEmpty())
        text = tr("Sandbox, no real cloud");
    const int room = fontMetrics().averageCharWidth() * 56;
    m_targetButton->setText(fontMetrics().elidedText(text, Qt::ElideMiddle, room).replace(u'&', u"&&"_s));
    m_targetButton->setAccessibleName(tr("Target: %1").arg(text));
    m_targetButton->setToolTip(Qt::convertFromPlainText(configuration.command(), Qt::WhiteSpaceNormal));
    // Underline the button in the target's colour.
    const look::Look &theme = look::Look::instance();
    const QString arrow =
        u"QToolButton::menu-indicator{subcontrol-origin:padding;subcontrol-position:right center;right:4px}"_s;
    m_targetButton->setStyleSheet(
        u"QToolButton{border:0;border-bottom:3px solid %1;padding:3px 18px 2px 6px;background:%2;color:%1}"_s
            .arg(theme.colour(role).name(), theme.softGround(role).name()) +
        arrow);

    m_workspace->action(sandbox ? u"run.sandbox"_s : u"run.cloud"_s)->setChecked(true);
    fit();
}

void MainToolBar::refreshCounter()
{
    if (m_workspace->holdsErrors())
        return;
    const QList<Diagnostic> problems =
        m_workspace->latest() ? m_workspace->latest()->allProblems() : QList<Diagnostic>();
    const auto count = [&](Severity severity) {
        return int(std::ranges::count(problems, severity, &Diagnostic::severity));
    };
    const int errors = count(Severity::Error);
    const int warnings = count(Severity::Warning);
    const int notes = count(Severity::Info);
    QStringList counts;
    if (errors > 0)
        counts.append(tr("%n error(s)", nullptr, errors));
    if (warnings > 0)
        counts.append(tr("%n warning(s)", nullptr, warnings));
    if (counts.isEmpty())
        counts.append(notes > 0 ? tr("%n note(s)", nullptr, notes) : tr("Files are valid"));
    const QString counted = counts.join(u", "_s);
    m_counterAction->setVisible(m_workspace->verdict() != nullptr);
    if (counted != m_counter->text()) { // avoids a new layout on every key press
        m_counter->setIcon(look::icon(errors     ? u"error"_s
                                      : warnings ? u"warning"_s
                                                 : u"check"_s,
                                      errors     ? look::Role::Error
                                      : warnings ? look::Role::Warning
                                                 : look::Role::Muted));
        m_counter->setText(counted);
        fit();
    }
}

} // namespace csis::shell

#include "moc_maintoolbar.cpp"
