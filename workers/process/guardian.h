// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

class QProcess;

namespace csis::process {

/// A small process beside a child that ends the child's whole group when we die without having said farewell.
/// So a killed run leaves nothing behind, and the tool still gets its polite signals first.
class Guardian
{
public:
    Guardian();
    ~Guardian(); ///< says farewell: the child has ended or was handed on
    Guardian(const Guardian &) = delete;
    Guardian &operator=(const Guardian &) = delete;

    /// To be called before the process starts. With no grace, the group is killed at once.
    void guard(QProcess &process, int graceSeconds) const;
    /// To be called in the parent once the child has started or failed to.
    void childStarted();

private:
    int m_read = -1;
    int m_write = -1;
};

} // namespace csis::process
