// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/defaultsupgrade.h"

#include "core/config/filedraft.h"
#include "core/model/instances.h"
#include "core/model/singlefile.h"
#include "core/schema/shorthandedit.h"
#include "core/yaml/derived.h"

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// Edits stop at the first that fails.
class DefaultsUpgrade
{
public:
    explicit DefaultsUpgrade(const QByteArray &written) : m_file(model::singleFile, written) {}

    Result<QByteArray> run()
    {
        set({}, u"defaults"_s, u"2"_s);
        for (qsizetype i = 0; i < m_file.root().find(u"users").items().size(); ++i)
            set({{u"users"_s}, {{}, i}}, u"admin"_s, u"true"_s);
        for (qsizetype i = 0; i < m_file.root().find(u"instances").items().size(); ++i)
            keepInstance({{u"instances"_s}, {{}, i}});
        return m_status.transform([this] { return m_file.source.bytes; });
    }

private:
    void set(const yaml::Path &mapping, const QString &key, const QString &value)
    {
        if (m_status)
            m_status = m_file.take(
                yaml::setKey(m_file.source, m_file.root(), mapping, key, value, yaml::Writing::Plain));
    }

    void keepInstance(const yaml::Path &path)
    {
        const yaml::Node instance = yaml::at(m_file.root(), path);
        if (!instance.entry(u"internet"))
            set(path, u"internet"_s, u"false"_s);
        if (!instance.entry(u"home"))
            set(path, u"home"_s, u"none"_s);
        const QList<yaml::Node> mounts = yaml::asList(instance.find(u"storages"));
        for (qsizetype i = 0; m_status && !instance.entry(u"mount_root") && i < mounts.size(); ++i) {
            if (mounts[i].find(u"mount_point").isScalar())
                continue;
            const yaml::Path mount = path + yaml::Path{{u"storages"_s}, {{}, i}};
            m_status = m_file.take(
                schema::editLongForm(m_file.source, m_file.root(), model::instanceKind(), path.size(), mount,
                                     [&](const yaml::Source &source, const yaml::Node &root) {
                                         return yaml::setKey(source, root, mount, u"mount_point"_s,
                                                             model::StorageMapping().mountPoint);
                                     }));
        }
    }

    FileDraft m_file;
    Result<void> m_status;
};

} // namespace

Result<QByteArray> upgradeDefaults(const QByteArray &written)
{
    return DefaultsUpgrade(written).run();
}

} // namespace csis::config
