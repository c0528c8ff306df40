// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/ownercheck.h"

#include "core/stateless/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

bool isFromResources(const QList<Origin> &origins)
{
    return !origins.isEmpty() && std::ranges::all_of(origins, [](const Origin &origin) {
        return origin.type.startsWith("aws_"_L1) && !origin.isAltered;
    });
}

bool declaresFamily(const Inspection &inspection, const QString &family)
{
    return std::ranges::any_of(inspection.types,
                               [&family](const QString &type) { return rowOf(type)->family == family; });
}

} // namespace

void checkOwners(const QList<UntaggedBlock> &blocks, Inspection &inspection)
{
    const bool isWhole =
        !std::ranges::contains(inspection.undecided, u"stateless.module-unread"_s, &Diagnostic::id);
    for (const UntaggedBlock &block : blocks) {
        const TypeRow &row = *block.row;
        const BlockFacts facts = inspection.blocks.value(block.declaration);
        const TypeRow *parent = rowOf(row.parentType);
        const bool hasParent = declaresFamily(inspection, row.parentType);
        const bool isUsedByParent = parent && row.layer < parent->layer;
        if (hasParent && (isUsedByParent || isFromResources(facts.parentOrigins)) &&
            (row.peerArgument.isEmpty() || isFromResources(facts.peerOrigins)))
            continue;
        Diagnostic found{u"stateless.unrecorded-removal"_s, Severity::Error, {}, block.where, {}, {}};
        if (!hasParent && isWhole && block.hasInstances) {
            found.message = tr("%1 has no tags and the estate has no %2, so only a record can show that it "
                               "was edited or removed")
                                .arg(block.declaration, row.parentType);
            inspection.findings.append(found);
        } else {
            found.severity = Severity::Warning;
            found.message =
                tr("%1 has no tags, and needs records if it refers to something outside the estate")
                    .arg(block.declaration);
            inspection.undecided.append(found);
        }
    }
}

} // namespace csis::stateless
