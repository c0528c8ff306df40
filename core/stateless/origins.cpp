// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/origins.h"

#include "core/stateless/blocks.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using hcl::NodeId;
using hcl::NodeKind;

constexpr int maxDepth = 300; // locals can form a cycle
constexpr int maxVisits = 50000;

/// One step from a value to the part of it that is used.
struct Selector
{
    enum class Kind : quint8 { Attribute, Key, AnyElement, AnyDepth };
    Kind kind = Kind::AnyElement;
    QByteArray name = {};
};
using Selection = QList<Selector>;

/// Where an expression is evaluated.
struct Site
{
    QString prefix;
    const hcl::Syntax *file = nullptr;
    NodeId body = hcl::noNode; ///< of the block whose for_each gives `each`
    QList<NodeId> loops = {};  ///< the enclosing `for` expressions, outermost first
    bool isAltered = false;
};

bool isAttribute(const Selector &selector)
{
    return selector.kind == Selector::Kind::Attribute;
}

Selection inElement(const Selection &selection)
{
    return Selection{Selector()} + selection;
}

// A function can change the shape of its arguments, so only the last attribute still selects.
Selection atAnyDepth(const Selection &selection)
{
    const auto last = std::find_if(selection.rbegin(), selection.rend(), isAttribute);
    return last == selection.rend() ? Selection() : Selection{{Selector::Kind::AnyDepth}, *last};
}

// What is selected in a member of a collection. `name` has no value if it could be any.
QList<Selection> inMember(const Selection &selection, const std::optional<QByteArray> &name)
{
    if (selection.isEmpty())
        return {selection};
    const Selector &first = selection.first();
    if (first.kind == Selector::Kind::AnyDepth)
        return inMember(selection.mid(1), name) << selection;
    if (first.kind == Selector::Kind::AnyElement || !name || *name == first.name)
        return {selection.mid(1)};
    return {};
}

class Tracer
{
public:
    explicit Tracer(const ModuleFiles &modules) : m_modules(modules) {}

    void follow(const Site &site, NodeId node, const Selection &selection)
    {
        if (!node || !isFirstVisit(site, node, selection))
            return;
        if (m_depth >= maxDepth || m_visited.size() > maxVisits)
            return add({});
        ++m_depth;
        followByKind(site, node, selection);
        --m_depth;
    }

    const QList<Origin> &origins() const { return m_origins; }

private:
    bool isFirstVisit(const Site &site, NodeId node, const Selection &selection)
    {
        QString key = u"%1 %2 %3 %4"_s.arg(site.prefix, site.file->file()).arg(node).arg(int(site.isAltered));
        for (const Selector &selector : selection)
            key += u' ' + QString::number(int(selector.kind)) + QString::fromUtf8(selector.name);
        const qsizetype before = m_visited.size();
        m_visited.insert(key);
        return m_visited.size() > before;
    }

    void add(const Origin &origin)
    {
        if (!m_origins.contains(origin))
            m_origins.append(origin);
    }

    void followByKind(Site site, NodeId node, const Selection &selection)
    {
        const hcl::Syntax &file = *site.file;
        switch (file.node(node).kind) {
        case NodeKind::Variable:
            return followVariable(site, file.textOf(node), selection);
        case NodeKind::Traversal:
            return followTraversal(site, node, selection);
        case NodeKind::Call:
            return followCall(site, node, selection);
        case NodeKind::ForList:
        case NodeKind::ForObject:
            return followLoop(site, node, selection);
        case NodeKind::List:
            for (const NodeId item : file.children(node))
                followElement(site, item, selection);
            return;
        case NodeKind::Object:
            for (const NodeId item : file.children(node))
                followMember(site, file.child(item, 1), file.literalOf(file.child(item, 0)), selection);
            return;
        case NodeKind::Conditional:
            follow(site, file.child(node, 0), {});
            follow(site, file.child(node, 1), selection);
            return follow(site, file.child(node, 2), selection);
        case NodeKind::Template:
        case NodeKind::Heredoc:
            site.isAltered = site.isAltered || file.child(node, 1);
            break;
        default:
            break;
        }
        for (const NodeId child : file.children(node))
            follow(site, child, selection);
    }

    void followMember(const Site &site, NodeId value, const std::optional<QByteArray> &name,
                      const Selection &selection)
    {
        for (const Selection &rest : inMember(selection, name))
            follow(site, value, rest);
    }

    void followElement(const Site &site, NodeId value, const Selection &selection)
    {
        const bool isSearch = selection.value(0).kind == Selector::Kind::AnyDepth;
        follow(site, value, isSearch ? selection : selection.mid(1));
    }

    void followTraversal(const Site &site, NodeId node, Selection selection)
    {
        const hcl::Syntax &file = *site.file;
        const NodeId base = file.child(node, 0);
        Selection steps;
        bool hasSplat = false;
        for (NodeId step = file.node(base).next; step; step = file.node(step).next) {
            const NodeId index = file.child(step, 0);
            if (file.node(step).kind == NodeKind::GetAttr) {
                steps.append({Selector::Kind::Attribute, file.nameOf(step).toByteArray()});
            } else if (index && file.node(index).kind == NodeKind::String) {
                steps.append({Selector::Kind::Key, file.literalOf(index).value_or(QByteArray())});
            } else {
                steps.append(Selector());
                hasSplat = hasSplat || !index;
                follow(site, index, {});
            }
        }
        // An element of a splat's result is what the splat selects.
        if (hasSplat && selection.value(0).kind == Selector::Kind::AnyElement)
            selection = selection.mid(1);
        follow(site, base, steps + selection);
    }

    void followCall(const Site &site, NodeId node, const Selection &selection)
    {
        const hcl::Syntax &file = *site.file;
        const QByteArrayView name = file.nameOf(node);
        if (name == "length" || name == "keys" || name == "can")
            return;
        if (const NodeId key = file.child(node, 1); name == "lookup" && key && file.literalOf(key)) {
            const Selector member{Selector::Kind::Attribute, file.literalOf(key).value_or(QByteArray())};
            follow(site, file.child(node, 0), Selection{member} + selection);
            return follow(site, file.child(node, 2), selection);
        }
        for (const NodeId argument : file.children(node))
            follow(site, argument, atAnyDepth(selection));
    }

    static int nameCount(const hcl::Syntax &file, NodeId loop)
    {
        return (file.node(loop).detail & hcl::ForKeyName) != 0 ? 2 : 1;
    }

    void followLoop(Site site, NodeId node, const Selection &selection)
    {
        const hcl::Syntax &file = *site.file;
        site.loops.append(node);
        if (file.node(node).kind == NodeKind::ForList)
            return followElement(site, file.child(node, nameCount(file, node) + 1), selection);
        const bool isGrouped = (file.node(node).detail & hcl::ForGroup) != 0;
        followMember(site, file.child(node, nameCount(file, node) + 2), std::nullopt,
                     isGrouped ? atAnyDepth(selection) : selection);
    }

    // Returns false if no enclosing `for` expression declares the name.
    bool followLoopVariable(Site site, QByteArrayView name, const Selection &selection)
    {
        const hcl::Syntax &file = *site.file;
        while (!site.loops.isEmpty()) {
            const NodeId loop = site.loops.takeLast();
            const int names = nameCount(file, loop);
            const bool isValue = file.textOf(file.child(loop, names - 1)) == name;
            if (isValue)
                follow(site, file.child(loop, names), inElement(selection));
            if (isValue || file.textOf(file.child(loop, 0)) == name)
                return true;
        }
        return false;
    }

    void followVariable(const Site &site, QByteArrayView root, const Selection &selection)
    {
        if (followLoopVariable(site, root, selection) || root == "count" || root == "path" ||
            root == "terraform" || root == "tofu")
            return;
        const QByteArray name = selection.value(0).name;
        const Selection rest = selection.mid(1);
        if (root == "each") {
            if (name != "key")
                follow({site.prefix, site.file, site.body, {}, site.isAltered},
                       argumentOf(*site.file, site.body, "for_each"), inElement(rest));
        } else if (root == "local") {
            forEachBlock(site, site.prefix, "locals", [&](const Site &there, const Block &block) {
                follow(there, argumentOf(*there.file, block.body, name), rest);
            });
        } else if (root == "var") {
            followInput(site, name, rest);
        } else if (root == "module") {
            followOutputs(site, QString::fromUtf8(name), rest);
        } else if (root == "data") {
            add({site.prefix + QString::fromUtf8("data." + name + '.' + rest.value(0).name), {}, {}});
        } else {
            addResource(site, QString::fromUtf8(root), QString::fromUtf8(name), rest);
        }
    }

    void addResource(const Site &site, const QString &type, const QString &name, Selection selection)
    {
        selection.removeIf(std::not_fn(isAttribute));
        const QString attribute = QString::fromUtf8(selection.value(0).name);
        // An ID has no attributes, so it was only a neighbor of the selected value.
        const bool isUnused = selection.size() > 1 && (attribute == "id"_L1 || attribute == "arn"_L1);
        if (!attribute.isEmpty() && !isUnused)
            add({site.prefix + type + u'.' + name, type, attribute, site.isAltered});
    }

    template<typename Visit>
    void forEachBlock(const Site &from, const QString &prefix, QByteArrayView type, Visit visit) const
    {
        const auto files = m_modules.constFind(prefix);
        if (files == m_modules.cend())
            return;
        for (const hcl::Syntax &file : *files) {
            for (const Block &block : blocksIn(file, file.root(), type))
                visit(Site{prefix, &file, block.body, {}, from.isAltered}, block);
        }
    }

    // The variables of the root module are always known.
    void followInput(const Site &site, const QByteArray &name, const Selection &selection)
    {
        const QStringList parts = site.prefix.split(u'.', Qt::SkipEmptyParts);
        if (parts.isEmpty())
            return;
        const QString caller = site.prefix.chopped(u"module.%1."_s.arg(parts.last()).size());
        forEachBlock(site, caller, "module", [&](const Site &there, const Block &call) {
            if (call.labels.value(0) == parts.last())
                follow(there, argumentOf(*there.file, call.body, name), selection);
        });
    }

    void followOutputs(const Site &site, const QString &name, Selection selection)
    {
        const QString prefix = site.prefix + u"module."_s + name + u'.';
        if (!m_modules.contains(prefix))
            return add({});
        bool isRepeated = false;
        forEachBlock(site, site.prefix, "module", [&](const Site &there, const Block &call) {
            if (call.labels.value(0) == name)
                isRepeated = argumentOf(*there.file, call.body, "count") != hcl::noNode ||
                             argumentOf(*there.file, call.body, "for_each") != hcl::noNode;
        });
        if (isRepeated && selection.value(0).kind != Selector::Kind::AnyDepth)
            selection = selection.mid(1);
        forEachBlock(site, prefix, "output", [&](const Site &there, const Block &output) {
            followMember(there, argumentOf(*there.file, output.body, "value"),
                         output.labels.value(0).toUtf8(), selection);
        });
    }

    const ModuleFiles &m_modules;
    QSet<QString> m_visited;
    QList<Origin> m_origins;
    int m_depth = 0;
};

} // namespace

QList<Origin> traceOrigins(const ModuleFiles &modules, const QString &prefix, const hcl::Syntax &file,
                           hcl::NodeId body, QByteArrayView argument)
{
    Tracer tracer(modules);
    tracer.follow({prefix, &file, body}, argumentOf(file, body, argument), {});
    return tracer.origins();
}

} // namespace csis::stateless
