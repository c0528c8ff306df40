// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/fieldspanel.h"

#include "widgets/forms/fieldrow.h"
#include "widgets/forms/formsections.h"
#include "widgets/look/icons.h"

#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;
using csis::look::Look;
using csis::look::Role;
using csis::schema::Field;

namespace csis::forms {

FieldsPanel::FieldsPanel(int depth, QWidget *parent) : QWidget(parent), m_depth(depth)
{
    m_layout = new QVBoxLayout(this);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(look::spaceSmall);
}

void FieldsPanel::show(const FormContent &content, bool fresh)
{
    // An item keeps its rows, and what is typed in them, when it moves in its list.
    const bool same = content.kind == m_content.kind && content.path.mid(2) == m_content.path.mid(2) && content.traits == m_content.traits && m_body && !fresh;
    m_content = content;
    if (!same)
        build();
    for (FieldRow *row : std::as_const(m_rows))
        row->setContent(m_content);
    showUnknown();
}

void FieldsPanel::build()
{
    // The change that leads here may have come from a widget in there, which is still on the stack.
    if (m_body) {
        // What loses the focus by going must not ask for a change: it would meet another item.
        for (FieldRow *row : std::as_const(m_rows))
            row->blockSignals(true);
        m_body->hide();
        m_layout->removeWidget(m_body);
        m_body->deleteLater();
    }
    m_rows.clear();
    m_more = nullptr;
    m_moreBody = nullptr;
    m_body = new QWidget(this);
    m_layout->addWidget(m_body);
    auto *column = new QVBoxLayout(m_body);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(look::spaceSmall);
    const FormSections sections = sectionsOf(m_content);
    for (const auto &[section, fields] : sections.shown.asKeyValueRange()) {
        if (const QString title = sectionTitle(section); !title.isEmpty()) {
            auto *heading = new QLabel(title, m_body);
            heading->setFont(Look::heading(heading->font()));
            heading->setContentsMargins(0, look::spaceSmall, 0, 0);
            column->addWidget(heading);
        }
        for (const Field *field : fields)
            addRow(*field, column);
    }
    m_unknown = new QVBoxLayout;
    m_unknown->setSpacing(look::spaceTiny);
    column->addLayout(m_unknown);
    if (!sections.onRequest.isEmpty()) {
        m_more = new QToolButton(m_body);
        m_more->setAutoRaise(true);
        m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        m_more->setText(tr("Advanced"));
        m_moreBody = new QWidget(m_body);
        auto *more = new QVBoxLayout(m_moreBody);
        more->setContentsMargins(0, 0, 0, 0);
        more->setSpacing(look::spaceSmall);
        for (const Field *field : sections.onRequest)
            addRow(*field, more);
        column->addWidget(m_more, 0, Qt::AlignLeft);
        column->addWidget(m_moreBody);
        connect(m_more, &QToolButton::clicked, this, [this] { setMoreShown(!m_moreShown); });
        setMoreShown(m_moreShown);
    }
}

void FieldsPanel::addRow(const Field &field, QVBoxLayout *column)
{
    auto *row = m_rows.emplaceBack(new FieldRow(field, m_depth, column->parentWidget()));
    connect(row, &FieldRow::intent, this, &FieldsPanel::intent);
    connect(row, &FieldRow::showInText, this, &FieldsPanel::showInText);
    connect(row, &FieldRow::referenceFollowed, this, &FieldsPanel::referenceFollowed);
    column->addWidget(row);
}

void FieldsPanel::showUnknown()
{
    QStringList unknown;
    for (const yaml::Entry &entry : m_content.item.entries())
        if (!m_content.kind->field(entry.key.text()))
            unknown.append(entry.key.text());
    while (QLayoutItem *item = m_unknown->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    if (unknown.isEmpty())
        return;
    auto *heading = new QLabel(tr("Unknown keys"), m_body);
    heading->setFont(Look::heading(heading->font()));
    m_unknown->addWidget(heading);
    for (const QString &key : std::as_const(unknown)) {
        auto *link = new QToolButton(m_body);
        link->setAutoRaise(true);
        link->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        link->setIcon(look::icon(u"jump"_s, Role::Muted));
        const QString value = summaryOf(m_content.item.find(key));
        link->setText(key + u": "_s + link->fontMetrics().elidedText(value, Qt::ElideRight, 200));
        link->setToolTip(tr("Show this key in YAML"));
        link->setAccessibleName(tr("Show %1 in YAML").arg(key));
        connect(link, &QToolButton::clicked, this, [this, key] { Q_EMIT showInText(key); });
        m_unknown->addWidget(link, 0, Qt::AlignLeft);
    }
}

bool FieldsPanel::focusField(const QString &key)
{
    const auto own = std::ranges::find(m_rows, key, [](const FieldRow *row) { return row->field().name; });
    if (own == m_rows.end())
        return std::ranges::any_of(m_rows, [&](FieldRow *row) { return row->focusField(key); });
    if ((*own)->parentWidget() == m_moreBody)
        setMoreShown(true);
    return (*own)->focusField(key);
}

QString FieldsPanel::focusedKey() const
{
    for (const FieldRow *row : m_rows) {
        if (const QString key = row->focusedKey(); !key.isEmpty())
            return key;
    }
    return {};
}

void FieldsPanel::setMoreShown(bool shown)
{
    m_moreShown = shown;
    if (!m_more)
        return;
    m_more->setAccessibleName(shown ? tr("Hide the keys that are not set") : tr("Show the keys that are not set"));
    m_more->setIcon(look::icon(shown ? u"chevron-down"_s : u"chevron-right"_s, Role::Muted));
    m_moreBody->setVisible(shown);
}

bool FieldsPanel::isMoreShown() const
{
    return m_moreShown;
}

} // namespace csis::forms
