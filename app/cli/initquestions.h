// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <expected>

namespace csis::cli {

/// What `init` asks for on a terminal. An empty value was declined.
struct InitAnswers
{
    QString directory;
    QString profile = {};
    QString region = {};
    QString user = {};
    QString keyFile = {};
};

enum class InputEnded { BeforeFirstAnswer, Later };

/// Repeats a question until its answer is valid. It asks for the directory only if that is empty. Returns
/// nothing if the input ends first.
std::expected<InitAnswers, InputEnded> askForProject(const QString &directory);

} // namespace csis::cli
