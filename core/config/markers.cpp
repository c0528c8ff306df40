// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Encrypted values in the documents of a load.
#include "core/config/markers.h"

#include "core/base/names.h"
#include "core/config/loadstate.h"
#include "core/config/say.h"
#include "core/model/registry.h"
#include "core/schema/scalars.h"
#include "core/schema/shorthand.h"
#include "core/yaml/derived.h"
#include "core/secrets/markers.h"
#include "core/yaml/rewrite.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

/// A number, truth value or choice as generated files write it; nothing when the text is none.
std::optional<QString> properForm(const schema::Field &field, const QString &plain)
{
    const QString text = plain.trimmed();
    if (field.type == schema::FieldType::Integer) {
        const auto decimal = schema::decimalInteger(text);
        const auto number = decimal ? decimal : schema::clearInteger(text);
        return number ? std::optional(QString::number(*number)) : std::nullopt;
    }
    if (field.type == schema::FieldType::Boolean) {
        const auto truth = text == "1"_L1 || text == "0"_L1 ? std::optional(text == "1"_L1) : schema::booleanWord(text);
        return truth ? std::optional(*truth ? u"true"_s : u"false"_s) : std::nullopt;
    }
    const QString choice = field.foldCase ? text.toLower() : plain;
    return field.choices.contains(choice) ? std::optional(choice) : std::nullopt;
}

class FaceWalk
{
public:
    FaceWalk(const yaml::Node &root, const schema::Kind *document, const OpenMarker &open) : m_root(root), m_document(document), m_open(open) {}

    Faces faces()
    {
        Faces made = visit(m_root, {}, {}, -1);
        made.values = m_values;
        for (const auto &[value, index] : std::as_const(m_shaped)) {
            made.shaped.append(value);
            if (index >= 0) // an entry of a list is known by its name, which may be encrypted itself
                made.shaped.last().item.name = entryName(made.opened.find(value.item.kind).items().value(index));
        }
        made.odd = m_odd;
        return made;
    }

private:
    /// `path` leads to the mapping that holds `key`.
    Faces visit(const yaml::Node &node, const QList<schema::PathPart> &path, const QString &key, qsizetype index)
    {
        if (node.isScalar())
            return secrets::isMarker(node.text()) ? marker(node, path, key) : Faces{node, node};
        if (node.isSequence())
            return sequence(node, path, key);
        return node.isMapping() ? mapping(node, path, key, index) : Faces{node, node};
    }

    Faces marker(const yaml::Node &node, const QList<schema::PathPart> &path, const QString &key)
    {
        const schema::Field *field = fieldAt(path, key);
        const Publicity publicity = publicityOf(field, key);
        const QString text = node.text().trimmed();
        const std::optional<QString> plain = m_open(node, publicity);
        m_values.insert(node.identity(), {publicity, text});
        if (!plain)
            return {node, node};
        const yaml::Node opened = yaml::withText(node, *plain);
        m_values.insert(opened.identity(), {publicity, text});
        // Generated files have the long form, and no place for the marker of the short one.
        if (field && field->shorthand && field->type != schema::FieldType::Any && yaml::isDerived(field->shorthand->expand(opened).value_or(yaml::Node())))
            m_odd.append({node.range(), key, *plain, {}, true});
        else if (publicity == Publicity::Shape)
            keepShaped(path, key, properForm(*field, *plain).value_or(QString()), *plain, node);
        return {opened, publicity == Publicity::Hidden ? node : opened};
    }

    void keepShaped(const QList<schema::PathPart> &path, const QString &key, const QString &proper, const QString &plain, const yaml::Node &marker)
    {
        if (proper != plain) {
            m_odd.append({marker.range(), key, plain, proper});
            return;
        }
        // The settings are one item, and `config:` is no step in its keys.
        const bool isListed = !path.isEmpty() && path.first().index >= 0;
        const bool isConfig = !isListed && !path.isEmpty() && path.first().key == "config"_L1;
        QStringList steps;
        for (qsizetype i = isListed || isConfig ? 1 : 0; i < path.size(); ++i)
            steps.append(path.at(i).key);
        steps.append(key);
        const model::ItemRef item{isListed ? path.first().key : u"config"_s, {}};
        m_shaped.append({{item, steps.join(u'.'), plain, marker.text().trimmed()}, isListed ? path.first().index : -1});
    }

    Faces sequence(const yaml::Node &node, const QList<schema::PathPart> &path, const QString &key)
    {
        QList<yaml::Node> opened;
        QList<yaml::Node> sealed;
        bool changed = false;
        for (qsizetype i = 0; i < node.items().size(); ++i) {
            const Faces item = visit(node.items().at(i), path, key, i);
            changed = changed || item.opened.identity() != node.items().at(i).identity();
            opened.append(item.opened);
            sealed.append(item.sealed);
        }
        return changed ? Faces{yaml::withItems(node, opened), yaml::withItems(node, sealed)} : Faces{node, node};
    }

    Faces mapping(const yaml::Node &node, QList<schema::PathPart> path, const QString &key, qsizetype index)
    {
        if (!key.isEmpty())
            path.append({key, index});
        QList<yaml::Entry> opened;
        QList<yaml::Entry> sealed;
        bool changed = false;
        for (const yaml::Entry &entry : node.entries()) {
            const Faces value = visit(entry.value, path, entry.key.text(), -1);
            changed = changed || value.opened.identity() != entry.value.identity();
            opened.append({entry.key, value.opened});
            sealed.append({entry.key, value.sealed});
        }
        return changed ? Faces{yaml::withEntries(node, opened), yaml::withEntries(node, sealed)} : Faces{node, node};
    }

    const schema::Field *fieldAt(const QList<schema::PathPart> &path, const QString &key) const
    {
        const schema::Kind *kind = m_document ? schema::kindAt(*m_document, m_root, path) : nullptr;
        const schema::Field *field = kind ? kind->field(key) : nullptr;
        return field ? &schema::scalarField(*field) : nullptr;
    }

    static Publicity publicityOf(const schema::Field *field, const QString &key)
    {
        if (key == "name"_L1 || key == "aliases"_L1 || key == "members"_L1 || key == "admins"_L1 || (field && field->isReference()))
            return Publicity::Public;
        using enum schema::FieldType;
        return field && (field->type == Integer || field->type == Boolean || field->type == Choice) ? Publicity::Shape : Publicity::Hidden;
    }

    const yaml::Node &m_root;
    const schema::Kind *m_document;
    const OpenMarker &m_open;
    MarkerValues m_values;
    QList<std::pair<EncryptedValue, qsizetype>> m_shaped; ///< with the place in the list
    QList<OddValue> m_odd;
};

} // namespace

Faces facesOf(const yaml::Node &root, const schema::Kind *document, const OpenMarker &open)
{
    return FaceWalk(root, document, open).faces();
}

namespace {

/// Opens the markers of one file and says what could not be opened.
class FileOpening
{
public:
    FileOpening(LoadState &state, const QString &file, secrets::Opened &opened) : m_state(state), m_file(file), m_opened(opened) {}

    std::optional<QString> operator()(const yaml::Node &marker, Publicity publicity)
    {
        const QString text = marker.text().trimmed();
        const Location where{m_file, marker.range()};
        Result<QString> plain = failure(u"secrets.sealed"_s, {});
        if (m_state.options.opener)
            plain = m_state.options.opener->open(text);
        if (!plain) {
            m_opened.unopened.append(where);
            report(plain.error(), where);
            return std::nullopt;
        }
        m_opened.texts.insert(text, *plain);
        if (publicity == Publicity::Hidden)
            hide(*plain);
        m_plain.append(text + u'\n' + *plain);
        return *plain;
    }

    /// Rules report a key together with its value, so the keys around an unopened marker are unknown too. Top-level keys are
    /// left out, because they hold whole lists of items. Returns whether `node` contains such a marker.
    bool addUnopenedKeys(const yaml::Node &node, bool isTopLevel)
    {
        bool found = node.isScalar() && secrets::isMarker(node.text()) && !m_opened.texts.contains(node.text().trimmed());
        for (const yaml::Node &item : node.items())
            found = addUnopenedKeys(item, false) || found;
        for (const yaml::Entry &entry : node.entries()) {
            if (!addUnopenedKeys(entry.value, false))
                continue;
            found = true;
            if (!isTopLevel)
                m_opened.unopened.append({m_file, {entry.key.range().begin, entry.value.range().end}});
        }
        return found;
    }

    /// Each marker that could be opened, with its plaintext.
    const QStringList &plain() const { return m_plain; }

    /// What stands in the place of a number and is none may be anything, so no message shows it.
    void judge(const OddValue &odd)
    {
        if (odd.isShorthand) {
            m_state.error(u"secrets.spelling"_s,
                          Say::tr("`%1` is encrypted in a short form, which generated files do not have; write the long form, such as a number "
                                  "without a unit, or do not encrypt it")
                              .arg(odd.key),
                          {m_file, odd.range});
        } else if (!odd.proper.isEmpty()) {
            m_state.error(u"secrets.spelling"_s,
                          Say::tr("`%1` is encrypted in a form that generated files do not have; write a plain number, true or false, or the "
                                  "choice as it is listed, and encrypt that")
                              .arg(odd.key),
                          {m_file, odd.range});
        } else if (!meansDefault(odd.plain)) {
            hide(odd.plain);
        }
    }

private:
    // Programs print a text of several lines line by line.
    void hide(const QString &plain)
    {
        constexpr qsizetype tellingLine = 8;
        QStringList texts{plain};
        if (plain.contains(u'\n')) {
            for (const QString &line : plain.split(u'\n')) {
                if (line.trimmed().size() >= tellingLine)
                    texts.append(line.trimmed());
            }
        }
        for (const QString &text : std::as_const(texts)) {
            if (!text.trimmed().isEmpty() && !m_opened.hidden.contains(text))
                m_opened.hidden.append(text);
        }
    }

    // What is wrong with the identity is said once a file, what is wrong with a value at each.
    void report(const Error &error, const Location &where)
    {
        const bool ofIdentity = error.id == "secrets.no-identity"_L1 || error.id == "secrets.identity"_L1;
        if (error.message.isEmpty() || (ofIdentity && m_identitySaid))
            return;
        const QList<Diagnostic> &refused = m_state.file(m_file).structure.diagnostics;
        if (std::ranges::any_of(refused, [&](const Diagnostic &one) { return one.where.range == where.range; }))
            return; // none may stand there, which no key would change
        m_identitySaid = m_identitySaid || ofIdentity;
        QString path;
        const QList<Structure::Marker> &markers = m_state.file(m_file).structure.markers;
        for (const Structure::Marker &marker : markers) {
            if (marker.range == where.range)
                path = marker.path;
        }
        m_state.error(error.id, u"%1: %2: %3"_s.arg(m_state.fullPath(m_file), path, error.message), where);
    }

    LoadState &m_state;
    QString m_file;
    secrets::Opened &m_opened;
    bool m_identitySaid = false;
    QStringList m_plain;
};

} // namespace

std::shared_ptr<const secrets::Opened> openMarkers(LoadState &state)
{
    auto opened = std::make_shared<secrets::Opened>();
    bool any = false;
    if (state.options.opener)
        state.options.opener->forgetIdentities();
    for (const CachedFilePtr &cached : state.files) {
        CachedFile &file = *cached;
        const QString &path = file.path;
        if (!file.hasMarkers())
            continue; // its faces are the document itself
        any = true;
        FileOpening opening(state, path, *opened);
        const schema::Kind *kind = file.folder.isEmpty() && !state.cfgFiles.contains(path) ? model::documentKind(u"overlays") : model::documentKindOf(path);
        Faces faces = facesOf(file.document.root, kind, std::ref(opening));
        if (!opened->unopened.isEmpty())
            opening.addUnopenedKeys(file.document.root, true);
        // What was read from another face does not count any more; what was read from the same one knows its values.
        if (file.faces.values.isEmpty() || file.plaintexts != opening.plain()) {
            file.faces = std::move(faces);
            file.plaintexts = opening.plain();
            file.bound.clear();
        }
        for (const OddValue &odd : std::as_const(file.faces.odd))
            opening.judge(odd);
        state.markerValues.insert(file.faces.values);
        state.configuration.encryptedValues += file.faces.shaped;
    }
    // Records hold markers too, older ones perhaps; what cannot be opened there is no fault of the tree.
    for (auto file = state.tree.files.lowerBound(u"meta-state/"_s); file != state.tree.files.cend() && file.key().startsWith("meta-state/"_L1); ++file) {
        for (const secrets::MarkerPlace &place : secrets::markersIn(QByteArrayView(*file))) {
            const QString marker = QString::fromLatin1(file->sliced(place.begin, place.length));
            any = true;
            if (state.options.opener && !opened->texts.contains(marker)) {
                if (const auto plain = state.options.opener->open(marker))
                    opened->texts.insert(marker, *plain);
            }
        }
    }
    std::ranges::sort(opened->hidden, [](const QString &a, const QString &b) { return a.size() != b.size() ? a.size() > b.size() : a < b; });
    return any ? opened : nullptr;
}

} // namespace csis::config
