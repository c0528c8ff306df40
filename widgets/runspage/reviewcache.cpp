// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/runspage/reviewcache.h"

#include "widgets/workspace/elsewhere.h"

namespace csis::shell {

ReviewCache::Key ReviewCache::keyOf(const Source &source)
{
    const run::RunState &state = source.follower->state();
    return {source.follower->reviewRevision(), source.verdict ? source.verdict->number : 0,
            state.phase == run::RunState::Phase::Idle, state.id, source.follower};
}

std::function<runreview::Review()> ReviewCache::builderOf(const Source &source)
{
    return [builder = source.follower->review(), expected = source.expected,
            verdict = source.follower->state().started ? source.verdict : nullptr] {
        runreview::ReviewBuilder named = builder;
        if (verdict && verdict->loaded.configuration)
            named.addNames(*verdict->loaded.configuration, verdict->meta);
        named.expect(expected);
        return named.build();
    };
}

const runreview::Review &ReviewCache::current(const Source &source)
{
    if (const Key key = keyOf(source); key != m_key) {
        m_review = builderOf(source)();
        m_key = key;
        ++m_stored;
    }
    return m_review;
}

bool ReviewCache::prepare(const Source &source)
{
    const Key key = keyOf(source);
    if (key == m_key)
        return true;
    if (!std::exchange(m_isBuilding, true)) {
        workElsewhere(this, builderOf(source), [this, key, stored = m_stored](const auto &review) {
            m_isBuilding = false;
            if (stored == m_stored) {
                m_review = *review;
                m_key = key;
                ++m_stored;
            }
            Q_EMIT built();
        });
    }
    return false;
}

bool ReviewCache::isOfRun(const run::RunFollower *follower) const
{
    return m_key.follower == follower && !m_key.run.isEmpty() && m_key.run == follower->state().id;
}

} // namespace csis::shell

#include "moc_reviewcache.cpp"
