// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/historyview.h"

#include "core/pending/historytext.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/run/comparewindow.h"
#include "widgets/run/runmodel.h"
#include "widgets/run/runname.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QToolButton>
#include <QTreeWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

enum HistoryColumn { What, Took };

pending::RunResult resultOfPastRun(const desk::PastRun &run)
{
    using enum pending::RunResult;
    static const QHash<QString, pending::RunResult> results{{u"refused"_s, Blocked}, {u"cancelled"_s, Declined}, {u"stopped"_s, Stopped}};
    if (run.verdict != "ok"_L1)
        return results.value(run.verdict, Failed);
    if (!run.options.plans())
        return Generated;
    // Without an apply key, a root module has no step that applies it.
    const bool isHeldBack = run.kind == events::RunKind::Project && !run.hasApplied && run.remaining && !run.remaining->items.isEmpty()
                            && run.remaining->items.size() >= run.changes.size();
    return run.options.applies() && !isHeldBack ? Applied : Planned;
}

} // namespace

RunChoice choiceOf(const desk::PastRun &run)
{
    RunChoice choice;
    choice.kind = run.kind;
    choice.lifecycles = run.lifecycles;
    choice.mode = run.options.isDryRun() ? Mode::Dry : run.options.applies() ? Mode::Apply : Mode::Judge;
    choice.target = run.target == "cloud"_L1 ? Target::Cloud : Target::Sandbox;
    return choice;
}

QString whenText(const QDateTime &when, const QDateTime &now)
{
    if (!when.isValid())
        return {};
    const QDateTime local = when.toLocalTime();
    const QString time = QLocale().toString(local.time(), u"HH:mm"_s);
    const qint64 days = local.date().daysTo(now.toLocalTime().date());
    if (days == 0)
        return HistoryView::tr("today %1").arg(time);
    if (days == 1)
        return HistoryView::tr("yesterday %1").arg(time);
    return u"%1 %2"_s.arg(QLocale().toString(local.date(), u"d MMM"_s), time);
}

QString verdictWord(const desk::PastRun &run)
{
    if (run.going)
        return HistoryView::tr("running");
    return run.verdict.isEmpty() ? HistoryView::tr("interrupted") : pending::HistoryText::result(resultOfPastRun(run));
}

QIcon resultIcon(pending::RunResult result)
{
    using enum pending::RunResult;
    if (result == Unknown)
        return look::icon(u"help"_s, look::Role::Muted);
    if (result == Declined || result == Stopped)
        return look::icon(u"stop"_s, look::Role::Muted);
    return result <= Applied ? look::icon(u"ok"_s, look::Role::Ok) : look::icon(u"error"_s, look::Role::Error);
}

HistoryView::HistoryView(QWidget *parent)
    : QWidget(parent), m_list(new QTreeWidget), m_count(new QLabel), m_again(new QToolButton), m_folder(new QToolButton),
      m_compare(new QToolButton), m_shared(new QToolButton)
{
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setAccessibleName(tr("Runs of this project, newest first"));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(What, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(Took, QHeaderView::ResizeToContents);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    const struct {
        QToolButton *button;
        QString icon;
        QString text;
    } buttons[] = {{m_again, u"refresh"_s, tr("Run again")},
                   {m_folder, u"folder"_s, tr("Open its folder")},
                   {m_compare, u"compare"_s, tr("Compare the two selected runs")}};
    auto *row = new QHBoxLayout;
    row->setContentsMargins(look::spaceSmall, look::spaceTiny, look::spaceSmall, look::spaceTiny);
    row->setSpacing(look::spaceTiny);
    row->addWidget(m_count, 1);
    for (const auto &[button, icon, text] : buttons) {
        button->setAutoRaise(true);
        button->setIcon(look::icon(icon));
        button->setToolTip(text);
        button->setAccessibleName(text);
        row->addWidget(button);
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(row);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_shared);
    m_shared->setAutoRaise(true);
    m_shared->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_shared->hide();
    setFocusProxy(m_list);

    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &HistoryView::refreshButtons);
    connect(m_list, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem *item) {
        if (item && !m_filling)
            Q_EMIT chosen(item->data(What, Qt::UserRole).toString());
    });
    m_shared->setAccessibleName(tr("History of applies"));
    connect(m_again, &QToolButton::clicked, this, [this] {
        if (const QList<desk::PastRun> runs = selected(); runs.size() == 1)
            Q_EMIT againAsked(choiceOf(runs.first()));
    });
    connect(m_folder, &QToolButton::clicked, this, [this] {
        if (const QList<desk::PastRun> runs = selected(); !runs.isEmpty())
            Q_EMIT folderAsked(runs.first().folder);
    });
    connect(m_compare, &QToolButton::clicked, this, &HistoryView::compare);
    connect(&look::Look::instance(), &look::Look::changed, this, [this] { setRuns(QList(m_runs)); });
    setRuns({});
}

void HistoryView::setRuns(const QList<desk::PastRun> &runs)
{
    m_filling = true;
    const QString current = m_list->currentItem() ? m_list->currentItem()->data(What, Qt::UserRole).toString() : QString();
    m_runs = runs;
    m_list->clear();
    const QDateTime now = QDateTime::currentDateTime();
    for (const desk::PastRun &run : runs) {
        const bool sandbox = run.target != "cloud"_L1;
        const QString target = targetWord(sandbox ? Target::Sandbox : Target::Cloud);
        auto *item = new QTreeWidgetItem(m_list, {u"%1\n%2 · %3 · %4"_s.arg(runName(run), target, whenText(run.started, now), verdictWord(run)),
                                                  run.seconds < 0 ? QString() : durationText(run.seconds)});
        item->setIcon(What, run.going ? look::icon(u"run"_s, look::Role::Accent) : resultIcon(resultOfPastRun(run)));
        item->setSizeHint(What, {0, 2 * fontMetrics().height() + look::space});
        item->setTextAlignment(Took, Qt::AlignRight | Qt::AlignVCenter);
        item->setData(What, Qt::UserRole, run.id);
        const QString told = tr("%1 · %2 · %3 · %4").arg(QLocale().toString(run.started.toLocalTime(), QLocale::LongFormat), verdictWord(run),
                                                        runName(run), run.id);
        for (const int column : {What, Took})
            item->setToolTip(column, Qt::convertFromPlainText(told, Qt::WhiteSpaceNormal));
    }
    m_count->setText(tr("%n run(s)", nullptr, int(runs.size())));
    m_filling = false;
    setShown(current);
    refreshButtons();
}

void HistoryView::setShown(const QString &id)
{
    m_filling = true;
    bool there = false;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        if (!id.isEmpty() && item->data(What, Qt::UserRole).toString() == id) {
            m_list->setCurrentItem(item, 0, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            there = true;
        }
    }
    if (!there) {
        m_list->setCurrentItem(nullptr);
        m_list->clearSelection();
    }
    m_filling = false;
}

void HistoryView::setMayStart(bool may)
{
    m_mayStart = may;
    refreshButtons();
}

void HistoryView::setSharedHistory(QAction *action)
{
    if (action && action != m_shared->defaultAction())
        m_shared->setDefaultAction(action);
    m_shared->setVisible(action != nullptr);
}

QList<desk::PastRun> HistoryView::selected() const
{
    QList<desk::PastRun> runs;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        if (m_list->topLevelItem(row)->isSelected())
            runs.append(m_runs.at(row));
    }
    return runs;
}

void HistoryView::refreshButtons()
{
    const qsizetype count = selected().size();
    m_again->setEnabled(count == 1 && m_mayStart);
    m_folder->setEnabled(count >= 1);
    m_compare->setEnabled(count == 2);
}

void HistoryView::compare()
{
    const QList<desk::PastRun> runs = selected();
    if (runs.size() != 2)
        return;
    auto *window = new CompareWindow(runs.last(), runs.first(), this); // newest first in the list, oldest first beside
    window->show();
}

} // namespace csis::run

#include "moc_historyview.cpp"
