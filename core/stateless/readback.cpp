// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/readback.h"

#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr qsizetype base64Sha256Length = 44;

bool isConfirmed(const QString &evidence, const PlannedInstance &instance,
                 const std::function<bool()> &hasSameBody)
{
    const QString kind = evidence.section(u' ', 0, 0);
    const QString attribute = evidence.section(u' ', 1);
    if (kind == "present"_L1)
        return hasValue(instance.before[attribute]);
    if (kind == "code"_L1)
        return hasValue(instance.before["code_sha256"_L1]) &&
               instance.before["code_sha256"_L1] == instance.after["source_code_hash"_L1];
    if (kind == "same-key"_L1) { // EC2 replaces the comment of a public key
        const auto material = [&](const QJsonObject &values) {
            return values[attribute].toString().simplified().section(u' ', 0, 1);
        };
        return material(instance.before) == material(instance.after);
    }
    return kind == "body"_L1 && hasSameBody();
}

} // namespace

QJsonObject restorableArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written, const std::function<bool()> &hasSameBody)
{
    QJsonObject restorable;
    for (auto one = instance.after.begin(); one != instance.after.end(); ++one) {
        const QString name = one.key();
        const QJsonValue wanted = one.value();
        const QJsonValue live = instance.before[name];
        if (live == wanted)
            continue;
        const bool isDefault = wanted == QJsonValue(false) ||
                               (!written.contains(name) && !wanted.isObject() && !wanted.isArray());
        const bool isSafe =
            row.evidence.contains(name)
                ? !wanted.isNull() && isConfirmed(row.evidence[name].toString(), instance, hasSameBody)
                : row.settings.contains(name);
        if (isSafe || (live.isNull() && isDefault))
            restorable.insert(name, wanted);
    }
    return restorable;
}

QStringList unverifiableArguments(const TypeRow &row, const PlannedInstance &instance,
                                  const QSet<QString> &written)
{
    const auto isPending = [&](const QString &name) {
        return written.contains(name) && !instance.after.contains(name);
    };
    QStringList names;
    for (auto one = row.needsRecords.begin(); one != row.needsRecords.end(); ++one) {
        if (isPending(one.key()) || satisfies({{u"{%1}"_s.arg(one.key()), one.value()}}, instance.after))
            names.append(one.key());
    }
    const QString hash = u"source_code_hash"_s;
    if (row.evidence.contains(hash) && instance.after["package_type"_L1] != "Image"_L1 && !isPending(hash) &&
        instance.after[hash].toString().size() != base64Sha256Length)
        names.append(hash);
    return names;
}

QStringList unrecordedArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written)
{
    const QJsonValue unknown = instance.entry["change"_L1]["after_unknown"_L1];
    QStringList paths = row.unrecorded.keys();
    paths.removeIf([&](const QString &path) {
        const auto isDefault = [&](const QJsonValue &value) { return value == row.unrecorded[path]; };
        return !written.contains(path) || (!valuesAt(unknown, path).contains(QJsonValue(true)) &&
                                           std::ranges::all_of(valuesAt(instance.after, path), isDefault));
    });
    return paths;
}

QString unrecordedAdvice()
{
    return tr("Pass --records, with --init-records if the estate exists. To accept plans that can miss "
              "changes, pass --allow-unrecorded.");
}

} // namespace csis::stateless
