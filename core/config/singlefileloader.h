// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"

namespace csis::config {

class LoadState;
struct RawEntry;

/// True if the project consists of the single file. A project with configuration directories never does, so
/// nothing that is missing from it is implied.
bool isSingleFile(const SourceTree &tree, const QStringList &overlays);
/// The home volume that an instance implies, and that is removed with it. Null if it has none.
const model::Storage *impliedHomeOf(const Configuration &configuration, const model::ItemRef &instance);
/// True if the text is meant as a single-file project, and is not some other file of that name.
bool declaresDefaults(const QByteArray &bytes);

/// Reports unknown and invalid keys of the single file, or that it exists beside configuration directories.
void checkSingleFile(LoadState &state);
/// The entry of the single file that is reported as a misnamed `key`, or null. Its absence needs no other
/// error.
const yaml::Entry *misnamedKey(const LoadState &state, const QString &key);
/// What the single file or its implied values contribute to the settings and builders.
yaml::Node singleFileSettings(LoadState &state, const QString &file);
/// The entries of a list, with their implied keys.
QList<RawEntry> singleFileEntries(const LoadState &state, const QString &list);

} // namespace csis::config
