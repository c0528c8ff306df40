// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "app/cli/table.h"
#include "core/base/names.h"
#include "core/model/itemname.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/rules/explain.h"
#include "workers/files/system.h"
#include "workers/process/hints.h"
#include "workers/runs/tree.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QString placeText(const Location &where)
{
    return where.file.isEmpty() || where.file == model::impliedFile ? QString() : u"%1:%2"_s.arg(where.file).arg(where.range.begin.line + 1);
}

// The item and the key that a word means: the longest item name wins, since names may hold dots.
struct Asked {
    QList<model::ItemRef> items;
    QString key;
};

Asked asked(const config::Configuration &configuration, const QString &word)
{
    if (const auto whole = rules::itemsNamed(configuration, word); !whole.isEmpty())
        return {whole, {}};
    for (qsizetype dot = word.lastIndexOf(u'.'); dot > 0; dot = word.lastIndexOf(u'.', dot - 1)) {
        if (const auto items = rules::itemsNamed(configuration, word.first(dot)); !items.isEmpty())
            return {items, word.sliced(dot + 1)};
    }
    return {};
}

QStringList explainedKinds()
{
    return model::itemKeys() + model::builderClassKeys() + QStringList{u"executables"_s};
}

QStringList allNames(const config::Configuration &configuration)
{
    QStringList names;
    for (const QString &kind : explainedKinds())
        names += configuration.names(kind);
    return names;
}

QJsonObject json(const rules::Explanation &one)
{
    QJsonArray values;
    for (const rules::ExplainedValue &value : one.values) {
        QJsonObject object{{u"key"_s, value.key}, {u"value"_s, value.value}, {u"source"_s, rules::sourceName(value.source)}, {u"doc"_s, value.doc}};
        if (!placeText(value.where).isEmpty()) {
            object[u"file"_s] = value.where.file;
            object[u"line"_s] = value.where.range.begin.line + 1;
        }
        if (!value.written.isEmpty())
            object[u"written"_s] = value.written;
        if (!value.environment.isEmpty())
            object[u"environment"_s] = QJsonArray::fromStringList(value.environment);
        values.append(object);
    }
    QJsonArray mentions;
    for (const config::Mention &mention : one.mentions)
        mentions.append(QJsonObject{{u"kind"_s, mention.from.kind}, {u"item"_s, mention.from.name}, {u"key"_s, mention.key},
                                    {u"file"_s, mention.where.file}, {u"line"_s, mention.where.range.begin.line + 1},
                                    {u"by_template"_s, mention.byTemplate}, {u"by_default"_s, mention.byDefault}});
    QJsonArray emitted;
    for (const rules::EmittedPart &part : one.emitted)
        emitted.append(QJsonObject{{u"file"_s, part.path}, {u"first"_s, part.first}, {u"last"_s, part.last}, {u"key"_s, part.key}});
    return {{u"kind"_s, one.item.kind}, {u"name"_s, one.item.name}, {u"what"_s, one.singular}, {u"doc"_s, one.doc},
            {u"file"_s, one.declared.file}, {u"line"_s, one.declared.range.begin.line + 1}, {u"transient"_s, one.transient},
            {u"values"_s, values}, {u"referred_by"_s, mentions}, {u"emits"_s, emitted},
            {u"run"_s, QJsonArray::fromStringList(one.steps)}};
}

QString titleOf(const rules::Explanation &one)
{
    return one.item.name.isEmpty() ? one.singular : one.singular + u' ' + one.item.name;
}

QString linesText(const rules::EmittedPart &part)
{
    return part.first == part.last ? QString::number(part.first) : u"%1-%2"_s.arg(part.first).arg(part.last);
}

void printExplanation(const rules::Explanation &one)
{
    printLine(u"%1 (%2)"_s.arg(titleOf(one), one.declared.file == model::impliedFile ? tr("implied") : placeText(one.declared)));
    if (!one.doc.isEmpty())
        printLine(u"  "_s + one.doc);
    if (one.transient)
        printLine(u"  "_s + tr("Declared by an overlay, for this command only."));
    printLine(tr("values"));
    for (const rules::ExplainedValue &value : one.values) {
        QString from = rules::sourceName(value.source);
        if (const QString place = placeText(value.where); !place.isEmpty())
            from += u' ' + place;
        if (!value.written.isEmpty())
            from += u", "_s + tr("written as %1").arg(value.written);
        if (!value.environment.isEmpty())
            from += u", "_s + tr("from your environment: %1").arg(value.environment.join(u", "_s));
        printLine(u"  %1: %2  [%3]"_s.arg(value.key, value.source == rules::Source::Encrypted ? u"••••"_s : value.value, from));
    }
    if (!one.mentions.isEmpty())
        printLine(tr("referred to by"));
    for (const config::Mention &mention : one.mentions)
        printLine(u"  %1 %2.%3 (%4)"_s.arg(mention.from.kind, mention.from.name, mention.key, placeText(mention.where))
                  + (mention.byTemplate ? tr(", by a template") : mention.byDefault ? tr(", by default") : QString()));
    if (!one.emitted.isEmpty())
        printLine(tr("emits"));
    for (const rules::EmittedPart &part : one.emitted)
        printLine(u"  %1:%2%3"_s.arg(part.path, linesText(part), part.key.isEmpty() ? QString() : u" "_s + part.key));
    printLine(tr("a run would"));
    if (one.steps.isEmpty())
        printLine(u"  "_s + tr("do nothing with it"));
    for (const QString &step : one.steps)
        printLine(u"  "_s + step);
}

void listEntries(const config::Configuration &configuration, bool asJson)
{
    QList<QStringList> rows{{u"ENTRY"_s, u"DECLARED"_s}};
    QJsonArray list;
    for (const QString &kind : explainedKinds()) {
        for (const QString &name : configuration.names(kind)) {
            const model::Item *item = configuration.item({kind, name});
            if (!item || item->name != name) // an alias
                continue;
            const Location where = item->placeOf(item->node);
            rows.append({model::qualifiedName(item->ref()), where.file == model::impliedFile ? tr("implied") : placeText(where)});
            list.append(QJsonObject{{u"kind"_s, kind}, {u"name"_s, name}, {u"file"_s, where.file}, {u"line"_s, where.range.begin.line + 1}});
        }
    }
    if (asJson)
        printJson(list);
    else
        printLine(tableLines(rows).join(u'\n') + u"\n\n"_s + tr("Run `%1` to see the values of one.").arg(process::hints().command({u"explain"_s, u"ENTRY"_s})));
}

class ExplainCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"explain", "Show where an entry's values come from and what it generates", CommandGroup::Reference, DryRun::readOnly(),
                {Globals::Project | Globals::Json}, "explain instance:web.machine_type"};
    }

    void declare(OptionSet &options) override
    {
        options.text("item", m_item, "NAME, KIND NAME or KIND:NAME, optionally with .KEY (default: list the entries)").namesItem(explainedKinds());
    }

    int execute(const GlobalOptions &global) override
    {
        const Result<runs::LoadedTree> tree =
            runs::loadWholeProject(treeOptions(global), files::SystemClock().now());
        if (!tree || !tree->configuration) {
            complain(u"Error reading config file : "_s + (tree ? tr("the configuration has errors; run `%1`").arg(mention(Remedies::validate())) : tree.error().message));
            return 1;
        }
        if (m_item.isNull()) {
            listEntries(*tree->configuration, global.json);
            return 0;
        }
        const Asked found = asked(*tree->configuration, m_item);
        if (found.items.isEmpty()) {
            const QStringList near = didYouMean(m_item.section(u'.', 0, 0), allNames(*tree->configuration));
            complain(u"Error: "_s + tr("no entry is named '%1'").arg(m_item)
                     + (near.isEmpty() ? QString() : u"; "_s + tr("did you mean '%1'?").arg(near.first())));
            return 1;
        }
        const config::Loaded loaded = tree->loaded();
        lifecycle::Emission emission;
        if (tree->loads) {
            lifecycle::RunOptions options;
            options.lifecycles = lifecycle::allLifecycles();
            options.overlays = overlayPaths(global);
            options.undeclared = global.undeclare;
            emission = lifecycle::emitTree(*tree->configuration, tree->meta, options);
        }
        QJsonArray list;
        QStringList keys;
        bool known = false;
        for (const model::ItemRef &item : found.items) {
            const rules::Explanation one = rules::explain(loaded, emission, item, found.key, tree->meta);
            if (!found.key.isEmpty() && one.values.isEmpty()) {
                keys += rules::keysOf(*tree->configuration, item);
                continue;
            }
            known = true;
            if (global.json)
                list.append(json(one));
            else
                printExplanation(one);
        }
        if (!known) {
            const model::ItemRef &item = found.items.first();
            const QStringList near = didYouMean(found.key, keys);
            complain(u"Error: "_s + tr("%1 has no key '%2'").arg(item.name.isEmpty() ? item.kind : item.name, found.key)
                     + (near.isEmpty() ? QString() : u"; "_s + tr("did you mean '%1'?").arg(near.first())));
            return 1;
        }
        if (global.json)
            printJson(list);
        return 0;
    }

private:
    QString m_item;
};

const RegisterCommand<ExplainCommand> registerExplain;

} // namespace
} // namespace csis::cli
