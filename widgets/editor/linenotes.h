// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/editor/problemmarks.h"

#include <QHash>
#include <QSet>
#include <QTextBlock>
#include <QTimer>

class QPainter;

namespace csis::editor {

class YamlEditor;

/// What an editor writes after its lines: a problem with its quick fix, or else a hint. While the user types
/// in a line, that line shows no problem, and the others keep the ones that they had.
class LineNotes : public QObject
{
    Q_OBJECT

public:
    explicit LineNotes(YamlEditor *editor);

    void clear();
    void problemsChanged();
    /// The parts of each line's hint, the most important first. They follow later edits.
    void setHints(const QMap<int, QStringList> &hints);

    void startTyping();
    void endTyping();
    bool isTyping() const { return m_typedLine >= 0; }
    void setPause(std::chrono::milliseconds pause) { m_pause.setInterval(pause); }

    /// The problems that are shown on a line, the worst first.
    QList<const ProblemMarks::Mark *> problemsOn(const QTextBlock &line) const;
    /// The whole note of a line, of which only a part may fit.
    QString text(const QTextBlock &line) const;
    QString tooltip(const QTextBlock &line) const;
    void paint(QPainter &painter, const QRect &area) const;

private:
    QMap<int, QStringList> hints() const;
    QString fixText(const Diagnostic &problem, const QTextBlock &line) const;
    void refresh();
    void findFixes();
    void announce();

    YamlEditor *m_editor;
    ProblemMarks m_shown;
    QList<std::pair<QTextCursor, QStringList>> m_hints;
    QHash<QString, QString> m_fixTitles; ///< by message
    QSet<QString> m_asked;               ///< the messages whose fixes were requested for the current problems
    QString m_announced;
    QTimer m_pause;
    QTimer m_lookup;
    int m_typedLine = -1;
};

} // namespace csis::editor
