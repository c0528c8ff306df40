// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/adaptivesplitter.h"

namespace csis::look {

AdaptiveSplitter::AdaptiveSplitter(QWidget *list, QWidget *content) : QSplitter(Qt::Vertical)
{
    addWidget(list);
    addWidget(content);
    setStretchFactor(1, 1);
    setChildrenCollapsible(false);
    // Either orientation may become the next, so the current one must not set the minimum size.
    setMinimumSize(320, 140);
}

void AdaptiveSplitter::resizeEvent(QResizeEvent *event)
{
    const bool wide = width() > 700 && width() > height();
    const int listExtent = wide ? 300 : 230;
    if (const Qt::Orientation wanted = wide ? Qt::Horizontal : Qt::Vertical; wanted != orientation()) {
        setOrientation(wanted);
        setSizes({listExtent, (wide ? width() : height()) - listExtent});
    }
    QSplitter::resizeEvent(event);
}

} // namespace csis::look
