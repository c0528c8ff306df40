// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/lockblock.h"

#include "core/base/placeholders.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QString describeLock(const QString &root, const StateLock &lock)
{
    return tr("The state of %1 is locked (%2).").arg(root, lock.holder.isEmpty() ? lock.id : lock.holder);
}

gate::Block lockBlock(const QString &root, const StateLock &lock)
{
    return gate::advisedBlock(u"locked"_s,
                              {describeLock(byReader(root, tr("this project")), lock) + u' ' +
                                   tr("Wait for that run, unless it was killed."),
                               {gate::Remedy::runAgain(tr("That run was killed: release its lock"),
                                                       {u"--release-lock"_s, lock.id})}});
}

} // namespace csis::runs
