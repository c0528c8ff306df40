// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QJsonObject>

namespace csis::cli {

/// Prints a stateless run: its changes, the gate's result with what would allow a blocked change, and the
/// question.
class EstateView
{
public:
    /// With `printsPlan` false, only the question is printed. `scope` ends each suggested command.
    EstateView(bool printsPlan, bool destroys, QStringList scope)
        : m_printsPlan(printsPlan), m_destroys(destroys), m_scope(std::move(scope))
    {
    }

    void take(const events::Estate &estate) { m_estate = estate; }
    void take(const events::Gate &gate);
    void take(const events::Ask &) const;

    /// What --json prints. Nothing if no plan was made.
    std::optional<QJsonObject> json(bool applied) const;

private:
    QString summary() const;

    bool m_printsPlan;
    bool m_destroys;
    QStringList m_scope;
    events::Estate m_estate;
    std::optional<events::GateReport> m_gate;
};

void showForeign(const events::ForeignResources &foreign);

} // namespace csis::cli
