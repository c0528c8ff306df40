// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/formcontent.h"

#include "core/config/impliedvalues.h"
#include "core/config/projectedit.h"
#include "core/config/writablenames.h"
#include "core/model/instancedefaults.h"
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

yaml::Node writtenInstanceDefaults(const rules::Verdict &verdict)
{
    return verdict.loaded.documents.value(verdict.loaded.configuration->settings.instanceDefaultsFile)
        .root.find(QString(model::instanceDefaultsKey));
}

// They are shown like the instance's own keys. Editing one overrides it for this instance.
void addInheritedKeys(FormContent &content, const rules::Verdict &verdict)
{
    const yaml::Node defaults = writtenInstanceDefaults(verdict);
    for (const yaml::Entry &entry : model::inheritedEntries(content.item, defaults))
        content.inherited.insert(
            entry.key.text(),
            {verdict.loaded.configuration->settings.instanceDefaultsFile, entry.key.range()});
    content.item = model::withInheritedEntries(content.item, defaults);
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
    if (item.kind == "instances"_L1)
        addInheritedKeys(content, *verdict);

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

FormContent instanceDefaultsContent(const rules::VerdictPtr &verdict)
{
    FormContent content =
        contentOfFile(verdict, verdict->loaded.configuration->settings.instanceDefaultsFile);
    content.kind = &model::instanceDefaultsKind();
    content.title = QCoreApplication::translate("csis::forms", "All instances");
    content.path = {{model::instanceDefaultsKey}};
    const yaml::Node implied = verdict->loaded.configuration->isSingleFile
                                   ? config::impliedInstanceKeys(content.item)
                                   : yaml::Node();
    content.item = writtenInstanceDefaults(*verdict);
    content.effective = [implied, written = content.item](const yaml::Path &path,
                                                          const schema::Field &field) {
        if (yaml::at(written, path.sliced(1)).entry(field.name))
            return rules::EffectiveValue();
        // Each instance has a home volume of its own.
        const bool isImplied = path.size() == 1 && field.name != "home"_L1 && implied.entry(field.name);
        return rules::EffectiveValue{isImplied ? implied.find(field.name).text() : field.defaultText};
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
