// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/reviewcards.h"

#include "core/cost/costtext.h"
#include "core/gate/valuediff.h"
#include "core/runreview/gatetext.h"
#include "core/runreview/reviewtext.h"
#include "widgets/look/card.h"
#include "widgets/look/icons.h"
#include "widgets/look/textblock.h"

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

using runreview::ReviewAction;
using runreview::ReviewText;

namespace {

QString escapedLines(const QString &text)
{
    return forStudio(text).toHtmlEscaped().replace(u'\n', u"<br>"_s);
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

QString resourceLabel(const runreview::ResourceChange &change)
{
    const QString label = change.id.isEmpty() ? change.address : u"%1 (%2)"_s.arg(change.address, change.id);
    return change.progress ? label + u" · "_s + ReviewText::progress(*change.progress) : label;
}

// Null until the apply has reached the item.
QLabel *progressBadge(const runreview::ItemChanges &item)
{
    using enum events::ResourceProgress::State;
    std::optional<events::ResourceProgress> shown;
    for (const runreview::ResourceChange &one : item.resources) {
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

QToolButton *foldingButton(const QString &text, const QString &name, bool isOpen)
{
    auto *button = new QToolButton;
    button->setObjectName(name);
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setIcon(look::icon(isOpen ? u"chevron-down"_s : u"chevron-right"_s));
    button->setText(text);
    return button;
}

bool isSaidByRows(const events::Note &note, const runreview::Review &review)
{
    using enum events::Notice;
    const bool isSettled = review.status > runreview::Review::Status::Applying ||
                           std::ranges::contains(review.commonChanges, pending::CommonChange::Topic::Access,
                                                 &pending::CommonChange::topic);
    return note.isDetail || events::isOfKind(note, PendingInside) ||
           (events::isOfKind(note, WillRevoke) && isSettled);
}

// Without rows, the details are all that there is.
bool hasDetailsToggle(const runreview::Review &review)
{
    return !review.rows.isEmpty() ||
           (review.isSingleFile && review.items.isEmpty() && !review.gates.isEmpty());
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
    auto *content = new QWidget;
    auto *layout = new QVBoxLayout(content);
    layout->setContentsMargins(look::spaceLarge, 0, look::spaceLarge, look::spaceLarge);
    layout->setSpacing(look::spaceSmall);
    layout->addWidget(m_above);
    layout->addWidget(m_summary);
    layout->addWidget(m_below);
    layout->addStretch(1);
    setWidget(content);
    m_summary->header()->addStrut(m_log->sizeHint().height());
    m_summary->header()->addWidget(m_log);
    m_summary->header()->addWidget(m_overview);
    connect(m_summary, &SummaryCard::remedyChosen, this, &ReviewCards::remedyChosen);
    connect(m_overview, &QPushButton::clicked, this, &ReviewCards::overviewAsked);
    connect(m_log, &QPushButton::clicked, this, [this] {
        const auto failure =
            std::ranges::find_if_not(m_review.blocks, &QString::isEmpty, &runreview::RunBlock::step);
        Q_EMIT logAsked(failure == m_review.blocks.end() ? QString() : failure->step);
    });
}

void ReviewCards::setReview(const runreview::Review &review, bool remediesEnabled)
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

QLayout *ReviewCards::renew(QWidget *&section)
{
    QWidget *old = std::exchange(section, new QWidget);
    auto *layout = new QVBoxLayout(section);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(look::spaceSmall);
    delete widget()->layout()->replaceWidget(old, section);
    // One of the old buttons may be delivering its click right now.
    old->hide();
    old->deleteLater();
    return layout;
}

void ReviewCards::rebuild()
{
    const int position = verticalScrollBar()->value();
    const QString focused =
        focusWidget() && focusWidget()->hasFocus() && !m_summary->isAncestorOf(focusWidget())
            ? focusWidget()->objectName()
            : QString();
    QLayout *above = renew(m_above);
    if (!m_review.news.isEmpty()) {
        auto *card = new look::Card(u"warning"_s, tr("New since your approval"), look::Role::Warning);
        card->body()->addWidget(new look::TextBlock(sentencesHtml(m_review.news)));
        above->addWidget(card);
    }
    // A block is explained in its row or its card.
    const bool isExplained = !showsDetails() && !std::ranges::all_of(m_review.gates, &events::Gate::passed);
    if ((!runreview::GateText::result(m_review).isEmpty() && !isExplained) ||
        (!m_review.rows.isEmpty() && m_review.status == runreview::Review::Status::Running && !isExplained))
        above->addWidget(gateCard());
    QList<events::Note> heldBack = m_review.notices;
    heldBack.removeIf(
        [](const events::Note &note) { return !events::isOfKind(note, events::Notice::HeldBack); });
    addNoteCard(above, tr("Not in effect"), look::Role::Warning, heldBack);
    m_log->hide();
    QList<std::pair<QStringList, QList<runreview::Remedy>>>
        shown; // several root modules often have one cause
    for (const runreview::RunBlock &block : std::as_const(m_review.blocks)) {
        const bool isInRow = std::ranges::contains(m_review.rows, block.item, &runreview::ChangeRow::item);
        if (isInRow && !block.step.isEmpty())
            m_log->show();
        if (!isInRow && (block.sentences.isEmpty() || !shown.contains({block.sentences, block.remedies})))
            above->addWidget(blockCard(block));
        if (!isInRow)
            shown.append({block.sentences, block.remedies});
    }
    m_summary->setReview(m_review, m_limit, m_remediesEnabled);
    m_summary->setVisible(!m_review.rows.isEmpty());
    m_overview->setText(m_review.sandbox ? tr("Show in the Overview") : tr("Connect from the Overview"));
    m_overview->setVisible(!m_review.resources.isEmpty() &&
                           m_review.status == runreview::Review::Status::Applied);

    QLayout *below = renew(m_below);
    const qsizetype longest =
        std::max({m_review.rows.size(), m_review.notices.size(),
                  showsDetails() ? std::max(m_review.items.size(), m_review.drift.size()) : 0});
    addNotes(below);
    if (hasDetailsToggle(m_review) && !m_review.gates.isEmpty())
        below->addWidget(detailsToggle());
    if (showsDetails())
        addDetails(below);
    if (longest > m_limit) {
        auto *more = new QPushButton(tr("Show more (%1 of %2 shown)").arg(m_limit).arg(longest));
        more->setObjectName(u"show-more"_s);
        connect(more, &QPushButton::clicked, this, [this] {
            m_limit += pageSize;
            rebuild();
        });
        below->addWidget(more);
    }
    for (QWidget *section : {m_above, m_below}) {
        section->setVisible(section->layout()->count() > 0);
        if (auto *again = focused.isEmpty() ? nullptr : section->findChild<QWidget *>(focused))
            again->setFocus();
    }
    QTimer::singleShot(0, m_below, [this, position] { verticalScrollBar()->setValue(position); });
}

void ReviewCards::addDetails(QLayout *layout)
{
    if (hasDetailsToggle(m_review))
        layout->addWidget(new look::TextBlock(sentencesHtml({m_review.notes.join(u' ')})));
    QList<runreview::ItemChanges> items = m_review.items;
    items.removeIf([this](const runreview::ItemChanges &item) {
        return !item.item.name.contains(m_filter, Qt::CaseInsensitive) &&
               std::ranges::none_of(item.resources, [this](const runreview::ResourceChange &one) {
                   return one.address.contains(m_filter, Qt::CaseInsensitive);
               });
    });
    if (items.size() < m_review.items.size())
        layout->addWidget(new QLabel(tr("The filter hides %1 of %2 items.")
                                         .arg(m_review.items.size() - items.size())
                                         .arg(m_review.items.size())));
    for (const runreview::ItemChanges &item : items.mid(0, m_limit))
        layout->addWidget(itemCard(item));
    if (!m_review.drift.isEmpty())
        layout->addWidget(driftCard());
}

bool ReviewCards::showsDetails() const
{
    return m_showsDetails || !hasDetailsToggle(m_review);
}

QWidget *ReviewCards::detailsToggle()
{
    QToolButton *toggle = foldingButton(tr("Plan details"), u"plan-details"_s, m_showsDetails);
    connect(toggle, &QToolButton::clicked, this, [this] {
        m_showsDetails = !m_showsDetails;
        rebuild();
        Q_EMIT detailsToggled();
        m_below->findChild<QWidget *>(u"plan-details"_s)->setFocus();
    });
    return toggle;
}

QWidget *ReviewCards::buttonsFor(const QList<runreview::Remedy> &remedies)
{
    const bool awaitsApproval = m_review.status == runreview::Review::Status::AwaitingApproval;
    return remedyButtons(
        remedies.mid(0, m_limit), [this](const runreview::Remedy &remedy) { Q_EMIT remedyChosen(remedy); },
        [&](const runreview::Remedy &remedy) {
            return m_remediesEnabled || (awaitsApproval && precedesApproval(remedy));
        });
}

void ReviewCards::addNoteCard(QLayout *layout, const QString &title, look::Role role,
                              const QList<events::Note> &notes)
{
    QStringList sentences;
    QList<runreview::Remedy> remedies;
    for (const events::Note &note : notes) {
        sentences.append(note.advice.sentenceOr(note.message));
        for (const Remedy &remedy : note.advice.remedies) {
            if (!remedies.contains(runreview::Remedy{remedy}))
                remedies.append({remedy});
        }
    }
    if (sentences.isEmpty())
        return;
    sentences.removeDuplicates();
    auto *card = new look::Card(role == look::Role::Info ? u"info"_s : u"warning"_s, title, role);
    card->body()->addWidget(new look::TextBlock(sentencesHtml(sentences)));
    if (!remedies.isEmpty())
        card->body()->addWidget(buttonsFor(remedies));
    layout->addWidget(card);
}

void ReviewCards::addNotes(QLayout *layout)
{
    const auto add = std::bind_front(&ReviewCards::addNoteCard, this, layout);
    using enum events::Note::Meaning;
    QList<events::Note> losses;
    QMap<events::Note::Meaning, QList<events::Note>> others;
    for (const events::Note &note : std::as_const(m_review.notices)) {
        if (note.isFinal && m_review.asksToDelete())
            losses.append(note);
        else if (!events::isOfKind(note, events::Notice::HeldBack) &&
                 (showsDetails() || !isSaidByRows(note, m_review)))
            others[note.meaning].append(note);
    }
    add(tr("Deleted without a copy"), look::Role::Destroy, losses);
    add(tr("Not in effect"), look::Role::Warning, others[NotDone]);
    add(tr("Not checked"), look::Role::Warning, others[NotChecked]);
    if (m_review.asksToDelete())
        add(losses.isEmpty() ? tr("What is deleted") : tr("The rest"), look::Role::Warning,
            others[Nothing].mid(0, m_limit));
    else
        add(tr("Notes"), look::Role::Info, others[Nothing].mid(0, m_limit));
    if (const QStringList skipped = runreview::ReviewText::skipped(m_review); !skipped.isEmpty())
        layout->addWidget(new look::TextBlock(sentencesHtml({skipped.join(u' ')})));
}

QWidget *ReviewCards::blockCard(const runreview::RunBlock &block)
{
    auto *card = m_review.needsPreparation()
                     ? new look::Card(u"cloud"_s, tr("This project needs something that the account lacks"),
                                      look::Role::Accent)
                     : new look::Card(u"error"_s, block.heading.isEmpty() ? block.title : block.heading,
                                      look::Role::Error);
    const QStringList sentences = block.sentences.isEmpty() ? block.advice : block.sentences;
    if (!sentences.isEmpty())
        card->body()->addWidget(new look::TextBlock(sentencesHtml(sentences)));
    if (sentences.isEmpty() || (showsDetails() && !m_review.gates.isEmpty() && sentences != block.reasons)) {
        auto *excerpt = new look::TextBlock(monospaced(
            tinted(block.reasons.join(u'\n'), sentences.isEmpty() ? look::Role::Text : look::Role::Muted)));

        card->body()->addWidget(excerpt);
    }
    if (!block.remedies.isEmpty())
        card->body()->addWidget(buttonsFor(block.remedies));
    if (!block.step.isEmpty() && m_review.kind != events::RunKind::Stateless) {
        auto *log = new QPushButton(m_log->text());
        connect(log, &QPushButton::clicked, this, [this, step = block.step] { Q_EMIT logAsked(step); });
        card->header()->addWidget(log);
    }
    return card;
}

QWidget *ReviewCards::itemCard(const runreview::ItemChanges &item)
{
    QString title = ReviewText::item(item.item);
    if (m_review.kind == events::RunKind::Bootstrap) // all its resources are in one module
        title.remove(u"module.bootstrap."_s);
    auto *card = new look::Card(item.item.kind.isEmpty() || item.item.kind == runreview::resourceKind
                                    ? u"builder"_s
                                    : look::kindIcon(item.item.kind),
                                title, item.applied ? look::Role::Muted : actionRole(item.action));
    if (!item.cost.isEmpty() && !m_review.expected)
        card->header()->addWidget(look::makeBadge(costInWords(item.cost), look::Role::Muted));
    if (item.blocked)
        card->header()->addWidget(look::makeBadge(tr("Blocked"), look::Role::Error));
    if (item.applied)
        card->header()->addWidget(look::makeBadge(tr("Applied"), look::Role::Muted));
    else if (QLabel *progress = progressBadge(item))
        card->header()->addWidget(progress);
    else if (item.destroysData && !isCalledOff(m_review) && !m_review.archives(item.item.name))
        card->header()->addWidget(look::makeBadge(tr("Destroys data"), look::Role::Destroy));
    card->header()->addWidget(look::makeBadge(ReviewText::action(item.action), actionRole(item.action)));
    if (!item.notes.isEmpty())
        card->body()->addWidget(new look::TextBlock(sentencesHtml(item.notes)));
    for (const runreview::RunBlock &block : std::as_const(m_review.blocks)) {
        if (block.item == item.item && !block.root.isEmpty())
            card->body()->addWidget(
                new look::TextBlock(monospaced(tinted(block.reasons.join(u'\n'), look::Role::Muted))));
    }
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
        for (const runreview::ResourceChange &one : resources)
            html += resourceHtml(ReviewText::action(one.action), actionRole(one.action), resourceLabel(one),
                                 ReviewText::relevantAttributes(one));
        details->setHtml(html);
    };
    expand(m_expanded.value(item.item, !item.applied && item.action != ReviewAction::Create &&
                                           (item.blocked || !m_review.expected)));
    connect(toggle, &QToolButton::clicked, this, [this, expand, details, ref = item.item] {
        m_expanded.insert(ref, details->isHidden());
        expand(details->isHidden());
    });
    return card;
}

QWidget *ReviewCards::driftCard() const
{
    auto *card = new look::Card(u"warning"_s, tr("Drift: changed outside this project"), look::Role::Warning);
    QString html;
    for (const runreview::ResourceDrift &drift : m_review.drift.mid(0, m_limit))
        html += resourceHtml(drift.deleted ? tr("Deleted") : tr("Changed"), look::Role::Warning,
                             drift.address, drift.attributes);
    card->body()->addWidget(new look::TextBlock(html));
    return card;
}

QWidget *ReviewCards::gateCard()
{
    const QString result = runreview::GateText::result(m_review);
    const bool hasPassed = std::ranges::all_of(m_review.gates, &events::Gate::passed);
    auto *card = result.isEmpty()
                     ? new look::Card(u"gate"_s, tr("The gate checks each plan before it is applied."),
                                      look::Role::Muted)
                     : new look::Card(u"gate"_s, result, hasPassed ? look::Role::Ok : look::Role::Destroy);
    if (m_showsGateDetails && !result.isEmpty())
        card->body()->addWidget(new look::TextBlock(sentencesHtml(runreview::GateText::findings(m_review))));
    QToolButton *toggle = foldingButton(tr("Gate details"), u"gate-details"_s, m_showsGateDetails);
    toggle->setEnabled(!result.isEmpty());
    card->header()->addWidget(toggle);
    connect(toggle, &QToolButton::clicked, this, [this] {
        m_showsGateDetails = !m_showsGateDetails;
        rebuild();
    });
    return card;
}

} // namespace csis::run

#include "moc_reviewcards.cpp"
