// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"
#include "app/cli/jsonoutput.h"
#include "app/cli/streams.h"
#include "workers/process/hints.h"

#include <QCoreApplication>
#include <QJsonDocument>

#include <cstdio>

namespace csis::cli {
namespace {

void write(std::FILE *file, const QByteArray &bytes)
{
    if (Streams::current().capture)
        return Streams::current().capture(bytes);
    if (file == stdout && !JsonOutput::instance().admits(bytes))
        file = stderr;
    std::fwrite(bytes.constData(), 1, static_cast<size_t>(bytes.size()), file);
    std::fflush(file);
}

} // namespace

void print(const QString &text)
{
    write(stdout, text.toUtf8());
}

void printLine(const QString &line)
{
    write(stdout, process::filled(line).toUtf8() + '\n');
}

void printJson(const QJsonObject &object)
{
    write(stdout, process::filledJson(QJsonDocument(object).toJson(), QJsonDocument::Indented));
}

void printJson(const QJsonArray &array)
{
    write(stdout, process::filledJson(QJsonDocument(array).toJson(), QJsonDocument::Indented));
}

void complain(const QString &line)
{
    const QByteArray bytes = process::filled(line).toUtf8() + '\n';
    JsonOutput::instance().remember(bytes);
    write(stderr, bytes);
}

void complainRaw(const QString &text)
{
    write(stderr, process::filled(text).toUtf8());
}

QString tr(const char *text)
{
    return QCoreApplication::translate("csis::cli", text);
}

} // namespace csis::cli
