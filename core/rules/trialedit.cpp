// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/trialedit.h"

#include "core/config/projectedit.h"
#include "core/config/sharededit.h"
#include "core/model/singlefile.h"
#include "core/pending/changetext.h"
#include "core/yaml/writtentree.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

QStringList identityOf(const model::ItemRef &item, const SettingChange &change)
{
    return {item.kind, item.name, change.owner, change.key};
}

QSet<QStringList> differencesIn(const Verdict &verdict)
{
    QSet<QStringList> all;
    for (const pending::Pending &item : verdict.pending.items) {
        all.insert({item.kind, item.name, QString::number(int(item.action))});
        for (const SettingChange &change : item.settings)
            all.insert(identityOf(item.ref(), change));
    }
    return all;
}

// Where the value is written, which can be in a builder, or else where its owner would have it.
config::Place placeOfChange(config::ProjectEdit &edit, const model::ItemRef &item,
                            const SettingChange &change)
{
    const QStringList keys = change.key.startsWith("tags."_L1)
                                 ? QStringList{u"tags"_s, change.key.section(u'.', 1)}
                                 : change.key.split(u'.');
    const Position &at = change.location.range.begin;
    config::Place place{
        change.location.file,
        yaml::pathAt(edit.loaded().documents.value(change.location.file).root, at.line, at.column)};
    if (place.file != model::impliedFile && !place.path.isEmpty() &&
        place.path.last().key.endsWith(keys.last()))
        return place;
    const model::ItemRef user{u"users"_s, change.owner};
    place = edit.entry(edit.loaded().configuration->item(user) ? user : item);
    for (const QString &key : keys)
        place = place / key;
    return place;
}

// The entries that stay in a list keep their settings and comments.
void writeAppliedValue(config::ProjectEdit &edit, const config::Place &place, const SettingChange &change)
{
    const QStringList before = entriesOfListValue(change.before);
    const QStringList after = entriesOfListValue(change.after);
    if (before.isEmpty() && after.isEmpty()) {
        edit.set(place, change.before, yaml::Writing::Plain);
        return;
    }
    const QList<yaml::Node> written = yaml::asList(edit.at(place));
    for (const QString &name : before) {
        if (!after.contains(name) || written.isEmpty())
            edit.append(place, yaml::writeScalar(name));
    }
    for (qsizetype i = written.size() - 1; i >= 0; --i) {
        const QString name = written[i].isScalar() ? written[i].text() : written[i].find(u"name").text();
        if (after.contains(name) && !before.contains(name))
            edit.remove(place / i);
    }
}

} // namespace

Verdict validateEdited(config::SourceTree tree, const QList<FileEdit> &edits)
{
    for (const FileEdit &edit : edits)
        tree.files.insert(edit.file, yaml::apply({edit.file, tree.files.value(edit.file)}, edit.edits));
    lifecycle::RunOptions run;
    run.lifecycles = lifecycle::allLifecycles();
    run.runId = u"preview"_s;
    return withoutConsequences(Judge().judge(tree, {}, run));
}

Result<QList<FileEdit>> revertEdits(const config::SourceTree &tree, const model::ItemRef &item,
                                    const SettingChange &change)
{
    enum Way { Write, RemoveKey, RemoveMapping };
    const Verdict now = validateEdited(tree);
    QSet<QStringList> others = differencesIn(now);
    const bool isKnown = others.remove(identityOf(item, change)) && change.before != hiddenValue;
    const QList<Way> ways =
        change.before == unsetValue ? QList{RemoveKey, RemoveMapping, Write} : QList{Write, RemoveKey};
    const auto textOf = [&](const QString &file) { return tree.files.value(file); };
    const auto reverts = [&](const Result<QList<FileEdit>> &edits) {
        if (!edits || edits->isEmpty())
            return false;
        const Verdict then = validateEdited(tree, *edits);
        return config::newErrors(now.diagnostics, then.diagnostics).isEmpty() &&
               others.contains(differencesIn(then)) &&
               then.pending.unknown.size() <= now.pending.unknown.size();
    };
    for (const Way way : isKnown ? ways : QList<Way>()) {
        const auto make = [&](config::ProjectEdit &edit) {
            const config::Place place = placeOfChange(edit, item, change);
            if (way == Write)
                writeAppliedValue(edit, place, change);
            else if (way == RemoveKey)
                edit.remove(place);
            else if (change.key.contains(u'.') && edit.at(place.parent()).size() <= 1)
                edit.remove(place.parent());
        };
        // A line that several entries share is reverted for all of them, if that suits each.
        if (yaml::mayHaveAliases(textOf(change.location.file))) {
            if (Result<QList<FileEdit>> edits = config::editAsWritten(now.loaded, textOf, make);
                reverts(edits))
                return edits;
        }
        config::ProjectEdit edit(now.loaded, textOf);
        make(edit);
        if (Result<QList<FileEdit>> edits = edit.edits(); reverts(edits))
            return edits;
    }
    return failure(
        u"edit.unsupported"_s,
        QCoreApplication::translate(
            "csis::rules", "%1 cannot be reverted by itself. Undo the edit, or write the applied value: %2")
            .arg(pending::ChangeText::key(change), change.before));
}

} // namespace csis::rules
