// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/preferences.h"
#include "widgets/stateless/folderwindow.h"
#include "workers/live/runclient.h"

namespace csis::studio {

/// Owns the Terraform folder window and runs `cs-image-system stateless` for it.
class StatelessController : public QObject
{
    Q_OBJECT
public:
    struct Context
    {
        std::function<QString()> program;
        std::function<desk::Preferences()> preferences;
        QString stateFile; ///< see live::WindowState
    };

    explicit StatelessController(Context context);
    stateless::FolderWindow *window() { return &m_window; }
    bool isUsingSandbox() const { return m_window.isBusy() && !m_options.sandboxProject.isEmpty(); }
    /// Reads the remembered folders again.
    void loadFolders();

private:
    void start(desk::StatelessAction action, const desk::StatelessOptions &options);
    void finish();
    void fail(const QString &message);
    void rememberFolder();

    Context m_context;
    stateless::FolderWindow m_window;
    live::RunClient m_client;
    desk::StatelessOptions m_options;
    QVariantMap m_folders;
    bool m_stopAsked = false;
};

} // namespace csis::studio
