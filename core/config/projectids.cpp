// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectids.h"

#include "core/config/itemdeletion.h"
#include "core/model/singlefile.h"
#include "core/secrets/markers.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// Edits the values that depend on a project's ID.
class ProjectIdEditor
{
public:
    ProjectIdEditor(const Loaded &loaded, const EditedFiles &texts, QString former, QString id)
        : m_loaded(loaded), m_texts(texts), m_former(std::move(former)), m_id(std::move(id))
    {
        if (loaded.configuration->settings.id != m_id)
            edit(loaded.configuration->settings.file,
                 [this](const yaml::Source &source, const yaml::Node &root) {
                     return yaml::setKey(source, root, {}, u"id"_s, m_id, yaml::Writing::Text);
                 });
    }

    void addFormerId()
    {
        if (m_loaded.configuration->settings.originalId.isEmpty())
            edit(m_loaded.configuration->settings.file,
                 [this](const yaml::Source &source, const yaml::Node &root) {
                     return yaml::setKey(source, root, {}, u"original_id"_s, m_former, yaml::Writing::Text);
                 });
        const QString key = u"former_ids"_s;
        if (!m_loaded.configuration->settings.formerIds.contains(m_former))
            edit(settingsFileOf(m_loaded, key), [&](const yaml::Source &source, const yaml::Node &root) {
                return yaml::appendItem(source, root, {{key}}, yaml::writeScalar(m_former));
            });
    }

    void dropSetting(const QString &key)
    {
        edit(settingsFileOf(m_loaded, key), [&](const yaml::Source &source, const yaml::Node &root) {
            return root.entry(key) ? yaml::removeKey(source, root, {}, key) : QList<TextEdit>();
        });
    }

    /// Puts the new ID in place of the old one, or else at the end.
    void distinguish(const model::Item &item, const QString &key, QChar separator)
    {
        const auto word = [](const QString &id) {
            return QRegularExpression(u"(?<![^/-])%1(?![^/-])"_s.arg(QRegularExpression::escape(id)));
        };
        edit(item.file, [&](const yaml::Source &source, const yaml::Node &root) -> Result<QList<TextEdit>> {
            const yaml::Path path = entryPath(root, item.ref());
            if (path.isEmpty())
                return missingItem(m_loaded, item.ref());
            QString value = yaml::at(root, path).find(key).text();
            while (value.endsWith(separator))
                value.chop(1);
            if (value.isEmpty() || secrets::isMarker(value))
                value = m_id;
            else if (value.contains(word(m_former)) && key != "path"_L1)
                value.replace(word(m_former), m_id);
            else
                value += separator + m_id;
            return yaml::setKey(source, root, path, key, value, yaml::Writing::Text);
        });
    }

    Result<EditedFiles> result() const
    {
        return m_status.transform([this] { return m_edited; });
    }

private:
    void edit(const QString &file,
              const std::function<Result<QList<TextEdit>>(const yaml::Source &, const yaml::Node &)> &make)
    {
        FileDraft draft(file, m_edited.value(file, m_texts.value(file)));
        m_status = m_status.and_then([&] { return draft.take(make(draft.source, draft.root())); });
        if (draft.source.bytes != draft.before)
            m_edited.insert(file, draft.source.bytes);
    }

    const Loaded &m_loaded;
    const EditedFiles &m_texts;
    QString m_former;
    QString m_id;
    EditedFiles m_edited;
    Result<void> m_status;
};

} // namespace

Result<EditedFiles> renameProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                  const QString &id)
{
    ProjectIdEditor editor(loaded, texts, former, id);
    editor.addFormerId();
    return editor.result();
}

Result<EditedFiles> separateProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                    const QString &id, const QStringList &ownStates)
{
    static const QMap<QString, QString> pathKeys{
        {u"s3"_s, u"key"_s}, {u"gcs"_s, u"prefix"_s}, {u"local"_s, u"path"_s}};
    const Configuration &configuration = *loaded.configuration;
    ProjectIdEditor editor(loaded, texts, former, id);
    editor.dropSetting(u"former_ids"_s);
    editor.dropSetting(u"original_id"_s);
    editor.dropSetting(u"removed"_s);
    const auto distinguishIfSet = [&](const model::Item &item, const QString &key) {
        // What a single file implies follows its ID.
        if (item.node.entry(key) && item.placeOf(item.node.find(key)).file != model::impliedFile)
            editor.distinguish(item, key, u'-');
    };
    for (const BuilderPtr &backend : configuration.builders.value(BuilderClass::StateBackend)) {
        if (pathKeys.contains(backend->type) && !ownStates.contains(backend->name) &&
            backend->file != model::impliedFile)
            editor.distinguish(*backend, pathKeys.value(backend->type), u'/');
        distinguishIfSet(*backend, u"project"_s);
        distinguishIfSet(*backend, u"estate_prefix"_s);
    }
    for (const BuilderPtr &builder : configuration.builders.value(BuilderClass::Storage))
        distinguishIfSet(*builder, u"bucket_name"_s);
    for (const model::Storage &storage : configuration.storages)
        distinguishIfSet(storage, u"bucket_name"_s);
    return editor.result();
}

} // namespace csis::config
