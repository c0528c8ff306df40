// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/document.h"

#include "core/base/jsonnumbers.h"

#include <simdjson.h>

#include <mutex>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr std::uint64_t stateVersion = 4;
constexpr size_t deepest = 10000; // the limit of the clients' own parser

std::unexpected<Error> noState(const QString &why)
{
    return failure(u"state.syntax"_s, u"not a valid state: "_s + why);
}

// Borrows a parser from a small pool. Allocating its buffers takes longer than parsing.
class PooledParser
{
public:
    PooledParser()
    {
        const std::lock_guard guard(s_mutex);
        if (s_idleCount > 0)
            m_parser = std::move(s_idle.at(--s_idleCount));
        else
            m_parser = std::make_unique<simdjson::dom::parser>();
    }
    ~PooledParser()
    {
        const std::lock_guard guard(s_mutex);
        if (s_idleCount < s_idle.size() && m_parser->capacity() <= largestPooled)
            s_idle[s_idleCount++] = std::move(m_parser);
    }
    simdjson::dom::parser &get() const { return *m_parser; }

private:
    static constexpr size_t largestPooled = 2 << 20;
    static inline std::mutex s_mutex;
    static inline std::array<std::unique_ptr<simdjson::dom::parser>, 6> s_idle;
    static inline size_t s_idleCount = 0;
    std::unique_ptr<simdjson::dom::parser> m_parser;
};

bool isEmptyContainer(const simdjson::dom::element &value)
{
    return value.is_null() || (value.is_array() && value.get_array().size() == 0) || (value.is_object() && value.get_object().size() == 0);
}

} // namespace

Result<StateDocument> readStateDocument(QByteArrayView text)
{
    if (text.isEmpty())
        return noState(u"it is empty"_s);
    const PooledParser pooled;
    simdjson::dom::parser &parser = pooled.get();
    simdjson::dom::object fields;
    if (parser.capacity() < size_t(text.size()) && parser.allocate(size_t(text.size()), deepest) != simdjson::SUCCESS)
        return failure(u"state.memory"_s, u"not enough memory to parse the state"_s);
    auto parsed = parser.parse(text.data(), size_t(text.size()));
    if (parsed.error() == simdjson::BIGINT_ERROR || parsed.error() == simdjson::NUMBER_ERROR) {
        const QByteArray tagged = tagNumbers(tagNumbers(text, WideNumbers::BeyondInteger), WideNumbers::BeyondDouble);
        parsed = parser.parse(tagged.constData(), size_t(tagged.size()));
    }
    if (parsed.error() == simdjson::MEMALLOC)
        return failure(u"state.memory"_s, u"not enough memory to parse the state"_s);
    if (parsed.error() != simdjson::SUCCESS)
        return noState(u"invalid JSON (%1)"_s.arg(QLatin1StringView(simdjson::error_message(parsed.error()))));
    if (parsed.get(fields) != simdjson::SUCCESS)
        return noState(u"it is not a JSON object"_s);
    StateDocument state;
    state.isEmpty = true;
    std::uint64_t version = 0;
    bool hasData = false;
    // Every key is looked at, so that of two of the same name the last one counts, as it does for clients.
    for (const auto [key, value] : fields) {
        if (key == "version" && value.get(version) != simdjson::SUCCESS)
            return noState(u"its version is not a number"_s);
        if (key == "serial") {
            std::uint64_t serial = 0;
            state.hasSerial = value.get(serial) == simdjson::SUCCESS;
            state.serial = serial;
            if (!state.hasSerial)
                return noState(u"its serial is not a number"_s);
        }
        if (key == "lineage") {
            std::string_view lineage;
            if (value.get(lineage) != simdjson::SUCCESS || taggedNumber(lineage))
                return noState(u"its lineage is not a string"_s);
            state.lineage = QByteArray(lineage.data(), qsizetype(lineage.size()));
        }
        state.isEncrypted = state.isEncrypted || key == "encryption_version";
        hasData = hasData || key == "encrypted_data";
        if (key == "resources" || key == "outputs")
            state.isEmpty = state.isEmpty && isEmptyContainer(value);
    }
    state.isEncrypted = state.isEncrypted && hasData;
    if (state.isEncrypted) {
        state.isEmpty = false;
        return state;
    }
    if (version != stateVersion)
        return noState(version == 0 ? u"it has no version"_s : u"its version is %1, not 4"_s.arg(version));
    if (!state.hasSerial)
        return noState(u"it has no serial"_s);
    return state;
}

QByteArray withSerial(const QByteArray &state, quint64 serial)
{
    const simdjson::padded_string padded(state.constData(), size_t(state.size()));
    simdjson::ondemand::parser parser;
    auto document = parser.iterate(padded);
    QByteArray changed = state;
    for (auto field : document.get_object()) {
        std::string_view key;
        std::string_view token;
        if (field.unescaped_key().get(key) != simdjson::SUCCESS)
            break;
        if (key == "serial" && field.value().raw_json_token().get(token) == simdjson::SUCCESS) {
            changed = state; // if the key is repeated, the last one counts
            changed.replace(token.data() - padded.data(), QByteArrayView(token).trimmed().size(), QByteArray::number(serial));
        }
    }
    return changed;
}

} // namespace csis::statestore
