// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/deployment.h"

#include "core/events/codec.h"
#include "core/operations/say.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

template<typename T> QJsonArray arrayOf(const QList<T> &items, QJsonObject (*encode)(const T &))
{
    QJsonArray array;
    for (const T &item : items)
        array.append(encode(item));
    return array;
}

template<typename T> QList<T> listOf(const QJsonValue &array, T (*decode)(const QJsonValue &))
{
    QList<T> items;
    for (const auto &item : array.toArray())
        items.append(decode(item));
    return items;
}

QString encodeTime(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

QDateTime decodeTime(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODate);
}

QJsonObject encodeInstance(const InstanceStatus &one)
{
    QJsonObject object{{u"name"_s, one.name},
                       {u"state"_s, one.state},
                       {u"id"_s, one.id},
                       {u"hostname"_s, one.hostname},
                       {u"address"_s, one.address},
                       {u"pending"_s, QJsonArray::fromStringList(one.pending)},
                       {u"report"_s, one.report.toJson()}};
    if (!one.machineType.isEmpty())
        object.insert("machine_type"_L1, one.machineType);
    if (!one.stopReason.kind.isEmpty())
        object.insert("stop_reason"_L1, one.stopReason.toJson());
    if (one.started.isValid())
        object.insert("started"_L1, encodeTime(one.started));
    if (one.logins)
        object.insert("logins"_L1, QJsonArray::fromStringList(*one.logins));
    if (!one.loginsProblem.isEmpty())
        object.insert("logins_problem"_L1, one.loginsProblem);
    if (one.people)
        object.insert("people"_L1, one.people->toJson());
    return object;
}

InstanceStatus decodeInstance(const QJsonValue &one)
{
    return {one["name"_L1].toString(),
            one["state"_L1].toString(),
            one["id"_L1].toString(),
            one["hostname"_L1].toString(),
            one["pending"_L1].toVariant().toStringList(),
            one["address"_L1].toString(),
            meta::InstanceReport::fromJson(one["report"_L1].toObject()),
            StopReason::fromJson(one["stop_reason"_L1].toObject()),
            one["machine_type"_L1].toString(),
            decodeTime(one["started"_L1]),
            one["logins"_L1].isArray() ? std::optional(one["logins"_L1].toVariant().toStringList())
                                       : std::nullopt,
            one["logins_problem"_L1].toString(),
            PeopleReport::fromJson(one["people"_L1])};
}

QJsonObject encodeSnapshot(const SnapshotStatus &one)
{
    return {{u"id"_s, one.id},
            {u"taken"_s, encodeTime(one.taken)},
            {u"complete"_s, one.complete},
            {u"name"_s, one.name}};
}

SnapshotStatus decodeSnapshot(const QJsonValue &one)
{
    return {one["id"_L1].toString(), decodeTime(one["taken"_L1]), one["complete"_L1].toBool(),
            one["name"_L1].toString()};
}

QJsonObject encodeStorage(const StorageStatus &one)
{
    return {{u"name"_s, one.name},
            {u"state"_s, one.state},
            {u"id"_s, one.id},
            {u"address"_s, one.address},
            {u"snapshots"_s, arrayOf(one.snapshots, encodeSnapshot)},
            {u"snapshots_known"_s, one.snapshotsKnown}};
}

StorageStatus decodeStorage(const QJsonValue &one)
{
    return {one["name"_L1].toString(),
            one["state"_L1].toString(),
            one["id"_L1].toString(),
            one["address"_L1].toString(),
            listOf(one["snapshots"_L1], decodeSnapshot),
            one["snapshots_known"_L1].toBool()};
}

QJsonObject encodeUnrecorded(const UnrecordedResource &one)
{
    return {{u"id"_s, one.id}, {u"kind"_s, one.kind}, {u"name"_s, one.name}, {u"text"_s, one.text}};
}

UnrecordedResource decodeUnrecorded(const QJsonValue &one)
{
    return {one["id"_L1].toString(), one["kind"_L1].toString(), one["name"_L1].toString(),
            one["text"_L1].toString()};
}

QJsonObject encodeBilled(const BilledResource &one)
{
    return {{u"id"_s, one.id},
            {u"kind"_s, one.kind},
            {u"name"_s, one.name},
            {u"storage"_s, one.storage},
            {u"instance"_s, one.instance},
            {u"created"_s, encodeTime(one.created)},
            {u"monthly"_s, one.monthly ? *one.monthly : QJsonValue()}};
}

BilledResource decodeBilled(const QJsonValue &one)
{
    const QJsonValue monthly = one["monthly"_L1];
    return {
        one["id"_L1].toString(),       one["kind"_L1].toString(),
        one["name"_L1].toString(),     one["storage"_L1].toString(),
        decodeTime(one["created"_L1]), monthly.isDouble() ? std::optional(monthly.toDouble()) : std::nullopt,
        one["instance"_L1].toString()};
}

QJsonObject encodeResized(const ResizedItem &one)
{
    return one.toJson();
}

QJsonObject encodeDrift(const Drift &one)
{
    return one.toJson();
}

} // namespace

QJsonObject toJson(const DeploymentStatus &status)
{
    QJsonObject object{{u"instances"_s, arrayOf(status.instances, encodeInstance)},
                       {u"storages"_s, arrayOf(status.storages, encodeStorage)},
                       {u"changes"_s, events::toJson(status.changes)},
                       {u"unrecorded"_s, arrayOf(status.unrecorded, encodeUnrecorded)},
                       {u"applied_elsewhere"_s, QJsonArray::fromStringList(status.appliedElsewhere)},
                       {u"problems"_s, QJsonArray::fromStringList(status.problems)},
                       {u"warnings"_s, QJsonArray::fromStringList(status.warnings)},
                       {u"drift"_s, arrayOf(status.drift, encodeDrift)},
                       {u"read"_s, encodeTime(status.read)}};
    QJsonObject roles;
    for (const auto &[arn, addresses] : status.roles.asKeyValueRange())
        roles.insert(arn, QJsonArray::fromStringList(addresses));
    if (!roles.isEmpty())
        object.insert("roles"_L1, roles);
    if (!status.stalledWork.isEmpty())
        object.insert("stalled_work"_L1, QJsonArray::fromStringList(status.stalledWork));
    if (status.billed)
        object.insert("billed"_L1, arrayOf(*status.billed, encodeBilled));
    if (!status.age.isEmpty())
        object.insert("age"_L1, status.age);
    if (!status.resized.isEmpty())
        object.insert("resized"_L1, arrayOf(status.resized, encodeResized));
    if (status.isShutDown)
        object.insert("shut_down"_L1, true);
    if (status.needsSignIn)
        object.insert("needs_sign_in"_L1, true);
    return object;
}

Result<DeploymentStatus> deploymentStatusFromJson(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    const QDateTime read = decodeTime(object["read"_L1]);
    if (!object["instances"_L1].isArray() || !object["storages"_L1].isArray() || !read.isValid())
        return failure(u"status.unreadable"_s, tr("The status command printed no result."));
    DeploymentStatus status{listOf(object["instances"_L1], decodeInstance),
                            listOf(object["storages"_L1], decodeStorage),
                            object["applied_elsewhere"_L1].toVariant().toStringList(),
                            object["problems"_L1].toVariant().toStringList(),
                            read,
                            object["warnings"_L1].toVariant().toStringList(),
                            object["billed"_L1].isArray()
                                ? std::optional(listOf(object["billed"_L1], decodeBilled))
                                : std::nullopt};
    status.age = object["age"_L1].toString();
    status.resized = listOf(object["resized"_L1], ResizedItem::fromJson);
    status.drift = listOf(object["drift"_L1], Drift::fromJson);
    status.isShutDown = object["shut_down"_L1].toBool();
    status.unrecorded = listOf(object["unrecorded"_L1], decodeUnrecorded);
    status.needsSignIn = object["needs_sign_in"_L1].toBool();
    status.stalledWork = object["stalled_work"_L1].toVariant().toStringList();
    return status;
}

QList<InstanceStatus> instanceStatusesFromJson(const QByteArray &json)
{
    return listOf(QJsonDocument::fromJson(json)["instances"_L1], decodeInstance);
}

} // namespace csis::operations
