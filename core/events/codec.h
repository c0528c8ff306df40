// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QJsonObject>

/// The JSON form of events. The encoder and the decoder share one description of each type.
namespace csis::events {

inline constexpr int protocolVersion = 1;

/// One line, with its newline.
QByteArray encode(const Event &event);

// The parts that commands also print, and that runs read from their steps.
QJsonObject toJson(const Diagnostic &diagnostic);
QJsonObject toJson(const Advice &advice);
QJsonObject toJson(const GateReport &report);
QJsonObject toJson(const Estate &estate);
QJsonObject toJson(const ForeignResources &foreign);
QJsonObject toJson(const SideEffect &effect);
QJsonObject toJson(const Remaining &remaining);
Advice adviceFrom(const QJsonValue &object);
QList<Diagnostic> diagnosticsFrom(const QJsonValue &array);
GateReport gateReportFrom(const QJsonObject &object);
QList<SideEffect> sideEffectsFrom(const QJsonValue &array);

/// As events and approvals spell it.
QString reportedName(EffectKind kind);
QString reportedName(PendingItem::Action action);
/// "ok", "failed", "refused" or "stopped".
QString verdictName(RunVerdict verdict);
/// The line that answers a question.
QByteArray answerLine(const Ask &question, bool yes);

/// Decodes a stream of events that may be split anywhere. Unknown events and fields are ignored, and a newer
/// protocol version ends the stream with an Incompatible.
class Decoder
{
public:
    enum Selection { Everything, WithoutOutput };

    /// Output is most of a run, so leaving it out is much faster.
    explicit Decoder(Selection selection = Everything) : m_selection(selection) {}

    QList<Event> feed(QByteArrayView bytes);
    /// The number of lines that were not events.
    int badLines() const { return m_badLines; }

private:
    std::optional<Event> decode(QByteArrayView line);

    Selection m_selection;
    QByteArray m_rest;
    int m_badLines = 0;
    bool m_isIncompatible = false;
};

} // namespace csis::events
