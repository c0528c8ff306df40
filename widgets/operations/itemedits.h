// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/itemdeletion.h"
#include "core/config/itemedits.h"
#include "core/config/resourceedits.h"
#include "core/yaml/edits.h"

#include <functional>

namespace csis::shell {

using config::Mention;
using config::mentionsOf;
using config::filesFor;
using config::renameItem;
using config::Fallback;
using config::Referrers;
using config::TextOf;

/// "storage", "storage builder": what an entry of a list is.
QString kindWord(const QString &kind);
/// "instance analysis · storages.name"
QString mentionText(const Mention &mention);

} // namespace csis::shell
