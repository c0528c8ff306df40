// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/serverlogin.h"

#include <QWidget>

class QLineEdit;

namespace csis::stateserver {

/// The address of a state server and the credentials for it. Nothing entered here is saved.
class LoginForm : public QWidget
{
    Q_OBJECT

public:
    explicit LoginForm(QWidget *parent = nullptr);

    /// Fills in the fields unless the user has typed in them. Does not connect.
    void suggest(const QString &address, const QString &user);

Q_SIGNALS:
    void submitted(const csis::statestore::ServerLogin &login);

private:
    QLineEdit *m_address = nullptr;
    QLineEdit *m_user = nullptr;
    QLineEdit *m_password = nullptr;
};

} // namespace csis::stateserver
