// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/planfile.h"

#include "core/gate/jsonparse.h"
#include "core/gate/jsonview.h"
#include "core/gate/storedvalue.h"
#include "core/secrets/zipreader.h"

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

// A state of fifty thousand objects has some hundred megabytes; a member that claims more is none.
constexpr quint32 largestMember = 1u << 30;

std::unexpected<Error> damaged(const QString &why)
{
    return failure(u"gate.planfile"_s, u"the plan file cannot be read: %1; plan again"_s.arg(why));
}

} // namespace

Result<QByteArray> planMember(QByteArrayView planFile, const QByteArray &name)
{
    using secrets::ZipReader;
    const auto archive = ZipReader::open(planFile, ZipReader::Mode::Strict);
    if (!archive && archive.error() == ZipReader::Problem::NotAnArchive)
        return damaged(u"it is not a ZIP archive (it may be encrypted)"_s);
    if (!archive)
        return damaged(archive.error() == ZipReader::Problem::DuplicateMember ? u"it has two members with the same name"_s : u"it is damaged"_s);
    const std::optional<quint64> index = archive->find(name);
    if (!index)
        return damaged(u"it has no member %1"_s.arg(QString::fromUtf8(name)));
    const quint64 size = archive->size(*index);
    if (size > largestMember)
        return damaged(u"its member %1 is too large"_s.arg(QString::fromUtf8(name)));
    const ZipReader::Content content = archive->read(*index, qsizetype(size));
    if (!content.complete)
        return damaged(u"its member %1 is damaged"_s.arg(QString::fromUtf8(name)));
    return content.bytes;
}

Result<PlanState> readPlanState(QByteArrayView planFile)
{
    Result<QByteArray> member = planMember(planFile, "tfstate");
    if (!member)
        return std::unexpected(member.error());
    json::dom::parser parser;
    json::dom::element root;
    const simdjson::padded_string padded(member->constData(), std::size_t(member->size()));
    if (json::parsePadded(parser, padded, root) != simdjson::SUCCESS || !root.is_object() || json::twin(parser))
        return damaged(u"its member tfstate is not a valid state"_s);
    const auto lineage = json::text(json::member(root, "lineage"));
    const auto serial = json::member(root, "serial");
    PlanState state;
    int64_t number = 0;
    if (!lineage || !serial || serial->get_int64().get(number) != simdjson::SUCCESS)
        return damaged(u"its member tfstate has no lineage or no serial"_s);
    state.lineage = json::toText(*lineage);
    state.serial = number;
    if (!member->contains(QByteArrayView(sharedRecordsName)))
        return state;
    const Result<StoredValue> records = readStoredValue(*member, sharedRecordsName);
    if (!records)
        return damaged(records.error().message);
    state.revision = records->revision;
    return state;
}

} // namespace csis::gate
