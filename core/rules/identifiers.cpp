// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/identifiers.h"

#include "core/base/names.h"
#include "core/rules/findings.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkIdentifier(Findings &findings, const model::Item &item, const QString &prefix = {})
{
    static const QRegularExpression fault(uR"(\A\p{Nd}|[^\p{L}\p{M}\p{Nd}\p{Nl}\p{Pc}·])"_s);
    if (item.name.contains("{{"_L1)) // that has a rule of its own
        return;
    if (const QRegularExpressionMatch match = fault.match(prefix + hclLabel(item.name)); match.hasMatch())
        findings.add(
            item.ref(), u"name"_s,
            RuleText::tr("The name '%1' becomes an OpenTofu identifier, which cannot have “%2” in that "
                         "position. Use letters, digits and hyphens, and begin with a letter.")
                .arg(item.name, match.captured()));
}

} // namespace

void checkIdentifiers(const Subject &subject, Findings &findings)
{
    QSet<const model::Builder *> checked;
    const auto checkBuilder = [&](config::BuilderClass kind, const QString &name) {
        const model::Builder *builder = subject.configuration.builder(kind, name);
        const bool isGenerated = builder && !dynamic_cast<const model::ElsewhereBuilder *>(builder);
        if (isGenerated && !checked.contains(builder))
            checkIdentifier(findings, *builder);
        checked.insert(builder);
        return isGenerated;
    };
    for (const model::Storage &storage : subject.configuration.storages) {
        if (checkBuilder(config::BuilderClass::Storage, storage.type))
            checkIdentifier(findings, storage, u"storage_"_s);
    }
    // The rule for host names is stricter about an instance's own name.
    for (const model::Instance &instance : subject.configuration.instances)
        checkBuilder(config::BuilderClass::Instance, instance.type);
}

} // namespace csis::rules
