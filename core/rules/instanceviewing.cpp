// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/instanceviewing.h"

#include "core/aws/instanceroot.h"

#include <algorithm>

namespace csis::rules {

void forEachView(const Subject &subject, const std::function<bool(const model::Instance &)> &selects,
                 const std::function<void(const aws::InstanceView &, const model::AwsRuntime &)> &check)
{
    if (std::ranges::none_of(subject.configuration.instances, selects))
        return;
    const aws::Scope scope{.configuration = subject.configuration, .meta = subject.meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        if (!runtime)
            continue;
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            if (selects(*instance) && subject.configuration.image(instance->image))
                check(views.of(*instance), *runtime);
        }
    }
}

} // namespace csis::rules
