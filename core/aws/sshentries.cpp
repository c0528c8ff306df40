// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/sshentries.h"

#include "core/base/text.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

// Each instance has a known-hosts file of its own, with the instance ID in a comment. The proxy command
// empties the file when AWS reports another ID, and ssh reads it only after that. So ssh accepts a new key
// from a replacement, and still rejects a changed key of the same instance. Standard output is the
// connection, so the commands print only to standard error.
namespace csis::aws {
namespace {

// The user's login shell, which may be fish or tcsh, passes this on in single quotes. So it has no single
// quote, backslash or exclamation mark. Editors on macOS start ssh with a short PATH.
constexpr auto posixProxy = R"sh(
PATH=$PATH:/usr/local/bin:/opt/homebrew/bin;
host=$1 keys=$HOME/.ssh/$2 project=$3 name=$4; shift 4;
fail() { echo "$host: $1" >&2; exit 1; };
found=$(aws ec2 describe-instances "$@"
    --filters "Name=tag:csis_config,Values=$project" "Name=tag:Name,Values=$name"
    Name=instance-state-name,Values=pending,running,stopping,stopped
    --query "Reservations[].Instances[].[InstanceId,State.Name]" --output text </dev/null) || exit;
found=$(echo $found);
case $found in
    "") fail "no instance has its tags; check the AWS profile";;
    *" "*" "*) fail "several instances have its tags: $found";;
    *" running") ;;
    *) fail "the instance is not running ($found); start it first";;
esac;
id=$(echo "$found" | cut -d" " -f1);
grep -qsx "# $id" "$keys" || { mkdir -p -m 700 "$HOME/.ssh" && echo "# $id" >"$keys"; } || exit;
exec aws ssm start-session "$@" --target "$id" --document-name AWS-StartSSHSession --parameters portNumber=22
)sh"_L1;

// This is one argument in double quotes, so it has none itself.
constexpr auto windowsProxy = R"ps(
function Fail($why) { [Console]::Error.WriteLine($alias + ': ' + $why); exit 1 };
$found = -split (aws ec2 describe-instances @options
    --filters ('Name=tag:csis_config,Values=' + $project) ('Name=tag:Name,Values=' + $name)
    'Name=instance-state-name,Values=pending,running,stopping,stopped'
    --query 'Reservations[].Instances[].[InstanceId,State.Name]' --output text | Out-String);
if ($LASTEXITCODE -ne 0) { Fail 'the AWS CLI failed' };
if ($found.Count -lt 2) { Fail 'no instance has its tags; check the AWS profile' };
if ($found.Count -gt 2) { Fail ('several instances have its tags: ' + $found) };
if ($found[1] -ne 'running') { Fail ('the instance is not running (' + $found + '); start it first') };
$keys = [IO.Path]::Combine($env:USERPROFILE, '.ssh', $file);
$mark = '# ' + $found[0];
if (-not [IO.File]::Exists($keys) -or [IO.File]::ReadAllLines($keys) -notcontains $mark) {
    $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($keys));
    [IO.File]::WriteAllText($keys, $mark + [char]10) };
aws ssm start-session @options --target $found[0] --document-name AWS-StartSSHSession --parameters portNumber=22;
exit $LASTEXITCODE
)ps"_L1;

QString proxyCommandOf(const SshHost &host, const QString &keyFile, ClientSystem system)
{
    const InstanceLookup &lookup = host.lookup;
    QStringList words{host.alias, keyFile, lookup.project, lookup.nameTag, u"--region="_s + lookup.region};
    if (!lookup.profile.isEmpty())
        words.append(u"--profile="_s + lookup.profile);
    for (QString &word : words)
        word = system == ClientSystem::Posix ? shellQuote(word) : powerShellQuote(word);
    if (system == ClientSystem::Posix)
        return u"sh -c '%1' sh %2"_s.arg(QString(posixProxy).simplified(), words.join(u' '));
    return uR"(powershell.exe -NoProfile -Command "$alias, $file, $project, $name = %1; $options = @(%2); %3")"_s
        .arg(words.first(4).join(u", "_s), words.sliced(4).join(u", "_s), QString(windowsProxy).simplified());
}

bool isSshWord(const QString &text)
{
    static const QRegularExpression word(uR"(\A\w[\w.@-]*\z)"_s);
    return word.match(text).hasMatch();
}

Result<void> checkSshValues(const QStringList &words, const QStringList &texts)
{
    static const QRegularExpression unquotable(uR"([\x00-\x1f"\\]|\$\{)"_s);
    for (const QString &value : words) {
        if (!isSshWord(value))
            return failure(
                u"ssh-config.value"_s,
                SshHost::tr("'%1' is not a valid name; use letters, digits and _ . @ -").arg(value));
    }
    for (const QString &value : texts) {
        if (value.contains(unquotable))
            return failure(u"ssh-config.value"_s,
                           SshHost::tr("a key file or profile cannot have control characters, \", \\ or ${ "
                                       "in its name: %1")
                               .arg(value));
    }
    return {};
}

} // namespace

QString powerShellQuote(QString text)
{
    // PowerShell also ends a string at a typographic quote.
    static const QRegularExpression quote(uR"((['\x{2018}-\x{201b}]))"_s);
    return u'\'' + text.replace(quote, u"\\1\\1"_s) + u'\'';
}

Result<QString> SshHost::entry(const QStringList &settings) const
{
    // Session Manager ends a session after 20 idle minutes.
    QStringList lines =
        QStringList{u"\nHost "_s + alias, u"User "_s + user, u"ServerAliveInterval 60"_s} + settings;
    if (!identityFile.isEmpty())
        lines << u"IdentityFile \"%1\""_s.arg(QString(identityFile).replace(u'%', u"%%"_s))
              << u"IdentitiesOnly yes"_s;
    return checkSshValues({alias, user}, {identityFile}).transform([&] { return lines.join(u"\n    "_s); });
}

Result<QString> SshHost::fixedEntry(const QString &id, const QString &proxyCommand) const
{
    return checkSshValues({id}, {proxyCommand}).and_then([&] {
        return entry({u"HostName "_s + id, u"ProxyCommand "_s + proxyCommand});
    });
}

Result<QString> SshHost::portableEntry(ClientSystem system) const
{
    // EC2's filters and the AWS CLI's shorthand give other characters a meaning.
    static const QRegularExpression plain(uR"(\A\w([\w .@:/+-]*[\w.@:/+-])?\z)"_s);
    if (!plain.match(lookup.nameTag).hasMatch())
        return failure(
            u"ssh-config.value"_s,
            tr("the Name tag '%1' cannot be looked up; use letters, digits, spaces and _ . @ : / + -")
                .arg(lookup.nameTag));
    const QString keyName = u"csis-%1-%2-%3"_s.arg(lookup.project, lookup.region, alias);
    const QString keyFile = keyName + u".known_hosts"_s;
    return checkSshValues({alias, lookup.region, keyName}, {lookup.profile}).and_then([&] {
        return entry({u"HostKeyAlias "_s + keyName, u"UserKnownHostsFile ~/.ssh/"_s + keyFile,
                      u"StrictHostKeyChecking accept-new"_s,
                      u"ProxyCommand "_s + proxyCommandOf(*this, keyFile, system).replace(u'%', u"%%"_s)});
    });
}

} // namespace csis::aws
