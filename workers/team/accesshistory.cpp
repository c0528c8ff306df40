// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/accesshistory.h"

#include "core/config/defaultsupgrade.h"
#include "core/model/singlefile.h"
#include "workers/files/system.h"

namespace csis::runs {

std::optional<bool> AccessHistory::gives(const QString &commit, const meta::Grant &grant)
{
    const QString id = m_work.configurationId(commit);
    if (!id.isEmpty() && !m_access.contains(id)) {
        QMap<QString, QByteArray> texts = m_work.filesOf(commit);
        if (const auto single = texts.find(model::singleFile); single != texts.end())
            *single = config::upgradeDefaults(*single).value_or(*single);
        const LoadedTree earlier =
            loadFiles({m_tree.configuration->root, texts, {}}, {}, files::SystemClock().now());
        if (auto &access = m_access[id]; earlier.loads)
            access.emplace(*earlier.configuration, m_tree.meta);
    }
    return m_access.value(id).transform(
        [&](const lifecycle::DeclaredAccess &access) { return access.gives(grant); });
}

bool AccessHistory::onceGave(const meta::Grant &grant)
{
    QSet<QString> visited;
    for (QStringList open = m_work.parentsOf({}); !open.isEmpty();) {
        const QString commit = open.takeFirst();
        if (visited.contains(commit))
            continue;
        if (gives(commit, grant) == true)
            return true;
        visited.insert(commit);
        open += m_work.parentsOf(commit);
    }
    return false;
}

} // namespace csis::runs
