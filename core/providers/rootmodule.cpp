// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/rootmodule.h"

#include "core/secrets/zipreader.h"

using namespace Qt::StringLiterals;

namespace csis::providers {

std::optional<RootModule> readSavedPlan(QByteArrayView bytes)
{
    constexpr qsizetype largestMember = qsizetype(1) << 30;
    constexpr auto modulePrefix = "tfconfig/m-"_L1;
    const auto archive = secrets::ZipReader::open(bytes, secrets::ZipReader::Mode::Strict);
    if (!archive || !archive->find("tfplan"))
        return std::nullopt;
    RootModule root;
    for (quint64 index = 0; index < archive->count(); ++index) {
        const QString name = QString::fromUtf8(archive->name(index));
        const bool isState = name == "tfstate"_L1 || name == "tfstate-prev"_L1;
        if (!isState && !name.startsWith(modulePrefix))
            continue;
        const secrets::ZipReader::Content content = archive->read(index, largestMember);
        if (!content.complete)
            return std::nullopt;
        if (isState)
            root.states.append(content.bytes);
        else
            root.modules[name.sliced(modulePrefix.size()).section(u'/', 0, 0)].append(
                hcl::parse(name, content.bytes));
    }
    return root;
}

} // namespace csis::providers
