// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Values that AWS or OpenTofu would reject partway through a run.
#include "core/aws/instanceroot.h"
#include "core/aws/launchscript.h"
#include "core/aws/membertags.h"
#include "core/aws/reconciler.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/identity/accounts.h"
#include "core/model/singlefile.h"
#include "core/model/statelessbackend.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/secrets/markers.h"
#include "core/terraform/backends.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr qsizetype maxTags = 50;
constexpr qsizetype longestTagValue = 256;

QString bucketNameProblem(const QString &name)
{
    static const QRegularExpression form(uR"(^[a-z0-9][a-z0-9.-]*[a-z0-9]\z)"_s);
    static const QRegularExpression address(uR"(^\d+(\.\d+){3}$)"_s);
    static const QRegularExpression reserved(
        uR"(^(xn--|sthree-|amzn-s3-demo-)|(-s3alias|--ol-s3|\.mrap|--x-s3|--table-s3)$)"_s);
    if (name.size() < 3 || name.size() > 63)
        return RuleText::tr("must have 3 to 63 characters");
    if (!form.match(name).hasMatch())
        return RuleText::tr("must consist of lowercase letters, digits, periods and hyphens, and begin and "
                            "end with a letter or digit");
    if (name.contains(".."_L1))
        return RuleText::tr("must not contain two adjacent periods");
    if (address.match(name).hasMatch())
        return RuleText::tr("must not look like an IP address");
    return reserved.match(name).hasMatch() ? RuleText::tr("must not use a prefix or suffix that AWS reserves")
                                           : QString();
}

void checkBucketNames(const Subject &subject, Findings &findings)
{
    for (const Facts::Owner &owner : subject.facts->owners()) {
        const auto *builder = dynamic_cast<const model::S3Builder *>(owner.builder);
        if (!builder)
            continue;
        for (const model::Storage *storage : owner.storages) {
            const bool own = !storage->bucketName.isEmpty();
            const QString &name = own ? storage->bucketName : builder->bucketName;
            const bool isPlaceholder =
                storage->placeOf(storage->node.find(u"bucket_name")).file == model::impliedFile;
            if (const QString problem = bucketNameProblem(name);
                !problem.isEmpty() && !name.isEmpty() && !secrets::isMarker(name) && !isPlaceholder)
                findings.add(
                    own || builder->file == model::impliedFile ? storage->ref() : builder->ref(),
                    u"bucket_name"_s,
                    RuleText::tr("storage '%1': bucket name '%2' %3").arg(storage->name, name, problem));
        }
    }
}

// EC2 accepts any character in tags. S3 and EFS do not.
QString tagProblem(const QString &key, const QString &value, bool ec2)
{
    static const QRegularExpression forbidden(uR"([^\p{L}\p{Z}\p{N}_.:/=+@-])"_s);
    const auto exceeds = [](const QString &text, qsizetype limit) {
        return text.size() > limit && text.toUcs4().size() > limit;
    };
    if (key.isEmpty() || exceeds(key, 128))
        return RuleText::tr("the key must have 1 to 128 characters");
    if (key.startsWith("aws:"_L1, Qt::CaseInsensitive))
        return RuleText::tr("the prefix aws: is reserved");
    QString problem;
    if (exceeds(value, longestTagValue))
        problem = RuleText::tr("the value must have at most 256 characters");
    else if (!ec2 && forbidden.match(key + value).hasMatch())
        problem = RuleText::tr("S3 and EFS allow only letters, digits, spaces and _ . : / = + - @");
    return problem.isEmpty() || secrets::isMarker(value) ? QString() : problem;
}

void checkTags(const Subject &subject, Findings &findings)
{
    const auto checkEach = [&](const model::Item &item, const model::Tags &tags, const yaml::Node &parent,
                               bool ec2) {
        for (const auto &[key, value] : tags.asKeyValueRange()) {
            if (const QString problem = tagProblem(key, value, ec2); !problem.isEmpty())
                findings.add(item, parent.find(u"tags").find(key),
                             u"'%1': tag '%2': %3"_s.arg(item.name, key.left(40), problem));
        }
    };
    const auto checkItem = [&](const model::Item &item, const QStringList &added, bool ec2) {
        checkEach(item, item.tags, item.node, ec2);
        if (item.tags.size() + added.size() <= maxTags)
            return;
        QStringList keys = item.tags.keys() + added;
        keys.removeDuplicates();
        if (keys.size() > maxTags)
            findings.add(
                item.ref(), u"tags"_s,
                RuleText::tr("'%1' would have %2 tags, including generated and inherited ones; AWS allows 50")
                    .arg(item.name)
                    .arg(keys.size()));
    };
    const QStringList common =
        subject.configuration.settings.config.csisConfigTag ? QStringList{u"csis_config"_s} : QStringList();
    const QStringList named = common + QStringList{u"Name"_s};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        for (const model::Instance *instance : owner.instances)
            checkItem(*instance, instance->schedule ? named + QStringList{u"csis_schedule"_s} : named, true);
    }
    for (const Facts::Owner &owner : subject.facts->owners()) {
        const auto *builder = dynamic_cast<const model::AwsStorageBuilder *>(owner.builder);
        if (!builder)
            continue;
        const QString type = builder->traits().capability;
        QStringList added = (type == "s3"_L1 ? common : named) + builder->variableTags.keys();
        if (type == "efs"_L1)
            added.append(u"csis:group"_s); // on access points
        checkEach(*builder, builder->variableTags, builder->node.find(u"variables"), type == "ebs"_L1);
        for (const model::Storage *storage : owner.storages)
            checkItem(*storage,
                      storage->backup && type == "ebs"_L1 ? added + QStringList{u"csis_backup"_s} : added,
                      type == "ebs"_L1);
    }
}

void checkMemberTagSettings(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    if (!configuration.settings.config.memberTags)
        return;
    if (!configuration.settings.config.csisConfigTag) {
        findings.add(terraform::settingsRef(), u"member_tags"_s,
                     RuleText::tr("`member_tags` needs `csis_config_tag: true`, which limits a member's "
                                  "policy to this project"));
        findings.rewordForSingleFile(RuleText::tr(
            "Members' policies need this tag. Remove the key, or also write `member_tags: false`."));
    }
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        for (int uid = 0; uid < aws::memberTagCount; ++uid) {
            if (!aws::ignoresTag(*runtime, aws::memberTagKey(uid)))
                continue;
            findings.add(runtime->ref(), u"ignore_tags"_s,
                         RuleText::tr("runtime '%1': `ignore_tags` covers the tag %2, so removing a member "
                                      "would not revoke their access; use a longer prefix or exact keys")
                             .arg(runtime->name, aws::memberTagKey(uid)));
            findings.rewordForSingleFile(RuleText::tr(
                "`ignore_tags` covers a tag that this project sets. Use a longer prefix, or other keys."));
            break;
        }
    }
    for (const model::Instance &instance : configuration.instances) {
        for (const QString &key : instance.tags.keys()) {
            // IAM ignores the case of a tag's key.
            if (key.startsWith(aws::memberTagPrefix, Qt::CaseInsensitive))
                findings.add(
                    instance.ref(), u"tags"_s,
                    RuleText::tr(
                        "instance '%1': the tag %2 is generated from its accounts; remove it from `tags`")
                        .arg(instance.name, key));
        }
    }
}

void checkMemberTagsOf(Findings &findings, const aws::InstanceRootView &root, const aws::InstanceView &view,
                       qsizetype ownershipTags)
{
    const model::Tags members = view.firstBoot ? aws::memberTagsOf(view.firstBoot->accounts) : model::Tags();
    for (const auto &[key, value] : members.asKeyValueRange()) {
        if (value.size() > longestTagValue)
            findings.add(
                view.ref(), u"image"_s,
                RuleText::tr("instance '%1': the tag %2 would list %3 uids in %4 characters, and AWS allows "
                             "256; give the instance fewer accounts, or set `config.member_tags: false`")
                    .arg(view.name, key, QString::number(value.count(u':') - 1),
                         QString::number(value.size())));
    }
    model::Tags all = aws::declaredTags(root, view);
    all.insert(u"Name"_s, view.name);
    const qsizetype count = all.size() + (view.schedule ? 1 : 0) + ownershipTags;
    if (count > maxTags && !members.isEmpty())
        findings.add(view.ref(), u"tags"_s,
                     RuleText::tr("instance '%1' would have %2 tags, %3 of them for its members, and AWS "
                                  "allows 50; remove some from `tags`")
                         .arg(view.name, QString::number(count), QString::number(members.size())));
}

void checkMemberTagLimits(const Subject &subject, Findings &findings)
{
    constexpr qsizetype statelessTags = 4; // tofu-estate, tofu-address, tofu-revision and tofu-arguments
    const config::Configuration &configuration = subject.configuration;
    if (!configuration.settings.config.memberTags)
        return;
    const aws::Scope scope{.configuration = configuration, .meta = subject.meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (!runtime)
            continue;
        const auto *stateless = dynamic_cast<const model::StatelessBackend *>(
            terraform::bindWorkspace(configuration, *owner.builder, runtime).backend);
        const aws::InstanceRootView root = aws::viewOf(scope, *owner.builder, *runtime);
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances)
            checkMemberTagsOf(findings, root, views.of(*instance), stateless ? statelessTags : 0);
    }
}

void checkGroupQuota(const Subject &subject, Findings &findings)
{
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration)) {
        if (runtime->networking && runtime->networking->additionalSecurityGroups.size() == 5) {
            findings.add(runtime->ref(), u"networking.addl_security_groups"_s,
                         RuleText::tr("runtime '%1': five security groups and the generated one exceed AWS's "
                                      "default quota of five; remove one or raise the quota")
                             .arg(runtime->name));
            findings.rewordForSingleFile(
                RuleText::tr("With the project's own group, these exceed AWS's default quota of five. Remove "
                             "one, or raise the quota."));
        }
    }
}

void checkBackupQuota(const Subject &subject, Findings &findings)
{
    constexpr int maxPolicies = 100;
    QHash<QString, int> policies; // by account and region
    for (const Facts::Owner &owner : subject.facts->owners()) {
        const auto *builder = dynamic_cast<const model::EbsBuilder *>(owner.builder);
        const model::AwsRuntime *runtime =
            builder ? aws::runtimeOf(subject.configuration, *builder) : nullptr;
        if (!runtime)
            continue;
        int &count = policies[runtime->accountId + runtime->region];
        for (const model::Storage *storage : owner.storages) {
            if (!storage->backup || !storage->backup->enabled || storage->state != "active"_L1)
                continue;
            if (++count == maxPolicies + 1)
                findings.add(
                    storage->ref(), u"backup"_s,
                    RuleText::tr(
                        "storage '%1': more than 100 volumes in %2 have a `backup`, and AWS allows 100 "
                        "lifecycle policies in a region by default; remove some or raise the quota")
                        .arg(storage->name, runtime->region));
        }
    }
}

void checkProfileNames(const Subject &subject, Findings &findings)
{
    static const QRegularExpression notInParameters(u"[+=,@]"_s);
    const config::Configuration &configuration = subject.configuration;
    if (!configuration.settings.config.liveUpdates)
        return;
    const auto check = [&](const model::Item &item, const QString &key, const QString &name) {
        if (name.contains(notInParameters) && !secrets::isMarker(name) && !secrets::embedsMarker(name)) {
            findings.add(
                item.ref(), key,
                RuleText::tr(
                    "'%1': Parameter Store does not allow + = , @ in a name, so instances with the profile "
                    "'%2' cannot fetch their accounts at boot; use a profile without these characters")
                    .arg(item.name, name));
            findings.rewordForSingleFile(RuleText::tr(
                "Parameter Store does not allow + = , @ in a name, so instances with this profile cannot "
                "fetch their accounts at boot. Use a profile without these characters."));
        }
    };
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        if (!runtime->sessionMechanism.isEmpty())
            check(*runtime, u"session_instance_profile"_s, runtime->sessionInstanceProfile);
    }
    for (const model::Group &group : configuration.groups)
        check(group, u"iam_role"_s, identity::iamRoleOf(group));
}

// Names the largest part that the user can change, and live updates only where they would help.
QString waysToShorten(const Subject &subject, const aws::InstanceView &view)
{
    qsizetype keys = 0;
    for (const aws::Login &login : view.firstBoot.value_or(aws::FirstBoot()).accounts.logins)
        keys += view.fetchesAccounts() ? 0 : login.keys.join(u'\n').size();
    const QString way = keys > view.userdata.size() ? RuleText::tr("declare fewer or shorter SSH keys")
                        : view.userdata.isEmpty()   ? RuleText::tr("mount fewer storages")
                                                    : RuleText::tr("shorten `userdata`");
    const bool lacksLiveUpdates = !subject.configuration.settings.config.liveUpdates && !view.ephemeral;
    return lacksLiveUpdates ? RuleText::tr("%1, or set `config.live_updates: true`").arg(way) : way;
}

void checkUserDataSize(const Subject &subject, Findings &findings)
{
    // Generating every script would be slow, so only those that could be too large are generated.
    const qsizetype fixedText = aws::ReconcilerProgram::with(true, true, true).packed.size() + 2000;
    constexpr qsizetype perItem = 100;
    const QByteArray variable = "\"user_data_base64\"";
    const bool canCompress = subject.moduleVariables.value(u"aws_instance"_s, variable).contains(variable);
    const config::Configuration &configuration = subject.configuration;
    const aws::Scope scope{.configuration = configuration, .meta = subject.meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (!runtime)
            continue;
        aws::InstanceViews views(scope, *runtime);
        const aws::InstanceRootView root = aws::viewOf(scope, *owner.builder, *runtime);
        for (const model::Instance *instance : owner.instances) {
            qsizetype bound = 3 * instance->userdata.size();
            for (const model::StorageMapping &mapping : instance->storages)
                bound += perItem + 3 * mapping.mountPoint.size() + 9 * mapping.storage.size();
            // The rest of the script shrinks about as much as base64 does.
            if (bound + views.accountScriptSize(instance->image) +
                    (root.canCompress ? fixedText * 3 / 4 : fixedText) <=
                aws::maxUserDataSize)
                continue;
            const aws::InstanceView view = views.of(*instance);
            const aws::LaunchScript script = aws::LaunchScript::of(root, view);
            if (!script.needsCompression())
                continue;
            const qsizetype size = script.compressedSize();
            if (size <= aws::maxUserDataSize && canCompress)
                continue;
            const QString fix = size <= aws::maxUserDataSize
                                    ? RuleText::tr("run `%1`, so that it can be compressed")
                                          .arg(mention(Remedies::upgradeModules()))
                                    : waysToShorten(subject, view);
            Diagnostic &problem = findings.add(
                instance->ref(), u"userdata"_s,
                RuleText::tr(
                    "instance '%1': the launch script has %2 bytes (%3 compressed) and EC2 allows 16384; %4")
                    .arg(instance->name, QString::number(script.size()), QString::number(size), fix));
            if (size <= aws::maxUserDataSize)
                problem.advice.remedies = {Remedies::upgradeModules()};
            if (view.launched && !view.replaced)
                problem.severity = Severity::Warning;
        }
    }
}

void checkUserDataFormat(const Subject &subject, Findings &findings)
{
    constexpr QStringView initials = u"#C<"; // of the headers; most scripts need no match
    static const QRegularExpression header(
        uR"(\A\s*(#cloud-|#include\b|## *template:|Content-Type:|<powershell>|#!(?!.*\b(ba|da)?sh\b)))"_s);
    for (const model::Instance &instance : subject.configuration.instances) {
        const QStringView text = QStringView(instance.userdata).trimmed();
        if (!text.isEmpty() && initials.contains(text.front()) && header.match(instance.userdata).hasMatch())
            findings.add(instance.ref(), u"userdata"_s,
                         RuleText::tr("instance '%1': `userdata` is appended to a bash script, so only shell "
                                      "commands work here, not cloud-config or other languages")
                             .arg(instance.name));
    }
}

void checkLockfileSupport(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    if (!subject.executables || !configuration.settings.config.useStateBackends)
        return;
    QSet<const model::S3Backend *> reported;
    for (const config::BuilderPtr &builder :
         configuration.builders.value(config::BuilderClass::Storage) +
             configuration.builders.value(config::BuilderClass::Instance)) {
        const live::ExecutableAnswer tool =
            subject.executables->value(builder->executable.isEmpty() ? u"tofu"_s : builder->executable);
        if (tool.version.isEmpty() || !live::meetsVersion(tool.version, u"<1.10"_s))
            continue;
        const auto *backend = dynamic_cast<const model::S3Backend *>(
            terraform::bindWorkspace(configuration, *builder, aws::runtimeOf(configuration, *builder))
                .backend);
        if (!backend || !backend->useLockfile || reported.contains(backend))
            continue;
        reported.insert(backend);
        findings.add(backend->ref(), u"use_lockfile"_s,
                     RuleText::tr("state backend '%1': use_lockfile requires version 1.10, but %2 is %3; "
                                  "upgrade it, or set `use_lockfile: false` and `dynamodb_table`")
                         .arg(backend->name, tool.binary, tool.version));
        findings.rewordForSingleFile(
            RuleText::tr("`state: s3` needs version 1.10 or later, but %1 is %2. Upgrade it.")
                .arg(tool.binary, tool.version));
    }
}

} // namespace

QList<Rule> awsLimitRules()
{
    return {
        {u"limits.bucket-name"_s, Severity::Error, checkBucketNames},
        {u"limits.tags"_s, Severity::Error, checkTags},
        {u"config.member-tags"_s, Severity::Error, checkMemberTagSettings},
        {u"limits.member-tags"_s, Severity::Error, checkMemberTagLimits},
        {u"limits.security-groups"_s, Severity::Warning, checkGroupQuota},
        {u"limits.backup-policies"_s, Severity::Warning, checkBackupQuota},
        {u"limits.profile-name"_s, Severity::Warning, checkProfileNames},
        {u"limits.userdata-size"_s, Severity::Error, checkUserDataSize},
        {u"instance.userdata-format"_s, Severity::Warning, checkUserDataFormat},
        {u"backend.lockfile-version"_s, Severity::Error, checkLockfileSupport},
    };
}

} // namespace csis::rules
