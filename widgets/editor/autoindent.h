// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QTextCursor>

namespace csis::schema {
struct Kind;
class Indentation;
} // namespace csis::schema

namespace csis::editor {

class Assist;
class YamlEditor;

/// Carries out one key or paste in an editor, with the indentation that its place calls for.
class AutoIndent
{
    Q_DECLARE_TR_FUNCTIONS(csis::editor::AutoIndent)

public:
    /// The editor must have a document. `assist` may be null.
    AutoIndent(YamlEditor *editor, const Assist *assist);

    void startLine();
    /// Returns false, and does nothing, if the character needs no help.
    bool type(const QString &character);
    void paste(const QString &text);

private:
    schema::Indentation place() const;
    /// Replaces the selection and the text before it on its line, as one undo step.
    void replaceHead(const QString &text, const QString &undoText);

    YamlEditor *m_editor;
    const schema::Kind *m_schema;
    QTextCursor m_cursor;
    bool m_isYaml;
    QString m_head; ///< the line's text before the selection
    QString m_tail; ///< and after it
};

} // namespace csis::editor
