// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/appliedcopies.h"

#include "core/lifecycle/runscope.h"
#include "core/meta/applied.h"
#include "workers/files/emissionwriter.h"

#include <QDir>

namespace csis::runs {

void keepAppliedCopies(const Checkout &checkout, const lifecycle::Emission &emission,
                       const QStringList &appliedRoots)
{
    const bool isSandbox = checkout.request.target == Target::Sandbox;
    const auto applied = meta::appliedRoots(checkout.meta());
    for (const lifecycle::Root &root : emission.roots) {
        if (!root.mayApply || !appliedRoots.contains(root.name) || !applied.contains(root.name))
            continue;
        const QString folder = lifecycle::appliedCopyFolder(isSandbox, root.name, applied[root.name].run);
        lifecycle::Emission copy;
        copy.files = lifecycle::filesOf(emission, root);
        for (lifecycle::EmittedFile &file : copy.files)
            file.path.replace(0, root.folder.size(), folder);
        QDir all(checkout.path(lifecycle::appliedCopyFolder(isSandbox, root.name)));
        all.removeRecursively();
        if (!files::writeEmission(checkout.request.root, copy))
            all.removeRecursively();
    }
}

} // namespace csis::runs
