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
    /// An option whose value is empty is left out.
    QStringList arguments() const;

Q_SIGNALS:
    void changed();

private:
    QList<CommandField> m_fields; ///< with the current values
};

} // namespace csis::shell
