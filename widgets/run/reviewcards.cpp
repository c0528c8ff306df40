// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/reviewcards.h"

#include "core/cost/costtext.h"
#include "core/desk/reviewtext.h"
#include "core/gate/valuediff.h"
#include "widgets/look/card.h"
#include "widgets/look/icons.h"
#include "widgets/look/textblock.h"
#include "widgets/run/summarycard.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::run {

using desk::ReviewAction;
using desk::ReviewText;

namespace {

QString escapedLines(const QString &text)
{
    return text.toHtmlEscaped().replace(u'\n', u"<br>"_s);
}

QString tinted(const QString &text, look::Role role)
{
    return u"<span style=\"color:%1\">%2</span>"_s.arg(look::Look::instance().colour(role).name(),
                                                       escapedLines(text));
}

QString monospaced(const QString &html)
{
    return u"<span style=\"font-family:'%1';white-space:pre-wrap\">%2</span>"_s.arg(
        look::Look::fixedFont().family().toHtmlEscaped(), html);
}

QString sentencesHtml(const QStringList &sentences)
{
    QString html;
    for (const QString &sentence : sentences)
        html += u"<p style=\"margin:0 0 4px 0\">%1</p>"_s.arg(withCodeSpans(sentence));
    return html;
}

QString valueHtml(const gate::Attribute &attribute)
{
    using enum gate::Attribute::Kind;
    QStringList parts;
    for (const QString &line : gate::changedLines(attribute))
        parts.append(tinted(line, line.startsWith(u'-')   ? look::Role::Destroy
                                  : line.startsWith(u'+') ? look::Role::Create
                                                          : look::Role::Muted));
    if (!parts.isEmpty())
        return parts.join(u"<br>"_s);
    if (attribute.kind != Added)
        parts.append(tinted(ReviewText::before(attribute), look::Role::Destroy));
    parts.append(attribute.kind == Removed
                     ? tinted(ReviewCards::tr("(none)"), look::Role::Muted)
                     : tinted(ReviewText::after(attribute),
                              attribute.unknown ? look::Role::Muted : look::Role::Create));
    return parts.join(u" → "_s);
}

QString attributeTable(const QList<gate::Attribute> &attributes)
{
    QString rows;
    for (const gate::Attribute &one : attributes) {
        const QString cause = one.replaces ? u" &nbsp; <b>%1</b>"_s.arg(tinted(
                                                 ReviewCards::tr("forces replacement"), look::Role::Replace))
                                           : QString();
        rows += u"<tr><td width=\"33%\" style=\"padding-left:16px\">"_s + monospaced(escapedLines(one.path)) +
                u"</td><td width=\"67%\">"_s + monospaced(valueHtml(one)) + cause + u"</td></tr>"_s;
    }
    return rows.isEmpty()
               ? rows
               : u"<table width=\"99%\" cellspacing=\"0\" cellpadding=\"2\">"_s + rows + u"</table>"_s;
}

QString resourceHtml(const QString &action, look::Role role, const QString &address,
                     const QList<gate::Attribute> &attributes)
{
    return u"<p style=\"margin:8px 0 2px 0\"><b>%1</b> &nbsp;%2</p>"_s.arg(
               tinted(action, role), monospaced(tinted(address, look::Role::Muted))) +
           attributeTable(attributes);
}

QString resourceLabel(const desk::ResourceChange &change)
{
    const QString label = change.id.isEmpty() ? change.address : u"%1 (%2)"_s.arg(change.address, change.id);
    return change.progress ? label + u" · "_s + ReviewText::progress(*change.progress) : label;
}

// Null until the apply has reached the item.
QLabel *progressBadge(const desk::ItemChanges &item)
{
    using enum events::ResourceProgress::State;
    std::optional<events::ResourceProgress> shown;
    for (const desk::ResourceChange &one : item.resources) {
        if (one.progress && (!shown || shown->state == Done || one.progress->state == Failed))
            shown = one.progress;
    }
    if (!shown)
        return nullptr;
    const qsizetype done = item.finishedResources();
    QStringList parts;
    if (shown->state != Done || done == item.resources.size())
        parts.append(ReviewText::progress(*shown));
    if (done < item.resources.size() && item.resources.size() > 1)
        parts.append(ReviewCards::tr("%1 of %2 done").arg(done).arg(item.resources.size()));
    return look::makeBadge(parts.join(u" · "_s), shown->state == Failed          ? look::Role::Error
                                                 : done == item.resources.size() ? look::Role::Ok
                                                                                 : look::Role::Accent);
}

} // namespace

look::Role actionRole(ReviewAction action)
{
    switch (action) {
    case ReviewAction::Destroy:
        return look::Role::Destroy;
    case ReviewAction::Replace:
        return look::Role::Replace;
    case ReviewAction::Update:
        return look::Role::Change;
    case ReviewAction::Create:
        return look::Role::Create;
    default:
        return look::Role::Info;
    }
}

ReviewCards::ReviewCards(QWidget *parent) : QScrollArea(parent)
{
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setAccessibleName(tr("Review of the run"));
}

void ReviewCards::setReview(const desk::Review &review, bool remediesEnabled)
{
    if (review.run != m_review.run) {
        m_expanded.clear();
        m_showsDetails = false;
        m_limit = pageSize;
    }
    if (review.run != m_review.run || review.status != m_review.status)
        verticalScrollBar()->setValue(0);
    m_review = review;
    m_remediesEnabled = remediesEnabled;
    rebuild();
}

void ReviewCards::setFilter(const QString &text)
{
    m_filter = text.trimmed();
    rebuild();
}

void ReviewCards::rebuild()
{
    auto *content = new QWidget;
    auto *layout = new QVBoxLayout(content);
    layout->setContentsMargins(look::spaceLarge, 0, look::spaceLarge, look::spaceLarge);
    layout->setSpacing(look::spaceSmall);
    for (const desk::RunBlock &block : std::as_const(m_review.blocks))
        layout->addWidget(blockCard(block));
    const QStringList left = ReviewText::remainingLines(m_review);
    if (!left.isEmpty()) {
        auto *card = new look::Card(u"waiting"_s, ReviewText::tr("What is left"), look::Role::Warning);
        card->body()->addWidget(new look::TextBlock(sentencesHtml(left.mid(0, m_limit))));
        layout->addWidget(card);
    }
    if (!m_review.summary.isEmpty())
        layout->addWidget(new SummaryCard(m_review, m_limit));
    addNotes(layout);
    if (!m_review.resources.isEmpty() && m_review.status > desk::Review::Status::Applying)
        layout->addWidget(resourcesCard());
    if (!m_review.summary.isEmpty())
        layout->addWidget(detailsToggle());
    if (m_showsDetails && !m_review.summary.isEmpty())
        layout->addWidget(new look::TextBlock(sentencesHtml({m_review.notes.join(u' ')})));
    QList<desk::ItemChanges> items = m_review.items;
    items.removeIf([this](const desk::ItemChanges &item) {
        return !item.item.name.contains(m_filter, Qt::CaseInsensitive) &&
               std::ranges::none_of(item.resources, [this](const desk::ResourceChange &one) {
                   return one.address.contains(m_filter, Qt::CaseInsensitive);
               });
    });
    if (items.size() < m_review.items.size())
        layout->addWidget(new QLabel(tr("The filter hides %1 of %2 items.")
                                         .arg(m_review.items.size() - items.size())
                                         .arg(m_review.items.size())));
    items.removeIf([this](const desk::ItemChanges &item) {
        const bool isUnderWay =
            !item.applied && std::ranges::any_of(item.resources, [](const desk::ResourceChange &one) {
                return one.progress.has_value();
            });
        return !showsDetails() && !isUnderWay && (!item.isExposed || isCalledOff(m_review));
    });
    for (const desk::ItemChanges &item : items.mid(0, m_limit))
        layout->addWidget(itemCard(item));
    if (!m_review.drift.isEmpty())
        layout->addWidget(driftCard());
    const qsizetype longest =
        std::max({items.size(), left.size(), m_review.summary.size(), m_review.notices.size(),
                  m_review.drift.size(), m_review.resources.size()});
    if (longest > m_limit) {
        auto *more = new QPushButton(tr("Show more (%1 of %2 shown)").arg(m_limit).arg(longest));
        connect(more, &QPushButton::clicked, this, [this] {
            m_limit += pageSize;
            rebuild();
        });
        layout->addWidget(more);
    }
    if (std::ranges::any_of(m_review.gates, [](const events::Gate &gate) { return gate.record.has_value(); }))
        layout->addWidget(gateCard());
    layout->addStretch(1);

    const int position = verticalScrollBar()->value();
    // One of the old buttons may be delivering its click right now.
    if (QWidget *old = takeWidget()) {
        old->setParent(this);
        old->hide();
        old->deleteLater();
    }
    setWidget(content);
    QTimer::singleShot(0, content, [this, position] { verticalScrollBar()->setValue(position); });
}

bool ReviewCards::showsDetails() const
{
    return m_showsDetails || m_review.summary.isEmpty();
}

QWidget *ReviewCards::detailsToggle()
{
    auto *toggle = new QToolButton;
    toggle->setObjectName(u"plan-details"_s);
    toggle->setAutoRaise(true);
    toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    toggle->setIcon(look::icon(m_showsDetails ? u"chevron-down"_s : u"chevron-right"_s));
    toggle->setText(tr("Plan details"));
    connect(toggle, &QToolButton::clicked, this, [this] {
        m_showsDetails = !m_showsDetails;
        rebuild();
        Q_EMIT detailsToggled();
        widget()->findChild<QWidget *>(u"plan-details"_s)->setFocus();
    });
    return toggle;
}

void ReviewCards::addNotes(QLayout *layout) const
{
    const auto add = [&](const QString &title, look::Role role, const QStringList &sentences) {
        if (sentences.isEmpty())
            return;
        auto *card = new look::Card(u"warning"_s, title, role);
        card->body()->addWidget(new look::TextBlock(sentencesHtml(sentences)));
        layout->addWidget(card);
    };
    QStringList losses;
    QStringList others;
    for (const events::Note &note : m_review.notices) {
        if (note.isFinal && m_review.asksToDelete())
            losses.append(note.text);
        else if (showsDetails() || !note.isDetail)
            others.append(note.text);
    }
    add(tr("Deleted without a copy"), look::Role::Destroy, losses);
    add(!m_review.asksToDelete() ? tr("Notes")
        : losses.isEmpty()       ? tr("What is deleted")
                                 : tr("The rest"),
        look::Role::Warning, others.mid(0, m_limit));
}

QWidget *ReviewCards::blockCard(const desk::RunBlock &block)
{
    auto *card = new look::Card(u"error"_s, block.title, look::Role::Error);
    const QString reasons = block.reasons.join(u'\n');
    card->body()->addWidget(new look::TextBlock(block.advice.isEmpty() ? monospaced(escapedLines(reasons))
                                                                       : sentencesHtml(block.advice)));
    constexpr int rowWidth = 560;
    QHBoxLayout *row = nullptr;
    int used = 0;
    for (const desk::Remedy &remedy : block.remedies.mid(0, m_limit)) {
        auto *button = new QPushButton(look::icon(u"fix"_s, look::Role::Accent),
                                       QString(remedy.title).replace(u'&', u"&&"_s));
        button->setEnabled(m_remediesEnabled);
        connect(button, &QPushButton::clicked, this, [this, remedy] { Q_EMIT remedyChosen(remedy); });
        used += button->sizeHint().width();
        if (!row || used > rowWidth) {
            row = new QHBoxLayout;
            row->addStretch(1);
            card->body()->addLayout(row);
            used = button->sizeHint().width();
        }
        row->insertWidget(row->count() - 1, button);
    }
    // The advice of a blocked plan says the same as the gate.
    if (!block.advice.isEmpty() && (showsDetails() || m_review.status != desk::Review::Status::Blocked))
        card->body()->addWidget(new look::TextBlock(monospaced(tinted(reasons, look::Role::Muted))));
    return card;
}

QWidget *ReviewCards::itemCard(const desk::ItemChanges &item)
{
    QString title = ReviewText::item(item.item);
    if (m_review.kind == events::RunKind::Bootstrap) // all its resources are in one module
        title.remove(u"module.bootstrap."_s);
    auto *card = new look::Card(item.item.kind.isEmpty() || item.item.kind == desk::resourceKind
                                    ? u"builder"_s
                                    : look::kindIcon(item.item.kind),
                                title, item.applied ? look::Role::Muted : actionRole(item.action));
    if (!item.cost.isEmpty() && m_review.summary.isEmpty())
        card->header()->addWidget(look::makeBadge(costInWords(item.cost), look::Role::Muted));
    if (item.blocked)
        card->header()->addWidget(look::makeBadge(tr("Blocked"), look::Role::Error));
    if (item.applied)
        card->header()->addWidget(look::makeBadge(tr("Applied"), look::Role::Muted));
    else if (QLabel *progress = progressBadge(item))
        card->header()->addWidget(progress);
    else if (item.destroysData && !isCalledOff(m_review))
        card->header()->addWidget(look::makeBadge(tr("Destroys data"), look::Role::Destroy));
    card->header()->addWidget(look::makeBadge(ReviewText::action(item.action), actionRole(item.action)));
    if (!item.notes.isEmpty())
        card->body()->addWidget(new look::TextBlock(sentencesHtml(item.notes)));
    if (item.resources.isEmpty())
        return card;

    auto *details = new look::TextBlock({});
    details->setAccessibleName(tr("Attribute changes of %1").arg(title));
    card->body()->addWidget(details);
    auto *toggle = new QToolButton;
    toggle->setAutoRaise(true);
    toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    toggle->setText(item.resources.size() == 1 ? tr("1 resource")
                                               : tr("%1 resources").arg(item.resources.size()));
    toggle->setMinimumWidth(fontMetrics().horizontalAdvance(tr("%1 resources").arg(10)) +
                            2 * look::spaceLarge);
    toggle->setAccessibleName(tr("Show or hide the attributes of %1").arg(title));
    card->header()->addWidget(toggle);
    const auto expand = [details, toggle, resources = item.resources](bool expanded) {
        toggle->setIcon(look::icon(expanded ? u"chevron-down"_s : u"chevron-right"_s));
        details->setVisible(expanded);
        if (!expanded)
            return;
        QString html;
        for (const desk::ResourceChange &one : resources)
            html += resourceHtml(ReviewText::action(one.action), actionRole(one.action), resourceLabel(one),
                                 ReviewText::relevantAttributes(one));
        details->setHtml(html);
    };
    expand(m_expanded.value(item.item, !item.applied && item.action != ReviewAction::Create &&
                                           (item.blocked || m_review.summary.isEmpty())));
    connect(toggle, &QToolButton::clicked, this, [this, expand, details, ref = item.item] {
        m_expanded.insert(ref, details->isHidden());
        expand(details->isHidden());
    });
    return card;
}

QWidget *ReviewCards::resourcesCard()
{
    auto *card = new look::Card(u"ok"_s, ReviewText::resourcesTitle(m_review), look::Role::Ok);
    if (m_review.kind == events::RunKind::Project) {
        auto *overview = new QPushButton(m_review.sandbox ? tr("Show in State") : tr("Connect from State"));
        connect(overview, &QPushButton::clicked, this, &ReviewCards::overviewAsked);
        card->header()->addWidget(overview);
    }
    QString html = u"<table width=\"99%\" cellspacing=\"0\" cellpadding=\"3\"><tr>"_s;
    for (const QString &heading : {tr("Item"), tr("ID"), tr("Private address")})
        html += u"<td>%1</td>"_s.arg(tinted(heading, look::Role::Muted));
    for (const desk::DeployedResource &one : m_review.resources.mid(0, m_limit)) {
        html += u"</tr><tr><td>%1</td>"_s.arg(escapedLines(ReviewText::item(one.item)));
        for (const QString &value : {one.id, one.address})
            html += u"<td>%1</td>"_s.arg(monospaced(escapedLines(value)).replace("pre-wrap"_L1, "pre"_L1));
    }
    card->body()->addWidget(new look::TextBlock(html + u"</tr></table>"_s));
    if (m_review.sandbox)
        card->body()->addWidget(new look::TextBlock(
            tinted(tr("These resources are emulated. You can connect only to instances in the cloud."),
                   look::Role::Muted)));
    return card;
}

QWidget *ReviewCards::driftCard() const
{
    auto *card = new look::Card(u"warning"_s, tr("Drift: changed outside this project"), look::Role::Warning);
    QString html;
    for (const desk::ResourceDrift &drift : m_review.drift.mid(0, m_limit))
        html += resourceHtml(drift.deleted ? tr("Deleted") : tr("Changed"), look::Role::Warning,
                             drift.address, drift.attributes);
    card->body()->addWidget(new look::TextBlock(html));
    return card;
}

QWidget *ReviewCards::gateCard()
{
    auto *card = new look::Card(u"gate"_s, tr("Gate details"), look::Role::Muted);
    QString html;
    for (const events::Gate &gate : std::as_const(m_review.gates)) {
        if (!gate.record)
            continue;
        html += u"<p style=\"margin:8px 0 2px 0\"><b>%1</b></p><table width=\"99%\" cellpadding=\"2\">"_s.arg(
            escapedLines(gate.root));
        for (const auto &[label, value] : ReviewText::gateDetails(*gate.record))
            html += u"<tr><td width=\"20%\">"_s + tinted(label, look::Role::Muted) + u"</td><td>"_s +
                    monospaced(escapedLines(value)) + u"</td></tr>"_s;
        html += u"</table>"_s;
    }
    auto *details = new look::TextBlock(html);
    card->body()->addWidget(details);
    auto *toggle = new QToolButton;
    toggle->setAutoRaise(true);
    toggle->setAccessibleName(tr("Show or hide the gate details"));
    card->header()->addWidget(toggle);
    const auto expand = [this, details, toggle](bool expanded) {
        m_showsGateDetails = expanded;
        toggle->setIcon(look::icon(expanded ? u"chevron-down"_s : u"chevron-right"_s));
        details->setVisible(expanded);
    };
    expand(m_showsGateDetails);
    connect(toggle, &QToolButton::clicked, this, [this, expand] { expand(!m_showsGateDetails); });
    return card;
}

} // namespace csis::run

#include "moc_reviewcards.cpp"
