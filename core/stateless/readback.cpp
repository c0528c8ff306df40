// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/readback.h"

#include "core/stateless/argumentstag.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr qsizetype base64Sha256Length = 44;

bool hasPackageHash(const PlannedInstance &function)
{
    return function.after["source_code_hash"_L1].toString().size() == base64Sha256Length;
}

bool isConfirmed(const QString &evidence, const PlannedInstance &instance,
                 const std::function<bool()> &hasSameBody)
{
    const QString kind = evidence.section(u' ', 0, 0);
    const QString attribute = evidence.section(u' ', 1);
    if (kind == "present"_L1)
        return hasValue(instance.before[attribute]);
    if (kind == "code"_L1) {
        const QJsonValue deployed = instance.before["code_sha256"_L1];
        return hasValue(deployed) &&
               (hasPackageHash(instance) ? deployed == instance.after["source_code_hash"_L1] : hasSameBody());
    }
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
    std::optional<bool> isSame; // a comparison can download the content
    const auto compareOnce = [&] {
        if (!isSame)
            isSame = hasSameBody();
        return *isSame;
    };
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
                ? !wanted.isNull() && isConfirmed(row.evidence[name].toString(), instance, compareOnce)
                : row.settings.contains(name);
        if (isSafe || (live.isNull() && isDefault))
            restorable.insert(name, wanted);
    }
    // The provider reads a parameter into `value` unless `insecure_value` has one, whichever that is.
    const QString insecure = u"insecure_value"_s;
    if (written.contains(insecure) && row.settings.contains(insecure) && !instance.after.contains(insecure) &&
        !hasValue(instance.before[insecure]))
        restorable.insert(insecure, u"unknown"_s);
    // With `ignore_changes`, the plan shows no value to copy. The provider then reads gzip data into
    // `user_data`, which holds only text, and every update fails. Given any value here, it reads the data
    // into this instead.
    const QString encoded = u"user_data_base64"_s;
    const QJsonValue text = instance.before["user_data"_L1];
    if (row.evidence.contains(encoded) && !restorable.contains(encoded) &&
        text.toString().startsWith(u'\x1f') && text == instance.after["user_data"_L1])
        restorable.insert(encoded, u"H4sI"_s);
    return restorable;
}

QJsonObject protectiveArguments(const TypeRow &row, const PlannedInstance &instance)
{
    constexpr int longestWindow = 30;
    QJsonObject values{{u"force_destroy"_s, false},
                       {u"force_detach"_s, false},
                       {u"skip_final_snapshot"_s, false},
                       {u"delete_automated_backups"_s, false},
                       {u"deletion_window_in_days"_s, longestWindow},
                       {u"recovery_window_in_days"_s, longestWindow}};
    if (row.type == "aws_ecr_repository"_L1) // for other types, this only skips a wait
        values.insert("force_delete"_L1, false);
    for (const QString &name : values.keys()) {
        const QJsonValue configured = instance.after[name];
        if (!row.settings.contains(name) || configured.isNull() || configured == values.value(name))
            values.remove(name);
    }
    const QString snapshot = u"final_snapshot_identifier"_s;
    if (values.contains("skip_final_snapshot"_L1) && row.settings.contains(snapshot) &&
        !hasValue(instance.after[snapshot]))
        values.insert(
            snapshot,
            expand(u"final-{resource_id|cluster_resource_id|id}"_s, instance.before).value_or(QString()));
    return values;
}

QStringList unverifiableArguments(const TypeRow &row, const PlannedInstance &instance,
                                  const QSet<QString> &written, const QSet<QString> &nonEmpty)
{
    const auto isPending = [&](const QString &name) {
        return written.contains(name) && !instance.after.contains(name);
    };
    QStringList names;
    for (auto one = row.needsRecords.begin(); one != row.needsRecords.end(); ++one) {
        // A plan shows a name that the provider will generate like one that depends on a new resource.
        if (one.value() == ""_L1 && nonEmpty.contains(one.key()))
            continue;
        const QJsonObject conditions =
            QJsonValue(one.value()).toObject({{u"{%1}"_s.arg(one.key()), one.value()}});
        const bool applies = !one.value().isObject() || written.contains(one.key());
        if (applies && (isPending(one.key()) || satisfies(conditions, instance.after)))
            names.append(one.key());
    }
    return names;
}

bool hasUnexplainedCode(const TypeRow &row, const PlannedInstance &instance, const QSet<QString> &written)
{
    if (!instance.stands() || instance.destroys() || hasPackageHash(instance) ||
        !earlierCodeLocation(row, instance).isEmpty())
        return false;
    bool differs = false;
    for (auto one = row.evidence.begin(); one != row.evidence.end(); ++one) {
        if (one.value() != "code"_L1 || !written.contains(one.key()))
            continue;
        if (!instance.after.contains(
                one.key())) // OpenTofu also uploads the code if the value is not known yet
            return false;
        differs = differs || (hasValue(instance.after[one.key()]) &&
                              instance.after[one.key()] != instance.before[one.key()]);
    }
    return differs;
}

QStringList unrecordedArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written)
{
    const QJsonValue unknown = instance.entry.afterUnknown;
    QStringList paths = row.unrecorded.keys();
    paths.removeIf([&](const QString &path) {
        const auto isDefault = [&](const QJsonValue &value) { return value == row.unrecorded[path]; };
        return !written.contains(path) || (!valuesAt(unknown, path).contains(QJsonValue(true)) &&
                                           std::ranges::all_of(valuesAt(instance.after, path), isDefault));
    });
    return paths;
}

QJsonObject tagsThatRepeatDefaults(const PlannedInstance &instance)
{
    const QJsonObject read = instance.before["tags"_L1].toObject();
    const QJsonObject configured = instance.after["tags"_L1].toObject();
    QJsonObject tags = read;
    for (const QString &key : configured.keys()) {
        if (!read.contains(key) && instance.before["tags_all"_L1][key].isString())
            tags.insert(key, instance.before["tags_all"_L1][key]);
    }
    return tags == read ? QJsonObject() : QJsonObject{{u"tags"_s, tags}};
}

} // namespace csis::stateless
