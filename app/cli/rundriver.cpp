// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/rundriver.h"

#include "app/cli/closinglines.h"
#include "app/cli/console.h"
#include "app/cli/reviewjson.h"
#include "core/base/plainmessage.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::cli {

RunDriver::RunDriver(RunConsole &console, const GlobalOptions &global, const Options &options)
    : m_console(console), m_options(options), m_printsJson(global.json),
      m_review(console, global, options.isPlanOrApply)
{
    if (m_review.isLive() || options.writesEvents)
        return;
    // A script that asked for no events still needs the question.
    console.events.add(
        [print = runs::lineSink(global.json ? STDERR_FILENO : STDOUT_FILENO)](const events::Event &event) {
            if (event.as<events::Ask>())
                print(event);
        });
}

int RunDriver::run(runs::RunRequest request, runs::LoadedTree tree, Clock::Instant started)
{
    constexpr int exitWithChanges = 2;
    request.hasPipedAnswers = !Streams::current().isTyped && !process::hints().isForStudio;
    m_review.addNames(*tree.configuration, tree.meta);
    m_console.onStop([this] {
        m_stop.request_stop();
        if (m_engine)
            m_engine->stop();
    });
    if (request.isSpeculative()) {
        complain(tr("Speculative plan: it uses a temporary copy of the project, records nothing and cannot "
                    "be applied."));
        Result<runs::LoadedTree> copied = m_copy.emplace().open(request, tree, started, m_stop.get_token());
        if (!copied || m_stop.stop_requested()) {
            complain(m_stop.stop_requested() ? tr("stopped") : copied.error().message);
            return 1;
        }
        tree = std::move(*copied);
    }
    const int code = m_engine.emplace(request, std::move(tree), started, m_review.channels()).run();
    if (code == 0)
        m_review.showNextStep(m_options.applyArguments);
    const int exitCode =
        code == 0 && m_options.hasDetailedExit && m_review.hasChanges() ? exitWithChanges : code;
    if (!m_review.isLive())
        printForScripts(code == 0, exitCode);
    return exitCode;
}

void RunDriver::printForScripts(bool hasSucceeded, int exitCode) const
{
    const lifecycle::Summary &summary = m_engine->summary();
    const bool hasOutput = !m_console.printsEvents();
    if (hasOutput && m_printsJson && m_options.isPlanOrApply) {
        QVariantMap document =
            QJsonDocument::fromJson(lifecycle::encodeSummary(summary)).object().toVariantMap();
        document.insert(reviewJson(review()).toVariantMap());
        document.insert(u"exit"_s, exitCode);
        printJson(QJsonObject::fromVariantMap(document));
    } else if (hasOutput) {
        print(QString::fromUtf8(lifecycle::encodeSummary(summary)));
    }
    if (!hasSucceeded) {
        complain(u"Run %1 FAILED: %2"_s.arg(summary.runId, runs::wantsPlainMessages()
                                                               ? withoutRunErrorPrefix(summary.error)
                                                               : summary.error));
        if (hasOutput && (m_options.isPlanOrApply || !summary.dryRun))
            std::ranges::for_each(closingLines(review(), QCoreApplication::arguments().mid(1)), complain);
        return;
    }
    QStringList parts;
    for (const QString &name : summary.requested)
        parts.append(summary.apply.value(name) == lifecycle::ApplyOutcome::Skipped
                         ? tr("%1 (skipped)").arg(name)
                         : name);
    const QString line = u"Run %1 completed: %2"_s.arg(summary.runId, parts.join(u", "_s));
    hasOutput ? printLine(line) : complain(line);
}

} // namespace csis::cli
