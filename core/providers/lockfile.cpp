// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/lockfile.h"

#include "core/providers/blocks.h"
#include "core/providers/say.h"
#include "core/providers/sha256.h"

#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace csis::providers {

bool isAwsSource(const QByteArray &source)
{
    const QByteArray lower = source.toLower();
    return lower == "hashicorp/aws" || (lower.endsWith("/hashicorp/aws") && lower.count('/') == 2);
}

Result<LockedProvider> readLockFile(const QByteArray &text)
{
    const auto unusable = [] {
        return failure(u"reuse.lock-file"_s,
                       tr("the lock file does not select one release of the AWS provider with a checksum"));
    };
    const hcl::Syntax file = hcl::parse(u".terraform.lock.hcl"_s, text);
    QList<Block> entries = Block(file).blocks("provider");
    entries.removeIf([](const Block &entry) { return !isAwsSource(entry.label()); });
    if (!file.diagnostics().isEmpty() || entries.size() != 1)
        return unusable();

    const Block &entry = entries.first();
    LockedProvider locked{entry.label(), entry.text("version").value_or(QByteArray()), {}};
    if (const hcl::NodeId hashes = entry.argument("hashes"); hashes != hcl::noNode) {
        for (const hcl::NodeId item : file.children(hashes)) {
            if (const QByteArray hash = file.literalOf(item).value_or(QByteArray()); hash.startsWith("h1:"))
                locked.hashes.append(hash);
        }
    }
    const QVersionNumber version = QVersionNumber::fromString(locked.version);
    if (version.segmentCount() != 3 || version.toString().toUtf8() != locked.version ||
        locked.hashes.isEmpty())
        return unusable();
    return locked;
}

// This is the "dirhash" of Go modules.
QByteArray packageHash(const QMap<QByteArray, QByteArray> &digests)
{
    QByteArray listing;
    for (const auto &[path, digest] : digests.asKeyValueRange())
        listing += digest.toHex() + "  " + path + '\n';
    return "h1:" + Sha256::of(listing).toBase64();
}

} // namespace csis::providers
