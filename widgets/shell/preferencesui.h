// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/preferences.h"
#include "core/desk/surroundings.h"
#include "widgets/look/messagebar.h"
#include "widgets/settings/settingswindow.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// Applies the user's preferences, and owns the settings window and the environment check.
class PreferencesUi : public QObject
{
    Q_OBJECT
public:
    explicit PreferencesUi(Workspace *workspace);
    void setPreferences(const desk::Preferences &preferences);
    const desk::Preferences &preferences() const { return m_preferences; }
    void setThemePreference(look::Preference preference);
    /// Shows the environment check, unless `seen` says that the user has dismissed the same result.
    void setSurroundings(const desk::Surroundings &found, const QString &seen);
    /// Null until it is first needed.
    settings::SettingsWindow *settings() const { return m_settings; }
    look::MessageBar *foundBar() const { return m_foundBar; }
    /// One for each setting.
    QList<PaletteEntry> paletteEntries();
Q_SIGNALS:
    void preferencesChanged(const csis::desk::Preferences &preferences);
    void toolTestAsked(const QString &path);
    void sandboxAsked(csis::settings::SandboxWish wish);
    void forgetAsked();
    void surveyAsked();
    void foundDismissed(const QString &mark);

private:
    void refreshFoundBar();
    void makeSettings();
    void showSettings(desk::Page page);

    Workspace *m_workspace;
    look::MessageBar *m_foundBar;
    QString m_dismissed;     ///< the desk::missingMark that the user closed
    bool m_showsAll = false; ///< the user asked for the environment check
    settings::SettingsWindow *m_settings = nullptr;
    desk::Preferences m_preferences;
    desk::Surroundings m_surroundings;
};

} // namespace csis::shell
