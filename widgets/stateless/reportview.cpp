// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/reportview.h"

#include "widgets/look/look.h"

#include <QDir>
#include <QTextCursor>

using namespace Qt::StringLiterals;

namespace csis::stateless {

ReportView::ReportView(const QString &name)
{
    setAccessibleName(name);
    setFrameShape(NoFrame);
    setTabChangesFocus(true);
    document()->setDocumentMargin(look::space);
}

void ReportView::addSection(const QString &title, const QStringList &entries)
{
    if (entries.isEmpty())
        return;
    QTextCursor cursor(document());
    cursor.movePosition(QTextCursor::End);
    cursor.beginEditBlock();
    QTextBlockFormat block;
    block.setTopMargin(look::spaceLarge);
    if (!cursor.atStart())
        cursor.insertBlock(block);
    QTextCharFormat heading;
    heading.setFontWeight(QFont::Bold);
    cursor.insertText(u"%1 (%2)"_s.arg(title, QString::number(entries.size())), heading);
    block.setTopMargin(look::spaceSmall);
    block.setLeftMargin(look::space);
    for (QString entry : entries) {
        cursor.insertBlock(block, {});
        cursor.insertText(entry.replace(u'\n', QChar::LineSeparator), {});
    }
    cursor.endEditBlock();
    moveCursor(QTextCursor::Start);
}

void ReportView::showCheck(const desk::StatelessCheck &check, const QString &folder)
{
    const auto describe = [&folder](const Diagnostic &one) {
        const QString location = one.where.file.isEmpty()
                                     ? QString()
                                     : u"%1:%2 · "_s.arg(QDir(folder).relativeFilePath(one.where.file),
                                                         QString::number(one.where.range.begin.line + 1));
        return QString(location + one.id + u'\n' + one.message);
    };
    QStringList errors;
    QStringList warnings;
    QStringList undecided;
    for (const Diagnostic &one : check.problems)
        (one.severity == Severity::Error ? errors : warnings).append(describe(one));
    for (const Diagnostic &one : check.undecided)
        undecided.append(describe(one));
    clear();
    addSection(tr("Errors"), errors);
    addSection(tr("Warnings"), warnings);
    addSection(tr("Undecided until you plan"), undecided);
    if (document()->isEmpty())
        setPlainText(tr("No errors, and nothing undecided."));
}

} // namespace csis::stateless

#include "moc_reportview.cpp"
