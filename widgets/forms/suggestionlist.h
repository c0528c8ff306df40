// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCompleter>
#include <QEvent>
#include <QLineEdit>
#include <QModelIndex>
#include <QObject>
#include <QStringList>

#include <memory>

namespace csis::forms {

/// A value that a text field proposes, with a short description.
struct Suggestion
{
    QString value;
    QString detail = {};
    QString price = {}; ///< in a column that is never shortened
};

using Suggestions = std::shared_ptr<const QList<Suggestion>>;

/// A drop-down list for a text field. Typing filters it by value and by description; any other text remains
/// allowed. The Down key and a button in the field show the whole list.
class SuggestionList : public QCompleter
{
    Q_OBJECT

public:
    /// Gives `line` a list, or updates the one that it has. Does nothing if `suggestions` is null.
    static void attach(QLineEdit *line, const Suggestions &suggestions);

    QString pathFromIndex(const QModelIndex &index) const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    class Model;

    explicit SuggestionList(QLineEdit *line);
    void showAll();
    void fitColumns(const QList<Suggestion> &suggestions) const;

    Model *m_model;
    QLineEdit *m_line;
};

} // namespace csis::forms
