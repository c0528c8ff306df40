// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/approval.h"
#include "core/desk/reviewbuilder.h"

namespace csis::runs {
class AnswerReader;
}

namespace csis::cli {

class TerminalView;

/// Shows a project's run in a TerminalView, with the summary that Studio shows before each question. A
/// person's approval also answers the questions that it covers. Answers that are piped in or typed ahead
/// still count for one root module each.
class TerminalReview
{
public:
    TerminalReview(TerminalView &view, runs::AnswerReader &answers) : m_view(view), m_answers(answers) {}

    void addNames(const config::Configuration &configuration, const meta::MetaState &meta)
    {
        m_builder.addNames(configuration, meta);
    }
    void show(const events::Event &event);

private:
    void ask(const events::Ask &question);
    void printSummary(const desk::Review &review);

    TerminalView &m_view;
    runs::AnswerReader &m_answers;
    desk::ReviewBuilder m_builder;
    std::optional<desk::Approval> m_approval; ///< of the latest question, until the answer is no
};

} // namespace csis::cli
