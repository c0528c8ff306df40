// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/imagetests.h"

#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QString withOutput(const QString &command, const QString &text)
{
    return text.isEmpty() ? command : command + u" | grep -qF -- "_s + shellQuote(text);
}

void addNamedTests(const yaml::Node &tests, const QString &key, const QString &noun, const QString &command,
                   QList<ImageTest> &made)
{
    const yaml::Node items = tests.find(key);
    for (const yaml::Node &item : items.items())
        made.append({noun + u' ' + item.text(), command.arg(shellQuote(item.text()))});
}

void addFileTest(const yaml::Node &file, QList<ImageTest> &made)
{
    const QString path = shellQuote(file.find(u"path").text());
    QString command = u"test -e "_s + path;
    if (const QString text = file.find(u"contains").text(); !text.isEmpty())
        command += u" && grep -qF -- %1 %2"_s.arg(shellQuote(text), path);
    if (const QString mode = file.find(u"mode").text(); !mode.isEmpty())
        command += u" && test \"$(stat -c %a %1)\" -eq %2"_s.arg(path, shellQuote(mode));
    made.append({u"file "_s + file.find(u"path").text(), command});
}

void addCommandTest(const yaml::Node &command, QList<ImageTest> &made)
{
    const QString run = command.find(u"run").text();
    const QString status =
        command.find(u"expect_rc").isMissing() ? u"0"_s : command.find(u"expect_rc").text();
    const QString text = command.find(u"contains").text();
    QString line = u"OUT=$( ( %1\n) 2>&1 ); test $? -eq %2"_s.arg(run, shellQuote(status));
    if (!text.isEmpty())
        line += u" && "_s + withOutput(u"printf '%s\\n' \"$OUT\""_s, text);
    made.append({u"command "_s + run.section(u'\n', 0, 0), line});
}

} // namespace

QList<ImageTest> imageTests(const yaml::Node &tests)
{
    QList<ImageTest> made;
    const yaml::Node files = tests.find(u"files");
    const yaml::Node commands = tests.find(u"commands");
    for (const yaml::Node &file : files.items())
        addFileTest(file, made);
    addNamedTests(
        tests, u"packages"_s, u"package"_s,
        u"rpm -q %1 || dpkg-query -W -f='${Status}' %1 | grep -q 'ok installed' || apk info -e %1"_s, made);
    for (const yaml::Node &command : commands.items())
        addCommandTest(command, made);
    addNamedTests(tests, u"services_enabled"_s, u"service"_s, u"systemctl is-enabled -q %1"_s, made);
    addNamedTests(tests, u"users"_s, u"account"_s, u"id %1"_s, made);
    addNamedTests(tests, u"mounts"_s, u"mount"_s, u"findmnt -rn %1"_s, made);
    return made;
}

} // namespace csis::aws
