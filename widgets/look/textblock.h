// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTextBrowser>
#include <QWidget>

namespace csis::look {

/// Selectable rich text that is always as tall as its content. Unlike a label, it also wraps inside long
/// words.
class TextBlock : public QTextBrowser
{
    Q_OBJECT
public:
    explicit TextBlock(const QString &html, QWidget *parent = nullptr);
};

} // namespace csis::look
