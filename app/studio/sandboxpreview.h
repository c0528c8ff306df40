// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/shell/mainwindow.h"

namespace csis::studio {

/// Lets the preview compare with the last sandbox run, whose files differ from those in generated/.
class SandboxPreview : public QObject
{
    Q_OBJECT
public:
    explicit SandboxPreview(shell::MainWindow *window);

private:
    void updateOffer();
    void compare();
    /// The open project if the target is its sandbox; otherwise empty.
    QString sandboxProject() const;

    shell::MainWindow *m_window;
    bool m_comparing = false;
};

} // namespace csis::studio
