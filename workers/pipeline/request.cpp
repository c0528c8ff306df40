// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/request.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"

namespace csis::runs {

bool RunRequest::covers(const model::ItemRef &item) const
{
    return item.kind == aws::accountsKind ||
           lifecycles.contains(item.kind == aws::storagesKind ? lifecycle::Lifecycle::Storage
                                                              : lifecycle::Lifecycle::InstanceImage);
}

QStringList RunRequest::lifecycleNames() const
{
    QStringList names;
    for (const lifecycle::Lifecycle one : lifecycles)
        names.append(lifecycle::lifecycleName(one));
    return names;
}

} // namespace csis::runs
