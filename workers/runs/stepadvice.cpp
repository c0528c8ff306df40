// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/stepadvice.h"

#include "core/base/remedies.h"
#include "core/events/codec.h"
#include "workers/process/bundle.h"

#include <QJsonDocument>

namespace csis::runs {
namespace {

constexpr const char *stepAdviceVariable = "CSIS_STEP_ADVICE";

} // namespace

void StepAdvice::offerTo(process::Command &command)
{
    if (command.program == process::ownProgram() && m_file.open())
        command.environment.insert(QLatin1StringView(stepAdviceVariable), m_file.fileName());
}

Advice StepAdvice::read()
{
    if (!m_file.isOpen())
        return {};
    return concealedAdvice(events::adviceFrom(QJsonDocument::fromJson(m_file.readAll()).object()),
                           [this](const QString &text) { return m_opened ? m_opened->conceal(text) : text; });
}

void StepAdvice::leave(const Error &error)
{
    Advice advice = adviceOf(error);
    advice.sentence = advice.sentenceOr(error.message);
    if (QFile file(qEnvironmentVariable(stepAdviceVariable));
        file.exists() && file.open(QIODevice::WriteOnly))
        file.write(QJsonDocument(events::toJson(advice)).toJson());
}

} // namespace csis::runs
