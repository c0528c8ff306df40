// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/gateplan.h"

#include "app/cli/command.h"
#include "app/cli/console.h"
#include "core/events/codec.h"
#include "workers/process/hints.h"

#include <QFile>
#include <QJsonDocument>
#include <QSaveFile>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class GatePlanCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"gate-plan", "Check a plan for destroys that were not allowed", CommandGroup::Scripts,
                DryRun::rejectedWith("--planfile", tr("It records the result, which allows the apply. Pass the output of `tofu show -json` instead.")),
                {Globals::Json}, "gate-plan --planfile tfplan --explain"};
    }

    void declare(OptionSet &options) override
    {
        options.text("plan_json", m_request.planJson, "A file containing the output of `show -json`").takesFile();
        options.text("--planfile", m_request.planFile, "A saved plan file").takesFile();
        options.text("--tofu", m_request.tool, "The OpenTofu or Terraform executable (default: tofu)").takesFile();
        options.list("--allow-destroy", m_request.allowDestroy, "Allow this address, and everything under it, to be destroyed");
        options.list("--allow-destroy-from", m_request.allowDestroyFrom, "Read the allowed addresses from this file, one per line").takesFile();
        options.list("--require-unmounted", m_request.requireUnmounted, "INSTANCE:STORAGE: require a receipt for this unmount");
        options.text("--guards", m_request.guards, "The root module's guards.json; also checks for data loss, exposure and lost state").takesFile();
        options.flag("--partial", m_request.isPartial, "Accept a plan that was limited with -target, as one pass of an apply is");
        options.flag("--explain", m_explain, "Explain how to resolve each blocked change");
        options.text("--report", m_report, "Write the gate result to this file as JSON").takesFile();
        options.text("--plan-json", m_request.savePlanJson, "Save the plan's JSON to this file, readable only by you").takesFile();
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.wantsReport = global.json || !m_report.isEmpty();
        const runs::GateAnswer answer = runs::gatePlan(m_request);
        for (const QString &line : answer.err)
            complain(line);
        if (global.json) {
            printJson(events::toJson(answer.report));
        } else {
            for (const QString &line : answer.out)
                printLine(line);
            for (const QString &line : m_explain ? answer.explanations : QStringList())
                printLine(line);
        }
        if (!m_report.isEmpty()) {
            QSaveFile file(m_report);
            const QByteArray bytes = process::filledJson(QJsonDocument(events::toJson(answer.report)).toJson(), QJsonDocument::Indented);
            if (file.open(QIODevice::WriteOnly))
                file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
            if (!file.isOpen() || file.write(bytes) != bytes.size() || !file.commit()) {
                // A verdict that nobody can read later is no pass.
                complain(tr("gate-plan: %1 cannot be written").arg(m_report));
                return answer.exit == 0 ? 2 : answer.exit;
            }
        }
        return answer.exit;
    }

private:
    runs::GateRequest m_request;
    QString m_report;
    bool m_explain = false;
};

const RegisterCommand<GatePlanCommand> registerGatePlan;

} // namespace
} // namespace csis::cli
