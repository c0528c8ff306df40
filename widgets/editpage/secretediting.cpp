// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/secretediting.h"

#include "core/config/structure.h"
#include "core/config/syntaxerrors.h"
#include "core/secrets/markers.h"
#include "core/secrets/secretbytes.h"
#include "core/yaml/edits.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/look/messagebar.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/editortabs.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

/// A refusal that the new text has and the old one had not.
QString newRefusal(const QString &root, const QString &file, const QByteArray &before,
                   const QByteArray &after)
{
    const auto refusals = [&](const QByteArray &bytes) {
        QList<Diagnostic> found =
            config::checkStructure(yaml::read({file, bytes}).root, root, file).diagnostics;
        found.removeIf([](const Diagnostic &one) { return !one.id.startsWith("secrets."_L1); });
        return found;
    };
    const qsizetype known = refusals(before).size();
    const QList<Diagnostic> now = refusals(after);
    return now.size() > known ? now.last().message : QString();
}

/// True when a text has the value at the path, or under a key of that name elsewhere: what is above it may
/// have moved it.
bool holdsValue(const yaml::Node &node, const yaml::Path &path, const QString &value, const QString &key = {})
{
    const auto last = std::ranges::find_if(path.crbegin(), path.crend(),
                                           [](const yaml::PathStep &step) { return step.index < 0; });
    if (node.isScalar())
        return node.text() == value && last != path.crend() && key == last->key;
    return std::ranges::any_of(node.items(),
                               [&](const yaml::Node &one) { return holdsValue(one, path, value, key); }) ||
           std::ranges::any_of(node.entries(), [&](const yaml::Entry &entry) {
               return holdsValue(entry.value, path, value, entry.key.text());
           });
}

} // namespace

SecretEditing::SecretEditing(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    connect(m_workspace->tabs(), &EditorTabs::revealAsked, this, &SecretEditing::reveal);
    connect(m_workspace->tabs(), &EditorTabs::encryptAsked, this, &SecretEditing::encrypt);
    Actions *actions = workspace->actions();
    actions->add(u"edit.encrypt"_s, u"lock"_s, tr("Encr&ypt this value"), {}, [this] {
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            encrypt(m_workspace->tabs()->currentFile(), shown->editor()->caretLine(),
                    shown->editor()->caretColumn());
    });
}

void SecretEditing::setSecrets(Crypt open, Crypt seal)
{
    m_openSecret = std::move(open);
    m_seal = std::move(seal);
}

void SecretEditing::reveal(const QString &file, const QString &marker)
{
    editor::EditorView *shown = m_workspace->tabs()->view(file);
    if (!shown || !m_openSecret)
        return;
    auto plain = m_openSecret(marker);
    if (!plain) {
        shown->messageBar()->showMessage(look::MessageBar::Kind::Error, plain.error().message);
        return;
    }
    shown->editor()->showPlaintext(marker, *plain);
    secrets::wipe(*plain);
}

void SecretEditing::encrypt(const QString &file, int line, int column)
{
    editor::EditorView *shown = m_workspace->tabs()->view(file);
    if (!shown || !m_seal)
        return;
    const auto refuse = [&](const QString &message) {
        shown->messageBar()->showMessage(look::MessageBar::Kind::Error, message);
    };
    const yaml::Source source{file, m_workspace->tabs()->document(file)->bytes()};
    const auto [root, problems] = yaml::read(source);
    if (std::ranges::any_of(problems, config::losesText))
        return refuse(tr("Nothing was edited. Fix the syntax error in %1 first.").arg(file));
    const yaml::Path path = yaml::pathAt(root, line, column);
    const yaml::Node node = yaml::at(root, path);
    if (path.isEmpty() || !node.isScalar() || node.text().trimmed().isEmpty())
        return refuse(tr("Put the cursor on the value to encrypt."));
    if (secrets::isMarker(node.text()))
        return refuse(tr("This value is already encrypted."));
    const auto marker = m_seal(node.text());
    if (!marker)
        return refuse(marker.error().message);
    const auto edits = yaml::setScalar(source, root, path, *marker);
    if (!edits)
        return refuse(edits.error().message);
    if (const QString refusal =
            newRefusal(m_workspace->root(), file, source.bytes, yaml::apply(source, *edits));
        !refusal.isEmpty())
        return refuse(refusal);
    if (!m_workspace->applyEdits({{file, *edits}}, tr("encrypt %1").arg(yaml::formatPath(path)),
                                 [&](const QString &) { return source.bytes; }))
        return refuse(tr("Nothing was edited: the file has changed or is read-only."));
    // Undo could restore the plaintext, here or in a file it was moved from.
    // Single steps cannot be removed from a history, so all of it is cleared.
    m_workspace->tabs()->forgetHistory();
    const yaml::Node stored = yaml::read({file, m_workspace->diskBytes(file)}).root;
    const bool onDisk = yaml::at(stored, path).text() == node.text() || holdsValue(stored, path, node.text());
    shown->messageBar()->showMessage(
        look::MessageBar::Kind::Info,
        tr("%1 is encrypted. The undo history of all open files was cleared because it may contain the "
           "plaintext.")
                .arg(yaml::formatPath(path)) +
            (onDisk ? u' ' + tr("The file on disk contains the plaintext until you save.") : QString()));
}

} // namespace csis::shell

#include "moc_secretediting.cpp"
