// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/failurecause.h"

#include "core/live/refusals.h"
#include "core/model/registry.h"
#include "core/runreview/reviewtext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

/// How AWS and its provider refer to a setting in an error.
struct RejectedSetting
{
    QString kind;
    QRegularExpression pattern;
    QString key;
};

QString rejectedKey(const QString &kind, const QString &message)
{
    const auto pattern = [](const QString &text) {
        return QRegularExpression(text, QRegularExpression::CaseInsensitiveOption);
    };
    static const QList<RejectedSetting> settings{
        {u"instances"_s,
         pattern(u"instance[ _]?type|InsufficientInstanceCapacity|VcpuLimitExceeded|FreeTierRestriction"_s),
         u"machine_type"_s},
        {u"instances"_s, pattern(u"InvalidAMIID"_s), u"image"_s},
        {u"instances"_s, pattern(u"InvalidBlockDeviceMapping"_s), u"root_volume_size"_s},
        {u"instances"_s, pattern(u"VolumeInUse|ZoneMismatch"_s), u"storages"_s},
        {u"instances"_s, pattern(u"EventBridge Scheduler"_s), u"schedule"_s},
        {u"storages"_s, pattern(u"BucketAlready|InvalidBucketName"_s), u"bucket_name"_s},
        {u"storages"_s, pattern(u"InvalidSnapshot"_s), u"snapshot_id"_s},
        {u"storages"_s, pattern(u"DLM Lifecycle Policy"_s), u"backup"_s},
        {u"storages"_s, pattern(u"iops"_s), u"iops"_s},
        {u"storages"_s, pattern(u"throughput"_s), u"throughput"_s},
        {u"storages"_s, pattern(u"InvalidZone|availability ?zone"_s), u"availability_zone"_s},
        {u"storages"_s, pattern(uR"(VolumeLimitExceeded|VolumeModificationRateExceeded|\bsize\b)"_s),
         u"size"_s}};
    for (const RejectedSetting &setting : settings) {
        if (setting.kind == kind && message.contains(setting.pattern))
            return setting.key;
    }
    return {};
}

QString causeAndNextStep(const QString &message, const QString &next)
{
    static const QRegularExpression transport(
        uR"(\A.*RequestID: [^,]*, (?:HostID: [^,]*, )?(?:api error )?)"_s);
    QString cause = QString(message).remove(transport);
    if (!next.isEmpty())
        cause += (cause.endsWith(u'.') ? u" "_s : u". "_s) + next;
    return cause;
}

} // namespace

Advice FailureCause::ResourceError::advice(const QString &item) const
{
    // The provider begins an error with what it was doing.
    const Advice next = live::adviceAfter(message, item, !message.startsWith("creating"_L1));
    return {causeAndNextStep(message, next.sentence), next.remedies};
}

QList<FailureCause::ResourceError> FailureCause::errorsIn(const QString &output)
{
    static const QRegularExpression decoration(u"\\x1b\\[[0-9;]*m|[╷│╵]"_s);
    static const QRegularExpression error(uR"(Error: ((?:(?!Error: ).)+?)\s+with (module\.\S+),)"_s,
                                          QRegularExpression::DotMatchesEverythingOption);
    QList<ResourceError> errors;
    for (const QRegularExpressionMatch &match : error.globalMatch(QString(output).remove(decoration)))
        errors.append({match.captured(2), match.captured(1).simplified()});
    return errors;
}

QStringList FailureCause::summariesIn(const QString &output)
{
    // The location is an indented paragraph between an error's first line and its details.
    static const QRegularExpression location(uR"((?m)^ {2,}(?:with \S+,|on \S+ line \d+).*(?:\n *\S.*)*)"_s);
    static const QRegularExpression start(u"(?m)^ ?Error: "_s);
    static const QRegularExpression paragraph(uR"(\n\s*\n)"_s);
    QStringList summaries;
    for (const QString &error : QString(output).remove(location).split(start).mid(1)) {
        for (const QString &text : error.split(paragraph).mid(0, 2))
            summaries.append(causeAndNextStep(text.simplified(), {}));
    }
    summaries.removeAll(QString());
    summaries.removeDuplicates();
    return summaries;
}

QList<RunBlock> FailureCause::explain(const RunBlock &failure, const QString &errorOutput,
                                      const GateReview &names)
{
    QList<RunBlock> blocks;
    for (const ResourceError &error : errorsIn(errorOutput)) {
        const model::ItemRef item = names.itemAt(error.address, {});
        const schema::Kind *kind = model::itemKind(item.kind);
        if (!kind || std::ranges::contains(blocks, item, &RunBlock::item))
            continue;
        RunBlock &block = blocks.emplace_back(failure);
        const schema::Field *field = kind->field(rejectedKey(item.kind, error.message));
        block.item = item;
        block.heading = block.title = field ? tr("%1 failed because of “%2” (%3)")
                                                  .arg(ReviewText::item(item), field->label(), field->name)
                                            : tr("%1 failed").arg(ReviewText::item(item));

        block.remedies.append({{gate::Remedy::Kind::EditItem, {}, tr("Edit %1").arg(item.name)},
                               item,
                               {},
                               field ? QStringList{field->name} : QStringList()});
        const Advice advice = error.advice(item.name);
        block.sentences = block.advice = QStringList{advice.sentence};
        for (const csis::Remedy &remedy : advice.remedies)
            block.remedies.append({remedy, item});
        block.remedies.append(Remedy{{gate::Remedy::Kind::RunAgain, {}, tr("Plan again")}});
    }
    return blocks.isEmpty() ? QList{failure} : blocks;
}

} // namespace csis::runreview
