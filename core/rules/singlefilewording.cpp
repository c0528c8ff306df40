// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/singlefilewording.h"

#include "core/base/plainmessage.h"
#include "core/model/singlefile.h"
#include "core/yaml/edits.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

/// The plain message of a rule at a key. It is empty where the rule's own message is clear.
class KeyWording
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::KeyWording)

public:
    /// `key` is dotted and has no indices, as in "instances.storages.type".
    static QString sentence(const Diagnostic &problem, const QString &key)
    {
        static const QString isUnused = tr("This key is not needed in csis.yaml. Remove it.");
        static const QString coversTag =
            tr("`ignore_tags` covers a tag that this project sets. Use a longer prefix, or other keys.");
        // An empty key matches every key.
        static const QList<std::tuple<const char *, const char *, QString>> rows{
            {"config.no-effect", "config.apply_identity", isUnused},
            {"config.no-effect", "instances.storages.type", isUnused},
            {"config.member-tags", "config.csis_config_tag",
             tr("Members' policies need this tag. Remove the key, or also write `member_tags: false`.")},
            {"config.member-tags", "ignore_tags", coversTag},
            {"groups.posix-id", "users.uid",
             tr("Each user needs a different `uid` of at least 1024. Write another, or remove the key.")},
            {"groups.posix-name", "",
             tr("A user's name starts with a letter or _, and has up to 32 of a to z, digits and . _ -")},
            {"image.bake", "config.bake_images",
             tr("Not all standard images can be baked. Remove `bake_images`, or convert the project to "
                "separate files and declare your own.")},
            {"instance.image", "instances.image", tr("`image` needs a name, such as linux.")},
            {"instance.machine-type", "",
             tr("`machine_type` is empty. Write a type such as t3.large, or remove the key.")},
            {"instance.min-size", "", isUnused},
            {"instance.mount-point-missing", "",
             tr("`mount_point` is empty. Write a path such as /data, or remove the key.")},
            {"items.no-name", "", tr("Each entry needs a name. Begin it with `- name:`.")},
            {"limits.security-groups", "security_groups",
             tr("With the project's own group, these exceed AWS's default quota of five. Remove one, or "
                "raise the quota.")},
            {"names.characters", "", tr("A name cannot contain a slash or a backslash.")},
            {"names.reserved", "", tr("This name is empty or reserved. Write another.")},
            {"runtime.default-subnet", "network",
             tr("`network` needs the `subnet_id` of a subnet in that VPC. Add it, or remove `network`.")},
            {"runtime.security-groups", "", tr("`security_groups` can have five entries at most.")},
            {"schema.no-effect", "instances.storages.min_size",
             tr("`min_size` has no effect. Set the `size` of the storage instead.")},
            {"schema.no-effect", "storages.runtime", isUnused},
            {"state.backends-off", "",
             tr("The instances need `use_state_backends` to find their storages. Remove the key.")},
            {"storage.no-mount-target", "",
             tr("With this value, no mount target is created for it. Write `attached`, or remove the key.")},
            {"storage.nobody", "", tr("With no `groups`, no instance can attach it. Remove the key.")},
            {"tags.ignored", "", coversTag},
        };
        for (const auto &[rule, at, text] : rows) {
            if (problem.id == QLatin1StringView(rule) && (*at == 0 || key == QLatin1StringView(at)))
                return text;
        }
        return {};
    }
};

// The lower it is, the closer a problem is to the cause. Problems of equal rank do not hide each other.
int rankOf(const Diagnostic &problem)
{
    if (problem.severity != Severity::Error)
        return problem.id == "project.empty-key"_L1 ? 3 : 4;
    if (problem.id.startsWith("schema."_L1))
        return 0;
    return problem.id.startsWith("names."_L1) || problem.id == "user.uid"_L1 ? 1 : 2;
}

bool hides(const Diagnostic &cause, const Diagnostic &other)
{
    // A missing key is reported at the first one that is there.
    if (cause.id == "schema.missing-key"_L1 && !hasPlainMessage(cause))
        return false;
    return cause.id == "placement.zones"_L1 ? other.id == "placement.zone-name"_L1
                                            : rankOf(cause) != 2 && rankOf(cause) < rankOf(other);
}

// The project's tags are read once more as those of the implied runtime.
bool repeats(const Diagnostic &problem, const Diagnostic &earlier)
{
    return (problem.id == earlier.id || hasPlainMessage(problem)) && problem.severity == earlier.severity &&
           problem.where == earlier.where && problem.arguments == earlier.arguments &&
           (problem.id.startsWith("schema."_L1) || hasPlainMessage(problem));
}

} // namespace

void wordForSingleFile(QList<Diagnostic> &problems, const yaml::Node &singleFile, bool dropsRepeats)
{
    QHash<const void *, QList<qsizetype>> byValue;
    for (qsizetype i = 0; i < problems.size(); ++i) {
        Diagnostic &problem = problems[i];
        if (problem.where.file != model::singleFile || problem.severity == Severity::Info ||
            problem.id.startsWith("yaml."_L1) || problem.id.startsWith("change."_L1))
            continue;
        yaml::Path path =
            yaml::pathAt(singleFile, problem.where.range.begin.line, problem.where.range.begin.column);
        QStringList keys;
        for (const auto &step : std::as_const(path)) {
            if (step.index < 0)
                keys.append(step.key);
        }
        if (const QString text = KeyWording::sentence(problem, keys.join(u'.')); !text.isEmpty())
            setPlainMessage(problem, text);
        if (path.size() > 2 && path.last().index >= 0) // an entry of a list belongs to the list's key
            path.removeLast();
        byValue[yaml::at(singleFile, path).identity()].append(i);
    }
    if (!dropsRepeats)
        return;
    QList<qsizetype> dropped;
    for (const QList<qsizetype> &all : std::as_const(byValue)) {
        std::ranges::copy_if(all, std::back_inserter(dropped), [&](qsizetype one) {
            return std::ranges::any_of(all, [&](qsizetype other) {
                return hides(problems[other], problems[one]) ||
                       (other < one && repeats(problems[one], problems[other]));
            });
        });
    }
    std::ranges::sort(dropped, std::greater());
    for (const qsizetype index : std::as_const(dropped))
        problems.removeAt(index);
}

} // namespace csis::rules
