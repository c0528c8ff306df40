// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/limits.h"

#include "core/base/settingchange.h"
#include "core/model/describecommon.h"
#include "core/model/shorthands.h"

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

constexpr int mebibytesPerGib = 1024;

// Without a unit, 4096 could be meant as MiB and read as GiB. With less, nobody could log in.
QString checkLimitSize(const QString &name, const QString &value)
{
    constexpr int smallest = 64;
    if (mebibytesOf(value) >= smallest)
        return {};
    return Say::tr("instance '%1': a limit needs a size from 64 MiB to 64 TiB with its unit, such as 4 GiB, "
                   "but is '%2'")
        .arg(name, value);
}

QString checkProcessLimit(const QString &name, const QString &value)
{
    constexpr int fewest = 20;
    constexpr int most = 1000000;
    if (value.toInt() >= fewest && value.toInt() <= most)
        return {};
    return Say::tr("instance '%1': the limit of processes must be from 20 to 1000000, but is %2")
        .arg(name, value);
}

auto limitSizeReader(int Limits::*member)
{
    return [member](Limits &limits, const yaml::Node &node, const Field &field, schema::Binder &binder) {
        QString text;
        binder.read(text, node, field);
        limits.*member = mebibytesOf(text);
    };
}

} // namespace

QString LimitKey::valueIn(const Limits &limits) const
{
    const int value = limits.*member;
    if (value == 0)
        return unsetValue;
    if (member == &Limits::processes)
        return QString::number(value);
    return value % mebibytesPerGib == 0 ? u"%1 GiB"_s.arg(value / mebibytesPerGib) : u"%1 MiB"_s.arg(value);
}

const Kind &limitsKind()
{
    static const Kind kind =
        Describe<Limits>({.key = u"limits"_s,
                          .singular = Say::tr("limits"),
                          .doc = Say::tr("What each person can use of the instance.")})
            .custom({.name = u"memory"_s,
                     .mayBeEncrypted = false,
                     .doc = Say::tr("The memory of all of a person's programs, such as 4 GiB."),
                     .check = checkLimitSize,
                     .synonyms = {u"ram"_s, u"mem"_s},
                     .form = {Say::tr("Memory"), Section::General}},
                    limitSizeReader(&Limits::memory))
            .add(&Limits::processes, {.name = u"processes"_s,
                                      .type = FieldType::Integer,
                                      .mayBeEncrypted = false,
                                      .doc = Say::tr("The number of a person's processes and threads."),
                                      .check = checkProcessLimit,
                                      .synonyms = {u"tasks"_s, u"nproc"_s, u"threads"_s},
                                      .form = {Say::tr("Processes"), Section::General}})
            .custom({.name = u"home"_s,
                     .mayBeEncrypted = false,
                     .doc = Say::tr("The size of a person's files on the `home` volume, such as 10 GiB."),
                     .check = checkLimitSize,
                     .synonyms = {u"disk"_s, u"quota"_s, u"storage"_s},
                     .form = {Say::tr("Size of the home"), Section::General}},
                    limitSizeReader(&Limits::home))
            .done();
    return kind;
}

} // namespace csis::model
