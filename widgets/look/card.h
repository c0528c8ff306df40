// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/look.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPaintEvent>
#include <QPushButton>
#include <QVBoxLayout>
#include <QWidget>

namespace csis::look {

/// A rounded panel with a heading.
class Card : public QFrame
{
    Q_OBJECT
public:
    Card(const QString &iconName, const QString &title, Role role, QWidget *parent = nullptr);
    /// Widgets added here appear at the right of the title.
    QHBoxLayout *header() const { return m_header; }
    QVBoxLayout *body() const { return m_body; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Role m_role;
    QVBoxLayout *m_body;
    QHBoxLayout *m_header;
};

/// A short coloured tag, such as "Create 3".
QLabel *makeBadge(const QString &text, Role role);
/// Fills a button with the colour of `role` to mark it as the main action.
void emphasize(QPushButton *button, Role role);

} // namespace csis::look
