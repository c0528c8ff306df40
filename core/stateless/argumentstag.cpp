// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/argumentstag.h"

#include "core/gate/attributes.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr qsizetype digestLength = 16;

// Leaves out zero values, because the provider plans an unset member as null at first, and as zero later.
void addToDigest(QCryptographicHash &hash, const QString &path, const QJsonValue &value)
{
    const QJsonArray elements = value.toArray();
    for (qsizetype i = 0; i < elements.size(); ++i)
        addToDigest(hash, path + u'.' + QString::number(i), elements[i]);
    for (const QString &key : value.toObject().keys())
        addToDigest(hash, path + u'.' + key, value[key]);
    if (value.toBool() || value.toDouble() != 0 || !value.toString().isEmpty())
        hash.addData(QJsonDocument(QJsonArray{path, value}).toJson(QJsonDocument::Compact));
}

QString digestOf(const QJsonArray &blocks)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    addToDigest(hash, {}, blocks);
    return QString::fromLatin1(hash.result().toHex().left(digestLength));
}

// An empty string for a value that not every service accepts in a tag.
QString entryFor(const QString &name, const QJsonValue &value)
{
    static const QRegularExpression allowed(u"\\A[A-Za-z0-9_.:/=+@-]+\\z"_s);
    const QString text = value.isArray() ? digestOf(value.toArray()) : value.toVariant().toString();
    return allowed.match(text).hasMatch() ? name + u'=' + text : QString();
}

// The catalog gives each default in the argument's type.
QJsonValue parseLike(const QJsonValue &example, const QString &text)
{
    if (example.isArray()) // a digest does not give the value
        return {};
    if (example.isBool())
        return text == "true"_L1 || text == "false"_L1 ? QJsonValue(text == "true"_L1) : QJsonValue();
    if (!example.isDouble())
        return text.isEmpty() ? QJsonValue() : QJsonValue(text);
    bool isNumber = false;
    const qint64 number = text.toLongLong(&isNumber);
    return isNumber ? QJsonValue(number) : QJsonValue();
}

// A destroy keeps the backups unless the tag says otherwise, so the tag holds this default too.
bool isAlwaysTagged(const QString &name)
{
    return name == "delete_automated_backups"_L1;
}

bool isSet(const TypeRow &row, const QString &name, const QJsonValue &value)
{
    return !value.isNull() && !value.isUndefined() && value != ""_L1 &&
           (value != row.remembered[name] || isAlwaysTagged(name));
}

// The entries by argument, as far as they fit.
QMap<QString, QString> entriesFor(const TypeRow &row, const QJsonObject &values)
{
    QMap<QString, QString> entries;
    qsizetype used = 0;
    for (const QString &name : row.remembered.keys()) {
        const QString entry = isSet(row, name, values[name]) ? entryFor(name, values[name]) : QString();
        if (entry.isEmpty() || used + entry.size() > longestTagValue)
            continue;
        entries.insert(name, entry);
        used += entry.size() + 1;
    }
    return entries;
}

QJsonObject readTag(const TypeRow &row, const Tags &tags)
{
    QJsonObject values;
    for (const QString &entry : tags.value(QLatin1StringView(argumentsTag)).split(u' ')) {
        const QString name = entry.section(u'=', 0, 0);
        const QJsonValue value = parseLike(row.remembered[name], entry.section(u'=', 1));
        if (row.remembered.contains(name) && !value.isNull())
            values.insert(name, value);
    }
    return values;
}

QJsonObject withoutCodeLocation(const TypeRow &row, QJsonObject values)
{
    for (const QString &name : row.evidence.keys())
        values.remove(name);
    return values;
}

} // namespace

QJsonObject argumentsInTag(const TypeRow &row, const Tags &tags)
{
    return withoutCodeLocation(row, readTag(row, tags));
}

QJsonObject earlierCodeLocation(const TypeRow &row, const PlannedInstance &instance)
{
    const QJsonObject tagged = readTag(row, tagsIn(instance.before));
    QJsonObject changed;
    if (withoutCodeLocation(row, tagged) == tagged)
        return changed;
    for (const QString &name : row.evidence.keys()) {
        if (row.remembered.contains(name) && tagged[name].toString() != instance.after[name].toString())
            changed.insert(name, tagged.contains(name) ? tagged[name] : QJsonValue());
    }
    return changed;
}

void setArgumentsTag(Tags &tags, const TypeRow &row, const QJsonObject &values)
{
    const QString key = QString::fromLatin1(argumentsTag);
    if (const QStringList entries = entriesFor(row, values).values(); !entries.isEmpty())
        tags.insert(key, entries.join(u' '));
    else if (tags.contains(key))
        tags.insert(key, u"defaults"_s);
}

QJsonObject plannedArguments(const TypeRow &row, const PlannedInstance &instance,
                             const QSet<QString> &written)
{
    QJsonObject values;
    for (const QString &name : row.remembered.keys()) {
        if ((written.contains(name) || isAlwaysTagged(name)) &&
            !gate::isMarked(instance.entry.afterSensitive[name]) &&
            !gate::isMarked(instance.entry.afterUnknown[name]))
            values.insert(name, instance.after[name]);
    }
    return values;
}

QJsonObject priorDefaults(const TypeRow &row, const PlannedInstance &instance, const QSet<QString> &written,
                          bool isImported)
{
    const QString tag = tagsIn(instance.before).value(QLatin1StringView(argumentsTag));
    // The resource may be older than the tag, and a default could delete data that its block keeps.
    if (instance.destroys() && tag.isEmpty())
        return {};
    const QStringList tagged = tag.split(u' ');
    const QMap<QString, QString> planned = entriesFor(row, plannedArguments(row, instance, written));
    QJsonObject values;
    for (const auto &[name, entry] : planned.asKeyValueRange()) {
        const QJsonValue value = row.remembered[name];
        if ((value.isArray() && (isImported || tagged.contains(entry))) ||
            (instance.destroys() && isAlwaysTagged(name)))
            continue;
        values.insert(name, value == ""_L1 || value == QJsonValue(0) ? QJsonValue() : value);
    }
    return withoutCodeLocation(row, values);
}

QStringList untaggableArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written)
{
    const QMap<QString, QString> entries = entriesFor(row, plannedArguments(row, instance, written));
    QStringList names = row.remembered.keys();
    names.removeIf([&](const QString &name) {
        return !written.contains(name) || entries.contains(name) ||
               !(gate::isMarked(instance.entry.afterUnknown[name]) || isSet(row, name, instance.after[name]));
    });
    return names;
}

} // namespace csis::stateless
