// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/applyprogress.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::events {

QList<ResourceProgress> ApplyProgress::feed(const QString &text)
{
    using enum ResourceProgress::Action;
    using enum ResourceProgress::State;
    constexpr qsizetype longestLine = 4096;
    static const QRegularExpression colors(u"\\x1b\\[[0-9;]*m"_s);
    // A quoted key may contain anything. The output of a provisioner has "(local-exec)" before the colon.
    static const QRegularExpression pattern(
        uR"re(^(?<address>(?:[^\s":]|"(?:\\.|[^"\\])*")+)(?: \(deposed object \w+\))?: (?:Still )?)re"
        uR"re((?<verb>creat|modif|destr|import)\w*(?:(?<done> complete)(?: after (?<took>\S+))?|\.\.\.))re"
        uR"re((?:.*?(?<running>\w+) elapsed\]$)?)re"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QMap<QString, ResourceProgress::Action> actions{
        {u"creat"_s, Create}, {u"modif"_s, Update}, {u"destr"_s, Destroy}, {u"import"_s, Import}};

    QStringList lines = QString(m_rest + text).split(u'\n');
    m_rest = lines.takeLast().left(longestLine);
    QList<ResourceProgress> found;
    for (const QString &line : std::as_const(lines)) {
        const auto match = pattern.match(line.left(longestLine).remove(colors));
        if (!match.hasMatch())
            continue;
        const bool isDone = match.hasCaptured(u"done");
        const ResourceProgress &progress = found.emplace_back(
            m_root, match.captured(u"address"), actions.value(match.captured(u"verb").toLower()),
            isDone ? Done : Running, match.captured(isDone ? u"took" : u"running"));
        if (isDone)
            m_running.remove(progress.address);
        else
            m_running.insert(progress.address, progress.action);
    }
    return found;
}

QList<ResourceProgress> ApplyProgress::unfinished() const
{
    QList<ResourceProgress> failed;
    for (const auto &[address, action] : m_running.asKeyValueRange())
        failed.append({m_root, address, action, ResourceProgress::State::Failed});
    return failed;
}

} // namespace csis::events
