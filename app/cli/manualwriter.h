// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::cli {

enum class ManualFormat { Man, Markdown };

/// Writes the same document as a man page or as Markdown. Text is plain, except that `backticks` mark code.
class ManualWriter
{
public:
    explicit ManualWriter(ManualFormat format) : m_isMan(format == ManualFormat::Man) {}

    void section(const QString &title);
    void subsection(const QString &title);
    void paragraph(const QString &text);
    /// Consecutive entries form a list.
    void entry(const QString &term, const QString &text);
    void commandLines(const QStringList &lines);

    const QString &text() const { return m_text; }

private:
    QString escaped(const QString &text) const;
    void addBlock(const QString &block);

    bool m_isMan;
    bool m_isInList = false;
    QString m_text;
};

} // namespace csis::cli
