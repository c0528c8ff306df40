// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/sheetinput.h"

#include "widgets/forms/controls.h"
#include "widgets/look/icons.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QString placeholderOf(const FormField &row)
{
    const QString value = row.fallback.isEmpty() ? row.field.defaultText : row.fallback;
    return value.isEmpty() || value == "default"_L1 ? value : SheetInput::tr("%1 (default)").arg(value);
}

} // namespace

SheetInput::SheetInput(const FormField &row, const QStringList &names, const forms::KeyChooser &chooseKey,
                       QWidget *parent)
    : QWidget(parent)
{
    using schema::FieldType;
    const schema::Field &field = row.field;
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(look::spaceTiny);
    const QStringList choices = field.isReference() ? names : field.choices;
    if (field.type == FieldType::Boolean || field.form.control == schema::Control::Backup) {
        line->addWidget(m_tick = new QCheckBox);
        connect(m_tick, &QCheckBox::toggled, this, &SheetInput::changed);
    } else if (!field.isList() && (!row.options.isEmpty() || !choices.isEmpty() || field.isReference())) {
        makeBox(row, choices);
    } else {
        makeLine(row, chooseKey);
        if (field.isList() && !choices.isEmpty())
            addNameMenu(choices);
    }
    setFocusProxy(line->itemAt(0)->widget());
    focusProxy()->setObjectName(row.path);
}

void SheetInput::makeLine(const FormField &row, const forms::KeyChooser &chooseKey)
{
    const schema::Field &field = row.field;
    layout()->addWidget(m_line = new QLineEdit);
    m_line->setPlaceholderText(placeholderOf(row));
    if (field.secret)
        m_line->setEchoMode(QLineEdit::PasswordEchoOnEdit);
    forms::SuggestionList::attach(m_line, forms::suggestionsOf(field));
    if (!field.form.unit.isEmpty())
        layout()->addWidget(new QLabel(field.form.unit));
    connect(m_line, &QLineEdit::textChanged, this, &SheetInput::changed);
    if (field.form.control != schema::Control::PublicKeys) {
        if (field.isList() && m_line->placeholderText().isEmpty())
            m_line->setPlaceholderText(tr("none; separate several with commas"));
        return;
    }
    m_line->setPlaceholderText(tr("Paste the contents of a .pub file"));
    auto *fromFile = new QToolButton;
    fromFile->setText(tr("From a file…"));
    fromFile->setEnabled(bool(chooseKey));
    layout()->addWidget(fromFile);
    connect(fromFile, &QToolButton::clicked, this,
            [this, chooseKey] { chooseKey(this, [this](const QString &key) { setValue(key); }); });
}

void SheetInput::addNameMenu(const QStringList &names)
{
    QToolButton *pick = forms::toolButton(u"add"_s, tr("Choose a declared item"), this);
    pick->setPopupMode(QToolButton::InstantPopup);
    pick->setMenu(new QMenu(pick));
    for (const QString &name : names)
        pick->menu()->addAction(QString(name).replace(u'&', u"&&"_s), this, [this, name] {
            setValue(value().isEmpty() ? name : value() + u", "_s + name);
        });
    layout()->addWidget(pick);
}

void SheetInput::makeBox(const FormField &row, const QStringList &choices)
{
    layout()->addWidget(m_box = new QComboBox);
    m_box->setInsertPolicy(QComboBox::NoInsert);
    m_box->setEditable(row.options.isEmpty() && row.field.type != schema::FieldType::Choice);
    for (const auto &[value, text] : row.options)
        m_box->addItem(text, value);
    if (row.options.isEmpty() && !m_box->isEditable())
        m_box->addItem(placeholderOf(row).isEmpty() ? tr("not set") : placeholderOf(row), QString());
    for (const QString &choice : row.options.isEmpty() ? choices : QStringList())
        m_box->addItem(choice, choice);
    if (m_box->isEditable()) {
        m_box->completer()->setCompletionMode(QCompleter::PopupCompletion);
        m_box->completer()->setFilterMode(Qt::MatchContains);
        m_box->lineEdit()->setPlaceholderText(placeholderOf(row));
    }
    connect(m_box, &QComboBox::currentTextChanged, this, &SheetInput::changed);
}

QString SheetInput::value() const
{
    if (m_tick)
        return m_tick->isChecked() ? u"true"_s : QString();
    if (m_box)
        return m_box->isEditable() ? m_box->currentText().trimmed() : m_box->currentData().toString();
    return m_line->text().trimmed();
}

void SheetInput::setValue(const QString &value)
{
    if (m_tick) {
        m_tick->setChecked(!value.isEmpty());
    } else if (m_box) {
        const int index = m_box->findData(value);
        m_box->setCurrentIndex(m_box->isEditable() ? index : std::max(index, 0));
        m_box->setEditText(value);
    } else {
        m_line->setText(value);
    }
}

QString SheetInput::shapeOf(const FormField &row, const QStringList &names)
{
    return (QStringList{QString::number(int(row.field.type)), QString::number(int(row.field.required)),
                        placeholderOf(row)} +
            row.field.choices + names)
        .join(u'\n');
}

} // namespace csis::shell

#include "moc_sheetinput.cpp"
