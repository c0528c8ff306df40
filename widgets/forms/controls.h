// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/listeditors.h"

class QCheckBox;

namespace csis::forms {

/// Turns a mapping such as `backup` or `schedule` on and off. The form shows its keys only while it is on.
class FeatureSwitch : public FieldEditor
{
    Q_OBJECT

public:
    FeatureSwitch(const schema::Field &field, QWidget *parent);

    void show(const yaml::Node &value, const EditorContext &context) override;
    QWidget *focusTarget() override;
    bool isOn() const;

private:
    Intent backupIntent(bool on) const;
    Intent scheduleIntent(bool on) const;

    QCheckBox *m_box;
    bool m_hasSettings = false; ///< which turning it off must keep
};

/// A button for each day of the week.
class WeekdaysEditor : public FieldEditor
{
    Q_OBJECT

public:
    WeekdaysEditor(const schema::Field &field, QWidget *parent);

    void show(const yaml::Node &value, const EditorContext &context) override;
    QWidget *focusTarget() override;

private:
    void toggle(QToolButton *clicked);

    QList<QToolButton *> m_days;
};

/// A list of SSH public keys. It writes only complete keys, and shows their fingerprints.
class PublicKeysEditor : public ListEditor
{
    Q_OBJECT

public:
    PublicKeysEditor(const schema::Field &field, QWidget *parent);

    void show(const yaml::Node &value, const EditorContext &context) override;

private:
    QString accept(QLineEdit *line, const QString &text) override;
    void showNote(const QString &text, bool isWarning);

    QToolButton *m_fromFile;
    QLabel *m_note;
    QStringList m_keys; ///< as they are written, which leaving their line must not change
};

/// The editor of a field's schema::Control; null if the editor of its type serves.
FieldEditor *makeControl(const schema::Field &field, QWidget *parent);

/// What a field's own description proposes; null for most fields.
Suggestions suggestionsOf(const schema::Field &field);

} // namespace csis::forms
