// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/commandrequest.h"

#include <QLabel>
#include <QWidget>

namespace csis::shell {

/// The fields of a CommandRequest.
class CommandForm : public QWidget
{
    Q_OBJECT

public:
    explicit CommandForm(const QList<CommandField> &fields);

    bool isComplete() const;
    QString value(const QString &option) const;
    /// An option whose value is empty is left out.
    QStringList arguments() const;
    /// Fills a field whose choices come from a command.
    void setChoices(const QString &option, const QStringList &values);
    /// Shows it below that field until its value changes. False if there is no such field.
    bool showProblem(const QString &option, const QString &text);

Q_SIGNALS:
    void changed();

private:
    QWidget *makeInput(qsizetype index);

    QList<CommandField> m_fields;        ///< with the current values
    QHash<QString, QLabel *> m_problems; ///< by option
    QHash<QString, QString> m_kinds;     ///< those of the current choices, likewise
};

/// Gives the request's fields the types and requirements that the command declares, and adds its other
/// options as advanced fields. Error "command.undeclared" if a field is no option of the command.
Result<CommandRequest> withDeclaration(CommandRequest request, const desk::CommandDeclaration &declaration);

} // namespace csis::shell
