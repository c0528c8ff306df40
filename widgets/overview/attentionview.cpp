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

AttentionView::AttentionView(Workspace *workspace, const AttentionSource *source)
    : m_workspace(workspace), m_source(source), m_column(new QVBoxLayout(new QWidget)),
      m_heading(new QLabel(tr("Needs attention"))), m_more(new ButtonRow)
{
    m_column->setContentsMargins(look::spaceLarge, 0, look::spaceSmall, look::spaceSmall);
    m_column->setSpacing(2);
    m_heading->setFont(look::Look::heading(font()));
    auto *header = new QHBoxLayout;
    header->addWidget(m_heading);
    header->addWidget(m_more, 1);
    m_column->addLayout(header);
    setWidget(m_column->parentWidget());
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(m_heading->text());
    connect(source, &AttentionSource::changed, this, &AttentionView::refresh);
    connect(&look::Look::instance(), &look::Look::changed, this, &AttentionView::refresh);
}

void AttentionView::refresh()
{
    constexpr qsizetype few = 3;
    constexpr qsizetype most = 50;
    const QList<AttentionEntry> &entries = m_source->entries();
    qsizetype count = std::min(entries.size(), m_showsAll ? most : few);
    for (qsizetype i = 0; i < count; ++i)
        showLine(i, attentionIcon(entries[i].level), entries[i].text, entries[i].buttons);
    if (entries.isEmpty() && !m_workspace->live()->summary()->rows.isEmpty())
        showQuietLine(count++);
    for (qsizetype i = count; i < m_lines.size(); ++i)
        m_lines[i].widget->hide();
    QList<PaletteEntry> more;
    if (entries.size() > few)
        more.append(
            {{}, m_showsAll ? tr("Show fewer") : tr("Show all %1").arg(entries.size()), {}, {}, [this] {
                 m_showsAll = !m_showsAll;
                 refresh();
             }});
    m_more->setEntries(more, m_heading->text());
    m_heading->setVisible(!entries.isEmpty());
    m_more->setVisible(!more.isEmpty());
    setVisible(count > 0);
    fit();
}

void AttentionView::showQuietLine(qsizetype position)
{
    const overview::Summary &summary = *m_workspace->live()->summary();
    if (!summary.isChecked())
        showLine(position, look::icon(u"help"_s, look::Role::Muted),
                 tr("It is not known yet whether anything needs attention."), {});
    else
        showLine(position, look::icon(u"ok"_s, look::Role::Ok),
                 summary.facts.drift ? tr("Nothing needs attention.")
                                     : tr("Nothing needs attention. Settings other than types and sizes were "
                                          "not checked for drift."),
                 {});
}

void AttentionView::showLine(qsizetype position, const QIcon &icon, const QString &text,
                             const QList<PaletteEntry> &buttons)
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
    line.icon->setPixmap(icon.pixmap({iconSize, iconSize}, devicePixelRatioF()));
    line.text->setText(text.size() > longestText ? text.first(longestText) + u'…' : text);
    line.buttons->setEntries(buttons, line.text->text());
    line.widget->show();
}

void AttentionView::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    fit();
}

void AttentionView::fit()
{
    m_column->activate();
    setFixedHeight(std::min(m_column->hasHeightForWidth() ? m_column->totalHeightForWidth(viewport()->width())
                                                          : m_column->totalSizeHint().height(),
                            window()->height() * 2 / 5));
}

} // namespace csis::shell

#include "moc_attentionview.cpp"
