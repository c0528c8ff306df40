// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/plantargets.h"

#include "core/gate/planfile.h"

namespace csis::gate {
namespace {

quint64 takeVarint(QByteArrayView &bytes)
{
    quint64 value = 0;
    for (int shift = 0; shift < 64 && !bytes.isEmpty(); shift += 7) {
        const auto byte = static_cast<quint8>(bytes.front());
        bytes = bytes.sliced(1);
        value |= quint64(byte & 0x7fU) << shift;
        if (byte < 0x80)
            break;
    }
    return value;
}

} // namespace

// The member `tfplan` is a protocol buffer whose top-level fields are all varints or length-delimited.
bool isTargeted(QByteArrayView planFile)
{
    constexpr quint64 lengthDelimited = 2;
    constexpr quint64 targetField = 5;
    constexpr quint64 excludeField = 6;
    const QByteArray member = planMember(planFile, "tfplan").value_or(QByteArray());
    QByteArrayView rest(member);
    while (!rest.isEmpty()) {
        const quint64 tag = takeVarint(rest);
        const quint64 length = takeVarint(rest);
        if (tag % 8 != lengthDelimited)
            continue;
        if (tag / 8 == targetField || tag / 8 == excludeField)
            return true;
        rest = rest.sliced(qsizetype(qMin(length, quint64(rest.size()))));
    }
    return false;
}

bool isEncryptedPlan(QByteArrayView planFile)
{
    return planFile.startsWith('{') && planFile.contains("\"encrypted_data\"");
}

} // namespace csis::gate
