// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"
#include "core/schema/field.h"
#include "core/yaml/edits.h"
#include <QStringList>

namespace csis::forms {

/// One change the form asks for. It becomes a minimal edit of the text by carryOut; the form itself changes nothing.
struct Intent {
    enum class Action {
        Set,        ///< the scalar of `key` in the mapping at `path`
        SetYaml,    ///< `value` is a list or a mapping in flow style, and becomes the value of `key`
        Remove,     ///< `key` of the mapping at `path`
        RenameKey,  ///< `key` of the mapping at `path` becomes `value`
        Append,     ///< `value` at the end of the list `key` in the mapping at `path`; the list may be absent
        SetItem,    ///< the scalar entry `index` of that list
        RemoveItem, ///< entry `index` of that list; the last one takes the key along
        MoveItem,   ///< entry `index` of that list becomes the one at `target`, with the comments that belong to it
        AppendEntry, ///< a mapping with `entry`: `value` at the end of the list `key`; the list may be absent
        SetEntry,   ///< `entry`: `value` in the mapping `key` of the mapping at `path`; it may be absent
        RemoveEntry ///< `entry` of that mapping; the last one takes the key along
    };
    Action action = Action::Set;
    yaml::Path path; ///< of the mapping that holds `key`
    QString key;
    QString entry;
    qsizetype index = -1;
    qsizetype target = -1;
    QString value;
    bool plain = false; ///< the value is a number or a truth value, written without quotes
    QStringList further = {}; ///< entries that are added to the list in the same step
    QString undoText; ///< "set size of aws-ebs"
};

/// `mapping` is where `intent.path` leads now.
void carryOut(const Intent &intent, const config::Place &mapping, config::ProjectEdit &edit);

} // namespace csis::forms
