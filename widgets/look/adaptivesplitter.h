// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QResizeEvent>
#include <QSplitter>
#include <QWidget>

namespace csis::look {

/// Shows a list beside its content in a wide panel, and above it in a tall one.
class AdaptiveSplitter : public QSplitter
{
public:
    AdaptiveSplitter(QWidget *list, QWidget *content);

protected:
    void resizeEvent(QResizeEvent *event) override;
};

} // namespace csis::look
