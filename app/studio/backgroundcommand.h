// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/invocation.h"
#include "workers/live/runclient.h"

#include <QObject>

namespace csis::studio {

/// Runs a command without a dialog. Starting another cancels the previous one, and
/// a cancelled command emits nothing more.
class BackgroundCommand : public QObject
{
    Q_OBJECT

public:
    void start(const Invocation &invocation);
    void cancel();

Q_SIGNALS:
    void output(const QByteArray &bytes);
    void finished(int exitCode, const QString &errorOutput);

private:
    void finish(int exitCode);

    live::RunClient *m_client = nullptr;
    QByteArray m_errorOutput;
};

} // namespace csis::studio
