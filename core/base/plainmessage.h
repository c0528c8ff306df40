// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

namespace csis {

// Scripts match the wording of some messages, so pipes and JSON keep it. Such a problem also carries a plain
// sentence, which Studio and terminals show instead.

/// Any value selects the plain sentences. Studio sets `startedByStudio` for the commands whose output it
/// shows.
inline constexpr const char *plainMessagesVariable = "CSIS_PLAIN_MESSAGES";
inline constexpr QLatin1StringView startedByStudio("studio");
/// Studio sets this to its language, such as "de", so that the commands it starts use it too.
inline constexpr const char *languageVariable = "CSIS_LANGUAGE";

/// Keeps a message that a specification quotes for scripts, and adds the sentence for people.
void setPlainMessage(Message &problem, const QString &sentence);
/// The problem with its plain sentence, if it has one, as its message.
Diagnostic withPlainMessage(Diagnostic problem);

/// `'a', 'b'`, or "none".
QString plainList(const QStringList &names);

/// Run summaries and the run journal store an error with this prefix.
inline constexpr QLatin1StringView runErrorPrefix("LifecycleRunError: ");
QString withoutRunErrorPrefix(const QString &stored);

} // namespace csis
