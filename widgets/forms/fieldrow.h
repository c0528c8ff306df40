// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/formcontent.h"

class QLabel;

namespace csis::forms {

class EntriesPanel;
class FieldsPanel;

/// One field of a form: its label with the YAML key, its editor, and a note on problems and on where its
/// value comes from. A mapping or a list of mappings has its own rows below.
class FieldRow : public QWidget
{
    Q_OBJECT

public:
    FieldRow(const schema::Field &field, int depth, QWidget *parent);

    const schema::Field &field() const { return m_field; }
    /// `content` is that of the mapping which has the field.
    void setContent(const FormContent &content);
    /// Also finds the keys of a nested mapping. Returns false if the key is not in this row.
    bool focusField(const QString &key);
    /// The innermost key that has the focus; empty if the focus is elsewhere.
    QString focusedKey() const;

Q_SIGNALS:
    void intent(const csis::forms::Intent &intent);
    void showInText(const QString &key);
    void referenceFollowed(const QString &kind, const QString &name);

protected:
    bool event(QEvent *event) override;

private:
    void arrange();
    template<class Part> void forwardSignals(Part *part);
    QLabel *makeLabel();
    void showNested(const FormContent &content, const yaml::Node &value);
    QString note(const FormContent &content, const rules::EffectiveValue &effective) const;

    const schema::Field &m_field;
    const Suggestions m_suggestions;
    FieldEditor *m_editor = nullptr;
    FieldsPanel *m_panel = nullptr;
    EntriesPanel *m_entries = nullptr;
    QToolButton *m_reset = nullptr;
    QLabel *m_note;
    Intent m_removal;
    QLabel *m_label = nullptr;
    int m_labelWidth = 0;
    bool m_isStacked = false; ///< the editor is below its label, because they do not fit side by side
};

} // namespace csis::forms
