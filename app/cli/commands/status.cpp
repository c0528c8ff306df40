// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/table.h"
#include "workers/files/system.h"
#include "workers/runs/power.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QStringList statusTable(const QList<runs::InstanceStatus> &instances)
{
    QList<QStringList> rows{{u"NAME"_s, u"STATE"_s, u"ID"_s, u"HOSTNAME"_s, {}}};
    for (const runs::InstanceStatus &one : instances) {
        rows.append({one.name, one.state, one.id, one.hostname, one.pending.join(u"; "_s)});
        if (!one.pending.isEmpty())
            rows.first().last() = u"PENDING"_s;
    }
    return tableLines(rows);
}

class StatusCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"status",           "Show which instances are running", CommandGroup::Resources,
                DryRun::readOnly(), {Globals::Project | Globals::Json}, "status\nstatus db --json"};
    }

    void declare(OptionSet &options) override
    {
        options.list("instances", m_names, "Names, host names or aliases (default: all instances)");
    }

    int execute(const GlobalOptions &global) override
    {
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return tell(global, *failed);
        const runs::StatusReport report = runs::instanceStatus(*tree, m_names);
        const int code = report.problems.isEmpty() ? 0 : 1;
        if (!global.json)
            return tell(global, {code, statusTable(report.instances), report.problems});
        QJsonArray instances;
        for (const runs::InstanceStatus &one : report.instances)
            instances.append(QJsonObject{{u"name"_s, one.name},
                                         {u"state"_s, one.state},
                                         {u"id"_s, one.id},
                                         {u"hostname"_s, one.hostname},
                                         {u"pending"_s, QJsonArray::fromStringList(one.pending)}});
        printJson(QJsonObject{{u"exit"_s, code},
                              {u"instances"_s, instances},
                              {u"problems"_s, QJsonArray::fromStringList(report.problems)}});
        return code;
    }

private:
    QStringList m_names;
};

const RegisterCommand<StatusCommand> registerStatus;

} // namespace
} // namespace csis::cli
