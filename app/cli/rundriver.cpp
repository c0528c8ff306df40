// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/rundriver.h"

#include "app/cli/console.h"
#include "app/cli/reviewjson.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::cli {

RunDriver::RunDriver(RunConsole &console, const GlobalOptions &global, const Options &options)
    : m_console(console), m_options(options), m_printsJson(global.json), m_review(console, global)
{
}

int RunDriver::run(runs::RunRequest request, runs::LoadedTree tree, Clock::Instant started)
{
    constexpr int exitWithChanges = 2;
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
    if ((m_printsJson || m_options.printsSummary) && !m_console.printsEvents())
        printSummary(exitCode);
    if (!m_options.printsSummary)
        return exitCode;
    const lifecycle::Summary &summary = m_engine->summary();
    QStringList parts;
    for (const QString &name : summary.requested)
        parts.append(summary.apply.value(name) == lifecycle::ApplyOutcome::Skipped
                         ? tr("%1 (skipped)").arg(name)
                         : name);
    const QString line = code == 0 ? u"Run %1 completed: %2"_s.arg(summary.runId, parts.join(u", "_s))
                                   : u"Run %1 FAILED: %2"_s.arg(summary.runId, summary.error);
    code == 0 && !m_console.printsEvents() ? printLine(line) : complain(line);
    return exitCode;
}

void RunDriver::printSummary(int exitCode) const
{
    const QByteArray summary = lifecycle::encodeSummary(m_engine->summary());
    if (!m_options.isPlanOrApply)
        return print(QString::fromUtf8(summary));
    QVariantMap document = QJsonDocument::fromJson(summary).object().toVariantMap();
    document.insert(reviewJson(review()).toVariantMap());
    document.insert(u"exit"_s, exitCode);
    printJson(QJsonObject::fromVariantMap(document));
}

} // namespace csis::cli
