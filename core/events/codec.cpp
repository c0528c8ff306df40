// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/codec.h"

#include "core/base/placeholders.h"
#include "core/events/fields.h"
#include "core/events/olderformats.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::events {
namespace {

template<class T> QJsonValue write(const T &value);
template<class T> void read(const QJsonValue &json, T &value);

// Most types are what their fields say. These overloads add what a list of fields cannot express.

template<class T> void afterWrite(const T &, QJsonObject &) {}
template<class T> void afterRead(const QJsonObject &, T &) {}

void writeLocation(const Location &where, QJsonObject &object)
{
    if (where.file.isEmpty())
        return;
    object["file"_L1] = where.file;
    object["line"_L1] = where.range.begin.line + 1;
    object["column"_L1] = where.range.begin.column + 1;
    object["endLine"_L1] = where.range.end.line + 1;
    object["endColumn"_L1] = where.range.end.column + 1;
}

Location readLocation(const QJsonObject &object)
{
    const auto at = [&object](QLatin1StringView key) { return object[key].toInt(1) - 1; };
    return {object["file"_L1].toString(),
            {{at("line"_L1), at("column"_L1)}, {at("endLine"_L1), at("endColumn"_L1)}}};
}

template<class T>
concept HasLocation = requires(T value) { value.where; };

void afterWrite(const GateReport &report, QJsonObject &object)
{
    object["errors"_L1] = QJsonArray::fromStringList(gate::messagesOf(report.blocks));
}

void afterWrite(const Gate &gate, QJsonObject &object)
{
    const QJsonObject report = toJson(gate);
    for (auto field = report.begin(); field != report.end(); ++field)
        object.insert(field.key(), field.value());
}

void afterWrite(const gate::Attribute &attribute, QJsonObject &object)
{
    if (attribute.sensitive)
        object.remove("before"_L1);
    if (attribute.sensitive || attribute.unknown)
        object.remove("after"_L1);
}

void afterWrite(const RunSettings &run, QJsonObject &object)
{
    object["dryRun"_L1] = run.isDryRun();
    object["apply"_L1] = run.applies() || run.listsCommands();
    object["untilGate"_L1] = run.stopsAtGate();
    object["ask"_L1] = run.asks();
}

// These fields do not show whether a run was a preview or speculative.
void afterRead(const QJsonObject &object, RunSettings &run)
{
    using enum RunMode;
    const bool apply = object["apply"_L1].toBool();
    if (object["dryRun"_L1].toBool())
        run.mode = apply ? ListCommands : Generate;
    else
        run.mode = object["untilGate"_L1].toBool() ? Plan : apply ? Apply : Prepare;
    run.approval = object["ask"_L1].toBool() ? Approval::Ask : Approval::Unattended;
}

void afterRead(const QJsonObject &object, gate::Loss &loss)
{
    if (gate::lossClassName(loss.lossClass) != object["class"_L1]) // an unknown class counts as the worst
        loss.lossClass = gate::LossClass::Loss;
}

void afterRead(const QJsonObject &object, Gate &gate)
{
    read<GateReport>(object, gate);
    upgrade(object, gate);
}

void afterWrite(const SideEffect &effect, QJsonObject &object)
{
    object["item"_L1] = effect.item.name;
    object["itemKind"_L1] = effect.item.kind;
}

void afterRead(const QJsonObject &object, SideEffect &effect)
{
    effect.item = {object["itemKind"_L1].toString(), object["item"_L1].toString()};
    upgrade(effect);
}

void afterWrite(const Advice &advice, QJsonObject &object)
{
    if (hasPlaceholders(advice.sentence))
        object["sentence"_L1] = forStudio(advice.sentence);
}

void afterRead(const QJsonObject &, Diagnostic &problem)
{
    upgrade(problem);
}

// A block has the fields of its advice as its own.
void afterWrite(const gate::Block &block, QJsonObject &object)
{
    const QJsonObject advice = toJson(block.advice);
    for (auto field = advice.begin(); field != advice.end(); ++field)
        object.insert(field.key(), field.value());
}

void afterRead(const QJsonObject &object, gate::Block &block)
{
    block.advice = adviceFrom(object);
}

void afterWrite(const Blocked &blocked, QJsonObject &object)
{
    afterWrite(static_cast<const gate::Block &>(blocked), object);
    if (blocked.items.size() != 1)
        return;
    object["item"_L1] = blocked.items.first().name;
    object["itemKind"_L1] = blocked.items.first().kind;
}

void afterRead(const QJsonObject &object, Blocked &blocked)
{
    blocked.advice = adviceFrom(object);
    if (object.contains("item"_L1))
        blocked.items = {{object["itemKind"_L1].toString(), object["item"_L1].toString()}};
}

void afterWrite(const Note &note, QJsonObject &object)
{
    if (note.item.name.isEmpty())
        return;
    object["item"_L1] = note.item.name;
    object["itemKind"_L1] = note.item.kind;
}

void afterRead(const QJsonObject &object, Note &note)
{
    note.item = {object["itemKind"_L1].toString(), object["item"_L1].toString()};
}

void afterRead(const QJsonObject &object, Step &step)
{
    upgrade(object, step);
}

void afterRead(const QJsonObject &object, RunFinished &finished)
{
    upgrade(object, finished);
}

template<class T>
concept Optional = requires(T value) { value.has_value(); };
template<class T>
concept Map = requires { typename T::mapped_type; };
template<class T>
concept List = std::same_as<T, QList<typename T::value_type>>;

template<class T> bool isEmptyValue(const T &value)
{
    if constexpr (Optional<T> || std::same_as<T, bool>)
        return !value;
    else if constexpr (requires { value.isEmpty(); })
        return value.isEmpty();
    else
        return false;
}

// A reader without a terminal gets the sentence without its commands, whoever has started the run.
template<class T> QJsonObject writeObject(T value)
{
    if constexpr (requires { value.advice; }) {
        QString text;
        if constexpr (requires { value.obstacle; })
            text = value.obstacle;
        else if constexpr (requires { value.reason; })
            text = value.reason;
        else
            text = value.message;
        if (value.advice.sentence.isEmpty() && hasPlaceholders(text))
            value.advice.sentence = forStudio(text);
    }
    QJsonObject object;
    const auto add = [&](const auto &field) {
        if (!field.omitsEmpty || !isEmptyValue(value.*field.member))
            object.insert(QLatin1StringView(field.key), write(value.*field.member));
    };
    std::apply([&](const auto &...field) { (add(field), ...); }, fields::of<T>);
    if constexpr (HasLocation<T>)
        writeLocation(value.where, object);
    afterWrite(value, object);
    return object;
}

template<class T> QJsonValue write(const T &value)
{
    if constexpr (std::is_enum_v<T>) {
        return QLatin1StringView(fields::names<T>.at(std::size_t(value)));
    } else if constexpr (std::is_arithmetic_v<T> || std::same_as<T, QString>) {
        return value;
    } else if constexpr (Optional<T>) {
        return write(*value);
    } else if constexpr (Map<T>) {
        QJsonObject object;
        for (const auto &[key, entry] : value.asKeyValueRange())
            object.insert(key, write(entry));
        return object;
    } else if constexpr (List<T>) {
        QJsonArray array;
        for (const auto &entry : value)
            array.append(write(entry));
        return array;
    } else if constexpr (std::same_as<T, Fix>) {
        return value.title;
    } else if constexpr (std::same_as<T, gate::GateRecord>) {
        return gate::recordObject(value);
    } else {
        return writeObject(value);
    }
}

template<std::size_t size>
std::size_t indexIn(const std::array<const char *, size> &names, const QString &name)
{
    return std::size_t(
        std::ranges::find_if(names, [&name](const char *one) { return name == QLatin1StringView(one); }) -
        names.begin());
}

template<class T> void read(const QJsonValue &json, T &value)
{
    if (json.isUndefined() || json.isNull())
        return;
    if constexpr (std::is_enum_v<T>) {
        if (const std::size_t index = indexIn(fields::names<T>, json.toString());
            index < fields::names<T>.size())
            value = T(index);
    } else if constexpr (std::same_as<T, bool>) {
        value = json.toBool(value);
    } else if constexpr (std::is_floating_point_v<T>) {
        value = json.toDouble(value);
    } else if constexpr (std::is_arithmetic_v<T>) {
        value = T(json.toInteger(value));
    } else if constexpr (std::same_as<T, QString>) {
        value = json.toString();
    } else if constexpr (Optional<T>) {
        read(json, value.emplace());
    } else if constexpr (Map<T>) {
        const QJsonObject object = json.toObject();
        for (auto entry = object.begin(); entry != object.end(); ++entry)
            read(entry.value(), value[entry.key()]);
    } else if constexpr (List<T>) {
        const QJsonArray array = json.toArray();
        for (const QJsonValue entry : array)
            read(entry, value.emplace_back());
    } else if constexpr (std::same_as<T, Fix>) {
        value.title = json.toString();
    } else if constexpr (std::same_as<T, gate::GateRecord>) {
        value = gate::recordFrom(json.toObject());
    } else {
        const QJsonObject object = json.toObject();
        std::apply(
            [&](const auto &...field) {
                (read(object[QLatin1StringView(field.key)], value.*field.member), ...);
            },
            fields::of<T>);
        if constexpr (HasLocation<T>)
            value.where = readLocation(object);
        afterRead(object, value);
    }
}

template<class T> T decoded(const QJsonValue &json)
{
    T value;
    read(json, value);
    return value;
}

template<std::size_t... index>
Payload readPayload(std::size_t chosen, const QJsonValue &json, std::index_sequence<index...>)
{
    Payload payload;
    ((index == chosen ? read(json, payload.emplace<index>()) : void()), ...);
    return payload;
}

} // namespace

QByteArray encode(const Event &event)
{
    QJsonObject object = std::visit([](const auto &payload) { return writeObject(payload); }, event.payload);
    object["v"_L1] = protocolVersion;
    object["t"_L1] = event.time;
    object["event"_L1] = QLatin1StringView(fields::eventNames.at(event.payload.index()));
    object["run"_L1] = event.run;
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

QJsonObject toJson(const Diagnostic &diagnostic)
{
    return writeObject(diagnostic);
}

QJsonObject toJson(const Advice &advice)
{
    return writeObject(advice);
}

Advice adviceFrom(const QJsonValue &object)
{
    return decoded<Advice>(object);
}

QJsonObject toJson(const GateReport &report)
{
    return writeObject(report);
}

QJsonObject toJson(const Estate &estate)
{
    return writeObject(estate);
}

QJsonObject toJson(const ForeignResources &foreign)
{
    return writeObject(foreign);
}

QList<Diagnostic> diagnosticsFrom(const QJsonValue &array)
{
    return decoded<QList<Diagnostic>>(array);
}

GateReport gateReportFrom(const QJsonObject &object)
{
    return decoded<GateReport>(object);
}

QList<SideEffect> sideEffectsFrom(const QJsonValue &array)
{
    return decoded<QList<SideEffect>>(array);
}

QJsonObject toJson(const SideEffect &effect)
{
    return writeObject(effect);
}

QJsonObject toJson(const Remaining &remaining)
{
    return writeObject(remaining);
}

QString reportedName(PendingItem::Action action)
{
    return write(action).toString();
}

QString reportedName(EffectKind kind)
{
    return write(kind).toString();
}

QString verdictName(RunVerdict verdict)
{
    return write(verdict).toString();
}

QByteArray answerLine(const Ask &question, bool yes)
{
    if (!question.prompt.isEmpty())
        return (yes ? question.name.toUtf8() : QByteArray()) + '\n';
    const QJsonObject object{
        {u"id"_s, question.id}, {u"answer"_s, yes ? u"yes"_s : u"no"_s}, {u"digest"_s, question.digest}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

QList<Event> Decoder::feed(QByteArrayView bytes)
{
    QList<Event> events;
    const qsizetype searched = m_rest.size();
    m_rest.append(bytes);
    qsizetype begin = 0;
    for (qsizetype end = m_rest.indexOf('\n', searched); end >= 0 && !m_isIncompatible;
         end = m_rest.indexOf('\n', begin)) {
        if (std::optional<Event> event = decode(QByteArrayView(m_rest).sliced(begin, end - begin)))
            events.append(std::move(*event));
        begin = end + 1;
    }
    m_rest.remove(0, m_isIncompatible ? m_rest.size() : begin);
    return events;
}

std::optional<Event> Decoder::decode(QByteArrayView line)
{
    // No text can contain this, because its quotes would be escaped.
    if (m_selection == WithoutOutput && line.contains(R"("event":"output")"))
        return std::nullopt;
    const QJsonObject object = QJsonDocument::fromJson(line.toByteArray()).object();
    const QString version = object["v"_L1].toVariant().toString();
    bool isNumber = false;
    const int major = version.section(u'.', 0, 0).toInt(&isNumber);
    if (!isNumber) {
        m_badLines += line.trimmed().isEmpty() ? 0 : 1;
        return std::nullopt;
    }
    m_isIncompatible = major > protocolVersion;
    const std::size_t index = indexIn(fields::eventNames, object["event"_L1].toString());
    if (!m_isIncompatible && index == fields::eventNames.size())
        return std::nullopt;
    return Event{m_isIncompatible
                     ? Incompatible{version}
                     : readPayload(index, object, std::make_index_sequence<fields::eventNames.size()>()),
                 object["run"_L1].toString(), object["t"_L1].toString()};
}

} // namespace csis::events
