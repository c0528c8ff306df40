// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/appliedcode.h"

#include "core/rules/trialedit.h"
#include "widgets/workspace/elsewhere.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// Every run adds to the list of runs, even if it applies nothing.
QList<QByteArray> recordsOfApplies(const config::SourceTree &tree)
{
    const QString folder = u"meta-state/"_s;
    QList<QByteArray> records;
    for (auto file = tree.files.lowerBound(folder); file != tree.files.end() && file.key().startsWith(folder);
         ++file) {
        if (!file.key().endsWith(meta::file::runs))
            records.append(*file);
    }
    return records;
}

// Null unless all changes can be reverted, since the result would show a value that was never applied.
preview::ComparisonPtr filesWithoutChanges(const rules::Verdict &shown, const model::ItemRef &item)
{
    constexpr qsizetype mostChanges = 8; // each takes several validations
    const rules::Verdict unedited = rules::validateEdited(shown.tree);
    const pending::Pending *pending = unedited.pending.find(item);
    if (!pending || pending->settings.size() > mostChanges)
        return nullptr;
    rules::Verdict reverted = unedited;
    while (pending && !pending->settings.isEmpty()) {
        QList<FileEdit> edits;
        for (const SettingChange &change : pending->settings) {
            if (edits.isEmpty())
                edits = rules::revertEdits(reverted.tree, item, change).value_or(edits);
        }
        if (edits.isEmpty())
            return nullptr;
        reverted = rules::validateEdited(reverted.tree, edits);
        pending = reverted.pending.find(item);
    }
    // A trial has no overlays and no environment, so it says nothing about a file that depends on them.
    preview::PreviewFiles files = preview::compare(reverted.emission, nullptr);
    files.removeIf([&](const preview::PreviewFile &file) {
        const auto *real = shown.emission.file(file.path);
        const auto *trial = unedited.emission.file(file.path);
        return !real || !trial || real->bytes != trial->bytes;
    });
    return preview::comparison(files, nullptr);
}

} // namespace

AppliedCode::AppliedCode(Workspace *workspace, QObject *parent) : QObject(parent), m_workspace(workspace)
{
    connect(workspace, &Workspace::verdictChanged, this, &AppliedCode::update);
    connect(workspace, &Workspace::projectChanged, this, [this] { m_state = {}; });
}

void AppliedCode::update()
{
    const rules::VerdictPtr verdict = m_workspace->verdict();
    if (!verdict || !verdict->emitted)
        return;
    State next{m_workspace->views(), verdict->pending, recordsOfApplies(verdict->tree), {}, {}};
    if (next.records != m_state.records)
        m_state = {};
    for (const pending::Pending &pending : verdict->pending.items) {
        const model::ItemRef item = pending.ref();
        next.changed.insert(item);
        if (pending.action == pending::Pending::Action::Create)
            continue;
        if (m_state.files.contains(item))
            next.files.insert(item, m_state.files.value(item));
        else if (m_state.views && !m_state.changed.contains(item))
            next.files.insert(item, m_state.views->preview);
    }
    m_state = std::move(next);
}

QByteArray AppliedCode::text(const model::ItemRef &item, const QString &path)
{
    if (!m_state.files.contains(item))
        regenerate(item);
    const preview::ComparisonPtr files = m_state.files.value(item);
    const preview::PreviewFile *file = files ? files->file(path) : nullptr;
    return file ? file->bytes : QByteArray();
}

void AppliedCode::regenerate(const model::ItemRef &item)
{
    const rules::VerdictPtr verdict = m_workspace->verdict();
    if (!verdict || !verdict->emitted || std::exchange(m_isRegenerating, true))
        return;
    workElsewhere(
        this, [verdict, item] { return filesWithoutChanges(*verdict, item); },
        [this, item, records = m_state.records](const auto &files) {
            m_isRegenerating = false;
            if (records == m_state.records && m_state.changed.contains(item) && !m_state.files.contains(item))
                m_state.files.insert(item, *files);
            Q_EMIT found();
        });
}

} // namespace csis::shell

#include "moc_appliedcode.cpp"
