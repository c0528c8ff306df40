// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPlainTextDocumentLayout>

namespace csis::editor {

/// Indents the continuations of a wrapped line, which would otherwise look like top-level YAML keys. It also
/// keeps an encrypted value on one row.
class HangingIndentLayout : public QPlainTextDocumentLayout
{
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    QRectF blockBoundingRect(const QTextBlock &block) const override;

private:
    void indentContinuations(QTextBlock block);
};

} // namespace csis::editor
