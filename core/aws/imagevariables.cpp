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
    if (file.isEmpty())
        return;
    root.result.files.append(
        {root.view.place.folder + u"/.gitignore"_s, "/.gitignore\n/instances.auto.tfvars\n", 0644, {}});
    root.result.files.append(terraform::emittedFile(root.view.place.folder + u"/instances.auto.tfvars"_s,
                                                    hcl::write(file), sources));
}

bool isImageVariablesFile(const QString &path)
{
    return path.endsWith("/instance-generation/instances.auto.tfvars"_L1) ||
           path.endsWith("/instance-generation/.gitignore"_L1);
}

} // namespace csis::aws
