// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/formcontent.h"

#include "core/config/projectedit.h"
#include "core/config/writablenames.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/rules/verdict.h"
#include "core/yaml/rewrite.h"

using namespace Qt::StringLiterals;

namespace csis::forms {
namespace {

FormContent contentOfFile(const rules::VerdictPtr &verdict, const QString &file)
{
    FormContent content;
    content.owner = verdict;
    content.file = file;
    content.item = verdict->loaded.documents.value(file).root;
    for (const Diagnostic &problem : verdict->diagnostics) {
        if (problem.where.file == file)
            content.diagnostics.append(problem);
    }
    content.names = [verdict](const QString &kind) {
        return config::writableNames(*verdict->loaded.configuration, kind);
    };
    content.isOnlyImplied = [verdict](const QString &kind) {
        return config::isOnlyImplied(*verdict->loaded.configuration, kind);
    };
    return content;
}

} // namespace

FormContent itemContent(const rules::VerdictPtr &verdict, const model::Item &item)
{
    FormContent content = contentOfFile(verdict, item.file);
    const Position at = item.node.range().begin;
    content.path = yaml::pathAt(content.item, at.line, at.column);
    while (content.path.size() > 1 && content.path.last().index < 0)
        content.path.removeLast();
    // The configuration holds decrypted, rendered and implied values, but the form edits what is in the file.
    content.item = yaml::at(content.item, content.path);
    if (item.file == model::impliedFile &&
        config::isEditable(item)) // the first edit writes an entry with only its name
        content.item = yaml::withEntries(content.item, content.item.entries().mid(0, 1));
    content.kind = model::listKind(item.kind, item.node.find(u"type").text());
    content.title = item.displayName;

    const config::Configuration &configuration = *verdict->loaded.configuration;
    if (!configuration.forEmission().item(item.ref())) // its name is encrypted
        return content;
    rules::EffectiveValues values(configuration, verdict->meta, item.ref());
    values.usesAliases = true;
    content.traits = values.traits();
    content.effective = [values, depth = content.path.size()](const yaml::Path &path,
                                                              const schema::Field &field) {
        return values.of(path.sliced(depth), field);
    };
    return content;
}

FormContent projectContent(const rules::VerdictPtr &verdict)
{
    FormContent content = contentOfFile(verdict, model::singleFile);
    content.kind = &model::projectFormKind();
    content.title = content.item.find(u"id").text();
    // The lists and the other settings are not part of this form.
    QList<yaml::Entry> entries = content.item.entries();
    entries.removeIf([&](const yaml::Entry &entry) { return !content.kind->field(entry.key.text()); });
    for (yaml::Entry &entry : entries) {
        if (entry.key.text() != "config"_L1 || !entry.value.isMapping())
            continue;
        QList<yaml::Entry> keys = entry.value.entries();
        keys.removeIf([&](const yaml::Entry &one) {
            return !content.kind->field(u"config")->object()->field(one.key.text());
        });
        entry.value = yaml::withEntries(entry.value, keys);
    }
    content.diagnostics.removeIf([&](const Diagnostic &problem) {
        return std::ranges::none_of(
            entries, [line = problem.where.range.begin.line](const yaml::Entry &entry) {
                return line >= entry.key.range().begin.line && line <= entry.value.range().end.line;
            });
    });
    content.item = yaml::withEntries(content.item, entries);
    return content;
}

} // namespace csis::forms
