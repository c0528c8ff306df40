// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTextBrowser>
#include <QWheelEvent>
#include <QWidget>

namespace csis::look {

/// Selectable rich text that is always as tall as its content. Unlike a label, it also wraps inside long
/// words.
class TextBlock : public QTextBrowser
{
    Q_OBJECT
public:
    explicit TextBlock(const QString &html, QWidget *parent = nullptr);

protected:
    /// Leaves scrolling to the surrounding view.
    void wheelEvent(QWheelEvent *event) override { event->ignore(); }
};

} // namespace csis::look
