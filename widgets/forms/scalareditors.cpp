// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/scalareditors.h"

#include "core/schema/scalars.h"
#include "widgets/look/icons.h"

#include <QAbstractItemView>
#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
#include <QToolButton>

using namespace Qt::StringLiterals;
using csis::look::Role;

namespace csis::forms {

QHBoxLayout *rowOf(QWidget *widget)
{
    auto *layout = new QHBoxLayout(widget);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(look::spaceTiny);
    return layout;
}

LineEditor::LineEditor(const schema::Field &field, QWidget *parent) : FieldEditor(field, parent)
{
    m_edit = new QLineEdit(this);
    QHBoxLayout *row = rowOf(this);
    row->addWidget(m_edit);
    if (!field.form.unit.isEmpty())
        row->addWidget(new QLabel(field.form.unit, this));
    if (field.secret) {
        m_edit->setEchoMode(QLineEdit::Password);
        QAction *reveal = m_edit->addAction(look::icon(u"eye"_s, Role::Muted), QLineEdit::TrailingPosition);
        reveal->setToolTip(tr("Reveal"));
        reveal->setText(tr("Reveal %1").arg(field.name));
        reveal->setCheckable(true);
        connect(reveal, &QAction::toggled, this, [this, reveal](bool shown) {
            m_edit->setEchoMode(shown ? QLineEdit::Normal : QLineEdit::Password);
            reveal->setIcon(look::icon(shown ? u"eye-off"_s : u"eye"_s, Role::Muted));
            reveal->setToolTip(shown ? tr("Hide") : tr("Reveal"));
        });
    }
    connect(m_edit, &QLineEdit::editingFinished, this, &LineEditor::commit);
}

void LineEditor::show(const yaml::Node &value, const EditorContext &context)
{
    m_context = context;
    const QString text = value.isScalar() && !value.isNull() ? value.text() : QString();
    const bool editable = isEditable(value);
    m_edit->setReadOnly(context.readOnly || !editable);
    m_edit->setToolTip(editable ? QString() : tr("This value can only be changed in the editor."));
    m_shown = editable ? text : summaryOf(value);
    showLock(m_edit, value);
    m_edit->setPlaceholderText(m_field.form.control == schema::Control::Date ? tr("YYYY-MM-DD") : context.effective);
    SuggestionList::attach(m_edit, context.suggestions);
    // What is being typed right now wins over what the text said before.
    if (m_edit->text() != m_shown && !(m_edit->hasFocus() && m_edit->isModified())) {
        const int caret = m_edit->cursorPosition();
        m_edit->setText(m_shown);
        m_edit->setCursorPosition(std::min(caret, int(m_shown.size())));
    }
}

QWidget *LineEditor::focusTarget()
{
    return m_edit;
}

void LineEditor::commit()
{
    const QString text = m_edit->text();
    m_edit->setModified(false);
    if (m_edit->isReadOnly() || text == m_shown)
        return;
    m_shown = text;
    if (text.isEmpty() && !m_field.required)
        Q_EMIT intent(make(Intent::Action::Remove, {}, setText()));
    else
        Q_EMIT intent(make(Intent::Action::Set, text, setText()));
}

SwitchEditor::SwitchEditor(const schema::Field &field, QWidget *parent) : FieldEditor(field, parent)
{
    m_box = new QCheckBox(this);
    rowOf(this)->addWidget(m_box);
    connect(m_box, &QCheckBox::clicked, this, [this](bool on) {
        m_box->setTristate(false);
        Q_EMIT intent(make(Intent::Action::Set, on ? u"true"_s : u"false"_s, setText()));
    });
}

void SwitchEditor::show(const yaml::Node &value, const EditorContext &context)
{
    m_context = context;
    const bool set = value.isScalar() && !value.isNull();
    const QString text = set ? lineText(value) : context.effective;
    // A key without a default has a third meaning while it is not written.
    const std::optional<bool> on = text == u'1' || text == u'0' ? text == u'1' : schema::booleanWord(text);
    m_box->setCheckState(!on ? Qt::PartiallyChecked : *on ? Qt::Checked : Qt::Unchecked);
    m_box->setTristate(!on);
    m_box->setText(on ? (*on ? tr("On") : tr("Off")) : text.isEmpty() ? tr("not set") : text);
    m_box->setEnabled(!context.readOnly && isEditable(value));
    QPalette palette;
    if (!set)
        palette.setColor(QPalette::WindowText, palette.color(QPalette::PlaceholderText));
    m_box->setPalette(palette);
}

QWidget *SwitchEditor::focusTarget()
{
    return m_box;
}

NameBox::NameBox(bool free, QWidget *parent) : QWidget(parent), m_free(free)
{
    m_box = new QComboBox(this);
    m_box->setEditable(free);
    m_box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_box->setMinimumContentsLength(4);
    m_box->setInsertPolicy(QComboBox::NoInsert);
    m_box->setFocusPolicy(Qt::StrongFocus);
    rowOf(this)->addWidget(m_box);
    setFocusProxy(m_box);
    if (free) {
        m_box->completer()->setCompletionMode(QCompleter::PopupCompletion);
        m_box->completer()->setFilterMode(Qt::MatchContains);
        m_box->completer()->setCaseSensitivity(Qt::CaseInsensitive);
        connect(m_box->lineEdit(), &QLineEdit::editingFinished, this, &NameBox::commit);
    }
    connect(m_box, &QComboBox::activated, this, &NameBox::commit);
}

void NameBox::setNames(const QStringList &names)
{
    QStringList old;
    for (int i = 0; i < m_box->count(); ++i)
        old.append(m_box->itemText(i));
    if (old == names)
        return;
    const QSignalBlocker blocker(m_box);
    const QString text = m_box->currentText();
    m_box->clear();
    m_box->addItems(names);
    if (m_free)
        m_box->setEditText(text);
}

void NameBox::setValue(const QString &value)
{
    m_shown = value;
    if (m_free) {
        if (m_box->currentText() != value && !(m_box->hasFocus() && m_box->lineEdit()->isModified())) {
            const QSignalBlocker blocker(m_box);
            m_box->setCurrentIndex(m_box->findText(value));
            m_box->setEditText(value);
        }
        return;
    }
    const QSignalBlocker blocker(m_box);
    // A value that is no choice is shown all the same: the text is the truth.
    if (!value.isEmpty() && m_box->findText(value) < 0)
        m_box->insertItem(0, value);
    m_box->setCurrentIndex(value.isEmpty() ? -1 : m_box->findText(value));
}

QString NameBox::value() const
{
    return m_box->currentText().trimmed();
}

void NameBox::commit()
{
    const QString now = value();
    if (m_free)
        m_box->lineEdit()->setModified(false);
    if (now == m_shown)
        return;
    m_shown = now;
    Q_EMIT chosen(now);
}

ComboEditor::ComboEditor(const schema::Field &field, QWidget *parent) : FieldEditor(field, parent)
{
    m_box = new NameBox(field.type == schema::FieldType::Reference, this);
    QHBoxLayout *row = rowOf(this);
    row->addWidget(m_box, 1);
    if (field.type == schema::FieldType::Reference) {
        m_follow = new QToolButton(this);
        m_follow->setIcon(look::icon(u"jump"_s, Role::Muted));
        m_follow->setAutoRaise(true);
        m_follow->setToolTip(tr("Go to definition"));
        m_follow->setAccessibleName(tr("Go to the definition of %1").arg(field.name));
        row->addWidget(m_follow);
        connect(m_follow, &QToolButton::clicked, this, [this] {
            const QString name = m_box->value().isEmpty() ? m_context.effective : m_box->value();
            Q_EMIT referenceFollowed(m_field.refersTo, name);
        });
    }
    connect(m_box, &NameBox::chosen, this, [this](const QString &value) {
        if (value.isEmpty() && !m_field.required)
            Q_EMIT intent(make(Intent::Action::Remove, {}, setText()));
        else
            Q_EMIT intent(make(Intent::Action::Set, value, setText()));
    });
}

void ComboEditor::show(const yaml::Node &value, const EditorContext &context)
{
    m_context = context;
    const bool reference = m_field.type == schema::FieldType::Reference;
    m_box->setNames(reference && context.names ? context.names(m_field.refersTo) : m_field.choices);
    m_box->box()->setPlaceholderText(context.effective);
    if (m_box->box()->lineEdit())
        m_box->box()->lineEdit()->setPlaceholderText(context.effective);
    m_box->setValue(value.isScalar() && !value.isNull() ? lineText(value) : QString());
    m_box->setEnabled(!context.readOnly && isEditable(value));
    if (m_follow)
        m_follow->setVisible(!m_box->value().isEmpty());
}

QWidget *ComboEditor::focusTarget()
{
    return m_box->box();
}

} // namespace csis::forms
