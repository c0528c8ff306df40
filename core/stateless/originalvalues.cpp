// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/originalvalues.h"

#include "core/hcl/escape.h"
#include "core/stateless/identity.h"
#include "core/stateless/say.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using hcl::NodeId;
using hcl::NodeKind;

bool archivesModuleDirectory(const hcl::Syntax &file, NodeId node)
{
    static const QRegularExpression form(
        uR"(\A(path\.(module|root)|"(\.|\$\{path\.(module|root)\})/?")\z)"_s);
    return file.node(node).kind == NodeKind::Attribute && file.nameOf(node) == "source_dir" &&
           form.match(QString::fromUtf8(file.textOf(file.child(node, 0)))).hasMatch();
}

/// Puts the text of a file together again, with some of its expressions wrapped.
class Rewriter
{
public:
    Rewriter(const hcl::Syntax &file, const QString &root, const QSet<QString> &quietTriggers)
        : m_file(file), m_root(root), m_quietTriggers(quietTriggers)
    {
    }

    /// The text from `begin` to `end`, which enclose the children of `node`.
    QByteArray contents(NodeId node, qsizetype begin, qsizetype end) const
    {
        QByteArray text;
        for (const NodeId child : m_file.children(node)) {
            text += m_file.text().sliced(begin, m_file.node(child).begin - begin) + rewritten(child);
            begin = m_file.node(child).end;
        }
        return text + m_file.text().sliced(begin, end - begin);
    }

private:
    QByteArray rewritten(NodeId node) const
    {
        const NodeKind kind = m_file.node(node).kind;
        const QByteArrayView name =
            kind == NodeKind::Attribute || kind == NodeKind::Call ? m_file.nameOf(node) : QByteArrayView();
        if (kind == NodeKind::Attribute && (name == "depends_on" || name == "ignore_changes"))
            return m_file.textOf(node).toByteArray();
        if (kind == NodeKind::Attribute && name == "replace_triggered_by")
            return triggers(node);
        if (archivesModuleDirectory(m_file, node))
            return "source_dir = " + originalPath(m_file.textOf(m_file.child(node, 0)).toByteArray());
        const QByteArray text = contents(node, m_file.node(node).begin, m_file.node(node).end);
        if (kind == NodeKind::Call && name == "abspath")
            return originalPath(text.sliced(text.indexOf('(') + 1).chopped(1));
        if (kind == NodeKind::Call && name == "fileset")
            return "toset([for csis_file in " + text +
                   " : csis_file if !can(regex(\"(^|/)csis[-_]stateless\", csis_file))])";
        if (kind == NodeKind::Traversal && text == "path.cwd")
            return hcl::quoted(m_root);
        if (kind == NodeKind::Traversal && isTagsOfResource(text))
            return "tomap({for csis_key, csis_tag in coalesce(" + text +
                   ", {}) : csis_key => csis_tag if !can(regex(" + ownershipKeys + ", csis_key))})";
        return text;
    }

    // Downloaded modules exist only in the copy.
    QByteArray originalPath(const QByteArray &argument) const
    {
        return "[for csis_path in [" + argument +
               "] : abspath(can(regex(\"^(/|[.]terraform/)\", csis_path)) ? csis_path : format(\"%s/%s\", " +
               hcl::quoted(m_root) + ", csis_path))][0]";
    }

    static bool isTagsOfResource(const QByteArray &traversal)
    {
        static const QRegularExpression form(
            uR"(\A(?:data\.)?(aws_\w+)\.[\w-]+(?:\[[^*]+\]|\.\d+)?\.tags(?:_all)?\z)"_s);
        if (!traversal.endsWith(".tags") && !traversal.endsWith(".tags_all"))
            return false;
        const QString type = form.match(QString::fromUtf8(traversal)).captured(1);
        const TypeRow *row = rowOf(type);
        return (row && row->isTaggable() && !row->hasTagBlocks) || catalog().taggedByRecord.contains(type);
    }

    QByteArray triggers(NodeId attribute) const
    {
        const QByteArray original = m_file.textOf(attribute).toByteArray();
        if (m_quietTriggers.isEmpty() || m_file.node(m_file.child(attribute, 0)).kind != NodeKind::List)
            return original;
        QByteArray kept;
        for (const NodeId reference : m_file.children(m_file.child(attribute, 0))) {
            if (!m_quietTriggers.contains(triggerName(m_file, reference)))
                kept += m_file.textOf(reference).toByteArray() + ',';
        }
        return "replace_triggered_by = [" + kept + QByteArray(original.count('\n') - kept.count('\n'), '\n') +
               ']';
    }

    static constexpr const char *ownershipKeys =
        "\"^tofu-(estate|address(-.*)?|slot|revision|settings|arguments|generation|tainted)$\"";

    const hcl::Syntax &m_file;
    const QString &m_root;
    const QSet<QString> &m_quietTriggers;
};

bool holdsAddressTag(const QJsonValue &value)
{
    const QJsonObject members = value.toObject();
    const QJsonArray items = value.toArray();
    return members.contains(QLatin1StringView(addressTag)) ||
           std::any_of(members.begin(), members.end(), holdsAddressTag) ||
           std::any_of(items.begin(), items.end(), holdsAddressTag);
}

// What AWS reports already, such as the tags of an attached volume, was not copied by the configuration.
QString argumentWithCopiedTags(const PlannedInstance &instance, const Tags &own)
{
    for (const QString &name : instance.after.keys()) {
        if (name != "tags"_L1 && name != "tags_all"_L1 && holdsAddressTag(instance.after[name]) &&
            !holdsAddressTag(instance.before[name]))
            return name;
    }
    const Tags live = tagsIn(instance.before);
    const auto isCopied = [&](const QString &key) {
        return isMarkerTag(key) && key != QLatin1StringView(slotTag) && !own.contains(key) &&
               !live.contains(key);
    };
    return !own.isEmpty() && std::ranges::any_of(tagsIn(instance.after).keys(), isCopied) ? u"tags"_s
                                                                                          : QString();
}

} // namespace

QByteArray withOriginalValues(const hcl::Syntax &file, const QString &root,
                              const QSet<QString> &quietTriggers)
{
    return hasErrors(file.diagnostics())
               ? file.text()
               : Rewriter(file, root, quietTriggers).contents(file.root(), 0, file.text().size());
}

bool namesOriginalPath(const hcl::Syntax &file, NodeId node)
{
    const NodeKind kind = file.node(node).kind;
    if ((kind == NodeKind::Call && file.nameOf(node) == "basename") ||
        (kind == NodeKind::Attribute && file.nameOf(node).endsWith("tags")))
        return false;
    bool isFound = archivesModuleDirectory(file, node) ||
                   (kind == NodeKind::Call && file.nameOf(node) == "abspath") ||
                   (kind == NodeKind::Traversal && file.textOf(node) == "path.cwd");
    for (const NodeId child : file.children(node))
        isFound = isFound || namesOriginalPath(file, child);
    return isFound;
}

QString triggerName(const hcl::Syntax &file, NodeId reference)
{
    return QString::fromUtf8(file.textOf(reference)).section(u'[', 0, 0).section(u'.', 0, 1);
}

QList<Error> checkCopiedTags(const PlanView &view, const QMap<QString, Tags> &markers)
{
    QList<Error> errors;
    for (const PlannedInstance &instance : view.instances) {
        if (instance.isNoOp() || !instance.address.type.startsWith("aws_"_L1))
            continue;
        const QString address = instance.address.text();
        if (const QString name = argumentWithCopiedTags(instance, markers.value(address)); !name.isEmpty())
            errors.append({u"stateless.copied-tags"_s,
                           tr("%1: `%2` would get another resource's ownership tags. Refer to that "
                              "resource's `tags` directly, or to the value that sets them.")
                               .arg(address, name)});
    }
    return errors;
}

} // namespace csis::stateless
