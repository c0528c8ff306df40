// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"

namespace csis::meta {

/// `state` with some files replaced. `files` are by their name below meta-state/; the rest is as for read().
Read withFiles(const MetaState &state, const QMap<QString, QByteArray> &files,
               const QMap<QString, QString> &texts = {});

} // namespace csis::meta
