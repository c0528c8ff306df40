// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/answer.h"
#include "core/statestore/service.h"

#include <memory>

namespace csis::stateserver {

/// Takes the requests of one connection apart, byte by byte as they come. What two programs could read in two ways is
/// refused: folded lines, two lengths, a length beside chunks, another coding than "chunked", no Host or two.
class RequestReader
{
public:
    enum class Step {
        NeedsMore, ///< all bytes are taken
        HasHead,   ///< once a request: head() stands, the body comes next
        Done,      ///< body() stands
        Refused,   ///< fault() stands; nothing more is read
    };

    explicit RequestReader(qint64 largestBody);
    ~RequestReader();

    /// Takes from the front of `input` what belongs to this request.
    Step read(QByteArray &input);
    /// Begins the next request.
    void reset();

    const statestore::RequestHead &head() const { return m_head; }
    QByteArrayView body() const;
    const statestore::Answer &fault() const { return m_fault; }
    /// Bytes that the body will have, or has by now where the client does not say.
    qint64 bodySize() const;
    /// Bytes that are allocated for the body.
    qint64 bodyCapacity() const;
    /// Frees the body of a request that is not going to be served.
    void dropBody();
    bool expectsContinue() const { return m_expectsContinue; }
    bool keepsConnection() const { return m_keepsConnection; }
    /// True when nothing of the request is left to read.
    bool isWhole() const;
    /// True once something of the request is here.
    bool hasBegun() const { return m_hasBegun; }

private:
    struct Parser; // Beast's headers take seconds to compile; they stay in one unit
    Step refuse(int status, const QString &why);
    Step readHead(QByteArray &input);
    Step readBody(QByteArray &input);

    qint64 m_largestBody;
    std::unique_ptr<Parser> m_parser;
    statestore::RequestHead m_head;
    statestore::Answer m_fault;
    qsizetype m_searched = 0; ///< bytes of the input in which no end of the head is
    bool m_hasBegun = false;
    bool m_hasHead = false;
    bool m_expectsContinue = false;
    bool m_keepsConnection = true;
};

} // namespace csis::stateserver
