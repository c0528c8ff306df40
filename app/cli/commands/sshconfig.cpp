// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/sshconfig.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SshConfigCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {
            "ssh-config",
            "Write SSH host entries for ssh, scp and VS Code",
            CommandGroup::Resources,
            DryRun::supported(tr("Prints the entries, or the names of the files, instead of writing them.")),
            {Globals::Project | Globals::Json},
            "ssh-config --user NAME --out ~/.ssh/lab.conf\nssh-config --user NAME --portable --os windows\n"
            "ssh-config --member NAME --export DIR\nssh-config --all-members --export DIR",
            Deployed::Records};
    }

    void declare(OptionSet &options) override
    {
        options.text("--user", m_request.user, "The account to log in as").takesUser();
        options.text("--identity", m_request.identityFile, "The SSH private key file").takesFile();
        options.text("--prefix", m_request.prefix, "Start each host's name with this text");
        options.text("--out", m_request.file, "Write to this file instead of standard output").takesFile();
        options.flag("--portable", m_isPortable,
                     "Find each instance by its tags, so that the entries survive a replacement");
        options.text("--member", m_member, "Write portable entries for this user's instances")
            .takesUser()
            .excludes("--user");
        options.text("--os", m_system, "Where portable entries are used (default: posix)",
                     OptionSet::Presence::Optional, {u"posix"_s, u"windows"_s});
        options.text("--profile", m_profile, "The AWS profile in portable entries (default: the runtime's)")
            .takes(Takes::Profile);
        options
            .text("--export", m_request.kitFolder,
                  "Write the member's entries, scripts and instructions to this directory")
            .takesDirectory()
            .excludes("--out")
            .excludes("--os");
        options
            .flag("--all-members", m_request.isForAllMembers,
                  "Export a kit for every user, each into a subdirectory with their name")
            .needs("--export")
            .excludes("--user")
            .excludes("--member");
    }

    QString validate(const GlobalOptions &) const override
    {
        const bool isForMembers = !m_member.isNull() || m_request.isForAllMembers;
        if (!m_request.kitFolder.isNull() && !isForMembers)
            return tr("--export requires --member or --all-members.");
        if (m_request.user.isNull() && !isForMembers)
            return tr("--user is required, unless you use --member.");
        if (!m_isPortable && !isForMembers && !(m_system.isNull() && m_profile.isNull()))
            return tr("--os and --profile require --portable or --member.");
        if (m_request.kitFolder.isEmpty() && !m_request.kitFolder.isNull())
            return tr("--export needs a directory.");
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        const bool isForWindows = m_system == "windows"_L1;
        m_request.isDryRun = global.dryRun;
        if (!m_member.isNull())
            m_request.member = m_member;
        if (!m_profile.isNull())
            m_request.profile = m_profile;
        if (m_isPortable || m_request.member)
            m_request.portableTo = isForWindows ? aws::ClientSystem::Windows : aws::ClientSystem::Posix;
        for (QString *path : {&m_request.file, &m_request.kitFolder})
            *path = path->isEmpty() ? QString() : absolutePath(*path);
        const bool isForThisComputer = !isForWindows && !m_request.member && !m_request.isForAllMembers;
        if (isForThisComputer && !m_request.identityFile.isEmpty() &&
            !m_request.identityFile.startsWith("~/"_L1))
            m_request.identityFile = absolutePath(m_request.identityFile);
        return tell(global, runs::writeSshConfig(deployedWithWarnings(global), m_request));
    }

private:
    runs::SshConfigRequest m_request;
    QString m_member;
    QString m_system;
    QString m_profile;
    bool m_isPortable = false;
};

const RegisterCommand<SshConfigCommand> registerSshConfig;

} // namespace
} // namespace csis::cli
