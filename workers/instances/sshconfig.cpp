// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/sshconfig.h"

#include "core/aws/memberaccess.h"
#include "core/aws/memberkit.h"
#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/suggest.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/instances/connect.h"
#include "workers/instances/instancefinder.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// One run of `ssh-config`.
class SshConfigWriter
{
public:
    SshConfigWriter(const SshConfigRequest &request, const DeployedProject &project)
        : m_request(request), m_project(project)
    {
    }

    CommandAnswer run()
    {
        const Result<QStringList> printed =
            !m_request.kitFolder.isEmpty()
                ? portableHosts()
                      .and_then(aws::memberKit)
                      .and_then(std::bind_front(&SshConfigWriter::saveKit, this))
                : (m_request.portableTo ? portableEntries(*m_request.portableTo) : fixedEntries())
                      .and_then(std::bind_front(&SshConfigWriter::saveEntries, this));
        m_notes.removeDuplicates();
        if (printed)
            return {0, *printed, m_notes};
        // The finder's errors name the command already.
        const Error &error = printed.error();
        return {1, {}, m_notes << (m_hasLookupFailed ? error.message : u"ssh-config: "_s + error.message)};
    }

private:
    static std::unexpected<Error> nothingToWrite()
    {
        return failure(u"ssh-config.empty"_s,
                       tr("there is no instance to log in to, so nothing was written"));
    }

    void noteMissingProfile(const model::AwsRuntime &runtime)
    {
        if (runtime.credentials.profileName.isEmpty() && !m_request.profile)
            m_notes.append(tr("ssh-config: runtime '%1' names no profile, so ssh uses the AWS credentials of "
                              "its own environment")
                               .arg(runtime.name));
    }

    Result<QStringList> fixedEntries()
    {
        InstanceFinder finder(u"ssh-config"_s, m_project, SessionUse::Required);
        QStringList entries;
        for (const model::Instance &instance : m_tree.configuration->instances) {
            const Result<FoundInstance> found = finder.find(instance.name);
            // Any other error, such as an expired sign-in, must not replace working entries.
            static const QStringList skipped{u"machine.not-launched"_s, u"machine.absent"_s,
                                             u"machine.session"_s};
            if (!found && skipped.contains(found.error().id)) {
                m_notes.append(found.error().message);
                continue;
            }
            m_hasLookupFailed = !found;
            const Result<QString> entry = found.and_then([&](const FoundInstance &one) {
                return aws::SshHost{
                    m_request.prefix + instance.name, m_request.user, m_request.identityFile, {}}
                    .fixedEntry(one.machine.id, sshProxyCommand(*one.access.runtime, one.machine.id));
            });
            if (!entry)
                return std::unexpected(entry.error());
            entries.append(*entry);
            noteMissingProfile(*found->access.runtime);
        }
        return entries.isEmpty() ? nothingToWrite() : Result<QStringList>(entries);
    }

    const model::AwsRuntime *runtimeOf(const model::Instance &instance) const
    {
        const model::Builder *builder =
            m_tree.configuration->builder(config::BuilderClass::Instance, instance.type);
        return builder ? aws::runtimeOf(*m_tree.configuration, *builder) : nullptr;
    }

    static QString nameTagOf(const model::Instance &instance)
    {
        return instance.tags.value(u"Name"_s, instance.name);
    }

    Result<QList<aws::SshHost>> portableHosts()
    {
        const config::Configuration &configuration = *m_tree.configuration;
        QList<const model::Instance *> instances;
        if (!m_request.member) {
            // The image's own accounts are not declared, so this cannot be an error.
            if (!configuration.user(m_request.user))
                m_notes.append(tr("ssh-config: warning: the project has no user '%1'").arg(m_request.user) +
                               didYouMeanText(didYouMean(m_request.user, configuration.names(u"users"_s))));
            for (const model::Instance &instance : configuration.instances)
                instances.append(&instance);
            return hostsOf(instances, m_request.user);
        }
        return aws::MemberAccess::of(configuration, m_tree.meta, *m_request.member)
            .and_then([this](const aws::MemberAccess &access) {
                m_notes += access.notes();
                return hostsOf(access.instances, access.user->name);
            });
    }

    Result<QList<aws::SshHost>> hostsOf(const QList<const model::Instance *> &instances, const QString &user)
    {
        const QString project = aws::configTag(m_tree.configuration->forEmission().settings);
        if (project.isEmpty())
            return failure(u"ssh-config.untagged"_s,
                           tr("portable entries find an instance by the project's tag. Set `csis_config_tag: "
                              "true` under `config`, and apply."));
        QList<aws::SshHost> hosts;
        for (const model::Instance *instance : instances) {
            const model::AwsRuntime *runtime = runtimeOf(*instance);
            if (!runtime || runtime->sessionMechanism.isEmpty() || instance->ephemeral) {
                m_notes.append(tr("ssh-config: instance '%1' is left out, because it is ephemeral or its "
                                  "runtime has no `session_mechanism`")
                                   .arg(instance->name));
                continue;
            }
            if (const Result<void> unique = checkNameTag(*instance); !unique)
                return std::unexpected(unique.error());
            noteMissingProfile(*runtime);
            hosts.append({m_request.prefix + instance->name,
                          user,
                          m_request.identityFile,
                          {project, nameTagOf(*instance), runtime->region,
                           m_request.profile.value_or(runtime->credentials.profileName)}});
        }
        return hosts.isEmpty() ? nothingToWrite() : Result<QList<aws::SshHost>>(hosts);
    }

    Result<void> checkNameTag(const model::Instance &instance) const
    {
        for (const model::Instance &other : m_tree.configuration->instances) {
            if (&other != &instance && nameTagOf(other) == nameTagOf(instance) &&
                runtimeOf(other) == runtimeOf(instance))
                return failure(u"ssh-config.ambiguous"_s,
                               tr("instances '%1' and '%2' have the same Name tag, so an entry cannot tell "
                                  "them apart. Change one under `tags`.")
                                   .arg(instance.name, other.name));
        }
        return {};
    }

    Result<QStringList> portableEntries(aws::ClientSystem system)
    {
        return portableHosts().and_then([&](const QList<aws::SshHost> &hosts) -> Result<QStringList> {
            QStringList entries;
            for (const aws::SshHost &host : hosts) {
                const Result<QString> entry = host.portableEntry(system);
                if (!entry)
                    return std::unexpected(entry.error());
                entries.append(*entry);
            }
            return entries;
        });
    }

    /// These two return what to print.
    Result<QStringList> saveEntries(QStringList entries) const
    {
        entries.prepend(aws::SshHost::heading);
        const QString &path = m_request.file;
        if (path.isEmpty() || m_request.isDryRun)
            return entries;
        if (QFileInfo::exists(path) &&
            !files::DiskFiles().read(path).value_or(QByteArray()).startsWith(aws::SshHost::heading))
            return failure(
                u"ssh-config.foreign"_s,
                tr("%1 was not written by this command, so it is kept. Choose a new file with --out.")
                    .arg(path));
        return files::replaceFile(path, (entries.join(u'\n') + u'\n').toUtf8(), {.mode = 0600})
            .transform([&] {
                return QStringList{tr("Wrote %1. Add this line once at the top of ~/.ssh/config:").arg(path),
                                   u"Include \"%1\""_s.arg(path)};
            });
    }

    Result<QStringList> saveKit(const QList<aws::KitFile> &kit) const
    {
        const QDir folder(m_request.kitFolder);
        QStringList names;
        for (const aws::KitFile &file : kit) {
            const QString path = folder.filePath(file.name);
            if (QFileInfo::exists(path) &&
                !files::DiskFiles().read(path).value_or(QByteArray()).contains(aws::SshHost::heading))
                return failure(u"ssh-config.foreign"_s,
                               tr("%1 was not written by this command, so it is kept. Choose another "
                                  "directory with --export.")
                                   .arg(path));
            names.append(file.name);
        }
        if (m_request.isDryRun)
            return QStringList{tr("Would write to %1: %2").arg(folder.path(), names.join(u", "_s))};
        for (const aws::KitFile &file : kit) {
            if (const Result<void> saved = files::replaceFile(folder.filePath(file.name), file.bytes,
                                                              {.mode = file.isExecutable ? 0755 : 0644});
                !saved)
                return std::unexpected(saved.error());
        }
        return QStringList{
            tr("Wrote to %1: %2").arg(folder.path(), names.join(u", "_s)),
            tr("Send the directory to the member, and attach the policy from `%1` to their IAM user or role.")
                .arg(mention(Remedies::memberPolicy(m_request.member.value_or(QString()))))};
    }

    const SshConfigRequest &m_request;
    const DeployedProject &m_project;
    const LoadedTree &m_tree = m_project.tree();
    QStringList m_notes;
    bool m_hasLookupFailed = false;
};

} // namespace

CommandAnswer writeSshConfig(const DeployedProject &project, const SshConfigRequest &request)
{
    if (project.options.target == Target::Sandbox)
        return refusal(tr("%1: instances in the sandbox are simulated, so there is nothing to log in to")
                           .arg(u"ssh-config"_s));
    if (const auto failed = project.failure())
        return *failed;
    return SshConfigWriter(request, project).run();
}

} // namespace csis::runs
