// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/treeassist.h"

#include "core/config/templatehelp.h"
#include "core/config/writablenames.h"
#include "core/model/registry.h"
#include "core/schema/textcontext.h"
#include "widgets/forms/controls.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

struct AssistWords {
    Q_DECLARE_TR_FUNCTIONS(csis::shell::TreeAssist)
};

QStringView lineOf(QStringView text, int line)
{
    qsizetype begin = 0;
    for (; line > 0; --line) {
        begin = text.indexOf(u'\n', begin) + 1;
        if (begin == 0)
            return {};
    }
    const qsizetype end = text.indexOf(u'\n', begin);
    return text.sliced(begin, (end < 0 ? text.size() : end) - begin);
}

// The author of a csis.yaml knows no builders.
void hideImplied(QList<editor::Proposal> &proposals, const schema::TextContext &context, const config::Configuration &project)
{
    const auto fieldOf = [&](const editor::Proposal &one) {
        return one.kind != editor::Proposal::Kind::Key ? context.field : context.kind ? context.kind->field(one.text) : nullptr;
    };
    proposals.removeIf([&](const editor::Proposal &one) {
        const schema::Field *field = one.kind == editor::Proposal::Kind::Entry ? nullptr : fieldOf(one);
        return field && (config::isOnlyImplied(project, field->refersTo) || (field->isReference() && one.text == QLatin1StringView("default")));
    });
    for (editor::Proposal &one : proposals) {
        const schema::Field *field = one.kind == editor::Proposal::Kind::Key ? fieldOf(one) : nullptr;
        if (field && field->refersTo == QLatin1StringView("storage_builders"))
            one.detail = config::writableNames(project, field->refersTo).join(QLatin1StringView(" | "));
    }
}

} // namespace

TreeAssist::TreeAssist()
    : editor::SchemaAssist([](const QString &path) { return model::documentKindOf(path); },
                           [this](const QString &path) { return m_loaded ? m_loaded->documents.value(path).root
                               : yaml::Node(); },
                           [this](const QString &kind) { return m_loaded && m_loaded->configuration
                               ? config::writableNames(*m_loaded->configuration, kind) : QStringList(); })
{
}

editor::Proposals TreeAssist::complete(const QString &path, const QString &text, int line, int column) const
{
    if (m_loaded) {
        const config::TemplateWords words = config::templateWordsAt(*m_loaded, path, lineOf(text, line), m_lines.line(path, line), column);
        if (words.isInside) {
            editor::Proposals proposals{words.from, {}};
            proposals.items.reserve(words.words.size());
            for (const config::TemplateWord &word : words.words) {
                const auto kind = word.kind == config::TemplateWord::Kind::Name ? editor::Proposal::Kind::Reference
                    : editor::Proposal::Kind::Value;
                proposals.items.append({kind, word.text, {}, word.detail, {}});
            }
            return proposals;
        }
    }
    const schema::Kind *document = model::documentKindOf(path);
    const schema::TextContext context = document ? schema::contextAt(*document, text, line, column) : schema::TextContext();
    if (context.where == schema::TextContext::Where::Value && context.field) {
        const model::Item *item = m_loaded && m_loaded->configuration ? m_loaded->configuration->itemAt(path, m_lines.line(path, line)) : nullptr;
        if (const forms::Suggestions types = m_machineTypes.suggestions(*context.field, item)) {
            editor::Proposals proposals{context.from, {}};
            for (const forms::Suggestion &type : *types)
                proposals.items.append({editor::Proposal::Kind::Value, type.value, {}, type.detail.isEmpty() ? type.price : type.detail + QLatin1StringView(", ") + type.price, {}});
            return proposals;
        }
    }
    editor::Proposals proposals = SchemaAssist::complete(path, text, line, column);
    // The form's lists, such as the regions. A time of day is quicker to type than to choose.
    if (proposals.items.isEmpty() && context.where == schema::TextContext::Where::Value && context.field
        && context.field->form.control != schema::Control::TimeOfDay) {
        const forms::Suggestions values = forms::suggestionsOf(*context.field);
        for (const forms::Suggestion &one : values ? *values : QList<forms::Suggestion>())
            proposals.items.append({editor::Proposal::Kind::Value, one.value, {}, one.detail, {}});
    }
    if (m_loaded && m_loaded->configuration && m_loaded->configuration->isSingleFile)
        hideImplied(proposals.items, context, *m_loaded->configuration);
    return proposals;
}

editor::HoverText TreeAssist::hover(const QString &path, const QString &text, int line, int column) const
{
    if (m_lines.isEdited(path, line, line))
        return {};
    line = m_lines.line(path, line);
    editor::HoverText hover = SchemaAssist::hover(path, text, line, column);
    const QList<config::RenderedText> rendered = m_loaded && m_loaded->rendered
        ? config::renderedAt(*m_loaded->rendered, path, line, column) : QList<config::RenderedText>();
    if (rendered.isEmpty())
        return hover;
    if (hover.title.isEmpty())
        hover.title = AssistWords::tr("Template");
    QStringList facts;
    for (const config::RenderedText &one : rendered) {
        // A text that several items have becomes another one in each.
        if (rendered.size() > 1)
            facts.append(one.item.name.isEmpty() ? one.key : u"%1 · %2"_s.arg(one.item.name, one.key));
        facts.append(one.encrypted ? AssistWords::tr("evaluates to a string that contains an encrypted value")
                                   : AssistWords::tr("evaluates to: %1").arg(one.text));
        facts += config::partLines(one, line, column);
        if (const QStringList variables = one.variables(); !variables.isEmpty())
            facts.append(AssistWords::tr("from your environment: %1").arg(variables.join(u", "_s)));
    }
    if (!hover.facts.isEmpty())
        facts.append(hover.facts);
    hover.facts = facts.join(u'\n');
    return hover;
}

} // namespace csis::shell
