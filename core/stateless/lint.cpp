// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/lint.h"

#include "core/stateless/blocks.h"
#include "core/stateless/clusterkinds.h"
#include "core/stateless/identity.h"
#include "core/stateless/numerickeys.h"
#include "core/stateless/originalvalues.h"
#include "core/stateless/ownercheck.h"
#include "core/stateless/readback.h"
#include "core/stateless/say.h"
#include "core/stateless/source.h"
#include "core/stateless/stamping.h"
#include "core/stateless/templates.h"
#include "core/stateless/values.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using hcl::NodeId;
using hcl::NodeKind;

constexpr int maxModuleCalls = 2000;
constexpr int maxModuleDepth = 32;

/// Shared by all modules of one inspection.
struct LintRun {
    LintOptions options;
    ModuleLoader load;
    QList<ProviderPlace> places;
    Inspection result;
    int moduleCalls = 0;
    ModuleFiles modules = {};
    QSet<QString> providers = {};          ///< the configurations that discovery uses
    std::optional<ProviderPlace> firstPlace = {}; ///< of the root module's AWS provider blocks
    QList<Diagnostic> clusterObjects = {}; ///< errors if there are several of those
    QList<UntaggedBlock> untagged = {};
};

class Lint
{
public:
    Lint(LintRun &run, QStringList calls, Presence presence) : m_run(run), m_calls(std::move(calls)), m_modulePresence(presence)
    {
        for (const QString &call : std::as_const(m_calls))
            m_prefix += u"module."_s + call + u'.';
    }

    void read(const QList<hcl::Syntax> &files, const hcl::Constant &variables)
    {
        m_scope = moduleScope(files, variables);
        m_run.modules.insert(m_prefix, files);
        for (const QString &set : alikeSets(files))
            m_run.result.sets.insert(m_prefix + set);
        for (const hcl::Syntax &file : files)
            read(file);
    }

private:
    void read(const hcl::Syntax &file)
    {
        m_file = &file;
        const QString name = file.file().section(u'/', -1);
        if (name.endsWith(".json"_L1)) {
            report(u"json-syntax"_s, file.root(), tr("Ownership tags cannot be added to a file in JSON syntax; convert it to native syntax"));
            return;
        }
        for (const Diagnostic &one : file.diagnostics()) {
            if (one.severity == Severity::Error)
                addOnce(m_run.result.findings, one);
        }
        const bool isOverride = name == "override.tf"_L1 || name.endsWith("_override.tf"_L1);
        for (const Block &block : blocksIn(file, file.root())) {
            if (isOverride && (block.type == "resource" || block.type == "module"))
                report(u"override-file"_s, block.node, tr("An override file could replace the ownership tags; move the change into the original block"));
            else
                read(block);
        }
    }

    static void addOnce(QList<Diagnostic> &list, const Diagnostic &diagnostic)
    {
        if (!list.contains(diagnostic))
            list.append(diagnostic);
    }

    Diagnostic diagnostic(const QString &rule, NodeId node, const QString &message, Severity severity) const
    {
        return {u"stateless."_s + rule, severity, message, {m_file->file(), m_file->range(node)}, {}, {}};
    }

    void report(const QString &rule, NodeId node, const QString &message, Severity severity = Severity::Error)
    {
        addOnce(m_run.result.findings, diagnostic(rule, node, message, severity));
    }

    void defer(const QString &rule, NodeId node, const QString &message)
    {
        addOnce(m_run.result.undecided, diagnostic(rule, node, message, Severity::Warning));
    }

    // An error only if the current resource block has instances.
    void reject(const QString &rule, NodeId node, const QString &message)
    {
        m_facts.ifPlanned.append(diagnostic(rule, node, message, Severity::Error));
        if (m_presence == Presence::Some)
            report(rule, node, message);
        else if (m_presence == Presence::Unknown)
            defer(rule, node, tr("If this block has instances: %1").arg(message));
    }

    hcl::Constant valueOf(NodeId expression) const
    {
        return expression ? hcl::evaluate(*m_file, expression, m_scope).value : hcl::Constant::null();
    }

    bool isNull(NodeId expression) const { return valueOf(expression).kind() == hcl::Constant::Kind::Null; }

    void read(const Block &block)
    {
        if (block.type == "resource" && block.labels.size() == 2)
            readResource(block);
        else if (block.type == "module" && block.labels.size() == 1)
            readCall(block);
        else if (block.type == "provider")
            readProvider(block);
        else if (block.type == "moved")
            readMove(block);
        else if (block.type == "variable" && block.labels == QStringList{QString::fromLatin1(pathVariable)})
            report(u"reserved-name"_s, block.node, tr("The variable name %1 is reserved; rename the variable").arg(QString::fromLatin1(pathVariable)));
        else if (block.type == "variable" && m_calls.isEmpty() && argumentOf(*m_file, block.body, "ephemeral"))
            m_run.result.hasEphemeralVariables = true;
        else if (block.type == "terraform" && m_calls.isEmpty())
            readSettings(block);
    }

    void readCall(const Block &block)
    {
        if (++m_run.moduleCalls > maxModuleCalls || m_calls.size() >= maxModuleDepth)
            return report(u"module-limit"_s, block.node, tr("There are more than %1 module calls or %2 levels; check for a module that calls itself").arg(maxModuleCalls).arg(maxModuleDepth));
        NamedValues given;
        for (const NodeId item : m_file->children(block.body)) {
            if (m_file->node(item).kind == NodeKind::Attribute)
                given.insert(m_file->nameOf(item).toByteArray(), valueOf(m_file->child(item, 0)));
        }
        const QStringList calls = m_calls + block.labels;
        const hcl::Constant source = given.value("source");
        const QString location = source.kind() == hcl::Constant::Kind::Text ? QString::fromUtf8(source.bytes()) : QString();
        const QList<hcl::Syntax> files = m_run.load ? m_run.load(calls.join(u'.'), m_file->file(), location) : QList<hcl::Syntax>();
        if (files.isEmpty())
            return defer(u"module-unread"_s, block.node, tr("%1module.%2 is not installed and was not checked; run `tofu get` first, or `stateless plan`").arg(m_prefix, block.labels.first()));
        Lint(m_run, calls, std::min(m_modulePresence, presenceOf(*m_file, block.body, m_scope))).read(files, moduleVariables(files, given));
    }

    void readMove(const Block &block)
    {
        const auto read = [&](const char *name) {
            const NodeId argument = argumentOf(*m_file, block.body, name);
            return argument ? QString::fromUtf8(m_file->textOf(argument)) : QString();
        };
        m_run.result.numericKeys += numericKeysOf(m_prefix + read("from"));
        m_run.result.movedBlocks.append({m_prefix, read("from"), read("to")});
    }

    void readSettings(const Block &block)
    {
        for (const Block &one : blocksIn(*m_file, block.body)) {
            if (one.type == "backend" || one.type == "cloud")
                report(u"state-backend"_s, one.node, tr("This backend is ignored: stateless mode does not read or write state"), Severity::Info);
            else if (one.type == "encryption")
                report(u"state-encryption"_s, one.node, tr("State and plan encryption is ignored: both stay in memory. It does not apply to records or to an exported state."), Severity::Info);
        }
    }

    void readProvider(const Block &block)
    {
        if (block.labels == QStringList{u"kubernetes"_s})
            m_run.providers.insert(u"%1:%2"_s.arg(m_file->file()).arg(block.node));
        if (block.labels == QStringList{u"kubernetes"_s} && !m_calls.isEmpty() && !m_run.options.hasRecords)
            report(u"module-provider"_s, block.node, tr("Discovery does not use a provider configured in a child module; pass one from the root module with `providers`"));
        if (block.labels != QStringList{u"aws"_s})
            return;
        const ProviderPlace place = providerPlace(*m_file, block.node, m_scope);
        if (!m_calls.isEmpty() && (!place.isKnown || !place.region.isEmpty() || !place.profile.isEmpty() || !place.roles.isEmpty()))
            report(u"module-provider"_s, block.node, tr("Discovery does not use a provider configured in a child module; pass one from the root module with `providers`"));
        else if (!place.isKnown)
            defer(u"provider-place"_s, block.node, tr("The provider's region, profile or role is not known yet; it may depend on variables, locals and functions, but not on resources or data sources"));
        if (m_calls.isEmpty() && !m_run.options.hasRecords && !m_run.options.allowsUnrecorded) {
            const ProviderPlace first = m_run.firstPlace.value_or(place);
            m_run.firstPlace = first;
            if (first.region != place.region || first.profile != place.profile || first.roles != place.roles)
                defer(u"unrecorded-removal"_s, block.node, tr("Resources in more than one account or region need --records"));
        }
        for (const Block &one : blocksIn(*m_file, block.body)) {
            if (one.type == "assume_role_with_web_identity" || one.labels.contains("assume_role_with_web_identity"_L1))
                report(u"assume-role"_s, one.node, tr("Discovery cannot use assume_role_with_web_identity; configure the role in an AWS profile or the environment"));
            else if (one.type == "ignore_tags" && m_file->textOf(one.node).contains("tofu-"))
                report(u"ignore-tags"_s, one.node, tr("This hides the ownership tags from the provider; remove the tofu- keys from ignore_tags"));
        }
        for (const char *name : {"access_key", "secret_key", "token", "shared_config_files", "shared_credentials_files"}) {
            if (const NodeId argument = argumentOf(*m_file, block.body, name); !isNull(argument))
                report(u"provider-keys"_s, argument, tr("Discovery does not read credentials from the provider block; use a profile or environment variables"));
        }
    }

    /// An argument or nested block that a resource block sets, or may set.
    struct Written {
        QString path;
        NodeId node = hcl::noNode;
        bool isBlock = false;
        bool isCertain = true; ///< false in a dynamic block that may be empty
    };

    void collectWritten(NodeId body, const QString &prefix, bool isCertain, QList<Written> &into) const
    {
        for (const NodeId item : m_file->children(body)) {
            if (m_file->node(item).kind == NodeKind::Attribute && !isNull(m_file->child(item, 0)))
                into.append({prefix + QString::fromUtf8(m_file->nameOf(item)), m_file->child(item, 0), false, isCertain});
        }
        for (const Block &nested : blocksIn(*m_file, body)) {
            const bool isDynamic = nested.type == "dynamic";
            const Presence presence = isDynamic ? presenceOf(*m_file, nested.body, m_scope) : Presence::Some;
            if (presence == Presence::None)
                continue;
            const Written block{prefix + (isDynamic ? nested.labels.value(0) : QString::fromUtf8(nested.type)), nested.node, true, isCertain && presence == Presence::Some};
            into.append(block);
            for (const Block &content : isDynamic ? blocksIn(*m_file, nested.body, "content") : QList<Block>{nested})
                collectWritten(content.body, block.path + u'.', block.isCertain, into);
        }
    }

    bool startsWithText(NodeId expression) const
    {
        const NodeId first = m_file->node(expression).kind == NodeKind::Template ? m_file->child(expression, 0) : hcl::noNode;
        return first && m_file->node(first).kind == NodeKind::TemplateText && !m_file->textOf(first).trimmed().isEmpty();
    }

    void readResource(const Block &block)
    {
        const QString type = block.labels.first();
        const TypeRow *row = rowOf(type);
        const bool isRecordOnly = m_run.options.recordOnly.covers(type, m_prefix + block.labels.join(u'.'));
        m_presence = std::min(m_modulePresence, presenceOf(*m_file, block.body, m_scope));
        QList<Written> written;
        collectWritten(block.body, {}, true, written);
        m_facts = {};
        for (const Written &one : std::as_const(written)) {
            m_facts.written.insert(one.path);
            if (startsWithText(one.node))
                m_facts.nonEmpty.insert(one.path);
        }
        readType(block, row);
        for (const Block &one : blocksIn(*m_file, block.body)) {
            if (const NodeId list = one.type == "lifecycle" ? argumentOf(*m_file, one.body, "replace_triggered_by") : hcl::noNode) {
                for (const NodeId reference : m_file->children(list))
                    m_run.result.triggers.insert(triggerName(*m_file, reference));
            }
            if ((one.type == "provisioner" || one.type == "connection") && !m_run.options.hasRecords)
                reject(u"provisioner"_s, one.node, tr("AWS does not know whether a provisioner succeeded; only a record can show that"));
            else if (one.type == "lifecycle" && row && row->isTaggable() && !isRecordOnly)
                readIgnored(one);
        }
        if (row && m_presence != Presence::None) {
            m_run.result.types.insert(type);
            readRegion(block);
            if (!m_run.options.hasRecords)
                readUnverifiable(block, *row);
            if (!m_run.options.hasRecords && !m_run.options.allowsUnrecorded) {
                readUnrecorded(written, *row);
                if (row->finding == Finding::Parents && !row->parentType.isEmpty())
                    m_run.untagged.append({m_prefix + block.labels.join(u'.'), row, {m_file->file(), m_file->range(block.node)}, m_presence == Presence::Some});
            }
        }
        m_run.result.blocks.insert(m_prefix + block.labels.join(u'.'), m_facts);
    }

    void readType(const Block &block, const TypeRow *row)
    {
        const QString type = block.labels.first();
        const LintOptions &options = m_run.options;
        if (type.startsWith("aws_"_L1) && m_presence != Presence::None)
            m_run.providers.insert(u"aws"_s);
        if (clusterKindOf(type)) {
            if (m_presence != Presence::None && !options.hasRecords && !options.allowsUnrecorded)
                m_run.clusterObjects.append(diagnostic(u"unrecorded-removal"_s, block.node, tr("Beside AWS resources or a second cluster, only a record can show that a cluster's objects were removed together with their provider block"), Severity::Error));
            return;
        }
        if (!row && !options.hasRecords && !options.strict && catalog().mapped.contains(type))
            reject(u"unadmitted-type"_s, block.node, tr("Without records, plans for %1 were not compared with OpenTofu's; to accept that, pass --cloud-control --allow-unrecorded").arg(type));
        else if (!row && !isLogical(type) && (!options.hasRecords || options.strict))
            reject(u"unadmitted-type"_s, block.node, (options.strict ? tr("Only a record can identify %1, which --strict does not accept; omit it, or move the resource to a root module with a state") : tr("Only a record can identify %1")).arg(type));
        else if (!options.hasRecords && (!row || row->finding == Finding::Record))
            reject(row ? u"needs-records"_s : u"logical-resource"_s, block.node, tr("%1 cannot be discovered in AWS; only a record can identify it").arg(type));
        else if (row && options.strict && !row->isTested)
            reject(u"strict"_s, block.node, tr("Discovery of %1 is untested; omit --strict to use it").arg(type));
        else if (row && options.strict && !options.hasRecords && !row->isTaggable() && row->parentType.isEmpty())
            reject(u"strict"_s, block.node, tr("Removing %1 would go unnoticed; pass --records, or omit --strict").arg(type));
        else if (row && !options.hasRecords && !options.allowsUnrecorded && !row->isTaggable() && row->parentType.isEmpty())
            reject(u"unrecorded-removal"_s, block.node, tr("Only a record can show that an %1 was removed").arg(type));
    }

    void readUnrecorded(const QList<Written> &written, const TypeRow &row)
    {
        for (const Written &one : written) {
            if (!row.unrecorded.contains(one.path))
                continue;
            const hcl::Constant value = one.isBlock ? hcl::Constant() : valueOf(one.node);
            const std::optional<hcl::Constant> text = one.isBlock || !value.isEvaluated() ? std::nullopt : value.asText();
            const bool isText = text && text->kind() == hcl::Constant::Kind::Text;
            const QString given = isText ? QString::fromUtf8(text->bytes()) : QString();
            const bool isEmptyList = value.kind() == hcl::Constant::Kind::List && value.items().empty();
            if (isEmptyList || (isText && (given.isEmpty() || given == row.unrecorded[one.path].toVariant().toString())))
                continue;
            if (one.isCertain && (one.isBlock || value.isEvaluated()))
                reject(u"unrecorded-argument"_s, one.node, tr("Only a record can show a later change of `%1`").arg(one.path));
            else
                defer(u"unrecorded-argument"_s, one.node, tr("Depending on its value, `%1` needs --records").arg(one.path));
        }
    }

    void readRegion(const Block &block)
    {
        const NodeId argument = argumentOf(*m_file, block.body, "region");
        if (isNull(argument))
            return;
        const hcl::Constant value = valueOf(argument);
        const QString region = value.kind() == hcl::Constant::Kind::Text ? QString::fromUtf8(value.bytes()) : QString();
        const auto placesIn = [this](const QString &name) { return std::ranges::count(m_run.places, name, &ProviderPlace::region); };
        const QString message = tr("A resource is only discovered in its provider's region; for another region, use a provider alias");
        if (!region.isEmpty() && placesIn(region) == 0 && placesIn({}) == 0)
            reject(u"resource-region"_s, argument, message);
        else if (region.isEmpty() || placesIn(region) != m_run.places.size())
            defer(u"resource-region"_s, argument, message);
    }

    void readUnverifiable(const Block &block, const TypeRow &row)
    {
        const QString message = tr("This value of `%1` cannot be verified in AWS, only by a record");
        for (auto one = row.needsRecords.begin(); one != row.needsRecords.end(); ++one) {
            if (!one.value().isString()) // conditions on several arguments are left to the plan
                continue;
            const NodeId argument = argumentOf(*m_file, block.body, one.key().toUtf8());
            const hcl::Constant value = valueOf(argument).asText().value_or(hcl::Constant());
            const QString text = value.kind() == hcl::Constant::Kind::Text ? QString::fromUtf8(value.bytes()) : QString();
            if (!valueOf(argument).isEvaluated())
                defer(u"needs-records"_s, argument, tr("Depending on its value, `%1` needs --records").arg(one.key()));
            else if (satisfies({{u"{value}"_s, one.value()}}, {{u"value"_s, text}}))
                reject(u"needs-records"_s, argument ? argument : block.node, message.arg(one.key()));
        }
    }

    void readIgnored(const Block &lifecycle)
    {
        const NodeId list = argumentOf(*m_file, lifecycle.body, "ignore_changes");
        if (!list)
            return;
        const auto check = [this](NodeId one) {
            const QByteArrayView text = m_file->textOf(one);
            if (text == "all" || text == "tag" || text == "tags" || text == "tags_all" || (text.startsWith("tags") && text.contains("tofu-")))
                reject(u"ignore-changes"_s, one, tr("This would ignore changes to the ownership tags; list single keys, such as tags[\"Owner\"], "
                                                    "or name the resource or its module in a markers \"record\" block of your settings"));
        };
        for (const NodeId one : m_file->children(list))
            check(one);
        check(list);
    }

    LintRun &m_run;
    QStringList m_calls;
    Presence m_modulePresence;
    QString m_prefix;
    hcl::Scope m_scope;
    const hcl::Syntax *m_file = nullptr;
    Presence m_presence = Presence::Some; ///< of the current resource block
    BlockFacts m_facts;
};

void traceOwners(LintRun &run)
{
    for (const auto &[prefix, files] : std::as_const(run.modules).asKeyValueRange()) {
        for (const hcl::Syntax &file : files) {
            for (const Block &block : blocksIn(file, file.root(), "resource")) {
                const TypeRow *row = rowOf(block.labels.value(0));
                const auto facts = run.result.blocks.find(prefix + block.labels.join(u'.'));
                if (!row || row->parentType.isEmpty() || facts == run.result.blocks.end())
                    continue;
                facts->parentOrigins = traceOrigins(run.modules, prefix, file, block.body, row->parentArgument.toUtf8());
                facts->peerOrigins = traceOrigins(run.modules, prefix, file, block.body, row->peerArgument.toUtf8());
            }
        }
    }
}

} // namespace

Inspection inspect(const QList<hcl::Syntax> &root, const hcl::Constant &variables, const LintOptions &options, const ModuleLoader &load)
{
    LintRun run{options, load, providerPlaces(root, variables), {}, 0};
    Lint(run, {}, Presence::Some).read(root, variables);
    traceOwners(run);
    run.result.graph = BlockGraph(run.modules);
    checkOwners(run.untagged, run.result);
    if (run.providers.size() > 1)
        run.result.findings += run.clusterObjects.mid(0, 1);
    return run.result;
}

} // namespace csis::stateless
