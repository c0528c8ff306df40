// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/look.h"

#include <QAbstractButton>

namespace csis::shell {

/// The answer to one daily question. Pressing it leads to the details.
class Tile : public QAbstractButton
{
    Q_OBJECT

public:
    struct Content
    {
        QString value;
        QString detail = {};
        QString note = {};                ///< a second line of detail
        std::optional<double> share = {}; ///< a bar in place of the note; 1 fills it
        QString icon = {};
        look::Role role = look::Role::Text; ///< of the value, its icon and the bar

        bool operator==(const Content &) const = default;
    };

    explicit Tile(const QString &title);

    void setContent(const Content &content);
    const Content &content() const { return m_content; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QFont valueFont() const;

    QString m_title;
    Content m_content;
};

} // namespace csis::shell
