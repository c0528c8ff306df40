// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/examplekeys.h"

#include "core/config/say.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::config {

bool hasExampleKey(const QStringList &sshKeys)
{
    constexpr std::array examples{"AAAAC3NzaC1lZDI1NTE5AAAAICrQrVOb0ZfQf2QKe+cuQ+SD9d7BeCx1iZyVNSv8x5EO"_L1,
                                  "AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG"_L1,
                                  "AAAAC3NzaC1lZDI1NTE5AAAAIOJEDNPbbg+ABJfW0CmjuMpqECul+dpu7ceEUPkakqtV"_L1};
    return std::ranges::any_of(examples,
                               [&](QLatin1StringView one) { return !sshKeys.filter(one).isEmpty(); });
}

Result<void> rejectExampleKeys(const Configuration &configuration)
{
    QStringList holders;
    for (const model::User &user : configuration.users) {
        if (user.isEnabled && hasExampleKey(user.publicKeys))
            holders.append(user.name);
    }
    QStringList adminKeys = configuration.settings.config.adminPublicKeys;
    for (const BuilderPtr &builder : configuration.builders.value(BuilderClass::Os)) {
        if (const auto *os = dynamic_cast<const model::OsBuilder *>(builder.get()))
            adminKeys += os->adminPublicKeys;
    }
    if (hasExampleKey(adminKeys))
        holders.append(u"`admin_public_keys`"_s);
    if (holders.isEmpty())
        return {};
    return failure(u"keys.example"_s,
                   Say::tr("These still have an SSH key from a template, which is only for the sandbox: %1. "
                           "Replace those keys with your own, or remove them.")
                       .arg(holders.join(u", "_s)));
}

Result<void> rejectExampleRecipient(const QStringList &recipients)
{
    const QString example = u"age17rxgruwuwh59qsn4ghlt8jkgau4eftkhtlsqgg7p2dfhtkjs4qfsjmfe5n"_s;
    if (!recipients.contains(example))
        return {};
    return failure(
        u"keys.example"_s,
        Say::tr("Anybody can decrypt what is encrypted to %1, because it is an example. Replace it "
                "with your own key under `encryption.recipients`.")
            .arg(example));
}

} // namespace csis::config
