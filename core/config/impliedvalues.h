// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/volumezones.h"
#include "core/yaml/node.h"

#include <QByteArray>

namespace csis::config {

/// Everything that a single-file project with this content leaves unsaid, as YAML: settings, builders, the
/// group, the images and home volumes, and for each of its entries the keys that it lacks. `written` may be
/// invalid.
QByteArray impliedText(const yaml::Node &written, const VolumeZones &deployed = {});
/// The same from the bytes of the file.
QByteArray impliedText(const QByteArray &written, const VolumeZones &deployed = {});
/// What it implies for an instance that has only a name.
yaml::Node impliedInstanceKeys(const yaml::Node &written);
/// The entries of the home volumes that its instances imply.
QList<yaml::Node> impliedHomes(const yaml::Node &written);

} // namespace csis::config
