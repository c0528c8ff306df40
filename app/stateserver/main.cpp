// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/stateserver/commands.h"
#include "workers/logging/diagnosticlog.h"

#include <QCoreApplication>

int main(int argc, char **argv)
{
    qputenv("QT_NO_GLIB", "1"); // GLib's event loop is many times slower with thousands of connections
    const QCoreApplication app(argc, argv);
    csis::logging::startFromEnvironment();
    csis::stateserver::CommandLine commandLine;
    addServerCommands(commandLine);
    addStateCommands(commandLine);
    addStoreCommands(commandLine);
    return commandLine.run(argc, argv);
}
