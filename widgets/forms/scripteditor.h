// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/fieldeditor.h"

#include <QPlainTextEdit>

namespace csis::forms {

/// Several lines of text, which are written when the field is left.
class ScriptEditor : public FieldEditor
{
    Q_OBJECT
public:
    ScriptEditor(const schema::Field &field, QWidget *parent);

    void show(const yaml::Node &value, const EditorContext &context) override;
    QWidget *focusTarget() override { return m_text; }
    void commit();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QPlainTextEdit *m_text = new QPlainTextEdit(this);
};

} // namespace csis::forms
