// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/linehints.h"

#include "core/cost/costtext.h"
#include "core/pending/rowtext.h"
#include "core/rules/decidedvalues.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linenotes.h"
#include "widgets/editpage/changemarks.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

// A hint would give away the value that it describes.
bool hintRevealsSecret(const config::Configuration &project, const model::ItemRef &item)
{
    if (!project.sealed)
        return false;
    if (std::ranges::contains(project.encryptedValues, item, &config::EncryptedValue::item))
        return true;
    const model::Instance *plain = item.kind == "instances"_L1 ? project.instance(item.name) : nullptr;
    const model::Instance *sealed = project.sealed->instance(item.name);
    return plain &&
           (!sealed || sealed->machineType != plain->machineType || sealed->schedule != plain->schedule);
}

} // namespace

LineHints::LineHints(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    workspace->refresher()->add(u"hints"_s, nullptr, [this] { refresh(); });
    connect(workspace->tabs(), &EditorTabs::currentFileChanged, this, &LineHints::refresh,
            Qt::QueuedConnection);
    connect(workspace->tabs(), &EditorTabs::hintsNeeded, this, &LineHints::refresh, Qt::QueuedConnection);
    connect(
        workspace->tabs(), &EditorTabs::caretMoved, this,
        [this](const QString &, int line) {
            if (line != m_caretLine && (m_links.contains(line) || m_links.contains(m_caretLine)))
                refresh();
        },
        Qt::QueuedConnection);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &LineHints::refresh);
}

void LineHints::refresh()
{
    const EditorTabs *tabs = m_workspace->tabs();
    const auto project = m_workspace->configuration();
    if (!project || !tabs->currentView() || !m_workspace->isCurrent() || tabs->isUntold())
        return;
    const editor::YamlEditor *editor = tabs->currentView()->editor();
    const auto [first, last] = editor->visibleLines();
    m_view = m_workspace->shown().fromText.map({tabs->currentFile(), {{first}, {last}}});
    const auto isWanted = [&](const model::Item &item) {
        return isInView({item.file, item.node.range()}) && !hintRevealsSecret(*project, item.ref());
    };
    m_links.clear();
    if (tabs->showsHints()) {
        addDecidedValues();
        addChanges(*editor->document());
        for (const overview::Attention &one : m_workspace->live()->summary()->attention) {
            if (const model::Item *item =
                    one.level == overview::Attention::Level::Advice ? project->item(one.item) : nullptr;
                item && isWanted(*item))
                add(project->locate(one.item), one.brief);
        }
        for (const model::Instance &instance : project->instances) {
            if (isWanted(instance))
                addInstance(instance);
        }
        for (const model::Storage &storage : project->storages) {
            if (const cost::ItemCost *cost =
                    isWanted(storage) ? m_workspace->views()->cost.find(storage.ref()) : nullptr) {
                const Location size = project->locate(storage.ref(), u"size"_s);
                add(size.file == storage.file ? size : project->locate(storage.ref()),
                    cost->monthly > 0 ? cost::CostText::amount(*cost)
                                      : cost::CostText::details(*cost).value(0));
            }
        }
    }
    m_caretLine = editor->caretLine();
    if (m_links.contains(m_caretLine) && m_hints.contains(m_caretLine))
        m_hints[m_caretLine].append(tr("Ctrl+click"));
    editor->notes()->setHints(std::exchange(m_hints, {}));
}

bool LineHints::isInView(const Location &where) const
{
    return where.range.begin.line <= m_view.range.end.line &&
           where.range.end.line >= m_view.range.begin.line && where.file == m_view.file;
}

void LineHints::add(const Location &where, const QString &hint)
{
    const LineMap &toText = m_workspace->shown().toText;
    const int line = where.range.begin.line;
    if (isInView(where) && !hint.isEmpty() && !toText.isEdited(where.file, line, line))
        m_hints[toText.line(where.file, line)].append(hint);
}

void LineHints::addDecidedValues()
{
    const rules::Verdict &verdict = *m_workspace->verdict();
    for (const rules::DecidedValue &value : rules::decidedValues(verdict.loaded, verdict.meta, m_view)) {
        add({m_view.file, {{value.line}, {value.line}}}, value.text);
        if (!value.source.file.isEmpty())
            m_links.insert(m_workspace->shown().toText.line(m_view.file, value.line));
    }
}

void LineHints::addInstance(const model::Instance &instance)
{
    const auto project = m_workspace->configuration();
    const cost::ItemCost *cost = m_workspace->views()->cost.find(instance.ref());
    for (const cost::CostLine &charge : cost ? cost->lines : QList<cost::CostLine>()) {
        const cost::InstanceType *type =
            charge.meter == cost::Meter::Instance ? cost::instanceType(charge.variant) : nullptr;
        Location where = project->locate(instance.ref(), u"machine_type"_s);
        const QString source = where.file;
        const bool isWritten = !instance.machineType.isEmpty() && where.file == instance.file;
        if (!type || (!isWritten && project->sealed)) // the runtime's default may be encrypted
            continue;
        if (!isWritten)
            where = project->locate(instance.ref());
        // Otherwise addDecidedValues() has named the type.
        if (!isWritten && project->isSingleFile && !project->overlays.contains(source))
            add(where, type->name);
        cost::InstanceType brief = *type;
        if (brief.architecture == "x86_64"_L1)
            brief.architecture.clear();
        add(where, cost::CostText::amount(*cost));
        add(where, cost::CostText::hardware(brief));
    }
    if (instance.schedule && !instance.schedule->allPeriods().isEmpty())
        add(project->locate(instance.ref(), u"schedule"_s), pending::RowText::schedule(*instance.schedule));
}

void LineHints::addChanges(const QTextDocument &text)
{
    QMap<int, std::pair<const pending::Pending *, const SettingChange *>> mostSerious;
    for (const pending::Pending &item : m_workspace->verdict()->pending.items) {
        for (const SettingChange &change : item.settings) {
            if (!isInView(change.location))
                continue;
            auto &known =
                mostSerious[ChangeMarks::linesOf(item, change, m_workspace->shown().toText, text).first()];
            if (!known.second || known.second->consequence < change.consequence)
                known = {&item, &change};
        }
    }
    for (const auto &[line, found] : mostSerious.asKeyValueRange()) {
        const auto &[item, change] = found;
        const QString words = consequence(*item, *change);
        // A key that was deleted has no line of its own.
        m_hints[line].append(change->location == item->location ? u"%1: %2"_s.arg(change->key, words)
                                                                : words);
    }
}

QString LineHints::consequence(const pending::Pending &item, const SettingChange &change)
{
    if (!change.obstacle.isEmpty())
        return tr("cannot be applied");
    if (change.key == "storages"_L1 && !item.detached.isEmpty() && !item.isDeleted())
        return tr("unmounts %1").arg(item.detached.join(u", "_s));
    if (change.key == "availability_zone"_L1 && item.kind == "storages"_L1 &&
        pending::RowText::verbOf(item) == pending::Verb::Move)
        return tr("moves with its data");
    switch (change.consequence) {
    case Consequence::Deletion:
        return tr("deletes data");
    case Consequence::Replacement:
        return tr("replaces %1").arg(item.name);
    case Consequence::LostProtection:
        return tr("lowers protection");
    case Consequence::Restart:
        return tr("restart");
    case Consequence::Access:
        return tr("changes access");
    case Consequence::Waiting:
    case Consequence::InPlace:
        break;
    }
    return pending::RowText::line(change).weight == pending::ChangeLine::Weight::Irreversible
               ? tr("cannot shrink again")
               : tr("updated in place");
}

} // namespace csis::shell

#include "moc_linehints.cpp"
