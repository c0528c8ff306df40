// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/imagevariables.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

void addImageVariables(const Scope &scope, InstanceRoot &root)
{
    if (scope.dryRun)
        return;
    terraform::Sources sources;
    hcl::Body file;
    for (const MadeInstancePtr &instance : std::as_const(root.instances)) {
        const InstanceView &view = instance->view;
        if (!view.ami.isEmpty())
            file.attribute(view.label.toUtf8() + "_ami_id", view.ami, {sources.of(view.ref(), u"image"_s)});
    }
    if (!file.isEmpty())
        root.result.files.append(terraform::emittedFile(root.view.place.folder + u"/instances.auto.tfvars"_s, hcl::write(file), sources));
}

} // namespace csis::aws
