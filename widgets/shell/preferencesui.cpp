// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/preferencesui.h"

#include "widgets/editpage/editoractions.h"
#include "widgets/look/look.h"
#include "widgets/shell/foundbar.h"
#include "widgets/workspace/actions.h"

#include <QAction>
#include <QActionGroup>
#include <QKeySequence>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

look::Preference preferenceOf(desk::Appearance appearance)
{
    switch (appearance) {
    case desk::Appearance::Light:
        return look::Preference::Light;
    case desk::Appearance::Dark:
        return look::Preference::Dark;
    case desk::Appearance::System:
        break;
    }
    return look::Preference::System;
}

/// What the user must install or configure before a run on `target`.
desk::Surroundings obstaclesOf(desk::Surroundings facts, run::Target target)
{
    facts.removeIf([target](const desk::Fact &fact) {
        const desk::Thing unused = target == run::Target::Cloud ? desk::Thing::Sandbox : desk::Thing::Session;
        return fact.found || fact.thing == unused ||
               (fact.thing == desk::Thing::Mirror && fact.where.isEmpty());
    });
    return facts;
}

} // namespace

PreferencesUi::PreferencesUi(Workspace *workspace)
    : QObject(workspace), m_workspace(workspace), m_foundBar(workspace->message(Topic::Environment))
{
    m_foundBar->setObjectName(u"found"_s);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_surroundings.clear();
        m_showsAll = false;
        m_foundBar->hide();
    });
    connect(workspace, &Workspace::targetChanged, this, &PreferencesUi::refreshFoundBar);
    Actions *actions = workspace->actions();
    connect(m_foundBar, &look::MessageBar::dismissed, this, [this] {
        m_showsAll = false;
        m_dismissed = desk::missingMark(obstaclesOf(m_surroundings, m_workspace->target()));
        Q_EMIT foundDismissed(m_dismissed);
    });
    const auto always = [](QAction *action) { action->setProperty("always", true); };

    actions
        ->add(u"view.whitespace"_s, {}, tr("Show &spaces and tabs"), {},
              [this] {
                  desk::Preferences wanted = m_preferences;
                  wanted.whitespace = !wanted.whitespace;
                  setPreferences(wanted);
                  Q_EMIT preferencesChanged(wanted);
              })
        ->setCheckable(true);
    always(actions->add(u"tools.settings"_s, u"settings"_s, tr("&Settings…"),
                        {QKeySequence(Qt::CTRL | Qt::Key_Comma)},
                        [this] { showSettings(desk::Page::Tools); }));
    always(actions->add(u"tools.keys"_s, u"key"_s, tr("&Keyboard…"), {},
                        [this] { showSettings(desk::Page::Keyboard); }));
    actions->add(u"tools.found"_s, u"info"_s, tr("&Environment check"), {}, [this] {
        m_showsAll = true;
        refreshFoundBar();
        Q_EMIT surveyAsked();
    });
    auto *themes = new QActionGroup(this);

    const struct
    {
        QString id;
        QString text;
        look::Preference preference;
    } choices[] = {{u"view.theme-system"_s, tr("System theme"), look::Preference::System},
                   {u"view.theme-light"_s, tr("Light theme"), look::Preference::Light},
                   {u"view.theme-dark"_s, tr("Dark theme"), look::Preference::Dark}};

    for (const auto &[id, text, preference] : choices) {
        QAction *action = m_workspace->actions()->add(id, {}, text, {}, [this, preference] {
            desk::Preferences wanted = m_preferences;
            wanted.appearance = preference == look::Preference::Light  ? desk::Appearance::Light
                                : preference == look::Preference::Dark ? desk::Appearance::Dark
                                                                       : desk::Appearance::System;
            setPreferences(wanted);
            Q_EMIT preferencesChanged(wanted);
        });
        action->setCheckable(true);
        action->setProperty("always", true);
        themes->addAction(action);
    }
    m_workspace->action(u"view.theme-system"_s)->setChecked(true);
}

void PreferencesUi::makeSettings()
{
    if (!m_settings) {
        m_settings = new settings::SettingsWindow(m_workspace->window());
        QList<settings::ActionKeys> actions;
        for (const QAction *action : m_workspace->actions()->all())
            actions.append({Actions::idOf(action), QString(action->text()).remove(u'&'),
                            m_workspace->actions()->standardKeys(Actions::idOf(action))});
        m_settings->setActions(actions);
        m_settings->setPreferences(m_preferences);
        m_settings->setSurroundings(m_workspace->root().isEmpty() ? desk::Surroundings() : m_surroundings);
        connect(m_settings, &settings::SettingsWindow::changed, this,
                [this](const desk::Preferences &preferences) {
                    setPreferences(preferences);
                    Q_EMIT preferencesChanged(preferences);
                });
        connect(m_settings, &settings::SettingsWindow::testAsked, this, &PreferencesUi::toolTestAsked);
        connect(m_settings, &settings::SettingsWindow::sandboxAsked, this, &PreferencesUi::sandboxAsked);
        connect(m_settings, &settings::SettingsWindow::forgetAsked, this, &PreferencesUi::forgetAsked);
    }
}

QList<PaletteEntry> PreferencesUi::paletteEntries()
{
    makeSettings();
    QList<PaletteEntry> entries;
    const QIcon icon = m_workspace->action(u"tools.settings"_s)->icon();
    for (const QString &key : m_settings->keys()) {
        entries.append({u"setting."_s + key,
                        tr("Settings: %1").arg(m_settings->editorOf(key)->accessibleName()),
                        {},
                        icon,
                        [this, key] {
                            showSettings(m_settings->pageOf(key));
                            m_settings->editorOf(key)->setFocus();
                        },
                        QString(key).replace(u'/', u' '),
                        true});
    }
    return entries;
}

void PreferencesUi::showSettings(desk::Page page)
{
    makeSettings();
    m_settings->showPage(page);
    Q_EMIT surveyAsked();
}

void PreferencesUi::setPreferences(const desk::Preferences &preferences)
{
    m_preferences = preferences;
    setThemePreference(preferenceOf(preferences.appearance));
    look::Look::instance().setCodeFont(preferences.fontFamily, preferences.fontSize);
    m_workspace->tabs()->setOptions(preferences.wrap, preferences.whitespace, preferences.hints);
    m_workspace->actions()->setKeys(preferences.keys);
    m_workspace->tabs()->setKeys(EditorActions::editorKeys(*m_workspace->actions()));
    m_workspace->action(u"view.whitespace"_s)->setChecked(preferences.whitespace);
    if (m_settings && m_settings->preferences() != preferences)
        m_settings->setPreferences(preferences);
}

void PreferencesUi::setThemePreference(look::Preference preference)
{
    look::Look::instance().setPreference(preference);
    m_workspace
        ->action(preference == look::Preference::Light  ? u"view.theme-light"_s
                 : preference == look::Preference::Dark ? u"view.theme-dark"_s
                                                        : u"view.theme-system"_s)
        ->setChecked(true);
}

void PreferencesUi::setSurroundings(const desk::Surroundings &found, const QString &seen)
{
    m_surroundings = found;
    if (m_settings)
        m_settings->setSurroundings(found);
    m_dismissed = seen;
    refreshFoundBar();
}

void PreferencesUi::refreshFoundBar()
{
    const desk::Surroundings shown =
        m_showsAll ? m_surroundings : obstaclesOf(m_surroundings, m_workspace->target());
    // A dismissed result stays hidden until something else is missing.
    if (shown.isEmpty() || (!m_showsAll && m_dismissed == desk::missingMark(shown))) {
        m_foundBar->hide();
        return;
    }
    const FoundText text = foundText(shown);
    QStringList lines = text.missing;
    if (!text.found.isEmpty())
        lines.prepend(text.found);
    const auto action = [this](const QString &id, const QString &title, desk::Page page) {
        auto *made = m_foundBar->findChild<QAction *>(id);
        if (!made) {
            made = new QAction(title, m_foundBar);
            made->setObjectName(id);
            connect(made, &QAction::triggered, this, [this, page] { showSettings(page); });
        }
        return made;
    };
    QList<QAction *> actions{action(u"found-settings"_s, tr("Settings…"), desk::Page::Tools)};
    if (std::ranges::any_of(
            shown, [](const desk::Fact &fact) { return fact.thing == desk::Thing::Session && !fact.found; }))
        actions.prepend(m_workspace->action(u"command.sign-in"_s));
    m_foundBar->showMessage(text.kind, lines.join(u'\n'), actions);
}

} // namespace csis::shell

#include "moc_preferencesui.cpp"
