// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/secrets/opener.h"
#include "workers/process/command.h"

#include <QTemporaryFile>

namespace csis::runs {

/// Takes the error of a step that is one of our own commands back to its run. The file is private and
/// temporary, because an error can have decrypted values.
class StepAdvice
{
public:
    explicit StepAdvice(std::shared_ptr<const secrets::Opened> opened) : m_opened(std::move(opened)) {}

    void offerTo(process::Command &command);
    /// Empty if the step has left none. Decrypted values are concealed.
    Advice read();
    /// For the step's process. It does nothing outside a run.
    static void leave(const Error &error);

private:
    std::shared_ptr<const secrets::Opened> m_opened;
    QTemporaryFile m_file;
};

} // namespace csis::runs
