// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/terraform/statechanges.h"

using namespace Qt::StringLiterals;

namespace csis::terraform {

void StateChanges::move(QStringList earlier, const QString &address, const Source &source)
{
    earlier.removeDuplicates();
    earlier.removeAll(address);
    // Two blocks may not share a destination, so they form a chain.
    for (qsizetype i = 0; i < earlier.size(); ++i) {
        hcl::Body &block = m_body.block("moved", {}, m_sources.of(SourceList{source}));
        block.attribute("from", hcl::Expression(earlier[i].toUtf8()));
        block.attribute("to", hcl::Expression(earlier.value(i + 1, address).toUtf8()));
    }
}

void StateChanges::forget(const QString &module, const QString &reason, const Source &source)
{
    hcl::Body &block = m_body.block("removed", {}, m_sources.of(SourceList{source}));
    block.attribute("from", hcl::Expression(module.toUtf8()));
    block.block("lifecycle").attribute("destroy", false);
    m_allowed.append({module, u"forget"_s, reason});
}

void StateChanges::import(const QString &module, const QMap<QString, QString> &parts, const QString &reason,
                          const Source &source)
{
    for (const auto &[part, id] : parts.asKeyValueRange()) {
        const QString address = module.isEmpty() ? part : module + u'.' + part;
        hcl::Body &block = m_body.block("import", {}, m_sources.of(SourceList{source}));
        block.attribute("to", hcl::Expression(address.toUtf8()));
        block.attribute("id", id);
        m_allowed.append({address, u"import"_s, reason});
    }
}

void StateChanges::addTo(RootResult &result, const QString &path) const
{
    if (m_body.isEmpty())
        return;
    result.files.append(emittedFile(path, hcl::write(m_body), m_sources));
    result.allowed += m_allowed;
}

} // namespace csis::terraform
