// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/savedplanview.h"

#include "core/base/remedies.h"
#include "core/runreview/gatetext.h"
#include "core/runreview/reviewtext.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QIcon>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QIcon verbIcon(pending::Verb verb)
{
    using enum pending::Verb;
    switch (verb) {
    case Delete:
        return look::icon(u"chip-destroy"_s, look::Role::Destroy);
    case Replace:
    case RollBack:
    case Move:
        return look::icon(u"chip-replace"_s, look::Role::Replace);
    case Create:
        return look::icon(u"chip-create"_s, look::Role::Create);
    default:
        return look::icon(u"chip-change"_s, look::Role::Change);
    }
}

QString headlineOf(const runreview::Review &review)
{
    using enum runreview::Review::Status;
    switch (review.status) {
    case NoChanges:
        return SavedPlanView::tr("OpenTofu plans no changes.");
    case Planned:
        return SavedPlanView::tr("The gate allows the changes below. Choose Review to approve them.");
    case Blocked:
        return SavedPlanView::tr("This change would be blocked. Choose Review to see what you can do.");
    default:
        return SavedPlanView::tr("The plan failed. Choose Review to see its log.");
    }
}

} // namespace

SavedPlanView::SavedPlanView(QAction *enabled)
{
    auto *box = new QCheckBox(enabled->text());
    box->setChecked(enabled->isChecked());
    connect(box, &QCheckBox::clicked, enabled, &QAction::trigger);
    connect(enabled, &QAction::toggled, box, &QCheckBox::setChecked);
    m_progress->setRange(0, 0);
    m_progress->setAccessibleName(tr("Planning the saved files…"));
    m_outdated->setText(tr("The project has changed since this plan. Save to plan again."));
    m_outdated->setForegroundRole(QPalette::PlaceholderText);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setWordWrap(true);
    m_list->setSpacing(2);
    m_list->setIconSize({16, 16});
    m_list->setAccessibleName(tr("Plan of the saved files"));
    auto *header = new QHBoxLayout;
    header->setContentsMargins(look::space, look::spaceSmall, look::space, 0);
    header->setSpacing(look::space);
    header->addWidget(box, 1);
    header->addWidget(m_progress, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    for (QLabel *label : {m_headline, m_outdated}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setContentsMargins(look::space, look::spaceTiny, look::space, look::spaceTiny);
        layout->addWidget(label);
    }
    layout->addWidget(m_list, 1);
    layout->addStretch();
    connect(m_list, &QListWidget::itemActivated, this, [this](const QListWidgetItem *line) {
        if (const model::ItemRef item = m_items.value(m_list->row(line)); !item.kind.isEmpty())
            Q_EMIT itemActivated(item);
    });
    showNote({});
}

void SavedPlanView::showNote(const QString &text)
{
    m_headline->setText(text);
    m_hasPlan = false;
    m_items.clear();
    m_list->clear();
    m_list->hide();
    m_progress->hide();
    m_outdated->hide();
}

void SavedPlanView::showPlanning()
{
    showNote(tr("Planning the saved files…"));
    m_progress->show();
}

void SavedPlanView::addLine(const QIcon &icon, const QString &text, const model::ItemRef &item)
{
    new QListWidgetItem(icon, text, m_list);
    m_items.append(item);
}

void SavedPlanView::showPlan(const runreview::Review &review)
{
    using runreview::ReviewText;
    showNote(headlineOf(review));
    m_hasPlan = true;
    for (const runreview::RunBlock &block : review.blocks) {
        if (!std::ranges::contains(review.rows, block.item, &runreview::ChangeRow::item))
            addLine(look::icon(u"error"_s, look::Role::Error),
                    (QStringList{block.heading.isEmpty() ? block.title : block.heading} << withoutCodeMarks(
                         (block.sentences.isEmpty() ? block.reasons : block.sentences).mid(0, 3).join(u'\n')))
                        .join(u'\n'));
    }
    for (const runreview::ChangeRow &row : review.rows)
        addLine(row.state == runreview::ChangeRow::State::Blocked ? look::icon(u"error"_s, look::Role::Error)
                                                                  : verbIcon(row.verb),
                ReviewText::plainText(row), row.item);
    for (const QString &change : review.commonTexts())
        addLine(verbIcon(pending::Verb::Update), change);
    if (const QString result = runreview::GateText::result(review); !result.isEmpty())
        addLine(look::icon(u"gate"_s, look::Role::Muted), result);
    m_list->setVisible(m_list->count() > 0);
}

void SavedPlanView::setOutdated(bool outdated)
{
    m_outdated->setVisible(outdated && m_hasPlan);
}

QStringList SavedPlanView::lines() const
{
    QStringList texts;
    for (int i = 0; i < m_list->count(); ++i)
        texts.append(m_list->item(i)->text());
    return texts;
}

} // namespace csis::shell

#include "moc_savedplanview.cpp"
