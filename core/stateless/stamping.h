// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"
#include "core/stateless/markers.h"

#include <QMap>
#include <QSet>

namespace csis::stateless {

/// The file beside a root's own from which the stamped resources read their tags.
inline constexpr char markersFile[] = "csis-stateless-markers.json";
/// The file that each module of a stamped root gets.
inline constexpr char stampFile[] = "csis_stateless.tf";
/// The names that stamped files declare.
inline constexpr char pathVariable[] = "csis_stateless_path";
inline constexpr char markersLocal[] = "csis_stateless_markers";

/// A file of a module, changed so that each taggable resource carries the tags that the markers file has for its address, on
/// top of its own, and each call of a module passes its own address to the module. Untaggable resources that the provider would name
/// at random get a name derived from `estate` and their address. State and plan encryption is removed.
/// `moreTypes` are tagged although they are not discovered by their tags.
QByteArray stamped(const hcl::Syntax &file, const QString &estate = {}, const QSet<QString> &moreTypes = {});

/// The text of a file without its `import` blocks. Lines keep their numbers.
QByteArray withoutImports(const hcl::Syntax &file);

/// The value of TF_ENCRYPTION without state and plan encryption. Keys for reading remote state are kept.
QByteArray withoutEncryption(const QByteArray &configuration);

/// The text of `stampFile`.
QByteArray stampDeclarations();

/// The text of `markersFile`: the tags by address, and the NameSuffixes.
QByteArray encodeMarkers(QMap<QString, Tags> markers, const QMap<QString, QString> &suffixes = {});

} // namespace csis::stateless
