// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/packer/problems.h"

#include "core/base/text.h"
#include "core/config/modificationfiles.h"
#include "core/packer/modification.h"
#include "core/packer/say.h"
#include "core/secrets/markers.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::packer {
namespace {

/// Collects the problems of one series.
class SeriesCheck
{
public:
    SeriesCheck(const config::Configuration &configuration, const Series &series)
        : m_configuration(configuration), m_series(series), m_node(series.item().node)
    {
    }

    QList<Problem> run(const QList<Series> &all)
    {
        if (m_series.os->type == "alpine"_L1)
            add(m_node.find(u"name"),
                tr("a bake needs bash and apt or yum, which Alpine lacks; use another OS"));
        const model::Tags tags = m_series.tags();
        for (const auto &[key, value] : tags.asKeyValueRange()) {
            if (key.contains("{{"_L1) || value.contains("{{"_L1))
                add(m_node.find(u"name"),
                    tr("Packer would expand the braces in tag '%1'; remove them").arg(key));
        }
        checkKeys(m_series.entry.find(u"tests"), u"tests"_s,
                  u"files packages commands services_enabled users"_s);
        if (m_series.image)
            checkImage(all);
        else
            checkBase();
        return m_problems;
    }

private:
    void add(const yaml::Node &node, const QString &message, const model::Item *item = nullptr)
    {
        m_problems.append({item ? item : &m_series.item(), node,
                           tr("cannot bake '%1': %2").arg(m_series.item().name, message)});
    }

    /// `known` and `required` are separated by spaces. An absent mapping is accepted.
    void checkKeys(const yaml::Node &node, const QString &what, const QString &known,
                   const QString &required = {})
    {
        if (node.isMissing() || (node.isNull() && required.isEmpty()))
            return;
        const QStringList keys = known.split(u' ');
        if (!node.isMapping()) {
            add(node, tr("`%1` must be a mapping with the keys %2").arg(what, keys.join(", "_L1)));
            return;
        }
        for (const yaml::Entry &entry : node.entries()) {
            if (!keys.contains(entry.key.text()))
                add(entry.key, tr("`%1` has the unknown key '%2'; use %3")
                                   .arg(what, entry.key.text(), keys.join(", "_L1)));
        }
        for (const QString &key : required.split(u' ', Qt::SkipEmptyParts)) {
            if (scalarOf(node.find(key)).isEmpty())
                add(node, tr("`%1` needs `%2`").arg(what, key));
        }
    }

    void checkTexts(const yaml::Node &parent, QStringView key)
    {
        const yaml::Node node = parent.find(key);
        if (node.isMapping() || (node.isSequence() && textsOf(node).size() != node.size()))
            add(node, tr("`%1` must be a list of strings; quote an entry that contains a colon").arg(key));
    }

    void checkMapping(const yaml::Node &parent, QStringView key)
    {
        if (const yaml::Node node = parent.find(key);
            !node.isMissing() && !node.isNull() && !node.isMapping())
            add(node, tr("`%1` must be a mapping of names to values").arg(key));
    }

    QList<yaml::Node> listAt(const yaml::Node &parent, QStringView key)
    {
        const yaml::Node node = parent.find(key);
        if (!node.isMissing() && !node.isNull() && !node.isSequence())
            add(node, tr("`%1` must be a list").arg(key));
        return node.items();
    }

    void checkBase()
    {
        const VendorImage vendor = m_series.vendorImage();
        const aws::StockImage &stock = vendor.stock;
        if (stock.amiId.isEmpty() && stock.ssmParameter.isEmpty() && stock.name.isEmpty())
            add(m_node.find(u"name"), tr("it has no AMI to start from; add `stock_image`"));
        if (!vendor.filters.isEmpty() && vendor.owners.isEmpty())
            add(m_node.find(u"name"), tr("its `query` would match anyone's AMI; add `owners`"));
        for (const yaml::Node &owner : {m_node, m_series.entry})
            checkKeys(owner.find(u"query"), u"query"_s, u"filters owners most_recent"_s);
        for (const QString &type : m_series.os->identityTypes) {
            if (type != "posix"_L1 && !stock.preinstalled.contains(type))
                add(m_node.find(u"identity_types"), tr("a bake cannot install the %1 agent; start from a "
                                                       "`stock_image` with `preinstalled: [%1]`")
                                                        .arg(type));
        }
        if (const QString size = m_series.diskSize(); !size.isEmpty() && size.toInt() < 1)
            add(m_node.find(u"name"), tr("`default_primary_disk_size` must be a number of GiB"));
        checkMapping(m_node.find(u"update"), u"pin");
    }

    void checkImage(const QList<Series> &all)
    {
        if (m_node.find(u"stock_image").isMapping() || m_series.entry.find(u"stock_image").isMapping())
            add(m_node.find(u"name"), tr("an image with modifications starts from its parent; move "
                                         "`stock_image` to an OS builder"));
        if (!std::ranges::contains(all, m_series.parentKey(), &Series::key))
            add(m_node.find(u"source_image"), tr("its parent '%1' is not baked on %2; give the parent that "
                                                 "runtime, and no `stock_image` if it is an image")
                                                  .arg(m_series.parent, m_series.runtime->name));
        if (m_series.parentKey() == m_series.key())
            add(m_node.find(u"name"),
                tr("its builds could not be told from those of its OS builder; rename one of the two"));
        listAt(m_node, u"modifications");
        for (const Modification &modification : modificationsOf(m_configuration, m_series))
            checkModification(modification);
    }

    void checkModification(const Modification &modification)
    {
        const yaml::Node &node = modification.node;
        if (!modification.builder ||
            (!modification.isAnsible() && modification.builder->type != "bash-remote"_L1)) {
            add(node, tr("the `type` of modification '%1' must name one of `mod_builders` whose type is "
                         "bash-remote or ansible")
                          .arg(modification.name));
            return;
        }
        checkKeys(node, u"modifications"_s,
                  u"name description type config tags "_s +
                      (modification.isAnsible() ? u"playbooks"_s : u"scripts ensure script"_s),
                  u"name"_s);
        for (const QStringView key : {u"playbooks", u"scripts", u"script"})
            checkTexts(node, key);
        checkMapping(node, u"config");
        if (modification.paths.isEmpty() && textsOf(node.find(u"script")).isEmpty() &&
            node.find(u"ensure").size() == 0)
            add(node, tr("modification '%1' needs %2")
                          .arg(modification.name, modification.isAnsible()
                                                      ? u"`playbooks`"_s
                                                      : tr("`scripts`, `ensure` or `script`")));
        checkFiles(modification);
        if (!modification.isAnsible())
            checkShell(modification);
    }

    void checkFiles(const Modification &modification)
    {
        if (!modification.privateLinks.isEmpty()) {
            add(modification.node,
                tr("a symbolic link leads from %1 out of the project or to a private file; "
                   "remove the link, or replace it with a copy that may be committed")
                    .arg(modification.privateLinks.first()));
            return;
        }
        for (const QString &written : modification.paths) {
            const auto file = modification.files.constFind(config::modificationPath(written));
            if (file == modification.files.cend())
                add(modification.node, tr("cannot read %1; give the path of a file inside the project, "
                                          "without templates or hidden folders")
                                           .arg(written));
            else if (file->contains('\0') || !file->isValidUtf8())
                add(modification.node, tr("%1 is not UTF-8 text").arg(written));
        }
        for (const auto &[path, bytes] : modification.files.asKeyValueRange()) {
            if (!secrets::markersIn(QByteArrayView(bytes)).isEmpty())
                add(modification.node,
                    tr("%1 contains an encrypted value; move it to the modification's `config`").arg(path));
        }
    }

    void checkShell(const Modification &modification)
    {
        static const QRegularExpression variable(uR"(\A[A-Za-z_][A-Za-z0-9_]*\z)"_s);
        for (const QString &name : modification.environment().keys()) {
            if (!variable.match(name).hasMatch())
                add(modification.node,
                    tr("'%1' cannot be an environment variable; use letters, digits and underscores")
                        .arg(name));
        }
        const yaml::Node command = modification.setting(u"execute_command");
        if (!scalarOf(command).isEmpty() && !scalarOf(modification.setting(u"configuration_user")).isEmpty())
            add(command, tr("set either `execute_command` or `configuration_user`"), modification.builder);

        const yaml::Node ensure = modification.node.find(u"ensure");
        checkKeys(ensure, u"ensure"_s, u"packages files services commands"_s);
        checkTexts(ensure, u"packages");
        checkTexts(ensure, u"services");
        for (const yaml::Node &file : listAt(ensure, u"files")) {
            checkKeys(file, u"files"_s, u"path content mode"_s, u"path"_s);
            if (const yaml::Node content = file.find(u"content"); content.isMapping() || content.isSequence())
                add(content, tr("`content` must be a string"));
        }
        for (const yaml::Node &one : listAt(ensure, u"commands"))
            checkKeys(one, u"commands"_s, u"run unless"_s, u"run"_s);
    }

    const config::Configuration &m_configuration;
    const Series &m_series;
    yaml::Node m_node;
    QList<Problem> m_problems;
};

} // namespace

QList<Problem> problemsOf(const config::Configuration &configuration, const Series &series,
                          const QList<Series> &all)
{
    return SeriesCheck(configuration, series).run(all);
}

} // namespace csis::packer
