// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/plannedchange.h"

#include "core/gate/attributes.h"
#include "workers/stateless/say.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QString verbOf(const PlannedInstance &instance)
{
    const bool destroys = instance.destroys();
    if (instance.actions.contains("create"_L1))
        return destroys ? u"replace"_s : u"create"_s;
    return destroys ? u"destroy"_s : instance.actions.value(0);
}

QString oneLine(QString text)
{
    constexpr qsizetype widest = 80;
    text.replace(u'\n', u' ');
    for (qsizetype i = std::min(text.size(), widest) - 1; i >= 0; --i) {
        if (text[i].category() == QChar::Other_Control)
            text.replace(i, 1, u"\\x%1"_s.arg(int(text[i].unicode()), 2, 16, QChar(u'0')));
    }
    return text.size() > widest ? text.first(widest) + u'…' : text.isEmpty() ? u"nothing"_s : text;
}

QJsonArray ownTagBlocks(const QJsonObject &attributes)
{
    QJsonArray blocks;
    for (const QJsonValue &block : attributes["tag"_L1].toArray()) {
        if (!isMarkerTag(block["key"_L1].toString()))
            blocks.append(block);
    }
    return blocks;
}

} // namespace

PlannedChange changeOf(const PlannedInstance &instance)
{
    PlannedChange change{
        instance.address.text(), instance.before["id"_L1].toString(), true, verbOf(instance), {}, {}};
    change.onlyMarks = change.verb == "update"_L1 || change.verb == "no-op"_L1;
    QJsonArray attributes;
    const QList<gate::Attribute> differing = gate::attributesOf(instance.entry);
    // The provider repeats a resource's own tags among all of them.
    const auto isRepeated = [&differing](const gate::Attribute &one) {
        return one.path.startsWith("tags_all."_L1) &&
               std::ranges::any_of(differing, [&one](const gate::Attribute &other) {
                   return other.path == "tags."_L1 + one.path.sliced(9);
               });
    };
    for (const gate::Attribute &one : differing) {
        // With any update, the provider turns some empty strings into null and recomputes template versions.
        const bool isSideEffect =
            one.unknown ? instance.address.type == "aws_launch_template"_L1 && one.path == "latest_version"_L1
                        : !one.sensitive && !one.replaces && one.before.isEmpty() && one.after.isEmpty() &&
                              !one.path.startsWith("tag"_L1);
        if (isRepeated(one) || isSideEffect)
            continue;
        const bool isTag = one.path.startsWith("tags."_L1) || one.path.startsWith("tags_all."_L1);
        const bool isMarkerBlock = one.path.section(u'[', 0, 0) == "tag"_L1 &&
                                   ownTagBlocks(instance.before) == ownTagBlocks(instance.after);
        change.onlyMarks =
            change.onlyMarks && (isMarkerBlock || (isTag && isMarkerTag(one.path.section(u'.', 1))));
        const QString after = one.unknown ? say("known after the apply") : oneLine(one.after);
        const QString values = one.sensitive ? say("sensitive") : oneLine(one.before) + u" → "_s + after;
        if (change.verb == "update"_L1 || one.replaces)
            change.details.append(one.path + u": "_s + values +
                                  (one.replaces ? say(" (forces a replacement)") : QString()));
        QJsonObject attribute{{u"path"_s, one.path}};
        if (one.sensitive)
            attribute.insert(u"sensitive"_s, true);
        else
            attribute.insert(u"before"_s, one.before);
        if (!one.sensitive && !one.unknown)
            attribute.insert(u"after"_s, one.after);
        attributes.append(attribute);
    }
    if (!instance.previousAddress.isEmpty())
        change.details.prepend(say("moved from %1").arg(instance.previousAddress));
    change.json = {{u"address"_s, change.address},
                   {u"id"_s, change.id},
                   {u"action"_s, change.verb},
                   {u"attributes"_s, attributes}};
    return change;
}

} // namespace csis::stateless
