// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/settingcode.h"

using namespace Qt::StringLiterals;

namespace csis::preview {

namespace {

/// How the provenance of the generated files names a project key.
struct SettingOrigin
{
    QString kind;
    QString key;          ///< empty for any
    QByteArray text = {}; ///< marks its lines, where several project keys share that origin

    bool hasMade(const terraform::PlacedSpan &span) const
    {
        return span.item.kind == kind &&
               (key.isEmpty() || span.key == key || span.key.startsWith(key + u'.'));
    }
};

// Most keys of csis.yaml reach the HCL through the implied runtime and backend.
SettingOrigin originOfSetting(const QString &key)
{
    static const QString runtime = u"runtime_builders"_s;
    static const QHash<QString, SettingOrigin> origins{
        {u"id"_s, {u"config"_s, u"id"_s, "csis_config"}},
        {u"region"_s, {runtime, u"region"_s, "region "}},
        {u"profile"_s, {runtime, u"credentials"_s}},
        {u"account_id"_s, {runtime, u"account_id"_s}},
        {u"tags"_s, {runtime, u"default_tags"_s}},
        {u"ignore_tags"_s, {runtime, u"ignore_tags"_s}},
        {u"instance_profile"_s, {runtime, u"session_instance_profile"_s, "iam_instance_profile"}},
        {u"availability_zone"_s, {runtime, u"networking"_s, "availability_zone"}},
        {u"subnet_id"_s, {runtime, u"networking"_s, "subnet_id "}},
        {u"network"_s, {runtime, u"networking"_s, "data \"aws_vpc\""}},
        {u"security_groups"_s, {runtime, u"networking"_s, "vpc_security_group_ids"}},
        {u"internal_ports"_s, {runtime, u"networking"_s, " self "}},
        {u"state"_s, {u"state_backends"_s, {}, "backend \""}},
        {u"state_bucket"_s, {u"state_backends"_s, u"bucket"_s}},
    };
    return origins.value(key, {u"config"_s, key.section(u'.', -1)});
}

// The innermost span that has the origin's text, together with its like in the blocks that follow it.
LineRange linesOfOrigin(const PreviewFile &file, const SettingOrigin &origin)
{
    QList<LineRange> spans;
    for (const terraform::PlacedSpan span : file.provenance) {
        if (origin.hasMade(span))
            spans.append({span.first, span.last});
    }
    if (spans.isEmpty() || !file.bytes.contains(origin.text))
        return {};
    const QByteArrayList lines = file.bytes.split('\n');
    spans.removeIf([&](const LineRange &span) {
        return lines.value(span.first).startsWith('#') ||
               !lines.mid(span.first, span.last - span.first + 1).join().contains(origin.text);
    });
    std::ranges::sort(spans, {},
                      [](const LineRange &span) { return std::pair(span.last - span.first, span.first); });
    LineRange found = spans.value(0);
    const int length = found.last - found.first;
    for (const LineRange &next : std::as_const(spans)) {
        constexpr int linesBetweenBlocks = 2;
        if (next.last - next.first == length && next.first <= found.last + linesBetweenBlocks + 1)
            found.last = next.last;
    }
    return found;
}

} // namespace

SettingCode codeOfSetting(const Comparison &files, const QString &key)
{
    static const QStringList ofAccount{u"access"_s, u"permissions_boundary"_s, u"config.monthly_budget"_s,
                                       u"config.budget_email"_s};
    if (ofAccount.contains(key))
        return {.isOfAccount = true};
    const SettingOrigin origin = originOfSetting(key);
    SettingCode other;
    for (const PreviewFile &file : files.files) {
        const bool isHcl = file.path.endsWith(".tf"_L1) || file.path.endsWith(".hcl"_L1);
        const LineRange lines = isHcl || !other.file ? linesOfOrigin(file, origin) : LineRange();
        if (lines.isEmpty())
            continue;
        if (isHcl)
            return {&file, lines};
        other.file = &file;
    }
    return other;
}

} // namespace csis::preview
