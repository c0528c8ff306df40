// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/outline/outlinerows.h"

#include "core/config/inactiveoverlays.h"
#include "core/model/singlefile.h"
#include "widgets/outline/outlinemodel.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::outline {
namespace {

// Severities by line of one file, so that an item counts only what lies inside of it.
struct Findings {
    struct Entry {
        int line;
        Severity severity;
    };
    std::map<QString, QList<Entry>> byFile;

    explicit Findings(const QList<Diagnostic> &diagnostics)
    {
        for (const Diagnostic &diagnostic : diagnostics)
            byFile[diagnostic.where.file].append({diagnostic.where.range.begin.line, diagnostic.severity});
        for (auto &[file, entries] : byFile)
            std::ranges::stable_sort(entries, {}, &Entry::line);
    }
    std::pair<int, int> count(const QString &file, int first, int last) const // errors, warnings
    {
        std::pair<int, int> counts;
        if (byFile.empty())
            return counts;
        const auto found = byFile.find(file);
        if (found == byFile.end())
            return counts;
        for (auto entry = std::ranges::lower_bound(found->second, first, {}, &Entry::line);
             entry != found->second.end() && entry->line <= last; ++entry) {
            counts.first += entry->severity == Severity::Error;
            counts.second += entry->severity == Severity::Warning;
        }
        return counts;
    }
};

// Collects the rows of a group. A row that is as it was before is shared with the rows before, wherever it stands there.
class Collector
{
public:
    Collector(const OutlineContent &content, const Findings &findings, const QList<OutlineRowPtr> *before)
        : m_content(content), m_findings(findings), m_before(before)
    {
        if (before)
            m_rows.reserve(before->size() + 1);
        for (const RootEntry &root : content.roots) {
            if (!root.isInRun)
                m_outside.append(root.builder.name);
        }
    }

    void item(const model::Item &item, const QString &detail, Badges badges = {})
    {
        if (!badges.testFlag(Home) && item.file == model::impliedFile)
            return;
        const SourceRange &range = item.node.range();
        badges.setFlag(Transient, item.transient);
        QString note = item.description;
        if (!m_content.pending.isEmpty() || !m_content.elsewhere.isEmpty()) {
            const QString key = item.kind + u':' + item.name;
            badges.setFlag(Pending, m_content.pending.contains(key));
            if (badges.testFlag(Pending))
                note = QString(note + u'\n' + m_content.pending[key]).trimmed();
            badges.setFlag(Elsewhere, m_content.elsewhere.contains(key));
        }
        add({.kind = item.kind, .name = item.name, .file = item.file, .text = item.displayName.isEmpty() ? item.name : item.displayName,
             .detail = detail, .note = note, .place = range.begin, .lastLine = std::max(range.begin.line, range.end.line),
             .badges = badges});
    }
    Badges scopeOf(const QString &builder) const { return m_outside.contains(builder) ? Outside : Badges(); }
    // A root module has the problems of its builder and of its entries.
    void root(const RootEntry &entry, const model::Item &builder)
    {
        const SourceRange &range = builder.node.range();
        Look row{.kind = builder.kind, .name = builder.name, .file = builder.file, .text = builder.name, .detail = entry.region, .note = builder.description,
                 .place = range.begin, .lastLine = range.end.line, .badges = Badges().setFlag(Outside, !entry.isInRun).setFlag(Edited, entry.isEdited),
                 .changes = entry.changes};
        const auto count = [&](const auto &items) {
            for (const auto &item : items) {
                if (item.type != builder.name)
                    continue;
                const auto [errors, warnings] = m_findings.count(item.file, item.node.range().begin.line, item.node.range().end.line);
                row.errors += errors;
                row.warnings += warnings;
            }
        };
        builder.kind == "storage_builders"_L1 ? count(m_content.configuration->storages) : count(m_content.configuration->instances);
        add(row);
    }
    void file(const QString &path, const QString &kind, const QString &text = {}, const QString &detail = {})
    {
        const QString none;
        add({.kind = kind, .name = none, .file = path, .text = text.isEmpty() ? path : text, .detail = detail, .note = none, .lastLine = std::numeric_limits<int>::max()});
    }
    void settings(const model::GlobalSettings &settings)
    {
        OutlineRow row;
        row.target = {{u"config"_s, u"config"_s}, settings.file, settings.node.range().begin};
        if (settings.file == model::impliedFile)
            row.target = {row.target.item, model::singleFile, {}};
        row.text = OutlineModel::tr("Global settings");
        row.kind = u"config"_s;
        row.detail = settings.id;
        m_rows.append(std::make_shared<const OutlineRow>(std::move(row)));
    }
    QList<OutlineRowPtr> take(Badges &worst)
    {
        worst = m_worst;
        return std::move(m_rows);
    }

private:
    /// A row that may be there already, as references: most are, and then no text is touched.
    struct Look {
        const QString &kind;
        const QString &name; ///< empty for a file
        const QString &file;
        const QString &text;
        const QString &detail;
        const QString &note;
        Position place{};
        int lastLine = 0;
        Badges badges{};
        int errors = 0;
        int warnings = 0;
        int changes = 0;

        bool isThing(const OutlineRow &row) const
        {
            return row.target.item.name == name && row.kind == kind && (!name.isEmpty() || row.target.file == file);
        }
        // Offsets lead nowhere from here, and shift with every key above.
        bool isRow(const OutlineRow &row) const
        {
            const Position &at = row.target.place;
            return row.badges == badges && row.changes == changes && row.errors == errors && row.warnings == warnings && at.line == place.line && at.column == place.column
                && row.lastLine == lastLine && row.target.file == file && row.text == text && row.detail == detail && row.note == note;
        }
        OutlineRowPtr make() const
        {
            const model::ItemRef item = name.isEmpty() ? model::ItemRef() : model::ItemRef{kind, name};
            return std::make_shared<const OutlineRow>(OutlineRow{{item, file, place}, text, kind, detail, note, badges, errors, warnings, lastLine, changes});
        }
    };

    void add(Look row)
    {
        const auto [errors, warnings] = m_findings.count(row.file, row.place.line, row.lastLine);
        row.errors += errors;
        row.warnings += warnings;
        row.badges.setFlag(Error, row.errors > 0);
        row.badges.setFlag(Warning, row.warnings > 0);
        m_worst |= row.badges & (Badges(Error) | Warning);
        // Rows come and go in few places, so the same row stands where the last one was found, or a little further.
        const qsizetype until = m_before ? std::min(m_next + 3, m_before->size()) : 0;
        for (qsizetype at = m_next; at < until; ++at) {
            const OutlineRowPtr &old = m_before->at(at);
            if (!row.isThing(*old))
                continue;
            m_next = at + 1;
            m_rows.append(row.isRow(*old) ? old : row.make());
            return;
        }
        m_rows.append(row.make());
    }

    const OutlineContent &m_content;
    const Findings &m_findings;
    const QList<OutlineRowPtr> *m_before;
    QStringList m_outside; ///< root modules that the run leaves out
    qsizetype m_next = 0;
    QList<OutlineRowPtr> m_rows;
    Badges m_worst;
};

// A home that only one instance names belongs to it. A shared one is listed with the storages.
QHash<QString, QString> homeOwners(const config::Configuration &tree)
{
    QHash<QString, QString> owners;
    for (const model::Instance &instance : tree.instances) {
        if (tree.storage(instance.home))
            owners.insert(instance.home, owners.contains(instance.home) ? QString() : instance.name);
    }
    owners.removeIf([](const auto &owner) { return owner.value().isEmpty(); });
    return owners;
}

QString storageDetail(const config::Configuration &tree, const model::Storage &storage)
{
    const auto *builder = tree.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, storage.type);
    const auto *ebs = dynamic_cast<const model::EbsBuilder *>(builder);
    if (storage.state != "active"_L1)
        return storage.state;
    return ebs ? u"%1 GiB"_s.arg(storage.size.value_or(ebs->size)) : builder ? builder->traits().capability.toUpper() : storage.type;
}

void collect(Collector &rows, const OutlineContent &content, OutlineGroup group)
{
    const auto isOverlay = [&](const QString &path) { return config::isInOverlayFolder(path) || content.activeOverlays.contains(path); };
    if (group == OutlineGroup::Overlays) {
        for (const QString &path : content.files) {
            if (isOverlay(path))
                rows.file(path, u"overlays"_s, path.section(u'/', -1), content.activeOverlays.contains(path) ? OutlineModel::tr("active") : QString());
        }
        return;
    }
    if (group == OutlineGroup::Files || group == OutlineGroup::Records) {
        const bool files = group == OutlineGroup::Files;
        for (const QString &path : files ? content.files : content.metaFiles) {
            if (!isOverlay(path))
                rows.file(path, files ? u"files"_s : u"records"_s);
        }
        if (files && content.configuration && content.configuration->isSingleFile)
            rows.file(model::impliedFile, u"files"_s);
        return;
    }
    const config::Configuration *tree = content.configuration.get();
    if (!tree)
        return;
    switch (group) {
    case OutlineGroup::Roots:
        for (const RootEntry &entry : tree->isSingleFile ? QList<RootEntry>() : content.roots) {
            if (const model::Item *builder = tree->item(entry.builder))
                rows.root(entry, *builder);
        }
        break;
    case OutlineGroup::Storages:
        for (const auto owners = homeOwners(*tree); const model::Storage &storage : tree->storages) {
            if (!owners.contains(storage.name))
                rows.item(storage, storageDetail(*tree, storage), rows.scopeOf(storage.type));
        }
        break;
    case OutlineGroup::Instances:
        for (const auto owners = homeOwners(*tree); const model::Instance &instance : tree->instances) {
            rows.item(instance, instance.machineType.isEmpty() ? instance.image : instance.machineType, rows.scopeOf(instance.type));
            if (const model::Storage *home = tree->storage(instance.home); home && owners.value(home->name) == instance.name)
                rows.item(*home, storageDetail(*tree, *home), rows.scopeOf(home->type) | Home);
        }
        break;
    case OutlineGroup::Images:
        for (const model::Image &image : tree->images)
            rows.item(image, image.sourceImage);
        break;
    case OutlineGroup::Groups:
        for (const model::Group &one : tree->groups)
            rows.item(one, one.isRoot ? OutlineModel::tr("root") : one.isDefault ? OutlineModel::tr("default") : QString());
        break;
    case OutlineGroup::Users:
        for (const model::User &user : tree->users)
            rows.item(user, user.email == user.name ? QString() : user.email);
        break;
    case OutlineGroup::Builders:
        for (const auto &list : tree->builders) {
            for (const config::BuilderPtr &builder : list) {
                if (builder)
                    rows.item(*builder, builder->type);
            }
        }
        break;
    case OutlineGroup::Settings:
        if (!tree->settings.file.isEmpty())
            rows.settings(tree->settings);
        for (const model::Executable &executable : tree->executables)
            rows.item(executable, executable.version);
        break;
    case OutlineGroup::Overlays:
    case OutlineGroup::Files:
    case OutlineGroup::Records:
        break;
    }
}

// One stretch is exchanged; what stands before and behind it is the same thing in both.
OutlineChange changeOf(const QList<OutlineRowPtr> &before, const QList<OutlineRowPtr> &now)
{
    const auto same = [](const OutlineRowPtr &a, const OutlineRowPtr &b) { return a == b || a->sameThing(*b); };
    qsizetype head = 0;
    while (head < before.size() && head < now.size() && same(before.at(head), now.at(head)))
        ++head;
    qsizetype tail = 0;
    while (tail < before.size() - head && tail < now.size() - head
           && same(before.at(before.size() - 1 - tail), now.at(now.size() - 1 - tail)))
        ++tail;
    OutlineChange change{head, before.size() - head - tail, now.size() - head - tail, {}};
    for (qsizetype row = 0; row < now.size(); ++row) {
        if (row >= head && row < now.size() - tail)
            continue;
        const OutlineRowPtr &old = before.at(row < head ? row : row - now.size() + before.size());
        if (old != now.at(row) && !old->looksLike(*now.at(row)))
            change.looks.append(int(row));
    }
    return change;
}

} // namespace

bool OutlineRow::sameThing(const OutlineRow &other) const
{
    return target.item == other.target.item && (!target.item.name.isEmpty() || target.file == other.target.file);
}

bool OutlineRow::looksLike(const OutlineRow &other) const
{
    return badges == other.badges && changes == other.changes && errors == other.errors && warnings == other.warnings && text == other.text
        && detail == other.detail && note == other.note;
}

OutlineRowsPtr outlineRows(const OutlineContent &content, const OutlineRowsPtr &before)
{
    static std::atomic<quint64> last{0};
    auto made = std::make_shared<OutlineRows>();
    made->number = ++last;
    made->before = before ? before->number : 0;
    const Findings findings(content.diagnostics);
    for (size_t group = 0; group < outlineGroupCount; ++group) {
        Collector rows(content, findings, before ? &before->groups[group] : nullptr);
        collect(rows, content, OutlineGroup(group));
        made->groups[group] = rows.take(made->worst[group]);
    }
    made->changes = outlineChanges(before ? *before : OutlineRows(), *made);
    return made;
}

std::array<OutlineChange, outlineGroupCount> outlineChanges(const OutlineRows &before, const OutlineRows &now)
{
    std::array<OutlineChange, outlineGroupCount> changes;
    for (size_t group = 0; group < outlineGroupCount; ++group)
        changes[group] = changeOf(before.groups[group], now.groups[group]);
    return changes;
}

} // namespace csis::outline
