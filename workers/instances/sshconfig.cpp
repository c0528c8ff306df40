// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/sshconfig.h"

#include "core/aws/memberaccess.h"
#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/suggest.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/instances/connect.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/kitfolder.h"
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
            m_request.isForAllMembers
                ? kitsOfAll().and_then(std::bind_front(&SshConfigWriter::saveKits, this))
            : !m_request.kitFolder.isEmpty()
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
    using Kits = QMap<QString, QList<aws::KitFile>>; ///< by user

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
        return hostsOfMember(*m_request.member);
    }

    Result<QList<aws::SshHost>> hostsOfMember(const QString &name)
    {
        return aws::MemberAccess::of(*m_tree.configuration, m_tree.meta, name)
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

    Result<Kits> kitsOfAll()
    {
        Kits kits;
        QStringList without;
        for (const model::User &user : m_tree.configuration->users) {
            if (user.name.contains(u'/') || user.name.startsWith(u'.'))
                return failure(u"ssh-config.name"_s,
                               tr("'%1' cannot be the name of a directory. Rename the user.").arg(user.name));
            const Result<QList<aws::KitFile>> kit = hostsOfMember(user.name).and_then(aws::memberKit);
            if (kit)
                kits.insert(user.name, *kit);
            else if (kit.error().id == nothingToWrite().error().id || kit.error().id == "member.no-uid"_L1)
                without.append(user.name);
            else
                return std::unexpected(kit.error());
        }
        if (!without.isEmpty())
            m_notes.append(tr("ssh-config: these users get no kit, because the project gives them no account "
                              "to log in to: %1")
                               .arg(without.join(u", "_s)));
        return kits.isEmpty() ? nothingToWrite() : Result<Kits>(kits);
    }

    /// These three return what to print.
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
        const KitFolder folder{QDir(m_request.kitFolder).path(), kit};
        if (const Result<bool> differs = folder.hasOtherKit(); !differs)
            return std::unexpected(differs.error());
        QStringList names;
        for (const aws::KitFile &file : kit)
            names.append(file.name);
        if (m_request.isDryRun)
            return QStringList{tr("Would write to %1: %2").arg(folder.path, names.join(u", "_s))};
        return folder.save().transform([&] {
            return QStringList{
                tr("Wrote to %1: %2").arg(folder.path, names.join(u", "_s)),
                tr("Send the directory to the member, and attach the policy from `%1` to their IAM user or "
                   "role.")
                    .arg(mention(Remedies::memberPolicy(m_request.member.value_or(QString()))))};
        });
    }

    // Every directory is checked before the first is written.
    Result<QStringList> saveKits(const Kits &kits) const
    {
        const QDir parent(m_request.kitFolder);
        QList<KitFolder> folders;
        QStringList replaced;
        for (const auto &[user, kit] : kits.asKeyValueRange()) {
            const Result<bool> differs = folders.emplaceBack(parent.filePath(user), kit).hasOtherKit();
            if (!differs)
                return std::unexpected(differs.error());
            if (*differs)
                replaced.append(user);
        }
        QStringList lines{(m_request.isDryRun
                               ? tr("Would write to %1 a directory for each of these users: %2")
                               : tr("Wrote to %1 a directory for each of these users: %2"))
                              .arg(parent.path(), kits.keys().join(u", "_s))};
        if (!replaced.isEmpty())
            lines.append((m_request.isDryRun
                              ? tr("These earlier kits are different, and would be replaced: %1")
                              : tr("These earlier kits were different, and are replaced: %1"))
                             .arg(replaced.join(u", "_s)));
        if (m_request.isDryRun)
            return lines;
        for (const KitFolder &folder : std::as_const(folders)) {
            if (const Result<void> saved = folder.save(); !saved)
                return std::unexpected(saved.error());
        }
        return lines << tr("Send each member their directory, and attach their policy from `%1` to their IAM "
                           "user or role, unless they also apply the project.")
                            .arg(mention(Remedies::memberPolicy(u"NAME"_s)));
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
