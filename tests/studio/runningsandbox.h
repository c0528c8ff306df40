// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/wholerun.h"

namespace csis::test {

/// A project's sandbox, queried independently of the program under test.
struct RunningSandbox
{
    QString project;
    QMap<QString, QString> variables = startSandbox(project);

    ~RunningSandbox() { runProgram({u"sandbox"_s, u"stop"_s}, project); }

    /// Evaluates a Python expression that uses the clients `ec2` and `iam`.
    QString query(const QString &expression) const
    {
        const QString code =
            u"import boto3\nec2, iam = (boto3.client(s, 'us-east-2', endpoint_url='%1') for s in ('ec2', 'iam'))\nprint(%2)"_s;
        return runCommand(environment("CSIS_SANDBOX_PYTHON"), {u"-c"_s, code.arg(endpoint(), expression)},
                          project, variables)
            .all()
            .trimmed();
    }

    QString endpoint() const { return variables.value(u"AWS_ENDPOINT_URL"_s); }
};

} // namespace csis::test
