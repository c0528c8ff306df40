// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/imagesview.h"

#include "core/overview/overviewtext.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/workspace/elsewhere.h"

#include <QHeaderView>
#include <QToolBar>
#include <QVBoxLayout>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

constexpr int seriesRole = Qt::UserRole;     ///< NAME@RUNTIME, on an image's row
constexpr int behindRole = Qt::UserRole + 1; ///< the name, on the row of an instance that is behind

void addInstance(QTreeWidgetItem *parent, const QString &name, bool isBehind)
{
    auto *row = new QTreeWidgetItem(
        parent, {name, {}, {}, isBehind ? ImagesView::tr("behind") : ImagesView::tr("up to date")});
    row->setIcon(0, look::icon(u"instance"_s));
    if (isBehind) {
        row->setIcon(3, look::icon(u"warning"_s, look::Role::Warning));
        row->setData(0, behindRole, name);
    }
}

void addBuild(QTreeWidgetItem *image, const lifecycle::SeriesStatus &series, const meta::BuildRecord &build,
              const meta::MetaState &meta)
{
    const bool isHead = build.buildId == series.head;
    QStringList status{isHead ? ImagesView::tr("newest build") : ImagesView::tr("older build")};
    if (build.raw.has(u"simulated"_s))
        status.append(ImagesView::tr("simulated: no modification or test ran"));
    const QDateTime time = QDateTime::fromString(build.raw[u"time"_s].text(), Qt::ISODate);
    auto *row =
        new QTreeWidgetItem(image, {build.buildId, build.raw[u"parent"_s].text(),
                                    time.isValid() ? overview::OverviewText::dateAndTime(time) : QString(),
                                    status.join(u"; "_s)});
    for (const QString &instance : meta.pins.instances.keys(build.buildId))
        addInstance(row, instance, !isHead);
}

} // namespace

ImagesView::ImagesView(Workspace *workspace, ResourceOperations *resources) : m_workspace(workspace)
{
    m_tree->setHeaderLabels(
        {tr("Image, build and instance"), tr("Baked from"), tr("Baked on"), tr("Status")});
    m_tree->setAccessibleName(tr("Images and their builds"));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setUniformRowHeights(true);
    m_tree->header()->setMinimumSectionSize(160);
    m_tree->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    auto *bar = new QToolBar(tr("Operations"));
    bar->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    bar->setIconSize({16, 16});
    QAction *bakeDue =
        workspace->actions()->add(u"run.bake"_s, u"image"_s, tr("Bake images…"), {}, [this] { bake({}); });
    bar->addAction(bakeDue);
    m_bakeAgain = bar->addAction(look::icon(u"refresh"_s), tr("Bake again…"), this,
                                 [this] { bake({u"--force"_s, currentData(seriesRole)}); });
    m_bakeAgain->setToolTip(tr("Bakes the selected image even if it has not changed"));
    m_upgrade =
        bar->addAction(look::icon(u"instance"_s), operationWord(Operation::Upgrade), this, [this, resources] {
            resources->start(Operation::Upgrade, {u"instances"_s, currentData(behindRole)});
        });
    for (QAction *action : bar->actions()) {
        action->setIconText(action->text());
        bar->widgetForAction(action)->setFocusPolicy(Qt::TabFocus);
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(bar);
    layout->addWidget(m_tree, 1);
    setFocusProxy(m_tree);
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &ImagesView::refreshActions);
    connect(workspace, &Workspace::verdictChanged, this, &ImagesView::refresh);
    connect(workspace, &Workspace::projectChanged, m_tree, &QTreeWidget::clear);
    connect(workspace, &Workspace::targetChanged, m_tree, &QTreeWidget::clear);
    refreshActions();
}

void ImagesView::showEvent(QShowEvent * /*event*/)
{
    refresh();
}

void ImagesView::refresh()
{
    if (!isVisible() || !m_workspace->configuration())
        return;
    // The fingerprints cover every script and playbook.
    const rules::VerdictPtr verdict = m_workspace->verdict();
    workElsewhere(
        this,
        [verdict] {
            return lifecycle::seriesStatus(*verdict->loaded.configuration, verdict->meta,
                                           QDate::currentDate());
        },
        [this, verdict](const auto &series) {
            if (verdict == m_workspace->verdict())
                fill(*series, verdict->meta);
        });
}

void ImagesView::fill(const QList<lifecycle::SeriesStatus> &series, const meta::MetaState &meta)
{
    const QString current = m_tree->currentItem() ? m_tree->currentItem()->text(0) : QString();
    m_tree->clear();
    for (const lifecycle::SeriesStatus &one : series) {
        const QString status =
            (QStringList{one.bakes() ? tr("due: %1").arg(one.why) : one.why} + one.problems).join(u"; "_s);
        auto *image = new QTreeWidgetItem(
            m_tree, {tr("%1 on %2").arg(one.item.name, one.runtime), one.parent, {}, status});
        image->setIcon(0, look::icon(u"image"_s));
        image->setIcon(3, one.bakes() ? look::icon(u"pending"_s, look::Role::Change)
                                      : look::icon(u"ok"_s, look::Role::Ok));
        image->setData(0, seriesRole, one.key());
        for (const meta::BuildRecord &build : one.builds | std::views::reverse)
            addBuild(image, one, build, meta);
        // An instance that still uses the stock image belongs to none of the builds.
        for (const QString &instance : one.instancesBehind) {
            if (!std::ranges::contains(one.builds, meta.pins.instances.value(instance),
                                       &meta::BuildRecord::buildId))
                addInstance(image, instance, true);
        }
    }
    m_tree->expandAll();
    m_tree->setCurrentItem(m_tree->findItems(current, Qt::MatchExactly | Qt::MatchRecursive).value(0));
    refreshActions();
}

void ImagesView::bake(const QStringList &arguments)
{
    Q_EMIT m_workspace->runAsked({.lifecycles = {},
                                  .mode = run::Mode::Apply,
                                  .target = m_workspace->target(),
                                  .arguments = arguments,
                                  .kind = events::RunKind::Bake});
}

QString ImagesView::currentData(int role) const
{
    return m_tree->currentItem() ? m_tree->currentItem()->data(0, role).toString() : QString();
}

void ImagesView::refreshActions()
{
    m_bakeAgain->setEnabled(!currentData(seriesRole).isEmpty());
    m_upgrade->setEnabled(!currentData(behindRole).isEmpty());
}

} // namespace csis::shell

#include "moc_imagesview.cpp"
