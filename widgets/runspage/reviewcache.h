// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"
#include "widgets/run/runfollower.h"

namespace csis::shell {

/// Keeps the review of one run, and builds the next in another thread. With hundreds of items, building it
/// takes longer than the window may wait.
class ReviewCache : public QObject
{
    Q_OBJECT
public:
    /// What a review is built from.
    struct Source
    {
        const run::RunFollower *follower = nullptr;
        rules::VerdictPtr verdict;           ///< it has the names of the items
        QList<events::PendingItem> expected; ///< the same throughout a run
    };

    using QObject::QObject;

    /// The review as it is now. Unless that is known, it is built in this thread.
    const runreview::Review &current(const Source &source);
    /// Whether current() would return at once.
    bool isCurrent(const Source &source) const { return keyOf(source) == m_key; }
    /// The same, but if not, it starts to build the review, and built() follows.
    bool prepare(const Source &source);
    /// The review that was built last. Later events may be missing from it.
    const runreview::Review &latest() const { return m_review; }
    /// Whether latest() is of the run that this follower has now.
    bool isOfRun(const run::RunFollower *follower) const;

Q_SIGNALS:
    void built();

private:
    struct Key
    {
        quint64 revision = 0;
        quint64 verdict = 0;
        bool isIdle = true;
        QString run;
        const run::RunFollower *follower = nullptr;

        bool operator==(const Key &) const = default;
    };

    static Key keyOf(const Source &source);
    /// The function copies what it needs, so that any thread can call it.
    static std::function<runreview::Review()> builderOf(const Source &source);

    Key m_key;
    runreview::Review m_review;
    quint64 m_stored = 0; ///< counts the reviews, so that a slow build does not replace a newer one
    bool m_isBuilding = false;
};

} // namespace csis::shell
