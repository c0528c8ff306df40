// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

#include <functional>

namespace csis::shell {

/// Reveals encrypted values in the editor and encrypts plaintext ones.
class SecretEditing : public QObject
{
    Q_OBJECT
public:
    using Crypt = std::function<Result<QString>(const QString &)>;

    explicit SecretEditing(Workspace *workspace);
    /// `open` decrypts a value and `seal` encrypts one. Neither may block.
    void setSecrets(Crypt open, Crypt seal);

private:
    void reveal(const QString &file, const QString &marker);
    void encrypt(const QString &file, int line, int column);

    Workspace *m_workspace;
    Crypt m_openSecret;
    Crypt m_seal;
};

} // namespace csis::shell
