// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/commandresult.h"

#include "core/base/remedies.h"
#include "core/events/codec.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::desk {

CommandResult CommandResult::read(const QByteArray &document, const QString &errorOutput)
{
    const QJsonObject object = QJsonDocument::fromJson(document).object();
    CommandResult result{object["text"_L1].toString(errorOutput.trimmed()),
                         events::adviceFrom(object["advice"_L1]), object["option"_L1].toString(),
                         object["choices"_L1].toVariant().toStringList(), object["outcome"_L1].toString()};
    result.problem.sentence = withoutCodeMarks(result.problem.sentenceOr(result.text));
    if (result.problem.sentence.isEmpty())
        result.problem.sentence =
            QCoreApplication::translate("csis::desk::CommandResult", "That ended without a result.");
    return result;
}

} // namespace csis::desk
