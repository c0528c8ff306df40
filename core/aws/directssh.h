// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"
#include "core/meta/resources.h"
#include "core/model/instances.h"

// What `ssh_from` adds to an instance.
namespace csis::aws {

inline constexpr QLatin1StringView sshGroupPart{"aws_security_group.ssh[0]"};
inline constexpr QLatin1StringView sshAddressPart{"aws_eip.ssh[0]"};
inline constexpr QLatin1StringView sshGroupPrefix{"csis-ssh-"};
/// Both resources have this tag.
inline constexpr QLatin1StringView sshTag{"csis_ssh"};
/// The recorded setting that has the fixed address.
inline constexpr QLatin1StringView sshAddressKey{"ssh_address"};
/// The line of a declaration that turns off passwords, and keeps logins closed at boot until the accounts are
/// current.
inline constexpr QLatin1StringView keysOnlyEntry{"ssh keys"};

/// Whether a launched instance has yet to confirm that entry. Its port must not open before it has.
bool mustSecureSsh(const meta::MetaState &meta, const model::Instance &instance);
/// For such an instance, if it is stopped.
Advice startToSecureSsh(const QString &instance);

/// How to reach an instance with plain SSH, as the last apply left it.
struct SshEndpoint
{
    QString instance;
    QString address; ///< empty if the apply failed before it got one
    QStringList ranges;
    QString hostKey = {}; ///< its type and its text; empty if the instance has reported no valid one
    bool isSimulated = false;

    /// Nothing if its port is not open.
    static std::optional<SshEndpoint> recorded(const QString &instance, const meta::ResourceRecord &record);
    static QList<SshEndpoint> all(const meta::MetaState &meta);
    bool isComplete() const { return !address.isEmpty() && (isSimulated || !hostKey.isEmpty()); }
    static QString whyIncomplete(const QString &instance);
    /// For an instance that no longer has its address in AWS.
    QString whyLost() const;
    QString knownHostsLine() const { return address + u' ' + hostKey; }
};

} // namespace csis::aws
