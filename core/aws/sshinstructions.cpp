// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/sshinstructions.h"

#include "core/model/sshranges.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// Like the kits, the page is in English, whatever the language of its author is.
constexpr auto instructionsPage = R"page(How to log in to %1

You need your login name, and the SSH key whose public half you handed in. There is no password.
Type the commands into a terminal on Linux or macOS, or into PowerShell on Windows.

%2

1. Once, tell your computer how to recognize the servers.

   Linux and macOS:

       mkdir -p ~/.ssh
       touch ~/.ssh/known_hosts
%3

   Windows:

       New-Item -ItemType Directory -Force ~/.ssh
       Add-Content -Encoding ascii ~/.ssh/known_hosts ''
%4

2. Log in. Write your login name in place of LOGIN, here and below.

%5

   If your key is not in its usual place, add -i and the path of its file after ssh or scp.

3. Copy a file to your home directory, and back. For a directory, add -r.

       scp notes.txt LOGIN@%6:
       scp LOGIN@%6:notes.txt .

4. To use a program such as Jupyter in your browser, log in with its port, and start it there.
   Then open http://localhost:8888 on your computer.

       ssh -L 8888:localhost:8888 LOGIN@%6

If it does not work

   "Connection timed out": the server is stopped, or you are not on one of the networks above.
   "Permission denied (publickey)": check your login name and your key. Right after a start, wait a minute.
   "REMOTE HOST IDENTIFICATION HAS CHANGED", or a question about a fingerprint: do not go on.
   Ask for the current instructions, and repeat step 1.

%7
)page"_L1;

QString summaryOf(const SshDestination &destination)
{
    const SshEndpoint &endpoint = destination.endpoint;
    QStringList lines{u"   %1 has the address %2."_s.arg(endpoint.instance, endpoint.address)};
    if (!model::admitsEveryone(endpoint.ranges))
        lines.append(u"      It answers only to these networks: %1"_s.arg(endpoint.ranges.join(u", "_s)));
    if (!destination.hours.isEmpty())
        lines.append(u"      Its schedule: %1"_s.arg(destination.hours));
    if (endpoint.isSimulated)
        lines.append(u"      It is simulated, so it has no host key and nobody can log in."_s);
    return lines.join(u'\n');
}

} // namespace

QString sshInstructions(const QString &project, const QList<SshDestination> &destinations)
{
    const QString indent(7, u' ');
    QStringList summaries;
    QStringList posix;
    QStringList windows;
    QStringList logins;
    for (const SshDestination &destination : destinations) {
        const SshEndpoint &endpoint = destination.endpoint;
        summaries.append(summaryOf(destination));
        // A replacement has another key at the same address.
        const QString forget = indent + u"ssh-keygen -R "_s + endpoint.address;
        posix.append(forget);
        windows.append(forget);
        if (!endpoint.hostKey.isEmpty()) {
            posix.append(indent + u"echo '%1' >> ~/.ssh/known_hosts"_s.arg(endpoint.knownHostsLine()));
            windows.append(indent + u"Add-Content -Encoding ascii ~/.ssh/known_hosts '%1'"_s.arg(
                                        endpoint.knownHostsLine()));
        }
        logins.append(indent + u"ssh LOGIN@"_s + endpoint.address);
    }
    return instructionsPage.arg(project, summaries.join(u'\n'), posix.join(u'\n'), windows.join(u'\n'),
                                logins.join(u'\n'), destinations.value(0).endpoint.address,
                                sshInstructionsMark);
}

} // namespace csis::aws
