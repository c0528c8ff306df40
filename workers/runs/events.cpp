// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/events.h"

#include "core/events/codec.h"
#include "workers/process/hints.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>

#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::runs {

EventSink lineSink(int descriptor)
{
    return [descriptor](const events::Event &event) {
        const QByteArray line = process::filledJson(events::encode(event), QJsonDocument::Compact);
        qsizetype done = 0;
        while (done < line.size()) {
            const ssize_t written = ::write(descriptor, line.constData() + done, static_cast<size_t>(line.size() - done));
            if (written < 0 && errno == EINTR)
                continue;
            if (written <= 0)
                return; // nobody reads any more; the run's folder still has every event
            done += written;
        }
    };
}

Result<EventSink> fileSink(const QString &path)
{
    const int descriptor = ::open(QFile::encodeName(path).constData(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (descriptor < 0) {
        return failure(u"run.unwritable"_s, QCoreApplication::translate("csis::runs", "%1 cannot be written: %2")
                                                .arg(path, QString::fromLocal8Bit(strerror(errno))));
    }
    const std::shared_ptr<void> owner(nullptr, [descriptor](void *) { ::close(descriptor); });
    return [owner, sink = lineSink(descriptor)](const events::Event &event) { sink(event); };
}

void Events::send(events::Payload payload) const
{
    const events::Event event{std::move(payload), m_run, QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs)};
    for (const EventSink &sink : m_sinks)
        sink(event);
}

} // namespace csis::runs
