// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/rootname.h"

#include "core/base/placeholders.h"
#include "core/config/singlefileloader.h"

#include <QCoreApplication>

namespace csis::lifecycle {

QString shownName(const config::Configuration &configuration, const QString &root)
{
    if (!configuration.isSingleFile)
        return root;
    const QString &project = configuration.forEmission().settings.id;
    if (configuration.builder(config::BuilderClass::Instance, root))
        return byReader(root, QCoreApplication::translate("csis::lifecycle", "%1 (instances)").arg(project));
    if (configuration.builder(config::BuilderClass::Storage, root))
        return byReader(root, QCoreApplication::translate("csis::lifecycle", "%1 (storages)").arg(project));
    return root;
}

} // namespace csis::lifecycle
