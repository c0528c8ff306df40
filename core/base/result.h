// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/message.h"
#include "core/base/placeholders.h"

#include <QString>

#include <expected>

namespace csis {

/// What went wrong and what to do about it. `id` is stable and dotted ("files.unreadable"); `message` is a sentence.
struct Error : Message {
    QString code; ///< the error code of the service that rejected a request, such as "NoSuchBucket"

    Error() = default;
    Error(QString name, QString text, QString serviceCode = {}, Advice help = {})
        : Message{std::move(name), std::move(text), std::move(help)}, code(std::move(serviceCode)) {}
};

template<class T> using Result = std::expected<T, Error>;

inline std::unexpected<Error> failure(QString id, QString message, QString code = {})
{
    return std::unexpected(Error{std::move(id), std::move(message), std::move(code)});
}

inline std::unexpected<Error> failureWith(QString id, QString message, Advice advice)
{
    return std::unexpected(Error{std::move(id), std::move(message), {}, std::move(advice)});
}

/// For an error whose advice says it all. A terminal also gets the commands of its remedies.
inline std::unexpected<Error> failureWith(QString id, const Advice &advice)
{
    return failureWith(std::move(id), offering(advice), advice);
}

} // namespace csis
