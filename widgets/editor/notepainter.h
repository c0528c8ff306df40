// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

#include <QPainter>

namespace csis::editor {

/// One visible row of an editor, and what to write after it.
struct NoteRow
{
    QRect text; ///< the area of its YAML
    bool hasCursor = false;
    QString hint = {};
    const Diagnostic *problem = nullptr;
    QString fix = {};
};

/// Paints the notes into the room that the rows leave free in `view`. A problem wraps beside the rows below
/// it. If the note at the cursor does not fit, it also appears at the edge of the view.
void paintNotes(QPainter &painter, const QFont &codeFont, const QList<NoteRow> &rows, const QRect &view,
                const QRect &dirty);

} // namespace csis::editor
