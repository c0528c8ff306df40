// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/launchscript.h"

#include "core/aws/declaration.h"
#include "core/aws/reconciler.h"
#include "core/secrets/reveal.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourceList;

/// Writes the lines of one launch script, with the keys that they come from.
class LaunchScriptWriter
{
public:
    explicit LaunchScriptWriter(const InstanceView &instance)
        : m_instance(instance), m_self{instance.key(u"name"_s), instance.key(u"type"_s)}
    {
    }

    LaunchScript write(const QString &path, bool hasAllAccounts)
    {
        const bool fetches = m_instance.fetchesAccounts();
        const QString end = delimiter();
        writeHead();
        const SourceList why = liveSources(m_instance) + groupSources(m_instance) +
                               (m_instance.firstBoot ? m_instance.firstBoot->sources : SourceList());
        add(u"# The reconciler, compressed. It sets up what follows, and runs again at every boot."_s,
            m_self);
        const bool needsAll =
            !m_instance.packages.isEmpty() || std::ranges::any_of(m_instance.mounts, &MountView::isPlainNfs);
        m_text.line(reconcilerInstaller(needsAll  ? completeProgram
                                        : fetches ? fetchingProgram
                                                  : offlineProgram),
                    needsAll ? why + SourceList{m_instance.key(u"packages"_s), m_instance.key(u"storages"_s)}
                             : why);
        add(u"exec %1 launch%2 <<'%3'"_s.arg(reconcilerPath, fetches ? u" fetch"_s : QString(), end), why);
        add(oneLine(u"# declaration of "_s + m_instance.hostname), m_self);
        writeAccounts(hasAllAccounts);
        for (const ScriptPart &entry : settingEntries(m_instance))
            add(entry.text, entry.sources);
        for (const ScriptPart &entry : mountTemplates(m_instance))
            m_text.line(entry.text, entry.sources);
        add(u"# first boot"_s, m_self);
        writeAlias();
        writeEnrollment();
        if (!m_instance.userdata.isEmpty())
            add(u"# instance userdata (declared on the instance)\n"_s + m_instance.userdata,
                {m_instance.key(u"userdata"_s)});
        add(end, m_self);
        const auto open = [this](const QString &marker) -> Result<QString> {
            return m_instance.opened.value(marker, marker);
        };
        return {m_text.file(path), secrets::reveal(path, m_text.bytes(), open).value_or(m_text.bytes())};
    }

private:
    void add(const QString &text, const SourceList &why) { m_text.line(hcl::templateText(text), why); }

    QString delimiter() const
    {
        const QString text = m_instance.userdata + m_instance.opened.values().join(u'\n');
        QString word = u"END_OF_LAUNCH"_s;
        for (int i = 0; text.contains(word); ++i)
            word = u"END_OF_LAUNCH_%1"_s.arg(i);
        return word;
    }

    void writeHead()
    {
        const QString &host = m_instance.hostname;
        add(u"#!/usr/bin/env bash"_s, m_self);
        add(oneLine(u"# cs-image-system launch script of instance %1 (%2)"_s.arg(m_instance.name, host)),
            m_self);
        add(u"set -euo pipefail\nhostnamectl set-hostname %1 || true"_s.arg(singleQuoted(host)), m_self);
        if (m_instance.firstBoot) // sudo complains about a host name that does not resolve
            add(u"grep -qwF %1 /etc/hosts || echo %2 >> /etc/hosts"_s.arg(
                    singleQuoted(host), singleQuoted(u"127.0.1.1 "_s + host)),
                m_self);
        if (!m_instance.group.isEmpty())
            m_text.line(u"export GID=\"${group_gid}\""_s, groupSources(m_instance));
    }

    void writeAccounts(bool hasAll)
    {
        if (!m_instance.firstBoot)
            return;
        const int first = m_text.lines();
        AccountList accounts = m_instance.firstBoot->accounts;
        if (!hasAll && accounts.logins.removeIf([](const Login &login) { return !login.uid.isEmpty(); }) > 0)
            add(u"partial 1"_s, {});
        for (const ScriptPart &entry : accounts.entries())
            add(entry.text, entry.sources);
        m_text.span(first, {m_instance.key(u"image"_s), {{u"images"_s, m_instance.image}, u"group"_s}});
    }

    void writeAlias()
    {
        const QString &alias = m_instance.aliasName;
        if (alias.isEmpty())
            return;
        add(u"hostnamectl set-hostname --pretty %1 || true"_s.arg(singleQuoted(alias)), m_self);
        add(u"echo %1 >> /etc/hosts"_s.arg(
                singleQuoted(u"127.0.1.1 %1 %2"_s.arg(m_instance.hostname, alias))),
            m_self);
        if (m_instance.identityType == "okta"_L1)
            add(u"mkdir -p /etc/sft && echo %1 >> /etc/sft/sftd.yaml"_s.arg(
                    singleQuoted(uR"(AltNames: ["%1", "%2"])"_s.arg(m_instance.name, alias))),
                m_self);
    }

    void writeEnrollment()
    {
        if (m_instance.identityType != "okta"_L1)
            return;
        m_text.line(uR"sh(# Okta's clients connect to the private address.
PRIV_IP=$(hostname -I | awk '{print $1}')
mkdir -p /etc/sft
grep -q '^AccessAddress' /etc/sft/sftd.yaml 2>/dev/null || echo "AccessAddress: $PRIV_IP" >> /etc/sft/sftd.yaml
%{ if sft_enrollment_token != "" }
mkdir -p /var/lib/sftd
printf '%s' '${sft_enrollment_token}' > /var/lib/sftd/enrollment.token
chmod 0600 /var/lib/sftd/enrollment.token
systemctl restart sftd || true
%{ endif })sh"_s,
                    groupSources(m_instance));
    }

    const InstanceView &m_instance;
    SourceList m_self;
    terraform::TextBuilder m_text;
};

} // namespace

LaunchScript LaunchScript::of(const InstanceRootView &root, const InstanceView &instance)
{
    const QString path = root.place.folder + u"/user-data-%1.sh.tftpl"_s.arg(instance.label);
    const LaunchScript script = LaunchScriptWriter(instance).write(path, true);
    return script.needsCompression() && instance.fetchesAccounts()
               ? LaunchScriptWriter(instance).write(path, false)
               : script;
}

qsizetype LaunchScript::size() const
{
    return plaintext.size() - plaintext.count("$${") - plaintext.count("%%{");
}

qsizetype LaunchScript::compressedSize() const
{
    constexpr qsizetype margin = 200; // for the IDs, and for OpenTofu's own compressor
    return qCompress(plaintext).size() + margin;
}

} // namespace csis::aws
