// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/stamping.h"

#include "core/stateless/blocks.h"
#include "core/stateless/clusterobjects.h"
#include "core/stateless/identity.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

/// What is put in at a place of the text.
struct Insertion {
    quint32 at = 0;
    QByteArray text;
    quint32 removed = 0; ///< bytes that it replaces
};

// As it stands in a template: `[0]` of a count, `["a"]` of a for_each.
QByteArray keyTemplate(const hcl::Syntax &file, const Block &block)
{
    if (argumentOf(file, block.body, "count"))
        return "[${count.index}]";
    return argumentOf(file, block.body, "for_each") ? "[\\\"${each.key}\\\"]" : "";
}

QByteArray addressTemplate(const hcl::Syntax &file, const Block &block, const QByteArray &name)
{
    return "\"${var." + QByteArray(pathVariable) + '}' + name + keyTemplate(file, block);
}

// The first place within the braces. Where they stand on one line, which has room for one argument alone, lines are made.
void insertArgument(const hcl::Syntax &file, const Block &block, const QByteArray &text, QList<Insertion> &into)
{
    const quint32 begin = file.node(block.body).begin;
    const quint32 end = file.node(block.node).end - 1;
    const bool isOneLine = !QByteArrayView(file.text()).sliced(begin, end - begin).contains('\n');
    into.append({begin, "\n  " + text + (isOneLine ? "\n" : "")});
    if (isOneLine)
        into.append({end, "\n"});
}

Insertion replacement(const hcl::Syntax &file, hcl::NodeId node, const QByteArray &text)
{
    return {file.node(node).begin, text, file.node(node).end - file.node(node).begin};
}

// The suffix has the length of the provider's own, so the provider still derives the prefix from the name.
void stampName(const hcl::Syntax &file, const Block &block, const QByteArray &argument, const QString &estate, QList<Insertion> &into)
{
    const hcl::NodeId name = argumentOf(file, block.body, argument);
    const hcl::NodeId prefix = argumentOf(file, block.body, QByteArray(argument + "_prefix"));
    const auto source = [&file](hcl::NodeId node) -> QByteArray { return node ? QByteArray(file.textOf(node).toByteArray() + '\n') : "null"_ba; };
    const QByteArray address = addressTemplate(file, block, block.labels.join(u'.').toUtf8());
    const QByteArray suffix = "try(local." + QByteArray(markersLocal) + ".suffixes[" + address + "\"], substr(sha256(" + address + ' ' + estate.toUtf8() + "\"), 0, 26))";
    const auto unlessKept = [&](hcl::NodeId own, const QByteArray &derived) -> QByteArray { return '(' + suffix + " == \"\" ? (" + source(own) + ") : (" + derived + "))"; };
    QByteArray value = "coalesce(" + source(name) + ", format(\"%s%s\", coalesce(" + source(prefix) + ", \"terraform-\"), " + suffix + "))";
    // A resource that is created before its predecessor is destroyed needs a new name each time, so only its prefix is fixed.
    // After an export, the block may have that prefix already.
    if (argument == "name_prefix")
        value = '(' + source(argumentOf(file, block.body, "name")) + ") != null ? null : format(\"%s%s-\", trimsuffix(coalesce(" + source(name)
            + ", \"terraform-\"), format(\"%s-\", " + suffix + ")), " + suffix + ')';
    value = unlessKept(name, value);
    if (name)
        into.append(replacement(file, name, value));
    else
        insertArgument(file, block, argument + " = " + value, into);
    if (prefix)
        into.append(replacement(file, prefix, unlessKept(prefix, "null")));
}

void removeEncryption(const hcl::Syntax &file, hcl::NodeId body, QList<Insertion> &into)
{
    for (const Block &block : blocksIn(file, body)) {
        if (block.type == "state" || block.type == "plan")
            into.append(replacement(file, block.node, {}));
    }
}

QByteArray edited(const hcl::Syntax &file, QList<Insertion> insertions)
{
    std::ranges::stable_sort(insertions, {}, &Insertion::at);
    QByteArray text;
    qsizetype from = 0;
    for (const Insertion &one : std::as_const(insertions)) {
        text += file.text().sliced(from, one.at - from) + one.text;
        from = one.at + one.removed;
    }
    return text + file.text().sliced(from);
}

// An instance reads `volume_tags` from every attached volume, and would remove the ownership tags of those volumes.
void spareVolumeTags(const hcl::Syntax &file, const Block &block, QList<Insertion> &into)
{
    const QByteArray address = addressTag;
    QByteArray keys;
    for (const QByteArray &key : QByteArrayList{estateTag, slotTag, revisionTag, address, address + "-2", address + "-3", address + "-4"})
        keys += "volume_tags[\"" + key + "\"], ";
    const QList<Block> lifecycles = blocksIn(file, block.body, "lifecycle");
    if (lifecycles.isEmpty())
        return insertArgument(file, block, "lifecycle {\nignore_changes = [" + keys + "]\n}", into);
    const hcl::NodeId list = argumentOf(file, lifecycles.first().body, "ignore_changes");
    if (!list)
        insertArgument(file, lifecycles.first(), "ignore_changes = [" + keys + ']', into);
    else if (file.textOf(list).startsWith('['))
        into.append({file.node(list).begin + 1, keys});
}

void mergeInto(const hcl::Syntax &file, const Block &block, const QByteArray &argument, const QByteArray &map, QList<Insertion> &into)
{
    if (const hcl::NodeId given = argumentOf(file, block.body, argument)) {
        into.append({file.node(given).begin, "merge(\n"});
        into.append({file.node(given).end, "\n, " + map + ')'});
    } else {
        insertArgument(file, block, argument + " = " + map, into);
    }
}

// lookup() would walk the markers of all resources for each instance.
QByteArray markersOf(const hcl::Syntax &file, const Block &block)
{
    return "try(local." + QByteArray(markersLocal) + '[' + addressTemplate(file, block, block.labels.join(u'.').toUtf8()) + "\"], {})";
}

// A label's value cannot hold an address, so that goes into an annotation.
void stampClusterObject(const hcl::Syntax &file, const Block &block, const QString &estate, QList<Insertion> &into)
{
    for (const Block &metadata : blocksIn(file, block.body, "metadata")) {
        mergeInto(file, metadata, "labels", "{ " + QByteArray(estateTag) + " = \"" + estate.toUtf8() + "\" }", into);
        mergeInto(file, metadata, "annotations",
                  "merge({ " + QByteArray(addressTag) + " = " + addressTemplate(file, block, block.labels.join(u'.').toUtf8()) + "\" }, " + markersOf(file, block) + ')', into);
    }
}

void stampResource(const hcl::Syntax &file, const Block &block, const QString &estate, const QSet<QString> &moreTypes, QList<Insertion> &into)
{
    if (clusterKindOf(block.labels.first()) && fitsInLabel(estate))
        return stampClusterObject(file, block, estate, into);
    if (argumentOf(file, block.body, "volume_tags"))
        spareVolumeTags(file, block, into);
    const TypeRow *row = rowOf(block.labels.value(0));
    if (row && !row->generatedName.isEmpty())
        stampName(file, block, row->generatedName.toUtf8(), estate, into);
    if ((!row || !row->isTaggable()) && !moreTypes.contains(block.labels.first()))
        return;
    const QByteArray markers = markersOf(file, block);
    if (row && row->hasTagBlocks) {
        insertArgument(file, block,
                       "dynamic \"tag\" {\nfor_each = " + markers + "\ncontent {\nkey = tag.key\nvalue = tag.value\npropagate_at_launch = false\n}\n}", into);
    } else {
        mergeInto(file, block, "tags", markers, into);
    }
}

} // namespace

QByteArray stamped(const hcl::Syntax &file, const QString &estate, const QSet<QString> &moreTypes)
{
    QList<Insertion> insertions;
    for (const Block &block : blocksIn(file, file.root())) {
        if (block.type == "resource" && block.labels.size() == 2) {
            stampResource(file, block, estate, moreTypes, insertions);
        } else if (block.type == "terraform") {
            for (const Block &encryption : blocksIn(file, block.body, "encryption"))
                removeEncryption(file, encryption.body, insertions);
        } else if (block.type == "module" && block.labels.size() == 1) {
            const QByteArray path = addressTemplate(file, block, "module." + block.labels.first().toUtf8()) + ".\"";
            insertArgument(file, block, QByteArray(pathVariable) + " = " + path, insertions);
        }
    }
    return edited(file, insertions);
}

QByteArray withoutImports(const hcl::Syntax &file)
{
    QList<Insertion> removals;
    for (const Block &block : blocksIn(file, file.root(), "import"))
        removals.append(replacement(file, block.node, QByteArray(file.textOf(block.node).count('\n'), '\n')));
    return edited(file, removals);
}

QByteArray withoutEncryption(const QByteArray &configuration)
{
    if (QJsonObject json = QJsonDocument::fromJson(configuration).object(); !json.isEmpty()) {
        json.remove("state"_L1);
        json.remove("plan"_L1);
        return QJsonDocument(json).toJson(QJsonDocument::Compact);
    }
    const hcl::Syntax file = hcl::parse({}, configuration);
    QList<Insertion> removals;
    removeEncryption(file, file.root(), removals);
    return edited(file, removals);
}

QByteArray stampDeclarations()
{
    return "variable \"" + QByteArray(pathVariable) + "\" {\n  type    = string\n  default = \"\"\n}\n\nlocals {\n  " + markersLocal
        + " = jsondecode(file(\"${path.root}/" + markersFile + "\"))\n}\n";
}

QByteArray encodeMarkers(QMap<QString, Tags> markers, const QMap<QString, QString> &suffixes)
{
    if (!suffixes.isEmpty())
        markers.insert(u"suffixes"_s, suffixes);
    QJsonObject all;
    for (auto one = markers.begin(); one != markers.end(); ++one) {
        QJsonObject tags;
        for (auto tag = one->begin(); tag != one->end(); ++tag)
            tags.insert(tag.key(), tag.value());
        all.insert(one.key(), tags);
    }
    return QJsonDocument(all).toJson();
}

} // namespace csis::stateless
