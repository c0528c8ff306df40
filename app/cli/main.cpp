// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "app/cli/completionoutput.h"
#include "app/cli/console.h"
#include "app/cli/jsonoutput.h"
#include "core/base/plainmessage.h"
#include "workers/logging/diagnosticlog.h"
#include "workers/runs/targetkind.h"
#include "workers/providers/applyhost.h"
#include "workers/tools/cachelock.h"
#include "workers/tools/installer.h"
#include "workers/tools/variables.h"

#include <QCoreApplication>
#include <QTranslator>

#include <clocale>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include <langinfo.h>

namespace {

constexpr int lockHeld = 75; // EX_TEMPFAIL: try again later

// Our texts are UTF-8 whatever the locale says; where it says otherwise, Qt would complain among our messages.
void useUtf8()
{
    if (!std::setlocale(LC_ALL, "")) { // one missing locale makes every category fall back to "C"
        ::setenv("LC_ALL", "C.UTF-8", 1);
        return;
    }
    if (std::strcmp(::nl_langinfo(CODESET), "UTF-8") == 0)
        return;
    ::unsetenv("LC_ALL");
    ::setenv("LC_CTYPE", "C.UTF-8", 1);
}

int runCommand(int argc, char **argv)
{
    const auto invocation = csis::cli::parseCommandLine(argc, argv);
    if (!invocation)
        return invocation.error();
    const auto &[command, global] = *invocation;
    // Everything that reads meta-state, here and in child processes, follows --target.
    qputenv(csis::runs::targetVariable.data(), csis::runs::targetName(global.target).toUtf8());
    if (!global.locked)
        return command->execute(global);
    const QString cache = qEnvironmentVariable("TF_PLUGIN_CACHE_DIR");
    if (cache.isEmpty()) {
        csis::cli::complain(csis::cli::tr("--locked: TF_PLUGIN_CACHE_DIR is not set, so there is no cache to lock"));
        return csis::cli::exitUsage;
    }
    const auto lock = csis::tools::CacheLock::take(cache);
    if (!lock) {
        csis::cli::complain(lock.error().message);
        return lock.error().id == QLatin1StringView("lock.held") ? lockHeld : 1;
    }
    return command->execute(global);
}

} // namespace

int main(int argc, char **argv)
{
    // A reader that went away shows as a failed write.
    std::signal(SIGPIPE, SIG_IGN);
    useUtf8();
    QCoreApplication app(argc, argv);
    QTranslator translator;
    if (const QString language = qEnvironmentVariable(csis::languageVariable);
        !language.isEmpty() && translator.load(language.startsWith(u'/') ? language : QStringLiteral(":/i18n/cs-image-studio_") + language))
        QCoreApplication::installTranslator(&translator);
    csis::logging::startFromEnvironment();
    csis::tools::addInstalledToolsToPath();
    csis::tools::replaceMissingCliConfiguration();
    QCoreApplication::setApplicationName(QStringLiteral("cs-image-system"));
    QCoreApplication::setApplicationVersion(QStringLiteral(CSIS_VERSION));
    // The words after it belong to a command line that is being typed, so they are not parsed.
    if (const QStringList words = QCoreApplication::arguments(); words.value(1) == u"complete-words") {
        csis::cli::printCompletions(words.sliced(words.value(2) == u"--" ? 3 : 2));
        return 0;
    }
    if (const QStringList words = QCoreApplication::arguments(); words.value(1) == csis::providers::hostArgument)
        return csis::providers::hostApply(words.sliced(2));
    // A usage error needs its document too, so this does not wait for the parser.
    csis::cli::JsonOutput &json = csis::cli::JsonOutput::instance();
    if (const QStringList words = QCoreApplication::arguments(); words.mid(0, words.indexOf(u"--")).contains(u"--json"))
        json.enable();
    return json.finish(runCommand(argc, argv));
}
