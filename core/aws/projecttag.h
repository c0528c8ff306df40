// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/settings.h"

namespace csis::aws {

inline constexpr QLatin1StringView projectTag{"csis_config"};
/// The `uuid` of the project that has created a role or a state bucket.
inline constexpr QLatin1StringView uuidTag{"csis_uuid"};

/// An ID as the tags of instances and storages spell it.
QString projectTagValue(const QString &id);

/// Whether `id` is the project's, or was before a rename, in either spelling.
bool isProjectId(const model::GlobalSettings &settings, const QString &id);

// A resource without the tag is neither own nor foreign.

inline bool isOwn(const model::GlobalSettings &settings, const QMap<QString, QString> &tags)
{
    return isProjectId(settings, tags.value(projectTag));
}

inline bool isForeign(const model::GlobalSettings &settings, const QMap<QString, QString> &tags)
{
    return !tags.value(projectTag).isEmpty() && !isOwn(settings, tags);
}

} // namespace csis::aws
