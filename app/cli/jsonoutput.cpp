// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/jsonoutput.h"

#include "app/cli/console.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::cli {

JsonOutput &JsonOutput::instance()
{
    static JsonOutput output;
    return output;
}

bool JsonOutput::admits(const QByteArray &text)
{
    if (!m_isEnabled)
        return true;
    if (m_hasDocument || QJsonDocument::fromJson(text).isNull()) {
        remember(text);
        return false;
    }
    m_hasDocument = true;
    return true;
}

void JsonOutput::remember(const QByteArray &message)
{
    const QMutexLocker lock(&m_mutex);
    if (m_isEnabled)
        m_messages += message;
}

int JsonOutput::finish(int exitCode)
{
    if (m_isEnabled && !m_hasDocument)
        printJson(QJsonObject{{u"exit"_s, exitCode}, {u"text"_s, QString::fromUtf8(m_messages).trimmed()}});
    return exitCode;
}

} // namespace csis::cli
