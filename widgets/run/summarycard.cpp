// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/summarycard.h"

#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/runreview/reviewtext.h"
#include "widgets/look/icons.h"

#include <QElapsedTimer>
#include <QPushButton>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

using RowState = runreview::ChangeRow::State;

constexpr int verbColumnWidth = 96;

QString inColor(const QString &text, look::Role role)
{
    return u"<span style=\"color:%1\">%2</span>"_s.arg(look::Look::instance().colour(role).name(),
                                                       withCodeSpans(text));
}

look::Role verbRole(pending::Verb verb)
{
    using enum pending::Verb;
    if (verb == Delete)
        return look::Role::Destroy;
    return verb <= Archive ? look::Role::Replace : verb <= Update ? look::Role::Change : look::Role::Create;
}

look::Role rowStateRole(RowState state)
{
    static const QMap<RowState, look::Role> roles{{RowState::Running, look::Role::Accent},
                                                  {RowState::Done, look::Role::Ok},
                                                  {RowState::Blocked, look::Role::Error},
                                                  {RowState::Failed, look::Role::Error},
                                                  {RowState::Left, look::Role::Warning}};
    return roles.value(state, look::Role::Muted);
}

QString tableRow(const QString &label, const QString &text, const QString &right = {})
{
    return u"<table width=\"100%\" cellspacing=\"0\" cellpadding=\"0\"><tr><td width=\"%1\"><b>%2</b></td><td>%3</td>%4</tr></table>"_s
        .arg(QString::number(verbColumnWidth), label, text, right);
}

// Red and the present tense are for what will happen.
QString rowHtml(const runreview::ChangeRow &row)
{
    using enum pending::ChangeLine::Weight;
    const bool isOff = row.state == RowState::Blocked || row.state == RowState::NotApplied;
    QStringList lines{u"<b>%1</b>"_s.arg(row.title.toHtmlEscaped())};
    if (const QString description = runreview::ReviewText::description(row); !description.isEmpty())
        lines.first() += u": "_s + description.toHtmlEscaped();
    bool isConditional = false;
    for (const pending::ChangeLine &line : row.lines) {
        if (line.weight == Routine || row.state == RowState::Done)
            lines.append(withCodeSpans(line.text));
        else if (isOff)
            lines.append(withCodeSpans(std::exchange(isConditional, true)
                                           ? line.text
                                           : SummaryCard::tr("If it were applied: %1").arg(line.text)));
        else
            lines.append(u"<b>%1</b>"_s.arg(
                inColor(line.text, line.weight == Loss ? look::Role::Destroy : look::Role::Text)));
    }
    if (!row.result.isEmpty())
        lines.append(inColor(row.result, look::Role::Muted));
    if (!row.advice.isEmpty())
        lines.append(inColor(row.advice, row.state == RowState::Failed || row.state == RowState::Blocked
                                             ? look::Role::Error
                                             : look::Role::Warning));
    return tableRow(
        inColor(runreview::ReviewText::verb(row),
                isOff || !row.isApplicable ? look::Role::Muted : verbRole(row.verb)),
        lines.join(u"<br>"_s),
        u"<td align=\"right\" width=\"%3\">%1</td><td align=\"right\" width=\"116\">%2</td>"_s.arg(
            costInWords(row.cost).toHtmlEscaped(), inColor(row.status, rowStateRole(row.state)),
            row.cost.isEmpty() ? u"1"_s : u"160"_s));
}

} // namespace

bool isCalledOff(const runreview::Review &review)
{
    return review.status == runreview::Review::Status::Blocked ||
           review.status == runreview::Review::Status::Cancelled || review.asksToRevoke();
}

QString costInWords(const cost::Difference &change)
{
    QStringList parts;
    if (const cost::Difference known{change.monthly, change.addsUsage && !change.removesUsage};
        !known.isEmpty())
        parts.append(cost::CostText::difference(known));
    if (change.removesUsage)
        parts.append(change.addsUsage ? SummaryCard::tr("other usage charges")
                                      : SummaryCard::tr("usage charges end"));
    if (change.hasUnknown)
        parts.append(SummaryCard::tr("a price is unknown"));
    return parts.join(u", "_s);
}

QString withCodeSpans(const QString &text)
{
    static const QRegularExpression code(u"`([^`]+)`"_s);
    return forStudio(text).toHtmlEscaped().replace(u'\n', u"<br>"_s).replace(code, u"<code>\\1</code>"_s);
}

bool precedesApproval(const runreview::Remedy &remedy)
{
    return remedy.task == task::currentAmi || remedy.task == task::upgradeImage;
}

QWidget *remedyButtons(const QList<runreview::Remedy> &remedies,
                       const std::function<void(const runreview::Remedy &)> &chosen,
                       const std::function<bool(const runreview::Remedy &)> &isEnabled)
{
    constexpr int rowWidth = 520;
    auto *buttons = new QWidget;
    auto *rows = new QVBoxLayout(buttons);
    rows->setContentsMargins(0, 0, 0, 0);
    QHBoxLayout *row = nullptr;
    int used = 0;
    for (const runreview::Remedy &remedy : remedies) {
        auto *button = new QPushButton(look::icon(u"fix"_s, look::Role::Accent),
                                       QString(remedy.title).replace(u'&', u"&&"_s));
        button->setEnabled(!isEnabled || isEnabled(remedy));
        QObject::connect(button, &QPushButton::clicked, buttons, [chosen, remedy] { chosen(remedy); });
        used += button->sizeHint().width();
        if (!row || used > rowWidth) {
            row = new QHBoxLayout;
            row->addStretch(1);
            rows->addLayout(row);
            used = button->sizeHint().width();
        }
        row->insertWidget(row->count() - 1, button);
    }
    return buttons;
}

SummaryCard::SummaryCard() : Card(u"effect"_s, tr("Summary"), look::Role::Accent)
{
    body()->addLayout(m_list);
    body()->addWidget(m_footer);
    m_footer->setAccessibleName(tr("Access and common changes"));
    m_more.setSingleShot(true);
    connect(&m_more, &QTimer::timeout, this, &SummaryCard::showSomeRows);
    connect(&look::Look::instance(), &look::Look::changed, this, [this] {
        for (ShownRow &shown : m_shown)
            shown.row.title.clear(); // so that it counts as changed
        showSomeRows();
    });
}

void SummaryCard::setReview(const runreview::Review &review, qsizetype limit, bool remediesEnabled)
{
    m_rows.clear();
    for (runreview::ChangeRow row : review.rows) {
        const bool needsAttention = row.weight() != pending::ChangeLine::Weight::Routine ||
                                    row.verb <= pending::Verb::Archive || !row.advice.isEmpty() ||
                                    !row.remedies.isEmpty() || row.state == RowState::Blocked;
        if (m_rows.size() >= limit && !needsAttention)
            continue;
        // An edit is possible while the run waits for its approval.
        row.remedies.removeIf([&](const runreview::Remedy &remedy) {
            return !remediesEnabled && (remedy.kind != Remedy::Kind::EditItem ||
                                        review.status != runreview::Review::Status::AwaitingApproval);
        });
        m_rows.append(row);
    }
    QMap<pending::CommonChange::Topic, QStringList> byTopic;
    for (const pending::CommonChange &change : review.commonChanges)
        byTopic[change.topic].append(change.text);
    QString footer;
    if (!byTopic.isEmpty() && review.status > runreview::Review::Status::Applied)
        footer = tableRow({}, tr("Once everything is applied:"));
    for (const auto &[topic, texts] : byTopic.asKeyValueRange())
        footer += tableRow(inColor(pending::CommonChanges::title(topic), look::Role::Info),
                           withCodeSpans(texts.join(u'\n')));
    if (std::exchange(m_footerHtml, footer) != footer)
        m_footer->setHtml(footer);
    m_footer->setVisible(!footer.isEmpty());
    while (m_shown.size() > m_rows.size()) {
        m_shown.last().widget->hide();
        m_shown.takeLast().widget->deleteLater();
    }
    showSomeRows();
}

void SummaryCard::showSomeRows()
{
    constexpr int sliceMilliseconds = 4;
    constexpr qsizetype screenful = 10; // these never lag behind the headline
    QElapsedTimer clock;
    clock.start();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        if (i < m_shown.size() && m_shown.at(i).row == m_rows.at(i))
            continue;
        showRow(i < m_shown.size() ? m_shown[i] : m_shown.emplace_back(), m_rows.at(i));
        if (i >= screenful && clock.elapsed() >= sliceMilliseconds) {
            m_more.start();
            return;
        }
    }
}

void SummaryCard::showRow(ShownRow &shown, const runreview::ChangeRow &row)
{
    if (!shown.widget) {
        auto *column = new QVBoxLayout(shown.widget = new QWidget);
        column->setContentsMargins(0, 0, 0, 0);
        column->addWidget(shown.text = new look::TextBlock({}));
        shown.text->setObjectName(u"change-row"_s);
        m_list->addWidget(shown.widget);
    }
    shown.text->setHtml(rowHtml(row));
    shown.text->setAccessibleName(u"%1, %2"_s.arg(runreview::ReviewText::heading(row), row.status));
    if (std::exchange(shown.row, row).remedies == row.remedies)
        return;
    // One of the old buttons may be delivering its click right now.
    if (QWidget *old = std::exchange(shown.buttons, nullptr)) {
        old->hide();
        old->deleteLater();
    }
    if (row.remedies.isEmpty())
        return;
    shown.buttons =
        remedyButtons(row.remedies, [this](const runreview::Remedy &remedy) { Q_EMIT remedyChosen(remedy); });
    shown.buttons->setContentsMargins(verbColumnWidth, 0, 0, 0);
    shown.widget->layout()->addWidget(shown.buttons);
}

} // namespace csis::run

#include "moc_summarycard.cpp"
