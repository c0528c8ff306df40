// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/recordencryption.h"

#include "core/stateless/blocks.h"
#include "workers/store/say.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// A block may be there only to read other root modules' states.
bool encryptsState(const hcl::Syntax &file)
{
    for (const Block &settings : blocksIn(file, file.root(), "terraform")) {
        for (const Block &block : blocksIn(file, settings.body, "encryption")) {
            if (!blocksIn(file, block.body, "state").isEmpty() ||
                blocksIn(file, block.body, "remote_state_data_sources").isEmpty())
                return true;
        }
    }
    return false;
}

bool variableEncryptsState(const QProcessEnvironment &environment)
{
    const QByteArray text = environment.value(u"TF_ENCRYPTION"_s).toUtf8();
    const hcl::Syntax parsed = hcl::parse({}, text);
    return QJsonDocument::fromJson(text).object().contains("state"_L1) ||
           !blocksIn(parsed, parsed.root(), "state").isEmpty();
}

} // namespace

Result<void> checkRecordEncryption(const EstateRequest &request, const QList<hcl::Syntax> &rootFiles,
                                   const StoredRecords &stored)
{
    if (request.isSandbox || request.onlyReads || request.destroys || !request.recipients.isEmpty() ||
        !stored.recipients.isEmpty() ||
        (std::ranges::none_of(rootFiles, encryptsState) && !variableEncryptsState(request.environment)))
        return {};
    return failure(
        u"stateless.records"_s,
        say("This root module encrypts its state, but its records, which have the same secrets, "
            "would be in plaintext. Add `encryption { recipients = [\"age1...\"] }` to %1. To accept "
            "plaintext, remove the root module's `encryption` block and unset TF_ENCRYPTION.")
            .arg(settingsFile));
}

} // namespace csis::stateless
