// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/scripteditor.h"

#include "core/secrets/markers.h"
#include "widgets/look/look.h"

#include <QHBoxLayout>

namespace csis::forms {

ScriptEditor::ScriptEditor(const schema::Field &field, QWidget *parent) : FieldEditor(field, parent)
{
    m_text->setFont(look::Look::fixedFont());
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(7 * m_text->fontMetrics().lineSpacing());
    m_text->installEventFilter(this);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_text);
}

void ScriptEditor::show(const yaml::Node &value, const EditorContext &context)
{
    const bool isBeingTyped = m_text->document()->isModified() && m_context.item == context.item;
    m_context = context;
    m_text->setReadOnly(context.readOnly || value.isMapping() || value.isSequence() ||
                        secrets::isMarker(value.text()));
    if (!isBeingTyped && m_text->toPlainText() != lineText(value))
        m_text->setPlainText(lineText(value));
}

void ScriptEditor::commit()
{
    if (!m_text->document()->isModified())
        return;
    m_text->document()->setModified(false);
    const QString text = m_text->toPlainText();
    Q_EMIT intent(make(text.isEmpty() ? Intent::Action::Remove : Intent::Action::Set, text, setText()));
}

bool ScriptEditor::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::FocusOut)
        commit();
    return false;
}

} // namespace csis::forms

#include "moc_scripteditor.cpp"
