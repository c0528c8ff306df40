// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/starter.h"

#include <expected>
#include <optional>

namespace csis::cli {

/// What `init` asks for on a terminal. An empty value was declined.
struct InitAnswers
{
    QString directory;
    QString profile = {};
    QString region = {};
    QString user = {};
    QStringList keys = {};
    std::optional<live::StarterValues> account = {}; ///< what the profile has led to
};

enum class InputEnded { BeforeFirstAnswer, Later };

/// Repeats a question until its answer is valid. It asks for the directory only if that is empty. Returns
/// nothing if the input ends first.
std::expected<InitAnswers, InputEnded> askForProject(const QString &directory);

/// Why a text is no region; empty if it is one. Case does not matter.
QString regionFault(const QString &region);
/// Why a project from this template would not validate with this first user; empty if it would.
QString firstUserFault(const QString &templateName, const QString &user);

} // namespace csis::cli
