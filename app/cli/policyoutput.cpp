// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/policyoutput.h"

#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/aws/policydocument.h"

#include <QJsonDocument>

namespace csis::cli {

Option &PolicyOutput::declare(OptionSet &options)
{
    constexpr int mostParts = 1000;
    return options.number("--part", m_part, "Print only this one, if the permissions need several policies",
                          1, mostParts);
}

int PolicyOutput::print(const GlobalOptions &global, const QList<QJsonObject> &policies) const
{
    if (m_part > policies.size())
        return tell(global,
                    runs::refusal(
                        tr("There is no part %1; the last is --part %2.").arg(m_part).arg(policies.size())));
    QJsonDocument document(policies.at(std::max(m_part - 1, 0)));
    if (m_part == 0 && policies.size() > 1) {
        QJsonArray all;
        for (const QJsonObject &policy : policies)
            all.append(policy);
        document.setArray(all);
    }
    cli::print(QString::fromUtf8(document.toJson()));
    if (document.isArray())
        complain(tr("IAM allows %1 characters in a policy, so this is a list of %2. Print them one at a time "
                    "with --part 1 to --part %2, and attach them all.")
                     .arg(aws::largestPolicy)
                     .arg(policies.size()));
    return 0;
}

} // namespace csis::cli
