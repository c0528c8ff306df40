// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/settings.h"

#include "core/hcl/evaluate.h"
#include "core/secrets/identities.h"
#include "core/stateless/blocks.h"
#include "core/stateless/say.h"
#include "core/stateless/unowned.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int maxThreshold = 10000;

QString literalText(const hcl::Constant &value)
{
    const hcl::Constant text = value.asText().value_or(hcl::Constant());
    return text.kind() == hcl::Constant::Kind::Text ? QString::fromUtf8(text.bytes()) : QString();
}

/// Reads arguments by their dotted path, such as `policy.scope.types`, and keeps the first error.
class SettingsReader
{
public:
    explicit SettingsReader(const hcl::Syntax &file) : m_file(file) { collect(file.root(), {}); }

    QString text(const QString &path, const QStringList &choices = {})
    {
        if (!take(path))
            return {};
        QString text = literalText(value());
        if (text.isEmpty())
            reject(tr("%1 must be a literal value that is not empty").arg(path));
        else if (!choices.isEmpty() && !choices.contains(text))
            reject(tr("%1 must be one of: %2").arg(path, choices.join(u", "_s)));
        return text;
    }

    bool flag(const QString &path) { return text(path, {u"true"_s, u"false"_s}) == "true"_L1; }

    int number(const QString &path, int maximum, int fallback)
    {
        if (!take(path))
            return fallback;
        const int number = literalText(value()).toInt();
        if (number < 1 || number > maximum)
            reject(tr("%1 must be a whole number from 1 to %2").arg(path).arg(maximum));
        return number;
    }

    QStringList list(const QString &path, const std::function<bool(const QString &)> &isValid,
                     const QString &invalid = tr("%1: stateless mode cannot search '%2'; check the spelling"))
    {
        QStringList items;
        if (!take(path))
            return items;
        const hcl::Constant given = value();
        // An empty list would widen the scope instead of narrowing it.
        if (given.kind() != hcl::Constant::Kind::List || given.items().empty()) {
            reject(tr("%1 must be a list of one or more strings").arg(path));
            return items;
        }
        for (const hcl::Constant &item : given.items()) {
            items.append(literalText(item));
            if (!isValid(items.last()))
                reject(invalid.arg(path, items.last()));
        }
        return items;
    }

    /// Reports an error at the argument that was read last.
    void reject(const QString &message, const QString &id = u"stateless.settings"_s)
    {
        if (m_result)
            m_result = failure(
                id, formatDiagnostic(
                        {id, Severity::Error, message, {m_file.file(), m_file.range(m_current)}, {}, {}}));
    }

    Result<void> finish()
    {
        if (!m_arguments.isEmpty()) {
            m_current = m_arguments.first();
            reject(tr("Unknown setting %1. The settings are: %2")
                       .arg(m_arguments.firstKey(), m_paths.join(u", "_s)));
        }
        return m_result;
    }

private:
    void collect(hcl::NodeId body, const QString &prefix)
    {
        for (const hcl::NodeId node : m_file.children(body)) {
            if (m_file.node(node).kind != hcl::NodeKind::Attribute)
                continue;
            const QString path = prefix + QString::fromUtf8(m_file.nameOf(node));
            m_current = node;
            if (m_arguments.contains(path))
                reject(tr("%1 is set twice; remove one").arg(path));
            m_arguments.insert(path, node);
        }
        for (const Block &block : blocksIn(m_file, body))
            collect(block.body,
                    prefix + (QStringList{QString::fromUtf8(block.type)} + block.labels).join(u'.') + u'.');
    }

    bool take(const QString &path)
    {
        m_paths.append(path);
        if (!m_arguments.contains(path))
            return false;
        m_current = m_arguments.take(path);
        return true;
    }

    hcl::Constant value() const { return hcl::evaluate(m_file, m_file.child(m_current, 0)).value; }

    const hcl::Syntax &m_file;
    QMap<QString, hcl::NodeId> m_arguments; ///< not read yet
    QStringList m_paths;
    hcl::NodeId m_current = hcl::noNode;
    Result<void> m_result;
};

Policy readPolicy(SettingsReader &reader)
{
    static const QRegularExpression regionName(u"\\A[a-z]+(-[a-z]+)+-[0-9]+\\z"_s);
    Policy policy;
    for (const QString &quadrant :
         {u"declared_tagged"_s, u"declared_untagged"_s, u"undeclared_tagged"_s, u"undeclared_untagged"_s}) {
        const QString verb = reader.text(u"policy."_s + quadrant);
        if (const Result<void> set = verb.isEmpty() ? Result<void>() : policy.set(quadrant, verb); !set)
            reader.reject(set.error().message, set.error().id);
    }
    policy.threshold = reader.number(u"policy.threshold"_s, maxThreshold, policy.threshold);
    policy.foreign = reader.list(u"policy.foreign"_s, [](const QString &entry) { return !entry.isEmpty(); });
    policy.tagKey = reader.text(u"policy.tag_key"_s);
    policy.tagValue = reader.text(u"policy.tag_value"_s);
    if (policy.tagKey.isEmpty() && !policy.tagValue.isEmpty())
        reader.reject(tr("policy.tag_value requires policy.tag_key"));
    policy.scope.services = reader.list(u"policy.scope.services"_s, [](const QString &service) {
        return std::ranges::any_of(catalog().types, [&](const TypeRow &row) {
            return row.isTaggable() && serviceOf(row) == service;
        });
    });
    policy.scope.types = reader.list(u"policy.scope.types"_s, [](const QString &type) {
        const TypeRow *row = rowOf(type);
        return row && row->isTaggable() && row->family == type;
    });
    policy.scope.regions = reader.list(u"policy.scope.regions"_s,
                                       [](const QString &region) { return region.contains(regionName); });
    policy.refusesSecrets = reader.text(u"strict.secrets"_s, {u"store"_s, u"refuse"_s}) == "refuse"_L1;
    policy.refusesUnrecorded =
        reader.text(u"strict.no_source_create"_s, {u"create"_s, u"refuse"_s}) == "refuse"_L1;
    policy.allowsUnrecorded = reader.flag(u"allow_unrecorded"_s);
    policy.recordOnly.types = reader.list(
        u"strict.markers.record.types"_s,
        [](const QString &type) {
            return catalog().taggedByRecord.contains(type) || (rowOf(type) && rowOf(type)->isTaggable());
        },
        tr("%1: '%2' is not a resource type with tags; check the spelling"));
    policy.recordOnly.addresses = reader.list(
        u"strict.markers.record.addresses"_s,
        [](const QString &address) { return parseAddress(address) || address.startsWith("module."_L1); },
        tr("%1: '%2' is not the address of a resource or module"));
    policy.repairsMarkers = reader.text(u"strict.marker_repair"_s, {u"repair"_s, u"never"_s}) != "never"_L1;
    if (!policy.repairsMarkers && policy.recordOnly.isEmpty())
        reader.reject(
            tr("marker_repair = \"never\" requires a markers \"record\" block that selects the resources"));
    return policy;
}

} // namespace

Result<EstateSettings> readSettings(const hcl::Syntax &file)
{
    for (const Diagnostic &diagnostic : file.diagnostics()) {
        if (diagnostic.severity == Severity::Error)
            return failure(diagnostic.id, formatDiagnostic(diagnostic));
    }
    SettingsReader reader(file);
    EstateSettings settings;
    settings.estate = reader.text(u"estate"_s);
    if (!settings.estate.isEmpty() && !isEstateName(settings.estate))
        reader.reject(tr("Invalid estate name '%1'. Use up to 128 lowercase letters, digits and hyphens, "
                         "starting with a letter.")
                          .arg(settings.estate));
    settings.records = reader.text(u"records"_s);
    // The message leaves out the value, which could be a secret key.
    settings.recipients = reader.list(u"encryption.recipients"_s, [](const QString &) { return true; });
    if (!settings.recipients.isEmpty() && !secrets::readRecipients(settings.recipients))
        reader.reject(tr("encryption.recipients must hold public age keys, which start with age1"));
    settings.keyProject = reader.text(u"encryption.project"_s);
    settings.requiresLease = reader.flag(u"lease"_s);
    settings.policy = readPolicy(reader);
    settings.strict = reader.flag(u"strict.discovery"_s);
    settings.attempts = reader.number(u"retry.max_attempts"_s, maxAttempts, 0);
    settings.retryMode = reader.text(u"retry.mode"_s, {u"standard"_s, u"adaptive"_s});
    return reader.finish().transform([&] { return settings; });
}

} // namespace csis::stateless
