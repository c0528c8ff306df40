// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/syncstamp.h"

#include "core/base/text.h"
#include "core/lifecycle/appliedstate.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"

#include <QDateTime>
#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto syncStampFile = "/.terraform/csis-in-sync"_L1;

} // namespace

std::optional<SyncStamp> SyncStamp::read(const QString &folder)
{
    const QStringList lines = QString::fromLatin1(contentsOf(folder + syncStampFile)).split(u'\n');
    if (lines.size() != 3)
        return std::nullopt;
    return SyncStamp{lines[0], lines[1], lines[2] == "current"_L1};
}

void SyncStamp::write(const QString &folder) const
{
    const QStringList lines{state, inputs, isStateCurrent ? u"current"_s : u"outdated"_s};
    std::ignore = files::replaceFile(folder + syncStampFile, lines.join(u'\n').toLatin1(), {.mode = 0600});
}

void SyncStamp::remove(const QString &folder)
{
    QFile::remove(folder + syncStampFile);
}

QString SyncStamp::digestOfState(const QByteArray &state, const QString &account)
{
    const lifecycle::RootState root = lifecycle::readRootState(state).value_or(lifecycle::RootState());
    const QStringList facts =
        QStringList{account, root.lineage} + root.tainted + root.digests.keys() + root.digests.values();
    return sha256Hex(facts.join(u'\n').toUtf8() + digestOfOutputs(state));
}

QByteArray SyncStamp::digestOfOutputs(const QByteArray &state)
{
    return sha256Hex(QJsonDocument(readTofuState(state).value_or(TofuState()).outputs).toJson()).toLatin1();
}

QString SyncStamp::digestOfInputs(const process::Command &plan, const QByteArrayList &other)
{
    const QFileInfo program(process::resolveProgram(plan.program, plan.environment).value_or(QString()));
    QStringList facts{plan.line(), program.canonicalFilePath(),
                      QString::number(program.lastModified().toMSecsSinceEpoch())};
    for (const QString &name : plan.environment.keys()) {
        if (name.startsWith("TF_"_L1))
            facts.append(name + u'=' + plan.environment.value(name));
    }
    // The file for the shared meta-state appears after the first apply, and changes no plan.
    for (const QString &path : planInputs(plan.folder)) {
        if (!path.endsWith("-generation-meta-state.tf"_L1))
            facts.append(QDir(plan.folder).relativeFilePath(path) + u' ' + sha256Hex(contentsOf(path)));
    }
    facts.sort();
    return sha256Hex(facts.join(u'\n').toUtf8() + other.join('\n'));
}

} // namespace csis::runs
