// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/launchcomparison.h"

#include "core/aws/addresses.h"
#include "core/aws/imagearchitecture.h"
#include "core/base/remedies.h"
#include "core/lifecycle/intent.h"
#include "core/model/instancekeys.h"
#include "core/secrets/opener.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

using Mounts = QList<meta::LaunchMount>;

// Without live updates, mounts can only be dropped.
bool isSubsequence(const Mounts &declared, const Mounts &recorded)
{
    qsizetype matched = 0;
    for (const meta::LaunchMount &mount : recorded)
        matched += matched < declared.size() && mount == declared[matched] ? 1 : 0;
    return matched == declared.size();
}

QStringList storageNames(const Mounts &mounts, bool areHomes)
{
    QStringList names;
    for (const meta::LaunchMount &mount : mounts) {
        if ((mount.mountPoint == model::homeMountPoint) == areHomes)
            names.append(mount.storage);
    }
    return names;
}

// Earlier versions read the shell's `${#...#}` as a template comment, and recorded the text without it.
bool isSameUserdata(const QString &recorded, QString declared)
{
    static const QRegularExpression comment(uR"((?<=\$)\{#.*?#\})"_s,
                                            QRegularExpression::DotMatchesEverythingOption);
    return recorded == declared || recorded == declared.remove(comment);
}

// The part of a script in which it begins to differ from another.
QString excerpt(const QString &script, const QString &other)
{
    constexpr qsizetype before = 24;
    constexpr qsizetype length = 48;
    const qsizetype start =
        std::max<qsizetype>(std::ranges::mismatch(script, other).in1 - script.begin() - before, 0);
    if (script.isEmpty())
        return unsetValue;
    return u"\"%1%2%3\""_s.arg(start > 0 ? u"…" : u"", script.mid(start, length).replace(u'\n', u"\\n"_s),
                               start + length < script.size() ? u"…" : u"");
}

/// Holds both sets of launch parameters while they are compared.
class LaunchComparison
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::LaunchComparison)

public:
    LaunchComparison(const aws::Scope &scope, const aws::InstanceCall &call, ItemComparison &comparison,
                     Pending &pending)
        : m_scope(scope), m_view(call.item), m_comparison(comparison), m_pending(pending),
          m_before(scope.meta.launchParams.value(m_view.name)),
          m_after(aws::launchParameters(call.root, m_view, {}, {}))
    {
    }

    void run()
    {
        compareImage();
        compareMounts();
        compareUserdata();
        if (m_before.ephemeral != m_after.ephemeral)
            fixed(u"ephemeral"_s, u"ephemeral"_s,
                  {u"ephemeral"_s, flagValue(m_before.ephemeral), flagValue(m_after.ephemeral)});
        if (m_before.group != m_after.group)
            fixed(u"group"_s, u"image"_s, {u"group"_s, m_before.group, m_after.group});
        if (m_before.identityType != m_after.identityType)
            fixed(u"identity_type"_s, u"image"_s,
                  {u"group.type"_s, m_before.identityType, m_after.identityType});
        if (m_before.session != m_after.session)
            fixed(u"session"_s, u"name"_s, {u"session_mechanism"_s, m_before.session, m_after.session});
        if (m_before.enrollment != m_after.enrollment)
            m_pending.immutable.insert(u"enrollment"_s, u"image"_s);
        if (m_view.replaced)
            m_pending.immutable.clear();
    }

private:
    QString decrypted(const QString &text) const
    {
        return m_scope.configuration.opened ? m_scope.configuration.opened->clear(text) : text;
    }

    void addReplacement(const SettingChange &change, const QString &key, const QString &advice)
    {
        m_comparison.add({change.key, valueOrUnset(change.before), valueOrUnset(change.after),
                          Consequence::Replacement, change.owner, m_view.replaced ? QString() : advice},
                         {change.owner.isEmpty()
                              ? m_view.key(key)
                              : terraform::Source{{aws::storagesKind, change.owner}, change.key},
                          m_view.key(key)});
    }

    void fixed(const QString &parameter, const QString &key, const SettingChange &change)
    {
        m_pending.immutable.insert(parameter, key);
        addReplacement(change, key, m_comparison.replacementAdvice());
    }

    void compareImage()
    {
        const meta::MetaState &meta = m_scope.meta;
        const QString ami = m_comparison.recorded().value(u"ami"_s);
        const QString &runtime = m_view.runtime.name;
        // Up to format 4, a replacement kept the AMI of the former image, and recorded the new image all the
        // same.
        const QString other = aws::otherImageOf(meta, ami, m_before.image, runtime);
        const QString running = other.isEmpty() ? m_before.image : other;
        if (running != m_after.image && m_before.image != m_after.image)
            fixed(u"image"_s, u"image"_s, {u"image"_s, running, m_after.image});
        else if (running != m_after.image)
            addReplacement({u"image"_s, running, m_after.image}, u"image"_s,
                           m_comparison.replacementAdvice());
        else if (m_view.replaced && !m_view.ami.isEmpty() && ami != m_view.ami)
            addReplacement({u"ami"_s, ami, m_view.ami}, u"image"_s, {});
        else if (const auto build = aws::findBuild(meta, ami, running, runtime); build != meta.lineage.end())
            compareBuild(*build);
    }

    void compareBuild(const meta::BuildRecord &build)
    {
        const config::Configuration &configuration = m_scope.configuration;
        const model::Image *image = configuration.image(m_view.image);
        const QString type = decrypted(m_before.machineType);
        if (image && type != m_view.machineType && !type.isEmpty() &&
            !aws::hasEncryptedPart(type + m_view.machineType) &&
            model::isArmType(type) != model::isArmType(m_view.machineType)) {
            const QString needed = model::isArmType(type) ? u"x86_64"_s : u"arm64"_s;
            const QString has = aws::imageArchitecture(configuration, m_scope.meta, *image,
                                                       m_view.runtime.name, build.buildId);
            if (!has.isEmpty() && has != needed) {
                fixed(u"architecture"_s, u"machine_type"_s, {u"architecture"_s, has, needed});
                return;
            }
        }
        if (!m_view.firstBoot || m_view.firstBoot->image.sources.isEmpty() ||
            aws::originOf(build) != "stock"_L1)
            return;
        const QString source = build.raw[u"source"_s].text();
        const QString declared = m_view.firstBoot->image.description();
        if (source == declared || source.contains(hiddenValue) || aws::hasEncryptedPart(declared))
            return;
        const bool isTaken =
            m_view.imagePolicy == "follow"_L1 || (m_view.replaced && m_view.ami != build.buildId);
        const Advice advice = isTaken ? Advice()
                                      : Advice{tr("An instance keeps its AMI until you upgrade its image."),
                                               {Remedies::upgradeImage(m_view.name)}};
        m_comparison.add({u"stock_image"_s,
                          source,
                          declared,
                          Consequence::Replacement,
                          {},
                          offering(advice),
                          false,
                          {},
                          advice},
                         m_view.firstBoot->image.sources);
    }

    void compareMounts()
    {
        if (m_before.mounts == m_after.mounts)
            return;
        Mounts known = m_before.mounts;
        for (meta::LaunchMount &mount : known) {
            mount.mountPoint = decrypted(mount.mountPoint);
            if (!std::ranges::contains(m_after.mounts, mount.storage, &meta::LaunchMount::storage))
                m_pending.detached.append(mount.storage);
        }
        for (const meta::LaunchMount &mount : std::as_const(m_after.mounts)) {
            const auto old = std::ranges::find(known, mount.storage, &meta::LaunchMount::storage);
            if (old == known.end()) {
                m_pending.attached.append(mount.storage);
            } else if (*old != mount) {
                const auto compare = [&](const QString &key, const QString &before, const QString &after) {
                    fixed(u"mounts"_s, u"storages"_s,
                          {.key = key, .before = before, .after = after, .owner = mount.storage});
                };
                if (old->mountPoint != mount.mountPoint)
                    compareMountPoint(m_before.mounts.at(old - known.begin()).mountPoint, mount);
                compare(u"share_mode"_s, old->shareMode, mount.shareMode);
                compare(u"public_read"_s, flagValue(old->publicRead), flagValue(mount.publicRead));
            }
        }
        m_pending.needsLiveUpdates = !m_view.isLive && !m_pending.immutable.contains(u"mounts"_s) &&
                                     !isSubsequence(m_after.mounts, known);
        const SettingChange home{u"home"_s, storageNames(known, true).value(0, unsetValue),
                                 storageNames(m_after.mounts, true).value(0, unsetValue)};
        for (const SettingChange &change :
             {listChange(u"storages"_s, storageNames(known, false), storageNames(m_after.mounts, false)),
              home}) {
            if (m_pending.needsLiveUpdates)
                fixed(u"mounts"_s, u"storages"_s, change);
            else
                m_comparison.add(change);
        }
    }

    void compareMountPoint(const QString &before, const meta::LaunchMount &mount)
    {
        const QString &root = m_scope.configuration.instance(m_view.name)->mountRoot;
        const QString end = u'/' + mount.storage;
        if (mount.mountPoint == root + end && before.endsWith(end) && !m_pending.setting(u"mount_root"))
            fixed(u"mounts"_s, u"storages"_s, {u"mount_root"_s, before.chopped(end.size()), root});
        fixed(u"mounts"_s, u"storages"_s,
              {.key = u"mount_point"_s, .before = before, .after = mount.mountPoint, .owner = mount.storage});
    }

    void compareUserdata()
    {
        const QString before = decrypted(m_before.userdata);
        if (isSameUserdata(before, m_after.userdata))
            return;
        // An excerpt could cut through a secret, which would then not be recognized.
        const QString written = m_scope.configuration.forEmission().instance(m_view.name)->userdata;
        const bool hasSecret = aws::hasEncryptedPart(m_before.userdata + written);
        fixed(u"userdata"_s, u"userdata"_s,
              {u"userdata"_s, hasSecret ? m_before.userdata + written : excerpt(before, m_after.userdata),
               hasSecret ? hiddenValue : excerpt(m_after.userdata, before)});
    }

    const aws::Scope &m_scope;
    const aws::InstanceView &m_view;
    ItemComparison &m_comparison;
    Pending &m_pending;
    const meta::LaunchParameters m_before;
    const meta::LaunchParameters m_after;
};

} // namespace

void compareLaunch(const aws::Scope &scope, const aws::InstanceCall &call, ItemComparison &comparison,
                   Pending &pending)
{
    LaunchComparison(scope, call, comparison, pending).run();
}

} // namespace csis::pending
