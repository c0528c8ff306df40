// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/userdata.h"

#include "core/aws/launchscripts.h"
#include "core/aws/storagetype.h"
#include "core/base/names.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourceList;

// Inside single quotes of the shell, and safe from the template.
QString single(const QString &text)
{
    QString escaped = text;
    escaped.replace(u'\'', u"'\\''"_s);
    return hcl::templateText(escaped);
}

// A comment holds one line, whatever a name holds.
QString comment(const QString &text)
{
    return hcl::templateText(shellComment(text));
}

hcl::Expression output(const MountView &mount)
{
    return hcl::Expression("data.terraform_remote_state." + superSafeName(mount.builder).toUtf8()
                           + ".outputs.storage_" + mount.label.toUtf8());
}

hcl::Value ebsMap(const InstanceView &instance)
{
    QList<hcl::MapEntry> entries;
    for (const MountView &mount : instance.mounts) {
        if (mount.type == "ebs"_L1)
            entries.append({mount.storage, hcl::Value::map({{u"device_name"_s, mount.device},
                                                            {u"volume_id"_s, output(mount).dot("volume_id")}},
                                                           hcl::Layout::Lines)});
    }
    std::ranges::sort(entries, {}, &hcl::MapEntry::key);
    return hcl::Value::map(std::move(entries), hcl::Layout::Lines);
}

hcl::Value efsMap(const InstanceView &instance)
{
    QList<hcl::MapEntry> entries;
    for (const MountView &mount : instance.mounts) {
        if (mount.type != "efs"_L1)
            continue;
        const bool open = usesPublicAccessPoint(instance, mount);
        const hcl::Expression point = open ? output(mount).dot("public_read_access_point_id")
                                           : output(mount).dot("access_point_ids").at(instance.group);
        entries.append({mount.storage, hcl::Value::map({{u"access_point_id"_s, point},
                                                        {u"file_system_id"_s, output(mount).dot("file_system_id")}},
                                                       hcl::Layout::Lines)});
    }
    std::ranges::sort(entries, {}, &hcl::MapEntry::key);
    return hcl::Value::map(std::move(entries), hcl::Layout::Lines);
}

hcl::Value token(const InstanceView &instance)
{
    if (!instance.readsToken)
        return instance.identityType == "okta"_L1 ? hcl::Value(hcl::Expression("var.sft_enrollment_token")) : hcl::Value(QString());
    const hcl::Expression minted = hcl::Expression("data.terraform_remote_state."
                                                   + superSafeName(instance.identity->builder).toUtf8()
                                                   + ".outputs.group_enrollment_tokens")
                                       .at(instance.group);
    return hcl::Expression("(var.sft_enrollment_token != \"\" ? var.sft_enrollment_token : " + minted.text + ')');
}

class Script
{
public:
    Script(const InstanceRootView &root, const InstanceView &instance) : m_root(root), m_instance(instance) {}

    terraform::EmittedFile file()
    {
        head();
        const bool canFail = functions();
        // Accounts come first, so that someone can log in when a later step fails, unless a mount would hide their homes.
        const bool mountsHomes = std::ranges::any_of(m_instance.mounts, [](const MountView &one) { return one.mountPoint.section(u'/', 1, 1) == "home"_L1; });
        if (!mountsHomes)
            accounts();
        prerequisites();
        for (const MountView &mount : m_instance.mounts)
            this->mount(mount);
        if (mountsHomes)
            accounts();
        if (canFail)
            m_text.line(u"rm -f /var/lib/csis/launch-failed"_s, storageSources());
        alias();
        if (m_instance.identityType == "okta"_L1)
            enrollment();
        if (!m_instance.userdata.isEmpty()) {
            const SourceList why{m_instance.key(u"userdata"_s)};
            m_text.line(u"# instance userdata (declared on the instance)"_s, why);
            m_text.line(hcl::templateText(m_instance.userdata), why);
        }
        m_text.line(u"mkdir -p /var/lib/csis"_s, self());
        m_text.line(u"date -u +%FT%TZ > /var/lib/csis/launch-applied"_s, self());
        return m_text.file(m_root.place.folder + u"/user-data-%1.sh.tftpl"_s.arg(m_instance.label));
    }

private:
    SourceList self() const { return {m_instance.key(u"name"_s), m_instance.key(u"type"_s)}; }

    void head()
    {
        m_text.line(u"#!/usr/bin/env bash"_s, self());
        m_text.line(comment(u"cs-image-system launch script of instance %1 (%2)"_s.arg(m_instance.name,
                                                                                         m_instance.hostname)),
                    self());
        m_text.line(u"# Runs at first boot only."_s, self());
        m_text.line(u"set -euo pipefail"_s, self());
        m_text.line(u"hostnamectl set-hostname '%1' || true"_s.arg(single(m_instance.hostname)), self());
        if (m_instance.firstBoot) // sudo complains about a host name that does not resolve
            m_text.line(u"grep -qwF '%1' /etc/hosts || echo '127.0.1.1 %1' >> /etc/hosts"_s.arg(single(m_instance.hostname)), self());
        if (m_instance.group.isEmpty())
            return;
        m_text.line(comment(u"owning group: %1"_s.arg(m_instance.group)), groupSources(m_instance));
        m_text.line(u"GID=\"${group_gid}\""_s, groupSources(m_instance));
    }

    SourceList storageSources() const
    {
        SourceList sources{m_instance.key(u"storages"_s)};
        for (const MountView &mount : m_instance.mounts)
            sources += mountSources(m_instance, mount);
        return sources;
    }

    QStringList storageTypes() const
    {
        QStringList types;
        for (const MountView &mount : m_instance.mounts)
            types.append(mount.type);
        return types;
    }

    /// Writes the shell functions that the script calls. False if it calls none.
    bool functions()
    {
        QStringList names;
        for (const MountView &mount : m_instance.mounts)
            names += StorageType::of(mount.type).mountFunctions();
        names.removeDuplicates();
        if (names.isEmpty() && !m_instance.firstBoot)
            return false;
        QString text = u"# functions\n"_s + launchFunctions(u"fail"_s);
        for (const QString &name : std::as_const(names))
            text.append(u'\n').append(launchFunctions(name));
        m_text.line(hcl::templateText(text) + u"\n# end of functions"_s, storageSources());
        return true;
    }

    void accounts()
    {
        if (!m_instance.firstBoot)
            return;
        const int first = m_text.lines();
        for (const ScriptPart &part : accountScript(m_instance.firstBoot->accounts, m_instance.isLive))
            m_text.line(hcl::templateText(part.text), part.sources);
        m_text.span(first, liveSources(m_instance) + SourceList{m_instance.key(u"image"_s), {{u"images"_s, m_instance.image}, u"group"_s}});
    }

    void prerequisites()
    {
        const auto &boot = m_instance.firstBoot;
        if (!boot)
            return;
        m_text.line(hcl::templateText(prerequisiteScript(boot->osType, storageTypes(), boot->sessionAgent)), storageSources() + boot->sources);
        if (m_instance.isLive)
            m_text.line(u"need curl curl"_s, liveSources(m_instance) + boot->sources);
    }

    void alias()
    {
        if (m_instance.aliasName.isEmpty())
            return;
        const QString name = single(m_instance.aliasName);
        m_text.line(u"hostnamectl set-hostname --pretty '%1' || true"_s.arg(name), self());
        m_text.line(u"echo '127.0.1.1 %1 %2' >> /etc/hosts"_s.arg(single(m_instance.hostname), name), self());
        if (m_instance.identityType == "okta"_L1)
            m_text.line(u"mkdir -p /etc/sft && echo 'AltNames: [\"%1\", \"%2\"]' >> /etc/sft/sftd.yaml"_s.arg(single(m_instance.name), name), self());
    }

    void mount(const MountView &mount)
    {
        const SourceList why = mountSources(m_instance, mount);
        const StorageType &type = StorageType::of(mount.type);
        m_text.line(comment(u"mount storage %1 (%2) at %3"_s.arg(mount.storage, mount.type, mount.mountPoint)), why);
        m_text.line(u"mkdir -p '%1'"_s.arg(single(mount.mountPoint)), why);
        for (const MountVariable &variable : type.mountVariables(m_instance, mount))
            m_text.line(u"%1=\"${%2[%3].%4}\""_s.arg(variable.name, mount.type, QString::fromUtf8(hcl::quoted(mount.storage)), variable.attribute), why);
        for (const ScriptPart &part : type.mountCommands(m_instance, mount))
            m_text.line(hcl::templateText(part.text), part.sources);
    }

    void enrollment()
    {
        const SourceList why = groupSources(m_instance);
        for (const QString &text : {
                 u"# the address that the access service tells its clients"_s,
                 u"# is the private one"_s,
                 u"PRIV_IP=$(hostname -I | awk '{print $1}')"_s,
                 u"mkdir -p /etc/sft"_s,
                 u"grep -q '^AccessAddress' /etc/sft/sftd.yaml 2>/dev/null || echo \"AccessAddress: $PRIV_IP\" >> /etc/sft/sftd.yaml"_s,
                 u"# enroll with the token, when there is one"_s,
                 u"%{ if sft_enrollment_token != \"\" }"_s,
                 u"mkdir -p /var/lib/sftd"_s,
                 u"printf '%s' '${sft_enrollment_token}' > /var/lib/sftd/enrollment.token"_s,
                 u"chmod 0600 /var/lib/sftd/enrollment.token"_s,
                 u"systemctl restart sftd || true"_s,
                 u"%{ endif }"_s,
             })
            m_text.line(text, why);
    }

    const InstanceRootView &m_root;
    const InstanceView &m_instance;
    terraform::TextBuilder m_text;
};

} // namespace

terraform::EmittedFile userDataFile(const InstanceRootView &root, const InstanceView &instance)
{
    return Script(root, instance).file();
}

qsizetype renderedSize(const QByteArray &script)
{
    // A reference such as ${ebs["x"].volume_id} is at least as long as the ID that replaces it.
    return script.size() - script.count("$${") - script.count("%%{");
}

hcl::Value userDataVariables(const InstanceView &instance)
{
    const hcl::Value gid = instance.identity ? gidValue(*instance.identity) : hcl::Value(QString());
    return hcl::Value::map({{u"ebs"_s, ebsMap(instance)},
                            {u"efs"_s, efsMap(instance)},
                            {u"group_gid"_s, gid},
                            {u"sft_enrollment_token"_s, token(instance)}},
                           hcl::Layout::Lines);
}

hcl::Value ebsVolumes(const InstanceView &instance)
{
    return ebsMap(instance);
}

} // namespace csis::aws
