// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/columnselector.h"

#include "widgets/look/look.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>

namespace csis::shell {

using people::ColumnRole;

ColumnSelector::ColumnSelector()
{
    using enum ColumnRole;
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(look::spaceSmall);
    grid->setVerticalSpacing(look::spaceTiny);
    for (const ColumnRole role : {Login, Key, GitHub, GitLab, Admin, FirstName, LastName}) {
        const int index = int(m_boxes.size());
        auto *label = new QLabel(people::ListColumns::label(role));
        auto *box = m_boxes[role] = new QComboBox;
        label->setBuddy(box);
        label->setForegroundRole(QPalette::PlaceholderText);
        box->setAccessibleName(tr("Column for “%1”").arg(label->text()));
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->addItem(tr("Automatic"));
        grid->addWidget(label, 0, index);
        grid->addWidget(box, 1, index);
        grid->setColumnStretch(index, 1);
        connect(box, &QComboBox::activated, this, &ColumnSelector::changed);
    }
    setEnabled(false);
}

void ColumnSelector::setColumns(const people::ListColumns &columns)
{
    if (columns.titles == m_titles && columns.withKeys == m_withKeys)
        return;
    const people::ColumnChoices before = choices();
    const bool isSameTable = std::exchange(m_titles, columns.titles) == columns.titles;
    m_withKeys = columns.withKeys;
    QStringList withKeys;
    for (const qsizetype column : columns.withKeys)
        withKeys.append(QString::number(column + 1));
    for (const auto &[role, box] : m_boxes.asKeyValueRange()) {
        const int kept = isSameTable ? box->currentIndex() : 0;
        box->clear();
        box->addItem(tr("Automatic"));
        box->addItem(role == ColumnRole::Login ? tr("The account's name") : tr("No column"), QStringList());
        for (qsizetype i = 0; i < m_titles.size(); ++i)
            box->addItem(m_titles[i].isEmpty() ? columns.nameOf(i) : m_titles[i].simplified(),
                         QStringList{QString::number(i + 1)});
        if (role == ColumnRole::Key && withKeys.size() > 1)
            box->addItem(tr("All columns with keys"), withKeys);
        box->setCurrentIndex(kept < box->count() ? kept : 0);
    }
    setEnabled(!m_titles.isEmpty());
    if (choices() != before)
        Q_EMIT changed();
}

people::ColumnChoices ColumnSelector::choices() const
{
    people::ColumnChoices chosen;
    for (const auto &[role, box] : m_boxes.asKeyValueRange()) {
        if (box->currentIndex() > 0)
            chosen.insert(role, box->currentData().toStringList());
    }
    return chosen;
}

} // namespace csis::shell

#include "moc_columnselector.cpp"
