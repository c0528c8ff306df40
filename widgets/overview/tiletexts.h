// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/summary.h"
#include "widgets/overview/tile.h"

namespace csis::shell {

/// What the four tiles say. A figure that is not current is gray.
class TileTexts
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::TileTexts)

public:
    explicit TileTexts(const overview::Summary &summary) : m_summary(summary) {}

    Tile::Content running() const;
    Tile::Content month() const;
    Tile::Content people() const;
    Tile::Content checked() const;

    /// The icon's name and color, which the rows and the toolbar share.
    static std::pair<QString, look::Role> symbol(overview::Condition::State state);

private:
    look::Role plainRole() const { return m_summary.isChecked() ? look::Role::Text : look::Role::Muted; }

    const overview::Summary &m_summary;
};

} // namespace csis::shell
