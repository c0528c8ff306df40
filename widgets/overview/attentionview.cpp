// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/attentionview.h"

#include "widgets/look/icons.h"
#include "widgets/overview/buttonrow.h"

#include <QHBoxLayout>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QIcon attentionIcon(overview::Attention::Level level)
{
    using enum overview::Attention::Level;
    if (level <= Warning)
        return level == Error ? look::icon(u"error"_s, look::Role::Error)
                              : look::icon(u"warning"_s, look::Role::Warning);
    return level != Advice ? look::icon(u"info"_s, look::Role::Muted)
                           : look::icon(u"fix"_s, look::Role::Accent);
}

} // namespace

AttentionView::AttentionView() : m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(look::spaceTiny);
    setAccessibleName(tr("Needs attention"));
    connect(&look::Look::instance(), &look::Look::changed, this, &AttentionView::refresh);
    hide();
}

void AttentionView::setEntries(const QList<AttentionEntry> &entries)
{
    m_entries = entries;
    refresh();
}

void AttentionView::refresh()
{
    constexpr auto advice = overview::Attention::Level::Advice;
    const auto folded = int(std::ranges::count(m_entries, advice, &AttentionEntry::level)) - 1;
    qsizetype count = 0;
    bool hasAdvice = false;
    for (AttentionEntry entry : std::as_const(m_entries)) {
        const bool isFirstAdvice = entry.level == advice && !std::exchange(hasAdvice, true);
        if (isFirstAdvice && folded > 0)
            entry.buttons.insert(entry.buttons.size() - 1,
                                 {{},
                                  m_showsAllAdvice ? tr("Less advice") : tr("More advice (%1)").arg(folded),
                                  {},
                                  {},
                                  [this] {
                                      m_showsAllAdvice = !m_showsAllAdvice;
                                      refresh();
                                  }});
        if (entry.level != advice || isFirstAdvice || m_showsAllAdvice)
            showLine(count++, entry);
    }
    for (qsizetype i = count; i < m_lines.size(); ++i)
        m_lines[i].widget->hide();
    setVisible(count > 0);
}

void AttentionView::showLine(qsizetype position, const AttentionEntry &entry)
{
    constexpr int iconSize = 16;
    constexpr qsizetype longestText = 400;
    if (position == m_lines.size()) {
        const Line &added = m_lines.emplace_back(new QWidget, new QLabel, new QLabel, new ButtonRow);
        added.text->setTextFormat(Qt::PlainText);
        added.text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        added.text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        added.text->setWordWrap(true);
        auto *row = new QHBoxLayout(added.widget);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(look::spaceSmall);
        row->addWidget(added.icon);
        row->addWidget(added.text, 1);
        row->addWidget(added.buttons);
        m_column->addWidget(added.widget);
    }
    const Line &line = m_lines.at(position);
    const QString &text = entry.text;
    line.icon->setPixmap(attentionIcon(entry.level).pixmap({iconSize, iconSize}, devicePixelRatioF()));
    line.text->setText(text.size() > longestText ? text.first(longestText) + u'…' : text);
    line.text->setForegroundRole(entry.level == overview::Attention::Level::Unchecked
                                     ? QPalette::PlaceholderText
                                     : QPalette::WindowText);
    line.buttons->setEntries(entry.buttons, line.text->text());
    line.widget->show();
}

} // namespace csis::shell

#include "moc_attentionview.cpp"
