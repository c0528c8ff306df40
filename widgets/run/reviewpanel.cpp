// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/reviewpanel.h"

#include "core/runreview/reviewtext.h"
#include "widgets/look/card.h"
#include "widgets/look/emptystate.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/run/summarycard.h"

#include <QClipboard>
#include <QFont>
#include <QGuiApplication>
#include <QMenu>
#include <QPalette>
#include <QTextDocument>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::run {

namespace {

look::Role headlineRole(const runreview::Review &review)
{
    using enum runreview::Review::Status;
    const runreview::Review::Status status = review.status;
    if ((status == AwaitingApproval && review.isOutdated) || review.leavesChanges())
        return look::Role::Warning;
    if ((status == Blocked && !review.needsPreparation()) || status == Failed || review.asksToDelete())
        return look::Role::Error;
    return status == Applied || status == NoChanges || status == DryRunPassed ? look::Role::Ok
                                                                              : look::Role::Text;
}

} // namespace

ReviewPanel::ReviewPanel(QAction *planAndApply, QWidget *parent)
    : QWidget(parent), m_stack(new QStackedLayout(this)), m_headline(new QLabel), m_totals(new QHBoxLayout),
      m_summary(new QLabel), m_target(new TargetStrip), m_planAgain(new QPushButton(tr("Plan and apply…"))),
      m_progress(new QProgressBar), m_notice(new look::MessageBar), m_cards(new ReviewCards),
      m_approval(new ApprovalBar)
{
    auto *empty = new look::EmptyState;
    empty->setContent(u"gate"_s, tr("Nothing to review yet"),
                      tr("A plan lists every change here. You decide whether to apply it."), {planAndApply});
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(3);
    m_progress->setAccessibleName(tr("Progress of the run"));
    auto *page = new QWidget;
    auto *layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_progress);
    layout->addWidget(m_notice);
    layout->addLayout(makeHeader(planAndApply));
    layout->addWidget(m_cards, 1);
    layout->addWidget(m_approval);
    m_stack->addWidget(empty);
    m_stack->addWidget(page);
}

QLayout *ReviewPanel::makeHeader(QAction *planAndApply)
{
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * 1.6);
    m_headline->setFont(large);
    m_headline->setWordWrap(true);
    m_headline->setObjectName(u"review-headline"_s);
    m_cost->setObjectName(u"review-cost"_s);
    m_cost->setTextFormat(Qt::PlainText);
    m_cost->setWordWrap(true);
    m_summary->setTextFormat(Qt::PlainText);
    m_summary->setWordWrap(true);
    connect(m_planAgain, &QPushButton::clicked, planAndApply, &QAction::trigger);
    auto *exportButton = new QPushButton(tr("Export"));
    auto *menu = new QMenu(exportButton);
    menu->addAction(
            look::icon(u"copy"_s), tr("Copy as Markdown"), this,
            [this] { QGuiApplication::clipboard()->setText(runreview::ReviewText::markdown(m_review)); })
        ->setObjectName(u"copy-review"_s);
    menu->addAction(look::icon(u"save"_s), tr("Save as Markdown…"), this, [this] {
        Q_EMIT saveAsked(u"review.md"_s, runreview::ReviewText::markdown(m_review).toUtf8());
    });
    exportButton->setMenu(menu);

    auto *top = new QHBoxLayout;
    top->addWidget(m_headline, 1);
    top->addWidget(m_target);
    top->addWidget(m_planAgain);
    top->addWidget(exportButton);
    m_totals->addStretch(1);
    m_filter->setPlaceholderText(tr("Filter by name or address"));
    m_filter->setAccessibleName(tr("Filter the changes"));
    m_filter->setClearButtonEnabled(true);
    connect(m_filter, &QLineEdit::textChanged, m_cards, &ReviewCards::setFilter);
    connect(m_cards, &ReviewCards::detailsToggled, this, &ReviewPanel::showFilter);
    auto *header = new QVBoxLayout;
    header->setContentsMargins(look::spaceLarge, look::space, look::spaceLarge, look::space);
    header->setSpacing(look::spaceSmall);
    header->addLayout(top);
    header->addWidget(m_summary);
    header->addLayout(m_totals);
    header->addWidget(m_cost);
    header->addWidget(m_filter);
    return header;
}

void ReviewPanel::setReview(const runreview::Review &review, bool remediesEnabled)
{
    using runreview::ReviewText;
    // A filter must not hide any change that the user is asked to approve.
    if (review.run != m_review.run || review.approvable != m_review.approvable)
        m_filter->clear();
    m_review = review;
    showHeadline();
    showProgress();
    m_stack->setCurrentIndex(review.status == runreview::Review::Status::None ? 0 : 1);
    const look::Look &theme = look::Look::instance();
    const QString style = u"QProgressBar{border:0;background:%1}QProgressBar::chunk{background:%2}"_s.arg(
        theme.line().name(), theme.colour(look::Role::Accent).name());
    if (m_progress->styleSheet() != style)
        m_progress->setStyleSheet(style);
    m_target->setTarget(review.sandbox ? Target::Sandbox : Target::Cloud, ReviewText::account(review));
    m_planAgain->setVisible(remediesEnabled && review.status == runreview::Review::Status::Planned &&
                            review.kind != events::RunKind::Bootstrap &&
                            review.kind != events::RunKind::Bake);
    while (m_totals->count() > 1)
        delete m_totals->itemAt(0)->widget();
    // These count resources, which would contradict the items of a summary.
    const auto totals = review.rows.isEmpty() ? review.totals : decltype(review.totals)();
    for (const auto &[action, count] : totals.asKeyValueRange())
        m_totals->insertWidget(m_totals->count() - 1,
                               look::makeBadge(ReviewText::total(action, count), actionRole(action)));
    runreview::Review withoutSources = review;
    withoutSources.priceSources.clear();
    m_cost->setText((ReviewText::costSummary(withoutSources, costInWords) + u' ' + m_costNote).trimmed());
    m_cost->setToolTip(Qt::convertFromPlainText(review.priceSources.join(u'\n'), Qt::WhiteSpaceNormal));
    // The line is there from the start, so that the rows do not move.
    const bool awaitsCost =
        !review.cost && !review.rows.isEmpty() && review.status <= runreview::Review::Status::Applying;
    if (awaitsCost)
        m_cost->setText(tr("Estimating the cost…"));
    m_cost->setVisible((review.cost || awaitsCost) && !isCalledOff(review));
    QString explanation = ReviewText::explanation(review);
    if (explanation.isEmpty() && isCalledOff(review) && review.isUntouched)
        explanation = tr("Nothing was touched.");
    m_summary->setText((explanation + u' ' +
                        (review.rows.isEmpty() && !review.isSingleFile ? review.notes.join(u' ') : QString()))
                           .trimmed());
    m_summary->setVisible(!m_summary->text().isEmpty());
    m_cards->setReview(review, remediesEnabled);
    showFilter();
}

void ReviewPanel::showFilter()
{
    constexpr qsizetype fewItems = 8;
    m_filter->setVisible(m_cards->showsDetails() && m_review.items.size() > fewItems);
    if (m_filter->isHidden())
        m_filter->clear();
}

void ReviewPanel::showHeadline()
{
    m_review.isOutdated = !m_notice->isHidden();
    QPalette colours;
    colours.setColor(QPalette::WindowText, look::Look::instance().colour(headlineRole(m_review)));
    m_headline->setPalette(colours);
    m_headline->setText(runreview::ReviewText::headline(m_review));
}

void ReviewPanel::setProgress(bool active, int done, int total)
{
    m_progress->setVisible(active);
    m_steps = {done, total};
    showProgress();
}

void ReviewPanel::showProgress()
{
    auto [done, total] = m_steps;
    if (m_review.status == runreview::Review::Status::Applying) {
        done = total = 0;
        for (const runreview::ItemChanges &item : std::as_const(m_review.items)) {
            total += int(item.resources.size());
            done += int(item.finishedResources());
        }
    }
    m_progress->setRange(0, total);
    m_progress->setValue(done);
}

void ReviewPanel::setNotice(const QString &text)
{
    if (text.isEmpty())
        m_notice->dismiss();
    else if (m_notice->isHidden() || text != m_notice->text())
        m_notice->showMessage(look::MessageBar::Kind::Warning, text, {}, false);
    showHeadline();
}

} // namespace csis::run

#include "moc_reviewpanel.cpp"
