// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/onboarding.h"

#include "core/hcl/body.h"
#include "core/stateless/blocks.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QByteArrayList linesWithEndings(const QByteArray &text)
{
    QByteArrayList lines = text.split('\n');
    const QByteArray unterminated = lines.takeLast();
    for (QByteArray &line : lines)
        line += '\n';
    if (!unterminated.isEmpty())
        lines.append(unterminated + "\n\\ No newline at end of file\n");
    return lines;
}

// One hunk from the first to the last line that differs, with the files' own line endings.
QByteArray patchOf(const QString &name, const QByteArray &before, const QByteArray &after)
{
    constexpr qsizetype context = 3;
    const QByteArrayList from = linesWithEndings(before);
    const QByteArrayList to = linesWithEndings(after);
    const qsizetype head = std::ranges::mismatch(from, to).in1 - from.begin();
    const qsizetype tail =
        std::mismatch(from.rbegin(), from.rend() - head, to.rbegin(), to.rend() - head).first - from.rbegin();
    const qsizetype first = head - std::min(head, context);
    const auto range = [&](const QByteArrayList &lines) {
        return u"%1,%2"_s.arg(lines.isEmpty() ? 0 : first + 1)
            .arg(lines.size() - tail + std::min(tail, context) - first);
    };
    QByteArray patch =
        u"--- %1\t\n+++ b/%2\t\n@@ -%3 +%4 @@\n"_s
            .arg(before.isEmpty() ? u"/dev/null"_s : QString(u"a/"_s + name), name, range(from), range(to))
            .toUtf8();
    const auto append = [&patch](char sign, const QByteArrayList &lines) {
        for (const QByteArray &line : lines)
            patch += sign + line;
    };
    append(' ', from.mid(first, head - first));
    append('-', from.mid(head, from.size() - tail - head));
    append('+', to.mid(head, to.size() - tail - head));
    append(' ', from.mid(from.size() - tail, context));
    return patch;
}

QByteArray withoutBackends(const hcl::Syntax &file)
{
    const QByteArray text = file.text();
    QByteArray kept;
    qsizetype from = 0;
    for (const Block &settings : blocksIn(file, file.root(), "terraform")) {
        for (const Block &block : blocksIn(file, settings.body)) {
            if (block.type != "backend" && block.type != "cloud")
                continue;
            const qsizetype begin = file.node(block.node).begin;
            const qsizetype end = file.node(block.node).end;
            const qsizetype lineBegin = text.lastIndexOf('\n', begin) + 1;
            const qsizetype lineEnd = text.indexOf('\n', end) + 1;
            const bool hasOwnLines =
                lineEnd > 0 && text.sliced(lineBegin, lineEnd - lineBegin).trimmed().size() == end - begin;
            kept += text.sliced(from, (hasOwnLines ? lineBegin : begin) - from);
            from = hasOwnLines ? lineEnd : end;
        }
    }
    return kept + text.sliced(from);
}

} // namespace

QString estateNameFor(const QString &path)
{
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    static const QRegularExpression edges(u"^[^a-z]+|-$"_s);
    return path.toLower().replace(separators, u"-"_s).right(128).remove(edges);
}

QByteArray backendRemovalPatch(const QList<hcl::Syntax> &root)
{
    QByteArray patch;
    for (const hcl::Syntax &file : root) {
        if (const QByteArray edited = withoutBackends(file); edited != file.text())
            patch += patchOf(file.file().section(u'/', -1), file.text(), edited);
    }
    return patch;
}

QByteArray settingsPatch(const EstateSettings &settings)
{
    QByteArray text = "# Never change the estate: its resources are found by this name.\nestate = " +
                      hcl::quoted(settings.estate) + '\n';
    if (!settings.records.isEmpty())
        text += "records = " + hcl::quoted(settings.records) + '\n';
    return patchOf(settingsFile, {}, text);
}

} // namespace csis::stateless
