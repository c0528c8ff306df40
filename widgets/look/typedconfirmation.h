// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>

namespace csis::look {

/// The confirmation of everything that cannot be undone: the user types the names of what it hits.
class TypedConfirmation : public QWidget
{
    Q_DECLARE_TR_FUNCTIONS(csis::look::TypedConfirmation)
public:
    explicit TypedConfirmation(QWidget *parent = nullptr);

    /// `danger` is a sentence. Without names, the widget is hidden and counts as confirmed.
    void ask(const QString &danger, const QStringList &names);
    bool isConfirmed() const;
    QLineEdit *input() const { return m_input; }

private:
    QLabel *m_label = new QLabel;
    QLineEdit *m_input = new QLineEdit;
    QStringList m_names;
};

} // namespace csis::look
