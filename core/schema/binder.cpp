// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/schema/binder.h"

#include "core/base/names.h"
#include "core/base/plainmessage.h"
#include "core/base/suggest.h"
#include "core/schema/scalars.h"
#include "core/schema/say.h"
#include "core/schema/shorthand.h"
#include "core/yaml/edits.h"

#include <QRegularExpression>
#include <QVarLengthArray>

using namespace Qt::StringLiterals;

namespace csis::schema {
namespace {

QString shown(const yaml::Node &node, const Field &field)
{
    if (node.isMapping())
        return Say::tr("a mapping");
    if (node.isSequence())
        return Say::tr("a list");
    return field.secret ? u"***"_s : u"'%1'"_s.arg(node.text());
}

QString quoted(const QString &text)
{
    return u"'%1'"_s.arg(QString(text).replace(u"'"_s, u"''"_s));
}

QString notAChoice(const QString &subject, const QString &path, const QString &value, const Field &field)
{
    return Say::tr("%1: `%2` cannot be '%3'. Use one of %4.").arg(subject, path, value, plainList(field.choices));
}

bool isPlainWord(const yaml::Node &node)
{
    return node.style() == yaml::Style::Plain && node.tag().isEmpty();
}

// An encrypted value that could not be opened: nothing can be said of it but that it is there.
bool isSealed(const yaml::Node &node)
{
    return node.isScalar() && node.text().startsWith("ENC[age:"_L1);
}

// A text with commas is split there. Only the user knows whether spaces separate entries too.
QList<Fix> listFixes(const QString &file, const yaml::Node &node)
{
    const QString text = node.text().trimmed();
    if (text.isEmpty() || node.style() == yaml::Style::Literal || node.style() == yaml::Style::Folded)
        return {};
    const auto fix = [&](QStringList entries) {
        for (QString &entry : entries)
            entry = yaml::writeScalar(entry.trimmed(), yaml::Style::Flow);
        const QString list = u"[%1]"_s.arg(entries.join(u", "_s));
        return replaceFix(Say::tr("Write %1").arg(list), file, node.range(), list);
    };
    QList<Fix> fixes{fix(text.split(text.contains(u',') ? u',' : u' ', Qt::SkipEmptyParts))};
    if (!text.contains(u',') && text.contains(u' '))
        fixes.append(fix({text}));
    return fixes;
}

} // namespace

Fix replaceFix(const QString &title, const QString &file, const SourceRange &range, const QString &text)
{
    return {title, {{file, {{range, text}}}}};
}

/// The key that is being read, for as long as it is.
class Binder::Inside
{
public:
    Inside(Binder &binder, const Field &field) : m_binder(binder) { m_binder.m_path.append({&field, -1}); }
    ~Inside() { m_binder.m_path.removeLast(); }
    Inside(const Inside &) = delete;
    Inside &operator=(const Inside &) = delete;

private:
    Binder &m_binder;
};

Binder::Binder(QString file, QList<Diagnostic> &out) : m_file(std::move(file)), m_out(out) {}

void Binder::bind(const Kind &kind, void *target, const yaml::Node &node)
{
    if (m_path.isEmpty()) {
        m_singular = kind.singular;
        m_name = node.find(u"name").text();
    }
    QVarLengthArray<bool, 64> seen(kind.fields.size(), false);
    QStringList misnamed;
    for (const yaml::Entry &entry : node.entries()) {
        const Field *field = kind.field(entry.key.text());
        if (!field) {
            misnamed.append(unknownKey(kind, node, entry.key));
            continue;
        }
        bool &before = seen[field - kind.fields.constData()];
        if (before)
            continue;
        if (!field->retired.isEmpty()) {
            before = true;
            report(u"schema.retired"_s, Severity::Error, field->retired.arg(safeName(m_name)), entry.key);
            continue;
        }
        if (entry.value.isNull())
            continue;
        before = true;
        if (field->effect == Effect::None) {
            report(u"schema.no-effect"_s, Severity::Warning,
                   Say::tr("%1: `%2` is accepted, but nothing reads it").arg(subject(), pathTo(*field))
                       + (field->governedBy.isEmpty() ? QString() : u"; "_s + field->governedBy),
                   entry.key);
            m_out.last().arguments = {{u"key"_s, field->name}};
        }
        const Inside inside(*this, *field);
        if (!checkShorthand(entry.value, *field))
            continue;
        const yaml::Node value = longForm(*field, entry.value);
        if (target && field->store)
            field->store(target, value, *field, *this);
        else
            checkOnly(value, *field);
    }
    for (qsizetype i = 0; i < kind.fields.size(); ++i) {
        if (kind.fields[i].required && !seen[i] && !misnamed.contains(kind.fields[i].name))
            missingKey(kind, kind.fields[i], node);
    }
}

QString Binder::unknownKey(const Kind &kind, const yaml::Node &mapping, const yaml::Node &key)
{
    if (kind.unknown == UnknownKeys::Keep || key.text() == u"<<"_s)
        return {};
    constexpr qsizetype longestList = 8;
    const QString answer = kind.answerTo(key.text(), safeName(m_name));
    const QStringList near = answer.isEmpty() ? kind.keysLike(key.text()) : QStringList();
    if (kind.unknown == UnknownKeys::Warn && near.isEmpty())
        return {};
    QString message = Say::tr("%1: unknown key '%2'").arg(subject(), key.text());
    QList<Fix> fixes;
    const auto offerRename = [&](const QString &name) {
        // A rename to a key that this file has already would make it stand twice.
        if (const yaml::Entry *there = mapping.entry(name); !there || fileOf(there->value) != fileOf(key))
            fixes.append(replaceFix(Say::tr("Rename to '%1'").arg(name), fileOf(key), key.range(), name));
    };
    if (!near.isEmpty()) {
        message += didYouMeanText(near);
        offerRename(near.first());
    } else if (!answer.isEmpty()) {
        message += u". "_s + answer;
        for (const Field &field : kind.fields) {
            if (field.synonyms.contains(key.text()))
                offerRename(field.name);
        }
    } else if (kind.fieldNames().size() > longestList) {
        message += u". "_s + Say::tr("Remove it, or look up the key in the manual's reference.");
    } else {
        message += Say::tr(" (known here: %1)").arg(kind.fieldNames().join(u", "_s));
    }
    report(u"schema.unknown-key"_s, kind.unknown == UnknownKeys::Warn ? Severity::Warning : Severity::Error, message, key,
           std::move(fixes));
    return kind.unknown == UnknownKeys::Warn ? QString() : near.value(0);
}

bool Binder::checkShorthand(const yaml::Node &node, const Field &field)
{
    if (!field.shorthand || field.isList() || field.type == FieldType::Any || !node.isScalar())
        return true;
    const Expansion expansion = field.shorthand->expand(node);
    if (expansion)
        return true;
    QList<Fix> fixes;
    if (const QString &text = expansion.error().replacement; !text.isEmpty())
        fixes.append(replaceFix(Say::tr("Write %1").arg(text), fileOf(node), node.range(), text));
    if (!isSealed(node))
        wrongType(node, field, expansion.error().wanted, std::move(fixes));
    return false;
}

void Binder::missingKey(const Kind &kind, const Field &field, const yaml::Node &node)
{
    QString message = Say::tr("%1: `%2` is missing").arg(subject(), pathTo(field));
    if (!kind.singular.isEmpty() && !m_path.isEmpty())
        message += Say::tr(" (every %1 needs it)").arg(kind.singular);
    if (m_path.isEmpty() && !field.whenMissing.isEmpty())
        message = QString(field.whenMissing).replace("%1"_L1, safeName(m_name)); // the contract's own words
    Diagnostic finding{u"schema.missing-key"_s, Severity::Error, message, {fileOf(node), node.range()}, {}, {}, {{u"key"_s, pathTo(field)}}};
    if (const yaml::Entry *empty = node.entry(field.name)) {
        finding.where = {fileOf(empty->value), empty->key.range()};
        finding.message = Say::tr("%1: `%2` needs a value").arg(subject(), pathTo(field));
        finding.arguments.insert(u"empty"_s, u"true"_s);
    } else if (node.isMapping() && !node.entries().isEmpty()) {
        const yaml::Node &first = node.entries().first().key;
        finding.where.range = {node.range().begin, first.range().end};
        if (node.style() == yaml::Style::Block && first.range().begin.line >= node.range().begin.line) {
            const QString indent = QString(first.range().begin.column, u' ');
            const SourceRange at{first.range().begin, first.range().begin};
            finding.fixes.append(replaceFix(Say::tr("Add `%1`").arg(field.name), finding.where.file, at,
                                            field.name + u": \n"_s + indent));
        }
    }
    m_out.append(std::move(finding));
}

void Binder::wrongType(const yaml::Node &node, const Field &field, const QString &wanted, QList<Fix> fixes)
{
    report(u"schema.type"_s, Severity::Error,
           Say::tr("%1: `%2` must be %3, not %4").arg(subject(), pathTo(field), wanted, shown(node, field)), node,
           std::move(fixes));
}

std::optional<QString> Binder::textOf(const yaml::Node &node, const Field &field)
{
    if (node.isMapping() && node.size() == 1 && node.style() != yaml::Style::Flow && node.entries().first().key.text().contains(u' ')) {
        report(u"schema.type"_s, Severity::Error,
               Say::tr("%1: `%2` must be a text, but YAML reads it as a mapping because of its colon. Put the whole value in quotes.").arg(subject(), pathTo(field)), node);
        return std::nullopt;
    }
    if (!node.isScalar()) {
        wrongType(node, field, Say::tr("a text"));
        return std::nullopt;
    }
    if (isPlainWord(node)) {
        const Look look = lookOf(node.text());
        if (look == Look::Boolean || look == Look::OldBoolean) {
            QList<Fix> fixes{replaceFix(Say::tr("Quote it"), fileOf(node), node.range(), quoted(node.text()))};
            if (look == Look::Boolean) {
                report(u"schema.boolean-for-text"_s, Severity::Error,
                       Say::tr("%1: `%2` must be a string, but %3 without quotes is a boolean; quote it")
                           .arg(subject(), pathTo(field), node.text()),
                       node, std::move(fixes));
                QString ifQuoted = field.check ? field.check(safeName(m_name), node.text()) : QString();
                if (field.type == FieldType::Choice && !field.choices.contains(node.text()))
                    ifQuoted = notAChoice(subject(), pathTo(field), node.text(), field);
                if (!ifQuoted.isEmpty()) {
                    m_out.last().message = ifQuoted;
                    m_out.last().fixes.clear();
                }
                return std::nullopt;
            }
            report(u"schema.boolean-word"_s, Severity::Warning,
                   Say::tr("%1: `%2` is read as the string '%3'; other YAML parsers read it as a boolean, so quote it")
                       .arg(subject(), pathTo(field), node.text()),
                   node, std::move(fixes));
        }
        if (look == Look::OddInteger) {
            report(u"schema.odd-text"_s, Severity::Warning,
                   Say::tr("%1: `%2` is read as the string '%3'; other YAML parsers read it as a number, so quote it")
                       .arg(subject(), pathTo(field), node.text()),
                   node, {replaceFix(Say::tr("Quote it"), fileOf(node), node.range(), quoted(node.text()))});
        }
    }
    return node.text();
}

std::optional<bool> Binder::booleanOf(const yaml::Node &node, const Field &field)
{
    if (isSealed(node))
        return std::nullopt;
    if (!node.isScalar()) {
        wrongType(node, field, Say::tr("true or false"));
        return std::nullopt;
    }
    const bool plain = isPlainWord(node);
    std::optional<bool> value = booleanWord(node.text());
    if (!value && (node.text() == u"1"_s || node.text() == u"0"_s))
        value = node.text() == u"1"_s;
    if (!value) {
        wrongType(node, field, Say::tr("true or false"));
        return std::nullopt;
    }
    const bool computed = node.style() == yaml::Style::Literal;
    if (!computed && (!plain || lookOf(node.text()) != Look::Boolean)) {
        const QString word = *value ? u"true"_s : u"false"_s;
        report(u"schema.boolean-word"_s, Severity::Warning,
               Say::tr("%1: `%2` is a boolean; write %3 instead of %4")
                   .arg(subject(), pathTo(field), word, plain ? node.text() : quoted(node.text())),
               node, {replaceFix(Say::tr("Write %1").arg(word), fileOf(node), node.range(), word)});
    }
    return value;
}

std::optional<int> Binder::integerOf(const yaml::Node &node, const Field &field)
{
    if (isSealed(node))
        return std::nullopt;
    if (!node.isScalar()) {
        wrongType(node, field, Say::tr("a whole number"));
        return std::nullopt;
    }
    if (const auto value = decimalInteger(node.text()))
        return value;
    if (const auto value = clearInteger(node.text())) {
        const QString way = QString::number(*value);
        report(u"schema.number-form"_s, Severity::Warning,
               Say::tr("%1: `%2` is %3, which not every YAML parser reads as %4; write it in decimal").arg(subject(), pathTo(field), node.text(), way), node,
               {replaceFix(Say::tr("Write %1").arg(way), fileOf(node), node.range(), way)});
        return value;
    }
    if (lookOf(node.text()) == Look::OddInteger) {
        QList<Fix> fixes;
        QString message = Say::tr("%1: `%2` is %3, a form of number that readers of YAML understand differently; write it in decimal")
                              .arg(subject(), pathTo(field), node.text());
        QStringList ways;
        if (const auto value = oddInteger(node.text()))
            ways.append(QString::number(*value));
        const QString bare = QString(node.text()).replace(QRegularExpression(u"^0+(?=[0-9])"_s), QString());
        if (decimalInteger(bare) && !ways.contains(bare))
            ways.append(bare);
        for (const QString &way : std::as_const(ways))
            fixes.append(replaceFix(Say::tr("Write %1").arg(way), fileOf(node), node.range(), way));
        report(u"schema.odd-number"_s, Severity::Error, message, node, std::move(fixes));
        return std::nullopt;
    }
    wrongType(node, field, Say::tr("a whole number"));
    return std::nullopt;
}

void Binder::checkValue(const yaml::Node &node, const Field &field, const QString &value)
{
    if (!field.check || isSealed(node))
        return;
    const QString fault = field.check(safeName(m_name), value);
    if (!fault.isEmpty())
        report(u"schema.value"_s, Severity::Error, fault, node);
}

QString Binder::choiceOf(const yaml::Node &node, const Field &field, const QString &value)
{
    const QString folded = field.foldCase ? value.trimmed().toLower() : value;
    if (field.type != FieldType::Choice || field.choices.contains(folded) || isSealed(node))
        return folded;
    const QString message = field.refusal.isEmpty() ? notAChoice(subject(), pathTo(field), folded, field)
                                                    : field.refusal.arg(safeName(m_name), folded, plainList(field.choices));
    QList<Fix> fixes;
    if (const QStringList near = didYouMean(folded, field.choices); !near.isEmpty())
        fixes.append(replaceFix(Say::tr("Write '%1'").arg(near.first()), fileOf(node), node.range(), near.first()));
    report(u"schema.choice"_s, Severity::Error, message, node, std::move(fixes));
    return folded;
}

void Binder::read(QString &value, const yaml::Node &node, const Field &field)
{
    const auto text = textOf(node, field);
    if (!text)
        return;
    value = choiceOf(node, field, *text);
    checkValue(node, field, value);
}

void Binder::read(bool &value, const yaml::Node &node, const Field &field)
{
    value = booleanOf(node, field).value_or(value);
}

void Binder::read(int &value, const yaml::Node &node, const Field &field)
{
    if (const auto number = integerOf(node, field)) {
        value = *number;
        checkValue(node, field, QString::number(*number));
    }
}

void Binder::read(std::optional<bool> &value, const yaml::Node &node, const Field &field)
{
    if (const auto truth = booleanOf(node, field))
        value = truth;
}

void Binder::read(std::optional<int> &value, const yaml::Node &node, const Field &field)
{
    if (const auto number = integerOf(node, field)) {
        value = number;
        checkValue(node, field, QString::number(*number));
    }
}

void Binder::read(QStringList &value, const yaml::Node &node, const Field &field)
{
    if (node.isScalar() && field.oneTextForList) {
        if (const auto text = textOf(node, field))
            value = {*text};
        return;
    }
    if (!node.isSequence()) {
        wrongType(node, field, Say::tr("a list"), listFixes(fileOf(node), node));
        return;
    }
    QStringList texts;
    texts.reserve(node.items().size());
    qsizetype &index = m_path.last().index;
    for (index = 0; index < node.items().size(); ++index) {
        const yaml::Node &item = node.items().at(index);
        if (item.isNull()) {
            if (field.name != "aliases"_L1) // a reserved word among names, which the loader says
                wrongType(item, field, Say::tr("a text"));
        } else if (const auto text = textOf(item, field)) {
            checkValue(item, field, *text);
            texts.append(*text);
        }
    }
    index = -1;
    value = texts;
}

void Binder::read(QMap<QString, QString> &value, const yaml::Node &node, const Field &field)
{
    if (!isMapping(node, field))
        return;
    Field named{.secret = field.secret};
    const Inside inside(*this, named);
    for (const yaml::Entry &entry : node.entries()) {
        if (value.contains(entry.key.text()))
            continue;
        named.name = entry.key.text();
        if (entry.value.isNull())
            report(u"schema.type"_s, Severity::Error,
                   Say::tr("%1: `%2` has no value; write a string, or '' for an empty one").arg(subject(), pathTo(named)), entry.key,
                   {replaceFix(Say::tr("Make it an empty text"), fileOf(entry.value), entry.value.range(),
                               entry.value.range().isEmpty() ? u" ''"_s : u"''"_s)});
        else if (entry.value.isScalar() && lookOf(entry.value.text()) == Look::Boolean) // a tag can only be a string
            value.insert(named.name, entry.value.text());
        else if (const auto text = textOf(entry.value, named))
            value.insert(named.name, *text);
    }
}

void Binder::read(yaml::Node &value, const yaml::Node &node, const Field &field)
{
    checkOnly(node, field);
    value = node;
}

void Binder::checkOnly(const yaml::Node &node, const Field &field)
{
    switch (field.type) {
    case FieldType::Any:
        break;
    case FieldType::Object:
        if (isMapping(node, field) && field.object)
            bind(*field.object(), nullptr, node);
        break;
    case FieldType::ObjectList:
        eachMapping(node, field, [&](const yaml::Node &entry) {
            if (const Kind *kind = entryKind(field, entry))
                bind(*kind, nullptr, entry);
        });
        break;
    case FieldType::TextList:
    case FieldType::ReferenceList: {
        QStringList ignored;
        read(ignored, node, field);
        break;
    }
    case FieldType::TextMap: {
        QMap<QString, QString> ignored;
        read(ignored, node, field);
        break;
    }
    case FieldType::Boolean:
        booleanOf(node, field);
        break;
    case FieldType::Integer: {
        int ignored = 0;
        read(ignored, node, field);
        break;
    }
    case FieldType::Text:
    case FieldType::Reference:
    case FieldType::Choice: {
        QString ignored;
        read(ignored, node, field);
        break;
    }
    }
}

bool Binder::isMapping(const yaml::Node &node, const Field &field)
{
    if (node.isMapping())
        return true;
    if (!node.isNull() && !node.isMissing())
        wrongType(node, field, Say::tr("a mapping"));
    return false;
}

void Binder::eachMapping(const yaml::Node &node, const Field &field, const std::function<void(const yaml::Node &)> &each)
{
    if (!node.isSequence()) {
        wrongType(node, field, Say::tr("a list"), field.shorthand ? listFixes(fileOf(node), node) : QList<Fix>());
        return;
    }
    for (qsizetype i = 0; i < node.items().size(); ++i) {
        m_path.last().index = i;
        const yaml::Node &entry = node.items().at(i);
        if (entry.isMapping())
            each(entry);
        else
            wrongType(entry, field, Say::tr("a mapping"));
    }
    m_path.last().index = -1;
}

void Binder::report(const QString &id, Severity severity, const QString &message, const yaml::Node &at, QList<Fix> fixes)
{
    m_out.append({id, severity, message, {fileOf(at), at.range()}, {}, std::move(fixes)});
}

QString Binder::subject() const
{
    const QString name = safeName(m_name);
    if (name.isEmpty())
        return m_singular.isEmpty() ? m_file : m_singular;
    return u"%1 '%2'"_s.arg(m_singular, name);
}

QString Binder::pathTo(const Field &field) const
{
    QString path;
    for (const Step &step : m_path) {
        if (step.field == &field && step.index < 0)
            break;
        if (!path.isEmpty())
            path += u'.';
        path += step.field->name;
        if (step.index >= 0)
            path += u"[%1]"_s.arg(step.index);
        if (step.field == &field)
            return path;
    }
    return path.isEmpty() ? field.name : path + u'.' + field.name;
}

QString Binder::fileOf(const yaml::Node &node) const
{
    return m_foreign ? m_foreign->value(node.identity(), m_file) : m_file;
}

} // namespace csis::schema
