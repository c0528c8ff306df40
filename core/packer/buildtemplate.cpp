// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/packer/buildtemplate.h"

#include "core/base/text.h"
#include "core/packer/provisioning.h"
#include "core/schema/scalars.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::packer {
namespace {

using hcl::Expression;
using hcl::Value;

/// Writes the files of one series.
class TemplateWriter
{
public:
    TemplateWriter(const config::Configuration &configuration, const Series &series, QString folder,
                   const BuildSite &site)
        : m_configuration(configuration), m_series(series), m_runtime(*series.runtime),
          m_folder(std::move(folder)), m_site(site),
          m_steps(site.isSimulated() ? QList<Provisioner>()
                                     : provisionersOf(configuration, series, site.isSandbox))
    {
    }

    QList<EmittedFile> write()
    {
        hcl::Body file;
        const Workspace declarations = workspace();
        declarations.writePacker(file, m_sources);
        declarations.writeVariables(file, m_sources);
        file.blankLine();
        hcl::Body &source = file.block("source", {u"amazon-ebs"_s, u"image"_s});
        writeAccount(source);
        writeMachine(source);
        if (m_site.isSandbox)
            writeSandboxAccess(source);
        else
            writeAccess(source);
        writeTags(source);

        file.blankLine();
        hcl::Body &build = file.block("build");
        build.attribute("sources", Value::texts({u"source.amazon-ebs.image"_s}));
        for (qsizetype i = 0; i < m_steps.size(); ++i) {
            const QString stem = u"steps/%1-%2"_s.arg(i + 1, 2, 10, '0'_L1).arg(m_steps[i].name);
            build.blankLine();
            if (m_steps[i].playbook.isEmpty())
                writeShell(build, m_steps[i], stem + u".sh"_s);
            else
                writeAnsible(build, m_steps[i], stem + u".json"_s);
        }
        build.blankLine();
        build.block("post-processor", {u"manifest"_s}).attribute("output", u"manifest.json"_s);

        EmittedFile main = terraform::emittedFile(m_folder + u"build.pkr.hcl"_s, hcl::write(file), m_sources);
        terraform::coverFile(main, {{m_series.item().ref(), u"name"_s}});
        return m_files.values() << main;
    }

private:
    void addFile(const QString &path, const QByteArray &bytes, const terraform::SourceList &sources)
    {
        EmittedFile file{m_folder + path, bytes, 0644, {}};
        terraform::coverFile(file, sources);
        m_files.insert(path, file);
    }

    hcl::Origins runtimeKey(const QString &key) { return {m_sources.of(m_runtime.ref(), key)}; }
    hcl::Origins ownKey(const QString &key) { return {m_sources.of(m_series.item().ref(), key)}; }

    Workspace workspace() const
    {
        Workspace made(m_series.builder->name);
        const QList<model::RequiredPlugin> &declared = m_series.builder->requiredPlugins;
        for (const model::RequiredPlugin &plugin : declared)
            made.requirePlugin({plugin.name,
                                plugin.source,
                                plugin.version,
                                {{m_series.builder->ref(), u"required_plugins"_s}},
                                {}});
        const auto require = [&](const QString &name, const QString &version) {
            if (!m_site.hasBuiltInPlugins &&
                !std::ranges::contains(declared, name, &model::RequiredPlugin::name))
                made.requirePlugin({name, u"github.com/hashicorp/"_s + name, version, {}, {}});
        };
        require(u"amazon"_s, u">= 1.2.1"_s);
        if (std::ranges::any_of(m_steps, [](const Provisioner &step) { return !step.playbook.isEmpty(); }))
            require(u"ansible"_s, u">= 1.0.3"_s);
        for (const QString &name : QJsonDocument::fromJson(BuildValues().toJson()).object().keys())
            made.declareVariable({.name = name});
        return made;
    }

    void writeAccount(hcl::Body &source)
    {
        source.attribute("region", m_runtime.region, runtimeKey(u"region"_s));
        if (!m_site.isSandbox && !m_runtime.credentials.profileName.isEmpty())
            source.attribute("profile", m_runtime.credentials.profileName,
                             runtimeKey(u"credentials.profile_name"_s));
        if (!m_site.endpoint.isEmpty())
            source.attribute("custom_endpoint_ec2", m_site.endpoint);
        if (m_site.isSandbox) {
            source.attribute("skip_metadata_api_check", true);
            source.attribute("skip_credential_validation", true);
        }
    }

    void writeMachine(hcl::Body &source)
    {
        static const QRegularExpression notInNames(u"[^A-Za-z0-9._-]"_s);
        QString prefix =
            m_series.item().displayName + u'-' + (m_series.image ? m_series.builder->name : m_runtime.name);
        prefix = prefix.replace(notInNames, u"-"_s).left(96);
        source.attribute("ami_name", Expression('"' + prefix.toUtf8() + "-${var.run}\""));
        source.attribute("source_ami", Expression("var.source_ami"));
        source.attribute("instance_type", m_series.machineType(), runtimeKey(u"default_machine_type"_s));
        if (const model::AwsSubnet *subnet = defaultSubnet(); subnet && subnet->subnetId == "default"_L1)
            source.attribute("availability_zone", subnet->availabilityZone,
                             runtimeKey(u"networking.subnets"_s));
        else if (subnet)
            source.attribute("subnet_id", subnet->subnetId, runtimeKey(u"networking.subnets"_s));
        if (m_runtime.enaSupport)
            source.attribute("ena_support", *m_runtime.enaSupport, runtimeKey(u"ena_support"_s));
        if (m_runtime.sriovSupport)
            source.attribute("sriov_support", *m_runtime.sriovSupport, runtimeKey(u"sriov_support"_s));
        hcl::Body &disk = source.block("launch_block_device_mappings");
        disk.attribute("device_name", Expression("var.root_device"));
        disk.attribute("volume_type", u"gp3"_s);
        disk.attribute("delete_on_termination", true);
        disk.attribute("encrypted", true);
        if (const QString size = m_series.diskSize(); !size.isEmpty())
            disk.attribute("volume_size", Value::decimal(size.toUtf8()),
                           ownKey(m_series.image ? u"primary_disk_size"_s : u"default_primary_disk_size"_s));
        hcl::Body &metadata = source.block("metadata_options");
        metadata.attribute("http_endpoint", u"enabled"_s);
        metadata.attribute("http_tokens", u"required"_s);
        metadata.attribute("http_put_response_hop_limit", 1);
    }

    const model::AwsSubnet *defaultSubnet() const
    {
        return m_runtime.networking ? m_runtime.networking->defaultSubnet() : nullptr;
    }

    // Packer's own default admits SSH from everywhere, so each branch must replace it.
    void writeAccess(hcl::Body &source)
    {
        source.attribute("ssh_username", m_series.sshUser());
        source.attribute("ssh_timeout", u"15m"_s);
        source.attribute("ssh_clear_authorized_keys", true);
        source.attribute("ssh_disable_agent_forwarding", true);
        source.attribute("temporary_key_pair_type", u"ed25519"_s);
        const QString session = m_series.sessionProfile();
        if (const QString profile = session.isEmpty() ? m_runtime.iamInstanceProfile : session;
            !profile.isEmpty())
            source.attribute(
                "iam_instance_profile", profile,
                runtimeKey(session.isEmpty() ? u"iam_instance_profile"_s : u"session_instance_profile"_s));
        const bool isPublic = !defaultSubnet() || defaultSubnet()->isPublic;
        if (!session.isEmpty()) {
            source.attribute("ssh_interface", u"session_manager"_s, runtimeKey(u"session_mechanism"_s));
            source.attribute("temporary_security_group_source_cidrs", Value::texts({u"127.0.0.1/32"_s}));
            if (!m_series.image) {
                source.attribute("user_data_file", u"user-data.sh"_s);
                addFile(u"user-data.sh"_s, agentUserData(m_series).toUtf8(),
                        {{m_runtime.ref(), u"session_mechanism"_s}});
            }
        } else if (isPublic) {
            source.attribute("temporary_security_group_source_public_ip", true);
        } else {
            source.attribute("ssh_interface", u"private_ip"_s);
            source.attribute("temporary_security_group_source_cidrs",
                             Value::texts({u"10.0.0.0/8"_s, u"172.16.0.0/12"_s, u"192.168.0.0/16"_s}));
        }
        // In a public subnet, only a public address leads to SSM and the package repositories.
        if (isPublic)
            source.attribute("associate_public_ip_address", true, runtimeKey(u"networking.subnets"_s));
    }

    QString guestUser() const { return m_site.guest.user.isEmpty() ? m_series.sshUser() : m_site.guest.user; }

    // Without `ssh_host`, Packer would connect to the address that the emulator invents.
    void writeSandboxAccess(hcl::Body &source) const
    {
        source.attribute("temporary_security_group_source_cidrs", Value::texts({u"127.0.0.1/32"_s}));
        if (m_site.isSimulated()) {
            source.attribute("communicator", u"none"_s);
            return;
        }
        source.attribute("ssh_host", u"127.0.0.1"_s);
        source.attribute("ssh_port", m_site.guest.port);
        source.attribute("ssh_username", guestUser());
        source.attribute("ssh_private_key_file", m_site.guest.keyFile);
        source.attribute("ssh_disable_agent_forwarding", true);
        source.attribute("ssh_timeout", u"2m"_s);
    }

    void writeTags(hcl::Body &source)
    {
        QMap<QString, Value> tags;
        model::Tags declared = m_runtime.defaultTags;
        declared.insert(m_series.tags());
        for (const auto &[key, value] : declared.asKeyValueRange())
            tags.insert(key, value);
        if (!m_configuration.settings.id.isEmpty())
            tags.insert(u"csis_config"_s, m_configuration.settings.id);
        tags.insert(bakeTag, Expression("var.token"));
        const auto map = [&tags] {
            QList<hcl::MapEntry> entries;
            for (const auto &[key, value] : tags.asKeyValueRange())
                entries.append({key, value});
            return Value::map(entries, hcl::Layout::Lines);
        };
        source.attribute("temporary_key_pair_name", Expression("\"csis-bake-${var.token}\""));
        source.attribute("run_tags", map(), ownKey(u"tags"_s));
        if (!m_runtime.defaultTags.isEmpty())
            source.attribute("run_volume_tags", map(), runtimeKey(u"default_tags"_s));
        tags.insert(
            {{u"csis_series"_s, m_series.item().name},
             {u"csis_parent"_s, m_series.image ? Value(Expression("var.source_ami")) : Value(u"vendor"_s)},
             {u"csis_run"_s, Expression("var.run")},
             {u"csis_fingerprint"_s, Expression("var.fingerprint")},
             {u"csis_identity_types"_s, m_series.os->identityTypes.join(u',')},
             {u"csis_storage_types"_s, m_series.os->storageTypes.join(u',')}});
        source.attribute("tags", map(), ownKey(u"tags"_s));
    }

    void writeShell(hcl::Body &build, const Provisioner &step, const QString &path)
    {
        addFile(path, step.script.toUtf8(), step.sources);
        const auto setting = [&](QStringView key) {
            return step.modification ? scalarOf(step.modification->setting(key)) : QString();
        };
        hcl::Body &shell = build.block("provisioner", {u"shell"_s}, m_sources.of(step.sources));
        shell.attribute("script", path);
        if (const QString command = setting(u"execute_command"); !command.isEmpty() && !step.isRoot) {
            shell.attribute("execute_command", command);
        } else {
            const QString user = step.isRoot ? u"root"_s : setting(u"configuration_user");
            // A script can contain decrypted values, which must not reach the disk.
            shell.attribute("remote_folder", u"/dev/shm"_s);
            shell.attribute(
                "execute_command",
                QString((user.isEmpty() ? QString() : u"sudo -n -H -u %1 "_s.arg(shellQuote(user))) +
                        u"bash {{.Path}}"_s));
        }
        if (schema::booleanWord(setting(u"expect_disconnect")).value_or(false))
            shell.attribute("expect_disconnect", true);
    }

    void writeAnsible(hcl::Body &build, const Provisioner &step, const QString &variablesFile)
    {
        const Modification modification = step.modification.value_or(Modification());
        for (const auto &[path, bytes] : modification.files.asKeyValueRange())
            addFile(u"project/"_s + path, bytes, step.sources);
        addFile(variablesFile, QJsonDocument(modification.variables).toJson(), step.sources);

        QStringList arguments{u"--extra-vars=@"_s + variablesFile};
        if (const QString user = scalarOf(modification.setting(u"configuration_user")); !user.isEmpty())
            arguments << u"--become"_s << u"--become-user="_s + user;
        if (const QString connection = scalarOf(modification.setting(u"ansible_connection"));
            !connection.isEmpty())
            arguments << u"--connection="_s + connection;
        arguments += textsOf(modification.setting(u"extra_arguments"));
        // The last extra variables override everything else, so even a task for localhost goes to the guest.
        if (m_site.isSandbox) {
            const QJsonObject guest{{u"ansible_connection"_s, u"ssh"_s},
                                    {u"ansible_host"_s, u"127.0.0.1"_s},
                                    {u"ansible_ssh_host"_s, u"127.0.0.1"_s},
                                    {u"ansible_port"_s, m_site.guest.port},
                                    {u"ansible_ssh_port"_s, m_site.guest.port},
                                    {u"ansible_user"_s, guestUser()},
                                    {u"ansible_python_interpreter"_s, u"/usr/bin/python3"_s}};
            addFile(u"guest.json"_s, QJsonDocument(guest).toJson(), step.sources);
            arguments << u"--extra-vars=@guest.json"_s;
        }
        hcl::Body &ansible = build.block("provisioner", {u"ansible"_s}, m_sources.of(step.sources));
        ansible.attribute("playbook_file", QString(u"project/"_s + step.playbook));
        ansible.attribute("user", m_site.isSandbox ? guestUser() : m_series.sshUser());
        ansible.attribute("use_proxy", false); // the proxy offers only ssh-rsa, which OpenSSH rejects
        ansible.attribute("extra_arguments", Value::texts(arguments));
        ansible.attribute(
            "ansible_env_vars",
            Value::list({u"ANSIBLE_HOST_KEY_CHECKING=False"_s,
                         u"ANSIBLE_SSH_ARGS=-o UserKnownHostsFile=/dev/null"_s, u"ANSIBLE_PIPELINING=True"_s,
                         u"ANSIBLE_NO_TARGET_SYSLOG=True"_s, u"ANSIBLE_REMOTE_TEMP=/dev/shm/ansible-$USER"_s},
                        hcl::Layout::Lines));
    }

    const config::Configuration &m_configuration;
    const Series &m_series;
    const model::AwsRuntime &m_runtime;
    QString m_folder;
    const BuildSite &m_site;
    QList<Provisioner> m_steps;
    Sources m_sources;
    QMap<QString, EmittedFile> m_files;
};

} // namespace

QByteArray BuildValues::toJson() const
{
    constexpr int taggedDigits = 16;
    return QJsonDocument(QJsonObject{{u"source_ami"_s, sourceAmi},
                                     {u"root_device"_s, rootDevice},
                                     {u"run"_s, run},
                                     {u"fingerprint"_s, fingerprint.left(taggedDigits)},
                                     {u"token"_s, token}})
        .toJson();
}

bool requiresPlugins(const Series &series, const BuildSite &site)
{
    return !site.hasBuiltInPlugins || !series.builder->requiredPlugins.isEmpty();
}

QList<EmittedFile> buildFiles(const config::Configuration &configuration, const Series &series,
                              const QString &folder, const BuildSite &site)
{
    return TemplateWriter(configuration, series, folder, site).write();
}

QString amiInManifest(const QByteArray &manifest)
{
    const QJsonArray builds = QJsonDocument::fromJson(manifest)["builds"_L1].toArray();
    const QString ami =
        builds.isEmpty() ? QString() : builds.last()["artifact_id"_L1].toString().section(u':', 1);
    return ami.startsWith("ami-"_L1) ? ami : QString();
}

} // namespace csis::packer
