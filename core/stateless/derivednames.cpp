// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/derivednames.h"

#include "core/hcl/value.h"
#include "core/stateless/identity.h"
#include "core/stateless/say.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {

namespace {

QString derivedArgument(const Address &address)
{
    const TypeRow *row = rowOf(address.type);
    return row ? row->generatedName : QString();
}

// The provider's own suffix has the same form.
QString suffixIn(const Address &address, const QJsonObject &attributes)
{
    static const QRegularExpression form(u"([0-9a-f]{26})-?$"_s);
    return form.match(attributes[derivedArgument(address)].toString()).captured(1);
}

QString assignment(const QString &argument, const QJsonObject &attributes)
{
    return argument + u" = "_s + QString::fromUtf8(hcl::quoted(attributes[argument].toString()));
}

} // namespace

NameSuffixes keptSuffixes(const QList<Seed> &seeds, const PlanView &view, const NameSuffixes &earlier)
{
    NameSuffixes kept;
    for (const Seed &seed : seeds) {
        if (seed.record.isEmpty() || !seed.deposed.isEmpty() || derivedArgument(seed.address).isEmpty())
            continue;
        const PlannedInstance *instance = view.find(seed.address.text());
        kept.insert((instance ? instance->address : seed.address).text(),
                    suffixIn(seed.address, attributesOf(seed.record)));
    }
    // A renamed resource keeps the name that a new one at its old address would derive.
    const QStringList taken = kept.values();
    for (const PlannedInstance &instance : view.instances) {
        const QString address = instance.address.text();
        const QString suffix = suffixIn(instance.address, instance.after);
        if (instance.isNew() && !kept.contains(address) &&
            ((!suffix.isEmpty() && taken.contains(suffix)) ||
             (earlier.contains(address) && earlier[address].isEmpty())))
            kept.insert(address, {});
    }
    return kept;
}

QList<Error> checkImportedNames(const Records &imported, const PlanView &view)
{
    QList<Error> errors;
    for (const PlannedInstance &instance : view.instances) {
        const QString address = instance.address.text();
        if (!instance.isNew() || !imported.contains(address) ||
            suffixIn(instance.address, instance.after).isEmpty())
            continue;
        const QString argument = derivedArgument(instance.address);
        QString message = tr("%1 has no tags, and its `%2` does not identify it. To keep it as it is, add "
                             "--init-records to this import.")
                              .arg(address, argument);
        if (argument != "name_prefix"_L1 && argument != "description"_L1)
            message += u' ' + tr("Alternatively, set `%1` in its block.")
                                  .arg(assignment(argument, attributesOf(imported[address])));
        errors.append({u"stateless.import"_s, message});
    }
    return errors;
}

QStringList exportedNameNotes(const PlanView &view)
{
    QStringList notes;
    for (const PlannedInstance &instance : view.instances) {
        const QString argument = derivedArgument(instance.address);
        if (!instance.isDeclared() || suffixIn(instance.address, instance.before).isEmpty())
            continue;
        if (argument == "name_prefix"_L1)
            notes.append(tr("%1: OpenTofu replaces it if its block has another prefix. To keep it, set `%2`.")
                             .arg(instance.address.text(), assignment(argument, instance.before)));
        else if (argument == "description"_L1)
            notes.append(tr("%1: OpenTofu removes the description that identifies it in stateless mode. To "
                            "keep that, set `%2`.")
                             .arg(instance.address.text(), assignment(argument, instance.before)));
    }
    return notes;
}

} // namespace csis::stateless
