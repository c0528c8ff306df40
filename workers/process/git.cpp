// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/git.h"

#include "core/base/encoding.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::process {

Result<Captured> Git::ask(const QStringList &arguments, const QByteArray &input) const
{
    Command command{u"git"_s, arguments, folder, environment};
    command.environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
    command.environment.insert(u"GIT_TERMINAL_PROMPT"_s, u"0"_s);
    command.environment.insert(u"GIT_OPTIONAL_LOCKS"_s, u"0"_s);
    return capture(command, timeoutMs, stop, input);
}

Result<QByteArray> Git::call(const QStringList &arguments, const QByteArray &input) const
{
    const Result<Captured> done = ask(arguments, input);
    if (!done || done->exitCode == 0)
        return done.transform([](const Captured &printed) { return printed.out; });
    const QString cause = QString::fromUtf8(done->err.isEmpty() ? done->out : done->err).trimmed();
    return failure(u"git.failed"_s,
                   QCoreApplication::translate("csis::process", "`%1` exited with code %2: %3")
                       .arg(Command{u"git"_s, arguments}.line(), QString::number(done->exitCode), cause));
}

Result<QByteArray> Git::callOn(const QStringList &arguments, const QStringList &paths) const
{
    return call(QStringList{u"--literal-pathspecs"_s} + arguments + QStringList{u"--"_s} + paths);
}

// Each answer is a line that ends with the size, and then the contents and a line end.
Result<QMap<QString, QByteArray>> Git::readBlobs(const QMap<QString, QString> &objects) const
{
    const QByteArray names = objects.values().join(u'\n').toUtf8() + '\n';
    return call({u"cat-file"_s, u"--batch"_s}, names).transform([&](const QByteArray &output) {
        QMap<QString, QByteArray> files;
        qsizetype position = 0;
        for (const QString &path : objects.keys()) {
            const qsizetype end = output.indexOf('\n', position);
            if (end < 0)
                break;
            bool exists = false;
            const qsizetype size =
                output.sliced(position, end - position).split(' ').last().toLongLong(&exists);
            if (exists)
                files.insert(path, asUtf8(output.mid(end + 1, size)));
            position = end + 1 + (exists ? size + 1 : 0);
        }
        return files;
    });
}

} // namespace csis::process
