// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QList>

namespace csis::runs {

/// A build whose resources may still exist.
struct UnfinishedBake
{
    QString token; ///< the value of packer::bakeTag
    QString runtime;
    QString account;
    QString region;
    QString ami = {}; ///< set once it is recorded; it must then stay
};

/// The builds that this checkout started and has not cleaned up after. An entry is written before Packer
/// starts. The folder is not committed, so one clone never learns the tokens of another.
class UnfinishedBakes
{
public:
    explicit UnfinishedBakes(QString folder) : m_folder(std::move(folder)) {}

    QString lockFile() const;
    /// For a build's decrypted files. forget() removes it.
    QString workingFolder(const UnfinishedBake &bake) const;

    QList<UnfinishedBake> all() const;
    Result<void> save(const UnfinishedBake &bake) const;
    void forget(const UnfinishedBake &bake) const;

private:
    QString m_folder;
};

} // namespace csis::runs
