// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/address.h"

#include <QMap>
#include <QStringList>

#include <optional>

namespace csis::stateless {

/// Tags of an object, or of a resource.
using Tags = QMap<QString, QString>;

inline constexpr char estateTag[] = "tofu-estate";   ///< whose the object is
inline constexpr char addressTag[] = "tofu-address"; ///< which instance it is; goes on in tofu-address-2, -3 and -4
inline constexpr char slotTag[] = "tofu-slot";       ///< its place in a set that `count` makes
inline constexpr char revisionTag[] = "tofu-revision"; ///< the record store's revision after the last apply that changed it
inline constexpr char settingsTag[] = "tofu-settings"; ///< the types of its declared settings that look like AWS's defaults
inline constexpr char argumentsTag[] = "tofu-arguments"; ///< see argumentstag.h
inline constexpr char generationTag[] = "tofu-generation"; ///< see deposedobjects.h
inline constexpr char taintedTag[] = "tofu-tainted";       ///< its creation failed, so the next plan replaces it
inline constexpr qsizetype longestTagValue = 256; ///< in characters

/// True for a tag that is one of ours.
bool isMarkerTag(const QString &key);

/// A name of an estate: small letters, digits and strokes, beginning with a letter, at most 128.
bool isEstateName(QStringView name);

/// An address as a tag's value may hold it: `module.disks:a.aws_ebs_volume.this:0`. Errors: "stateless.for-each-key" (a
/// key holds a character that an address cannot carry), "stateless.overlong-address" (more than 1024 characters).
Result<QString> escaped(const Address &address);

/// The address that a value of a tag says; nothing when it is none.
std::optional<Address> unescaped(const QString &value);

/// All values that stand for an address: the one that is written, and those that earlier writers of such tags used.
QStringList spellings(const Address &address);

/// The tags that say whose an object is and which. Errors: those of `escaped`.
Result<Tags> markerTags(const QString &estate, const Address &address, std::optional<quint32> slot = {});

/// What the tags of an object say.
struct Marker {
    enum class Kind {
        None,        ///< nobody's
        OtherEstate, ///< another estate's
        Mine,
        Malformed,   ///< this estate's, and which instance it is cannot be told
    };
    Kind kind = Kind::None;
    QString estate;
    QString address; ///< as the tags hold it; empty when they name the estate alone
    std::optional<quint32> slot;
    QString problem; ///< of Malformed
};
Marker readMarker(const Tags &tags, const QString &estate);

} // namespace csis::stateless
