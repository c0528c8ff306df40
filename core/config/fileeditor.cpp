// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/fileeditor.h"

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

yaml::Path parseDottedPath(const QString &text)
{
    yaml::Path path;
    for (const QString &step : text.split(u'.')) {
        bool isIndex = false;
        const int index = step.toInt(&isIndex);
        path.append(isIndex ? yaml::PathStep{{}, index} : yaml::PathStep{step});
    }
    return path;
}

} // namespace

FileEditor::FileEditor(const QString &name, const QByteArray &bytes)
    : m_source{name, bytes}, m_root(yaml::read(m_source).root)
{
}

yaml::Node FileEditor::at(const QString &path) const
{
    return yaml::at(m_root, parseDottedPath(path));
}

void FileEditor::set(const QString &path, const QString &text)
{
    apply(yaml::setScalar(m_source, m_root, parseDottedPath(path), text, yaml::Writing::Text));
}

void FileEditor::add(const QString &path, const QString &lines)
{
    apply(yaml::insertAt(m_source, m_root, parseDottedPath(path), lines));
}

void FileEditor::addAfter(const QString &previous, const QString &key, const QString &text)
{
    apply(yaml::setKey(m_source, m_root, {}, key, text, yaml::Writing::Text));
    const QList<yaml::Entry> entries = m_root.entries();
    const auto above =
        std::ranges::find(entries, previous, [](const yaml::Entry &one) { return one.key.text(); });
    apply(yaml::move(m_source, m_root, {{key}}, above - entries.begin() + 1));
}

void FileEditor::remove(const QString &path)
{
    yaml::Path mapping = parseDottedPath(path);
    const QString key = mapping.takeLast().key;
    apply(yaml::removeKey(m_source, m_root, mapping, key));
}

void FileEditor::setList(const QString &path, const QStringList &entries)
{
    const qsizetype old = yaml::asList(at(path)).size();
    for (const QString &entry : entries)
        apply(yaml::appendItem(m_source, m_root, parseDottedPath(path), entry));
    for (qsizetype i = 0; i < old; ++i)
        apply(yaml::removeItem(m_source, m_root, parseDottedPath(path + u".0"_s)));
}

Result<QByteArray> FileEditor::result() const
{
    return m_status.transform([this] { return m_source.bytes; });
}

void FileEditor::apply(const Result<QList<TextEdit>> &edits)
{
    if (!m_status)
        return;
    if (!edits) {
        m_status = std::unexpected(edits.error());
        return;
    }
    m_source.bytes = yaml::apply(m_source, *edits);
    m_root = yaml::read(m_source).root;
}

} // namespace csis::config
