// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/usage.h"

#include "core/base/tofustate.h"
#include "core/hcl/evaluate.h"
#include "core/providers/blocks.h"
#include "core/providers/say.h"
#include "core/terraform/versions.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

std::unexpected<Error> notUnderstood(const QString &where)
{
    return failure(u"reuse.syntax"_s, tr("cannot determine how %1 uses the AWS provider").arg(where));
}

std::unexpected<Error> severalConfigurations(const QString &where)
{
    return failure(u"reuse.configurations"_s,
                   tr("%1 may use another configuration of the AWS provider").arg(where));
}

/// A reference to a provider configuration, such as `aws` or `aws.west`.
struct ProviderReference
{
    QByteArray name;
    QByteArray alias;
};

std::optional<ProviderReference> providerReference(const hcl::Syntax &file, hcl::NodeId node)
{
    using enum hcl::NodeKind;
    // One provider is called null.
    const auto isWord = [&file](hcl::NodeId id) {
        const hcl::NodeKind kind = file.node(id).kind;
        return kind == Variable || kind == Name || kind == Null;
    };
    if (isWord(node))
        return ProviderReference{file.textOf(node).toByteArray(), {}};
    if (file.node(node).kind != Traversal)
        return std::nullopt;
    const hcl::NodeId name = file.child(node, 0);
    const hcl::NodeId alias = file.child(node, 1);
    if (!isWord(name) || file.node(alias).kind != GetAttr)
        return std::nullopt;
    return ProviderReference{file.textOf(name).toByteArray(), file.nameOf(alias).toByteArray()};
}

// An override file changes blocks of other files, and merging them is not worth the risk.
bool overridesProviders(const Block &block)
{
    const QString name = block.file().file().section(u'/', -1).section(u'.', 0, -2);
    if (name != "override"_L1 && !name.endsWith("_override"_L1))
        return false;
    if (block.type() == "terraform")
        return !block.blocks("required_providers").isEmpty();
    return block.type() != "variable" && block.type() != "locals" && block.type() != "output";
}

/// Walks the module calls and the states, and fails at the first sign of a second provider configuration.
class UsageReader
{
public:
    UsageReader(const RootModule &root, const LockedProvider &provider) : m_root(root), m_provider(provider)
    {
    }

    Result<TypeNames> read()
    {
        Result<void> done =
            findConfiguration().and_then([this] { return readModule({{}, m_alias.isEmpty()}); });
        for (const QByteArray &state : m_root.states)
            done = done.and_then([&] { return readState(state); });
        return done.and_then([this] { return checkVersion(); }).transform([this] { return m_types; });
    }

private:
    struct Scope
    {
        QString key;
        bool hasDefault; ///< a plain `aws` is the one configuration, rather than an implied empty one
    };

    Result<void> findConfiguration()
    {
        int count = 0;
        for (const hcl::Syntax &file : m_root.modules.value({})) {
            for (const Block &block : Block(file).blocks("provider")) {
                if (block.label() != "aws")
                    continue;
                if (++count > 1 || block.argument("for_each") != hcl::noNode)
                    return severalConfigurations(file.file());
                const std::optional<QByteArray> alias = block.text("alias");
                const std::optional<QByteArray> version = block.text("version");
                if (!alias || !version)
                    return notUnderstood(file.file());
                m_alias = *alias;
                m_constraints.insert(*version);
            }
        }
        return {};
    }

    Result<void> readModule(const Scope &scope)
    {
        if (!m_root.modules.contains(scope.key))
            return notUnderstood(u"module."_s + scope.key);
        for (const hcl::Syntax &file : m_root.modules.value(scope.key)) {
            if (file.file().endsWith(".json"_L1) || !file.diagnostics().isEmpty())
                return notUnderstood(file.file());
            if (const Result<void> done = readBlocks(Block(file).blocks(), scope); !done)
                return done;
        }
        return {};
    }

    Result<void> readBlocks(const QList<Block> &blocks, const Scope &scope)
    {
        for (const Block &block : blocks) {
            if (const Result<void> done = readBlock(block, scope); !done)
                return done;
        }
        return {};
    }

    Result<void> readBlock(const Block &block, const Scope &scope)
    {
        const QByteArrayView type = block.type();
        if (overridesProviders(block))
            return notUnderstood(block.file().file());
        if (type == "provider" && block.label() == "aws" && !scope.key.isEmpty())
            return severalConfigurations(block.file().file());
        // The script may start another OpenTofu, which would inherit the address of the relay.
        if (type == "provisioner" && block.label() == "local-exec")
            return failure(u"reuse.provisioner"_s,
                           tr("%1 has a local-exec provisioner").arg(block.file().file()));
        if (type == "check" || type == "removed")
            return readBlocks(block.blocks(), scope);
        if (type == "terraform")
            return readRequirements(block);
        if (type == "module")
            return readCall(block, scope);
        if (type == "resource" || type == "data" || type == "ephemeral" || type == "action" ||
            type == "import")
            return readResource(block, scope).and_then([&] {
                return readBlocks(block.blocks("provisioner"), scope);
            });
        return {};
    }

    // The rest of the class relies on this: the local name "aws" is the AWS provider, and no other name is.
    Result<void> readRequirements(const Block &block)
    {
        const hcl::Syntax &file = block.file();
        for (const Block &required : block.blocks("required_providers")) {
            for (const QByteArrayView name : required.arguments()) {
                const hcl::Constant value = hcl::evaluate(file, required.argument(name)).value;
                const bool isObject = value.kind() == hcl::Constant::Kind::Object;
                const hcl::Constant *source = isObject ? value.member("source") : nullptr;
                const hcl::Constant *version = isObject ? value.member("version") : &value;
                const auto isText = [](const hcl::Constant *one) {
                    return !one || one->kind() == hcl::Constant::Kind::Text;
                };
                if (!isText(source) || !isText(version) ||
                    (source && isAwsSource(source->bytes()) != (name == "aws")))
                    return notUnderstood(file.file());
                if (name == "aws" && version)
                    m_constraints.insert(version->bytes());
            }
        }
        return {};
    }

    // An alias in a child module was passed down by its callers, whose references have been checked.
    bool isTheConfiguration(const ProviderReference &reference, const Scope &scope) const
    {
        return reference.alias.isEmpty() ? scope.hasDefault
                                         : !scope.key.isEmpty() || reference.alias == m_alias;
    }

    Result<void> readResource(const Block &block, const Scope &scope)
    {
        const QByteArray type =
            block.label(); // an import block has none, and defaults to its resource's provider
        std::optional reference = ProviderReference{type.left(type.indexOf('_')), {}};
        if (const hcl::NodeId provider = block.argument("provider"); provider != hcl::noNode)
            reference = providerReference(block.file(), provider);
        if (!reference)
            return notUnderstood(block.file().file());
        if (reference->name != "aws")
            return {};
        if (!isTheConfiguration(*reference, scope))
            return severalConfigurations(block.file().file());
        if (!type.isEmpty())
            m_types.insert(type);
        return {};
    }

    Result<void> readCall(const Block &block, const Scope &scope)
    {
        const hcl::Syntax &file = block.file();
        const QString name = QString::fromUtf8(block.label());
        if (name.isEmpty())
            return notUnderstood(file.file());
        Scope child{scope.key.isEmpty() ? name : scope.key + u'.' + name, scope.hasDefault};
        const hcl::NodeId providers = block.argument("providers");
        if (providers == hcl::noNode)
            return readModule(child);
        if (file.node(providers).kind != hcl::NodeKind::Object)
            return notUnderstood(file.file());
        for (const hcl::NodeId item : file.children(providers)) {
            const std::optional inChild = providerReference(file, file.child(item, 0));
            const std::optional passed = providerReference(file, file.child(item, 1));
            if (!inChild || !passed || (inChild->name == "aws") != (passed->name == "aws"))
                return notUnderstood(file.file());
            if (passed->name != "aws")
                continue;
            if (!isTheConfiguration(*passed, scope))
                return severalConfigurations(file.file());
            child.hasDefault = child.hasDefault || inChild->alias.isEmpty();
        }
        return readModule(child);
    }

    Result<void> readState(const QByteArray &json)
    {
        const Result<TofuState> state = readTofuState(json);
        if (!state)
            return failure(u"reuse.state"_s, tr("the state has an unknown format"));
        const QByteArray expected =
            "provider[\"" + m_provider.address + "\"]" + (m_alias.isEmpty() ? "" : '.' + m_alias);
        for (const StateResource &resource : state->resources) {
            const QByteArray provider = resource.provider.toUtf8();
            if (provider == expected)
                m_types.insert(resource.type.toUtf8());
            else if (!provider.contains('"') || isAwsSource(provider.split('"').at(1)))
                return severalConfigurations(tr("the state"));
        }
        return {};
    }

    Result<void> checkVersion() const
    {
        const auto exact = terraform::parseConstraint(QString::fromUtf8(m_provider.version));
        for (const QByteArray &constraint : m_constraints) {
            const auto clauses = terraform::parseConstraint(QString::fromUtf8(constraint));
            if (!exact || !clauses || !terraform::smallestVersion(*exact + *clauses))
                return failure(u"reuse.version"_s, tr("the locked version %1 does not meet the constraint %2")
                                                       .arg(QString::fromUtf8(m_provider.version),
                                                            QString::fromUtf8(constraint)));
        }
        return {};
    }

    const RootModule &m_root;
    const LockedProvider &m_provider;
    QByteArray m_alias;
    QSet<QByteArray> m_constraints;
    TypeNames m_types;
};

} // namespace

Result<TypeNames> usedTypes(const RootModule &root, const LockedProvider &provider)
{
    return UsageReader(root, provider).read();
}

} // namespace csis::providers
