// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/events/events.h"

#include <functional>
#include <vector>

namespace csis::runs {

/// A place where events go.
using EventSink = std::function<void(const events::Event &)>;

/// Writes each event in one write to an open descriptor, which stays the caller's.
EventSink lineSink(int descriptor);
/// The same to a file that only we may read, which is created or emptied. Error: "run.unwritable".
Result<EventSink> fileSink(const QString &path);

/// Stamps events with time and run, and gives them to every sink.
class Events
{
public:
    void add(EventSink sink) { m_sinks.push_back(std::move(sink)); }
    void setRun(const QString &run) { m_run = run; }
    void send(events::Payload payload) const;

private:
    std::vector<EventSink> m_sinks;
    QString m_run;
};

} // namespace csis::runs
