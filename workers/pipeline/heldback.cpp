// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/heldback.h"

#include "core/base/remedies.h"
#include "core/lifecycle/runscope.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

void noteHeldBack(const RunSession &session, const QList<lifecycle::Root> &roots)
{
    for (const lifecycle::Root &root : roots) {
        const QString key = lifecycle::applyKeyOf(root);
        const QString sentence =
            tr("The root module %1 is not applied, because `config.%2` does not allow it.")
                .arg(root.name, key);
        Advice advice{sentence, {{Remedy::Kind::EditItem, {}, tr("Edit %1").arg(key), {}, u"config"_s, key}}};
        QString text = sentence;
        if (!root.runtime.isEmpty()) {
            advice.remedies.prepend(Remedy::runAgain(tr("Apply %1 once").arg(root.runtime),
                                                     {u"--apply-runtime"_s, root.runtime}));
            text += u' ' + tr("To allow its runtime for one run, add --apply-runtime %1.").arg(root.runtime);
        }
        session.note(Notice::HeldBack, text,
                     {.arguments = {{u"root"_s, root.name}, {u"key"_s, key}}, .advice = advice});
    }
}

} // namespace csis::runs
