// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/controller.h"
#include "app/studio/languages.h"

#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "workers/logging/diagnosticlog.h"
#include "workers/tools/installer.h"
#include "workers/tools/variables.h"

#include <QApplication>
#include <QCommandLineParser>

using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    QApplication app(argc, argv);
    csis::logging::startFromEnvironment();
    csis::tools::addInstalledToolsToPath();
    csis::tools::replaceMissingCliConfiguration();
    QApplication::setApplicationName(u"cs-image-studio"_s);
    QApplication::setApplicationDisplayName(u"CSIS Studio"_s);
    QApplication::setApplicationVersion(QStringLiteral(CSIS_VERSION));
    QApplication::setDesktopFileName(u"io.github.csis_studio.CsisStudio"_s);

    csis::studio::installLanguages(QLocale());

    QCommandLineParser parser;
    parser.setApplicationDescription(QApplication::translate("main", "Edits a CSIS project, shows what it generates, and runs it."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(u"project"_s, QApplication::translate("main", "Project directory to open"), u"[project]"_s);
    const QCommandLineOption overlay(u"overlay"_s, QApplication::translate("main", "Overlay file to apply to the project (repeatable)"), u"file"_s);
    parser.addOption(overlay);
    parser.process(app);

    csis::look::Look::instance().install(app);
    csis::studio::Controller controller(parser.positionalArguments().value(0, csis::studio::Controller::lastProject()), parser.values(overlay));
    controller.show();
    return QApplication::exec();
}
