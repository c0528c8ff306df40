// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Every image needs an AMI, and first boot must be able to set up a stock image.
#include "core/aws/efsoptions.h"
#include "core/aws/firstboot.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/config/examplekeys.h"
#include "core/config/runtimes.h"
#include "core/identity/accounts.h"
#include "core/lifecycle/bakeplan.h"
#include "core/model/distributions.h"
#include "core/packer/problems.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/publickeys.h"
#include "core/secrets/markers.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkImageSources(const Subject &subject, Findings &findings)
{
    for (const model::Image &image : subject.configuration.images) {
        if (!subject.facts->baseOf(image))
            continue;
        for (const QString &runtime : lifecycle::bakedRuntimes(subject.configuration, image)) {
            if (!subject.configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime) ||
                aws::newestBuild(subject.meta, image.name, runtime) ||
                aws::stockImageOf(subject.configuration, image, runtime))
                continue;
            findings
                .add(image.ref(), u"name"_s,
                     RuleText::tr("image '%1' has no AMI on runtime '%2'; %3")
                         .arg(image.name, runtime,
                              subject.configuration.settings.config.bakeImages
                                  ? RuleText::tr("run `%1`").arg(mention(Remedies::bake()))
                                  : RuleText::tr("add `stock_image:`, run `%1`, or set `bake_images: true`")
                                        .arg(mention(Remedies::registerImage()))))
                .advice = {{},
                           {subject.configuration.settings.config.bakeImages ? Remedies::bake()
                                                                             : Remedies::registerImage()}};
        }
    }
}

void checkBakes(const Subject &subject, Findings &findings)
{
    const QList<packer::Series> all = packer::allSeries(subject.configuration);
    QSet<QString> reported;
    for (const packer::Series &series : all) {
        for (const packer::Problem &problem : packer::problemsOf(subject.configuration, series, all)) {
            if (!reported.contains(problem.message)) {
                findings.add(*problem.item, problem.node, problem.message);
                findings.rewordForSingleFile(
                    RuleText::tr("Not all standard images can be baked. Remove `bake_images`, or convert the "
                                 "project to separate files and declare your own."));
            }
            reported.insert(problem.message);
        }
        if (!series.image || series.image->modifications.size() == 0 ||
            !aws::stockImageOf(subject.configuration, *series.image, series.runtime->name))
            continue;
        const meta::BuildRecord *newest =
            aws::newestBuild(subject.meta, series.image->name, series.runtime->name);
        if (!newest || aws::originOf(*newest) == "stock"_L1)
            findings
                .add(series.image->ref(), u"modifications"_s,
                     RuleText::tr("image '%1' is not baked on runtime '%2', so its instances boot the stock "
                                  "image without these modifications; run `%3`")
                         .arg(series.image->name, series.runtime->name, mention(Remedies::bake())))
                .advice = {{}, {Remedies::bake()}};
    }
}

void checkStockKeys(const Subject &subject, Findings &findings)
{
    const auto checkNode = [&](const model::Item &item, const yaml::Node &node) {
        if (!node.isMapping())
            return;
        static const QRegularExpression id(u"^ami-[0-9a-f]{8}([0-9a-f]{9})?\\z"_s);
        const aws::StockImage stock = aws::readStockImage(node);
        const int lookups = int(node.entry(u"distribution") && node.entry(u"ssm_parameter")) +
                            int(!stock.amiId.isEmpty()) + int(!stock.ssmParameter.isEmpty()) +
                            int(!stock.name.isEmpty());
        if (node.entry(u"distribution") && stock.distribution.isEmpty())
            return; // the loader reports it
        if (lookups != 1 || stock.owner.isEmpty() != stock.name.isEmpty())
            findings.add(item, node,
                         RuleText::tr("'%1': stock_image needs exactly one of `distribution`, `ami_id`, "
                                      "`ssm_parameter`, or `owner` with `name`")
                             .arg(item.name));
        else if (!stock.amiId.isEmpty() && !id.match(stock.amiId).hasMatch())
            findings.add(item, node.find(u"ami_id"),
                         RuleText::tr("'%1': '%2' is not an AMI ID such as ami-0123456789abcdef0")
                             .arg(item.name, stock.amiId));
    };
    const auto checkItem = [&](const auto &item) {
        checkNode(item, item.node.find(u"stock_image"));
        for (const model::ImageRuntime &entry : item.runtimes)
            checkNode(item, entry.node.find(u"stock_image"));
    };
    std::ranges::for_each(subject.configuration.images, checkItem);
    for (const config::BuilderPtr &builder : subject.configuration.builders.value(config::BuilderClass::Os)) {
        if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get()))
            checkItem(*os);
    }
}

/// Checks what first boot would do, reporting each group and user once.
class FirstBootCheck
{
public:
    FirstBootCheck(const Subject &subject, Findings &findings) : m_subject(subject), m_findings(findings) {}

    void check(const model::Image &image, const model::AwsRuntime &runtime,
               const QList<const model::Instance *> &instances)
    {
        const config::Configuration &configuration = m_subject.configuration;
        const model::OsBuilder *os = m_subject.facts->baseOf(image);
        const auto stock = aws::stockImageOf(configuration, image, runtime.name);
        if (!os || !stock)
            return;
        if (os->type == "alpine"_L1)
            report(image.ref(), u"source_image"_s,
                   RuleText::tr("image '%1': the launch script needs bash and systemd, which stock Alpine "
                                "lacks; use another OS")
                       .arg(image.name));
        if (const model::Distribution *named = model::distribution(stock->distribution);
            named && named->osType != os->type)
            report(image.ref(), u"source_image"_s,
                   RuleText::tr("image '%1': %2 needs an OS builder of type %3, but '%4' has the type %5")
                       .arg(image.name, named->name, named->osType, os->name, os->type));
        if (const QString type = stock->detectsOs ? aws::detectedOs : os->type;
            aws::lacksEfsHelper(type, *stock)) {
            for (const model::Instance *instance : instances)
                rejectShares(*instance, type, image.group);
        }
        m_exampleAccount = runtime.accountId == "123456789012"_L1;
        rejectExampleKeys(terraform::settingsRef(), u"admin_public_keys"_s,
                          configuration.settings.config.adminPublicKeys);
        const auto identity = identity::identityOf(configuration, image.group);
        if (!identity)
            return;
        if (identity->type == "posix"_L1) {
            for (const QString &type :
                 stock->detectsOs ? u"rhel ubuntu debian"_s.split(u' ') : QStringList{os->type})
                checkAccounts(*configuration.group(image.group), type, os->adminUser);
        } else if (!stock->preinstalled.contains(identity->type))
            report(image.ref(), u"group"_s,
                   RuleText::tr("image '%1': first boot cannot install the %2 agent; use a posix group, or "
                                "an AMI that has it and `preinstalled: [%2]`")
                       .arg(image.name, identity->type));
    }

private:
    void report(const model::ItemRef &item, const QString &key, const QString &message)
    {
        const qsizetype before = m_reported.size();
        m_reported.insert({item, key});
        if (m_reported.size() > before)
            m_findings.add(item, key, message);
    }

    // Plain NFS can mount a group's directory, but not an access point.
    void rejectShares(const model::Instance &instance, const QString &osType, const QString &group)
    {
        for (const model::StorageMapping &mapping : instance.storages) {
            const model::Storage *storage = m_subject.configuration.storage(mapping.storage);
            if (!storage || !dynamic_cast<const model::EfsBuilder *>(m_subject.facts->of(*storage).builder))
                continue;
            const bool hasPolicy =
                aws::efsOptionsOf(m_subject.configuration, m_subject.meta, *storage).requiresAccessPoints;
            if (hasPolicy || (storage->publicRead && !storage->groups.contains(group)))
                m_findings.add(instance, mapping.node,
                               RuleText::tr("instance '%1' cannot mount EFS storage '%2': `%4` needs an "
                                            "access point, and %3 has no amazon-efs-utils package; use "
                                            "Amazon Linux, or an AMI that has it and `preinstalled: [efs]`")
                                   .arg(instance.name, storage->name, osType,
                                        hasPolicy ? u"mount_policy"_s : u"public_read"_s));
        }
    }

    // Projects copied from the examples contain these keys. They must not open a real instance.
    void rejectExampleKeys(const model::ItemRef &item, const QString &key, const QStringList &keys)
    {
        if (!m_exampleAccount && config::hasExampleKey(keys))
            report(item, key,
                   RuleText::tr("`%1` contains a key from the examples, which first boot would authorize; "
                                "replace it with your own")
                       .arg(key));
    }

    void checkAccounts(const model::Group &group, const QString &osType, const QString &adminUser)
    {
        static const QStringList systemGroups =
            u"root bin daemon sys adm tty disk mail games users nobody lp kmem man dialout cdrom floppy tape audio video utmp input kvm render systemd-journal"_s
                .split(u' ');
        static const QStringList systemUsers =
            u"root bin daemon sync mail games nobody sshd ssm-user lp"_s.split(u' ');
        const bool debian = osType == "debian"_L1 || osType == "ubuntu"_L1;
        const QString vendorUser = osType == "debian"_L1                            ? u"admin"_s
                                   : osType == "ubuntu"_L1 || osType == "fedora"_L1 ? osType
                                                                                    : u"ec2-user"_s;
        const QStringList groups =
            (debian
                 ? u"admin staff sudo operator backup www-data news uucp proxy fax voice dip list irc src shadow sasl plugdev netdev nogroup"_s
                 : u"wheel mem ftp lock dbus sshd chrony"_s)
                .split(u' ');
        const QStringList users =
            (debian ? u"backup www-data sys man news uucp proxy list irc _apt messagebus"_s
                    : u"adm operator shutdown halt ftp dbus chrony"_s)
                .split(u' ');
        const QString taken =
            RuleText::tr("%1 '%2' already exists on %3 instances with another ID; choose another name");
        if (!group.unmanaged &&
            (systemGroups.contains(group.name) || groups.contains(group.name) || group.name == vendorUser))
            report(group.ref(), u"name"_s, taken.arg(RuleText::tr("group"), group.name, osType));
        for (const identity::Account &account : identity::accountsOf(m_subject.configuration, group)) {
            const model::User &user = *account.user;
            const bool isOfRebuild = osType == "rhel"_L1 && user.name == "rocky"_L1;
            if (isOfRebuild || systemUsers.contains(user.name) || users.contains(user.name) ||
                user.name == vendorUser || user.name == adminUser)
                report(user.ref(), u"name"_s, taken.arg(RuleText::tr("user"), user.name, osType));
            rejectExampleKeys(user.ref(), u"public_keys"_s, user.publicKeys);
            for (qsizetype i = 0; i < user.publicKeys.size(); ++i) {
                const QString &key = user.publicKeys.at(i);
                if (const QString fault = publicKeyFault(key); !fault.isEmpty() && !secrets::isMarker(key))
                    report(user.ref(), u"public_keys[%1]"_s.arg(i),
                           RuleText::tr("user '%1': public key rejected: %2").arg(user.name, fault));
            }
        }
    }

    const Subject &m_subject;
    Findings &m_findings;
    bool m_exampleAccount = false;
    QSet<std::pair<model::ItemRef, QString>> m_reported;
};

void checkFirstBoot(const Subject &subject, Findings &findings)
{
    FirstBootCheck check(subject, findings);
    for (const config::BuilderPtr &builder :
         subject.configuration.builders.value(config::BuilderClass::Instance)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *builder);
        QMap<const model::Image *, QList<const model::Instance *>> byImage;
        for (const model::Instance &instance : subject.configuration.instances) {
            if (const model::Image *image = subject.facts->imageOf(instance);
                image && runtime && instance.type == builder->name)
                byImage[image].append(&instance);
        }
        for (const auto &[image, instances] : byImage.asKeyValueRange())
            check.check(*image, *runtime, instances);
    }
}

} // namespace

QList<Rule> stockImageRules()
{
    return {
        {u"image.no-source"_s, Severity::Warning, checkImageSources},
        {u"image.bake"_s, Severity::Warning, checkBakes},
        {u"image.stock"_s, Severity::Error, checkStockKeys},
        {u"image.first-boot"_s, Severity::Error, checkFirstBoot},
    };
}

} // namespace csis::rules
