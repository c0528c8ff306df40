// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What stands on each page.
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/settings/settingswindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include <algorithm>

using namespace Qt::StringLiterals;
using csis::desk::Page;
using csis::desk::Preferences;

namespace csis::settings {
namespace {

QLabel *note(const QString &name)
{
    auto *label = new QLabel;
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    label->setAccessibleName(name);
    return label;
}

} // namespace

void SettingsWindow::makeTools()
{
    QFormLayout *form = addForm(Page::Tools, u"executable"_s, tr("Tools"), tr("The programs that runs use. Leave a field empty to detect it automatically."));
    QLineEdit *path = pathRow(Page::Tools, form, tr("Open&Tofu or Terraform"),
                              tr("If empty, the program that the project declares is looked up on PATH, never in the project directory."),
                              u"tools/tool"_s, false, &Preferences::toolPath);
    path->setPlaceholderText(tr("as declared by the project"));
    auto *both = new QWidget;
    auto *row = new QHBoxLayout(both);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(look::spaceSmall);
    m_tool = note(tr("Detected program"));
    m_tool->setText(tr("Not checked yet"));
    m_test = new QPushButton(look::icon(u"check"_s), tr("T&est"));
    m_test->setAutoDefault(false);
    m_test->setToolTip(tr("Runs the program to check its version"));
    row->addWidget(m_tool, 1);
    row->addWidget(m_test, 0, Qt::AlignTop);
    both->setAccessibleName(tr("Test the program"));
    addRow(Page::Tools, form, tr("Found"), both, {}, {});
    connect(m_test, &QPushButton::clicked, this, [this, path] {
        m_tool->setText(tr("Asking…"));
        Q_EMIT testAsked(path->text());
    });
    pathRow(Page::Tools, form, tr("&Provider mirror"),
            tr("A directory of provider packages. If empty, CSIS_PROVIDER_MIRROR is used or providers are downloaded."),
            u"tools/mirror"_s, true, &Preferences::providerMirror);
    m_mirror = note(tr("Detected provider mirror"));
    addRow(Page::Tools, form, tr("Found"), m_mirror, {}, {});
}

void SettingsWindow::makeAppearance()
{
    QFormLayout *form = addForm(Page::Appearance, u"eye"_s, tr("Appearance"), tr("Takes effect at once, in every window."));
    auto *scheme = new QComboBox;
    scheme->addItems({tr("System"), tr("Light"), tr("Dark")});
    addRow(Page::Appearance, form, tr("&Colours"), scheme, tr("System follows your desktop's light or dark setting."), u"appearance/scheme"_s);
    connect(scheme, &QComboBox::currentIndexChanged, this, [this](int index) {
        m_preferences.appearance = desk::Appearance(index);
        tell();
    });
    m_fill.append([this, scheme] { scheme->setCurrentIndex(int(m_preferences.appearance)); });
}

void SettingsWindow::makeEditor()
{
    QFormLayout *form = addForm(Page::Editor, u"file"_s, tr("Editor"), tr("How text, generated files and logs are shown."));
    auto *family = new QComboBox;
    family->addItem(tr("System monospace font"));
    for (const QString &one : QFontDatabase::families()) {
        if (QFontDatabase::isFixedPitch(one) && !QFontDatabase::isPrivateFamily(one))
            family->addItem(one, one);
    }
    addRow(Page::Editor, form, tr("&Font"), family, {}, u"editor/font"_s);
    connect(family, &QComboBox::currentIndexChanged, this, [this, family] {
        m_preferences.fontFamily = family->currentData().toString();
        tell();
    });
    m_fill.append([this, family] { family->setCurrentIndex(std::max(0, m_preferences.fontFamily.isEmpty() ? 0
        : family->findData(m_preferences.fontFamily))); });
    auto *size = new QSpinBox;
    size->setRange(5, 72);
    size->setSpecialValueText(tr("System size"));
    size->setSuffix(tr(" pt"));
    size->setMaximumWidth(160);
    addRow(Page::Editor, form, tr("&Size"), size, tr("Ctrl+wheel zooms a single view."), u"editor/size"_s);
    connect(size, &QSpinBox::valueChanged, this, [this, size](int points) {
        m_preferences.fontSize = points == size->minimum() ? 0 : points;
        tell();
    });
    m_fill.append([this, size] { size->setValue(m_preferences.fontSize == 0 ? size->minimum() : m_preferences.fontSize); });
    checkRow(Page::Editor, form, tr("&Wrap long lines"), {}, u"editor/wrap"_s, &Preferences::wrap);
    checkRow(Page::Editor, form, tr("S&how spaces and tabs"), {}, u"editor/whitespace"_s, &Preferences::whitespace);
    checkRow(Page::Editor, form, tr("Show h&ints at the ends of lines"), tr("Prices, schedules and the consequences of changes. Problems are always shown."),
             u"editor/hints"_s, &Preferences::hints);
}

void SettingsWindow::makeRuns()
{
    QFormLayout *form = addForm(Page::Runs, u"runs"_s, tr("Runs"), tr("Run history in .csis/runs, and notifications."));
    auto *keep = new QSpinBox;
    keep->setRange(0, 10000);
    keep->setSpecialValueText(tr("All"));
    keep->setMaximumWidth(160);
    addRow(Page::Runs, form, tr("Runs to &keep"), keep, tr("The logs, plans and gate results of older runs are deleted. Meta-state is kept."), u"runs/keep"_s);
    connect(keep, &QSpinBox::valueChanged, this, [this](int number) {
        m_preferences.keepRuns = number;
        tell();
    });
    m_fill.append([this, keep] { keep->setValue(m_preferences.keepRuns); });
    checkRow(Page::Runs, form, tr("&Notify me"), tr("Alerts you when a run finishes or needs approval while Studio is in the background."),
             u"runs/notify"_s, &Preferences::notify);
}

void SettingsWindow::makeSandbox()
{
    QFormLayout *form = addForm(Page::Sandbox, u"sandbox"_s, tr("Sandbox"),
        tr("An AWS emulator on your computer. It never contacts a real account."));
    m_sandbox = note(tr("Sandbox status"));
    m_sandbox->setText(tr("No project is open"));
    addRow(Page::Sandbox, form, tr("State"), m_sandbox, {}, {});
    auto *both = new QWidget;
    auto *row = new QHBoxLayout(both);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(look::spaceSmall);
    const struct {
        QString text;
        QString help;
        SandboxWish wish;
    } orders[] = {{tr("S&tart"), tr("Runs start the sandbox automatically"), SandboxWish::Start},
                  {tr("St&op"), tr("Emulated resources are kept"), SandboxWish::Stop},
                  {tr("R&eset sandbox"), tr("Deletes all emulated resources"), SandboxWish::Reset}};
    for (const auto &[text, help, wish] : orders) {
        auto *button = new QPushButton(text);
        button->setToolTip(help);
        button->setAutoDefault(false);
        button->setEnabled(false);
        connect(button, &QPushButton::clicked, this, [this, wish] {
            for (QPushButton *one : std::as_const(m_sandboxButtons))
                one->setEnabled(false);
            m_sandbox->setText(tr("Working…"));
            Q_EMIT sandboxAsked(wish);
        });
        row->addWidget(button);
        m_sandboxButtons.append(button);
    }
    row->addStretch(1);
    both->setAccessibleName(tr("Start, stop, reset"));
    addRow(Page::Sandbox, form, tr("Sandbox"), both, {}, {});
    pathRow(Page::Sandbox, form, tr("&Python for the emulator"), tr("If empty, CSIS_SANDBOX_PYTHON or the Python installed with Studio is used."),
            u"sandbox/python"_s, false, &Preferences::sandboxPython);
    checkRow(Page::Sandbox, form, tr("Stop it when the project is &closed"), tr("Otherwise it keeps running for scripts and later use."),
             u"sandbox/stop"_s, &Preferences::stopSandbox);
}

void SettingsWindow::makePrivacy()
{
    QFormLayout *form = addForm(Page::Privacy, u"lock"_s, tr("Privacy"),
                                tr("Studio sends no usage data or crash reports and does not check for updates. Its history stays on your computer."));
    checkRow(Page::Privacy, form, tr("Remember recen&t projects"), {}, u"privacy/trees"_s, &Preferences::rememberTrees);
    checkRow(Page::Privacy, form, tr("Remember each project's &layout, open files and target"), {}, u"privacy/layout"_s, &Preferences::rememberLayout);
    auto *forget = new QPushButton(look::icon(u"delete"_s), tr("&Clear history"));
    forget->setAutoDefault(false);
    forget->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    forget->setObjectName(u"forget"_s);
    addRow(Page::Privacy, form, {}, forget, tr("Clears recent projects, layouts and palette history. Your projects are not changed."), {});
    connect(forget, &QPushButton::clicked, this, &SettingsWindow::forgetAsked);
}

void SettingsWindow::setTested(const desk::Fact &fact)
{
    m_tool->setText(toolSentence(fact));
}

QString SettingsWindow::toolText() const
{
    return m_tool->text();
}

void SettingsWindow::setSurroundings(const desk::Surroundings &found)
{
    m_mirror->setText(tr("None: providers are downloaded"));
    for (QPushButton *button : std::as_const(m_sandboxButtons))
        button->setEnabled(false);
    if (found.isEmpty())
        m_sandbox->setText(tr("No project is open"));
    for (const desk::Fact &fact : found) {
        if (fact.thing == desk::Thing::Tool) {
            m_tool->setText(toolSentence(fact));
        } else if (fact.thing == desk::Thing::Mirror && fact.found) {
            m_mirror->setText(fact.how == "cli"_L1 ? tr("Configured in %1").arg(fact.where)
                                                   : tr("%n provider(s) in %1", nullptr, fact.name.toInt()).arg(fact.where));
        } else if (fact.thing == desk::Thing::Mirror && !fact.where.isEmpty()) {
            m_mirror->setText(tr("%1 contains no providers").arg(fact.where));
        } else if (fact.thing == desk::Thing::Sandbox) {
            const bool running = fact.how == "running"_L1;
            m_sandbox->setText(!fact.found ? (fact.trouble.isEmpty() ? tr("%1 does not exist").arg(fact.where) : fact.trouble)
                               : running   ? tr("Running at %1").arg(fact.name)
                                           : tr("Ready; the next run starts it"));
            m_sandboxButtons.at(0)->setEnabled(fact.found && !running);
            m_sandboxButtons.at(1)->setEnabled(running);
            m_sandboxButtons.at(2)->setEnabled(fact.found);
        }
    }
}

} // namespace csis::settings
