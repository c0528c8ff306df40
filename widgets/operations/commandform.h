// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/commandrequest.h"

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

Q_SIGNALS:
    void changed();

private:
    QWidget *makeInput(qsizetype index);

    QList<CommandField> m_fields; ///< with the current values
};

/// Gives the request's fields the types and requirements that the command declares, and adds its other
/// options as advanced fields. Error "command.undeclared" if a field is no option of the command.
Result<CommandRequest> withDeclaration(CommandRequest request, const desk::CommandDeclaration &declaration);

} // namespace csis::shell
