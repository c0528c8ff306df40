// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/schema/field.h"

#include <QHash>

#include <functional>
#include <optional>

namespace csis::config {

/// How values that came from a marker are written: names and who belongs to whom are public, and the marker stands for the
/// rest.
enum class Publicity {
    Hidden, ///< a text: everything made from it carries the marker
    Shape,  ///< a number, truth value or choice: what is generated is decided by it, and its marker is put in at the end
    Public, ///< names, aliases, members, admins, references
};

/// A value that stands where a marker is written.
struct MarkerValue {
    Publicity publicity = Publicity::Public;
    QString marker;
};
/// The same by identity, as markers or as plaintexts. They are known as long as the faces they belong to live.
using MarkerValues = QHash<const void *, MarkerValue>;

/// An encrypted value that is no text and is written otherwise than generated files write it (`yes`, `+5`), or not one that
/// may stand there.
struct OddValue {
    SourceRange range;
    QString key;
    QString plain;
    QString proper; ///< as it has to be written; empty when it is none
    bool isShorthand = false;
};

/// The two faces of a document with encrypted values.
struct Faces {
    yaml::Node opened; ///< every marker that could be opened is its plaintext: what is judged
    yaml::Node sealed; ///< hidden texts are their markers still: what generated files are made from
    MarkerValues values{}; ///< of both
    QList<EncryptedValue> shaped{}; ///< what is open in both
    QList<OddValue> odd{};
};

/// Called for each marker with its publicity; nothing leaves it as it is.
using OpenMarker = std::function<std::optional<QString>(const yaml::Node &marker, Publicity publicity)>;

Faces facesOf(const yaml::Node &root, const schema::Kind *document, const OpenMarker &open);

} // namespace csis::config
