// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/forms/fieldeditor.h"
#include "widgets/operations/addform.h"

class QCheckBox;
class QComboBox;

namespace csis::shell {

/// The control for one FormField in a sheet. Its value is text: a list is separated by commas, and an
/// unticked box is empty.
class SheetInput : public QWidget
{
    Q_OBJECT

public:
    /// `names` are those that the field can refer to.
    SheetInput(const FormField &row, const QStringList &names, const forms::KeyChooser &chooseKey,
               QWidget *parent);

    QString value() const;
    void setValue(const QString &value);
    /// Equal for rows that one control can serve.
    static QString shapeOf(const FormField &row, const QStringList &names);

Q_SIGNALS:
    void changed();

private:
    void makeLine(const FormField &row, const forms::KeyChooser &chooseKey);
    void addNameMenu(const QStringList &names);
    void makeBox(const FormField &row, const QStringList &choices);

    QLineEdit *m_line = nullptr;
    QComboBox *m_box = nullptr;
    QCheckBox *m_tick = nullptr;
};

} // namespace csis::shell
