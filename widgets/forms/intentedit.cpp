// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/intent.h"

using namespace Qt::StringLiterals;

namespace csis::forms {

void carryOut(const Intent &intent, const config::Place &mapping, config::ProjectEdit &edit)
{
    using enum Intent::Action;
    const config::Place place = mapping / intent.key;
    const yaml::Writing writing = intent.plain ? yaml::Writing::Plain : yaml::Writing::Keep;
    const QString scalar = intent.plain ? intent.value : yaml::writeScalar(intent.value);
    switch (intent.action) {
    case Set:
        edit.set(place, intent.value, writing);
        break;
    case SetYaml:
        edit.setYaml(place, intent.value);
        break;
    case Remove:
        edit.remove(place);
        break;
    case RenameKey:
        edit.renameKey(place, intent.value);
        break;
    case Append:
        edit.append(place, scalar);
        break;
    case SetItem:
        edit.set(place / intent.index, intent.value, writing);
        break;
    case RemoveItem:
        edit.removeEntry(place / intent.index);
        break;
    case MoveItem:
        edit.move(place / intent.index, intent.target);
        break;
    case AppendEntry:
        edit.append(place, yaml::writeScalar(intent.entry) + u": "_s + scalar);
        break;
    case SetEntry:
        edit.set(place / intent.entry, intent.value, writing);
        break;
    case RemoveEntry:
        edit.removeEntry(place / intent.entry);
        break;
    }
    for (const QString &entry : intent.further)
        edit.append(place, yaml::writeScalar(entry));
}

} // namespace csis::forms
