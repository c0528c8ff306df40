// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/hclpanel.h"

#include "core/model/singlefile.h"
#include "core/pending/rowtext.h"
#include "widgets/editpage/appliedcode.h"
#include "widgets/editpage/changemarks.h"
#include "widgets/editpage/rootpanel.h"
#include "widgets/effect/itemprice.h"
#include "widgets/look/icons.h"
#include "widgets/preview/previewmodel.h"

#include <QBoxLayout>
#include <QHelpEvent>
#include <QToolTip>

using namespace Qt::StringLiterals;

namespace csis::shell {

HclPanel::HclPanel(Workspace *workspace, QWidget *allFiles)
    : m_workspace(workspace), m_applied(new AppliedCode(workspace, this)), m_root(new RootPanel(workspace))
{
    for (QLabel *label : {m_title, m_note, m_reason})
        label->setTextFormat(Qt::PlainText);
    m_title->setFont(look::Look::heading(font()));
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_note->setWordWrap(true);
    m_note->setMinimumSize(1, 2 * fontMetrics().lineSpacing()); // so that most notes do not move the code
    m_reason->setObjectName(u"no-hcl"_s);
    m_reason->setWordWrap(true);
    m_reason->setAlignment(Qt::AlignCenter);
    m_reason->setMargin(look::spaceLarge);
    m_code->setAccessibleName(tr("HCL of the selected item"));
    m_code->viewport()->installEventFilter(this);
    m_stack->addWidget(m_reason);
    m_stack->addWidget(m_code);
    m_stack->addWidget(m_root);
    m_price->setMinimumWidth(60); // a long price must not take room from the YAML
    m_allFiles->setText(tr("All files"));
    m_allFiles->setToolTip(tr("Show every generated file"));
    m_allFiles->setIcon(look::icon(u"folder"_s));
    m_allFiles->setCheckable(true);
    layOut(allFiles);

    connect(workspace, &Workspace::typingEnded, this,
            [workspace] { workspace->refresher()->mark(u"hcl"_s); });
    connect(m_code, &preview::ListingView::fileLineChosen, this, &HclPanel::showSource);
    connect(m_applied, &AppliedCode::found, this, &HclPanel::refresh);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_item = {};
        m_setting = {};
    });
}

void HclPanel::layOut(QWidget *allFiles)
{
    auto *revert = new QToolButton;
    revert->setDefaultAction(m_workspace->action(u"edit.revert"_s));
    for (QToolButton *button : {revert, m_allFiles}) {
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setAutoRaise(true);
    }
    const auto rowOf = [](QWidget *left, QWidget *right) {
        auto *row = new QWidget;
        auto *layout = new QHBoxLayout(row);
        layout->setContentsMargins(look::space, 0, look::spaceSmall, 2);
        layout->addWidget(left, 1);
        layout->addWidget(right);
        return row;
    };
    QWidget *titleRow = rowOf(m_title, m_price);
    m_noteRow = rowOf(m_note, revert);
    auto *header = new QHBoxLayout;
    header->setContentsMargins(0, 0, look::spaceSmall, 0);
    header->addWidget(titleRow, 1);
    header->addWidget(m_allFiles, 0, Qt::AlignRight | Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, look::spaceSmall, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    layout->addWidget(m_noteRow);
    layout->addWidget(m_stack, 1);
    layout->addWidget(allFiles, 1);
    allFiles->hide();
    setFocusProxy(m_code);
    connect(m_stack, &QStackedWidget::currentChanged, this, [this] {
        const bool showsRoot = m_stack->currentWidget() == m_root;
        m_noteRow->setVisible(!showsRoot && !m_allFiles->isChecked());
        if (!m_allFiles->isChecked())
            setFocusProxy(showsRoot ? m_root->code() : m_code);
    });
    connect(m_allFiles, &QToolButton::toggled, this, [=, this](bool showsAll) {
        for (QWidget *part : {titleRow, static_cast<QWidget *>(m_stack)})
            part->setVisible(!showsAll);
        m_noteRow->setVisible(!showsAll && m_stack->currentWidget() != m_root);
        allFiles->setVisible(showsAll);
        setFocusProxy(showsAll ? allFiles : m_stack->currentWidget() == m_root ? m_root->code() : m_code);
        if (showsAll)
            Q_EMIT allFilesOpened();
    });
}

void HclPanel::refresh()
{
    const auto project = m_workspace->configuration();
    // Until a new line is validated, the cursor can seem to be in the next item.
    const bool isSettled = m_workspace->isCurrent() && !m_workspace->tabs()->isUntold();
    if (const Selection *selection = m_workspace->selection();
        isSettled && !(selection->item().name.isEmpty() && selection->setting().key.isEmpty())) {
        m_setting = selection->setting();
        m_item = selection->item();
        m_key = selection->key();
    }
    const model::Item *item = project ? project->item(m_item) : nullptr;
    const preview::ComparisonPtr files =
        project && m_applied->views() ? m_applied->views()->preview : nullptr;
    const bool isStale = files && !m_workspace->verdict()->emitted;
    if (const RootModule *root = project ? m_workspace->views()->roots.find(m_item) : nullptr) {
        showRoot(*root);
        return;
    }
    if (!m_setting.key.isEmpty()) {
        showSetting(files);
    } else if (item || !isStale) { // a half-typed line can hide its item for a moment
        const preview::PreviewFile *file =
            item && files ? preview::fileOfItem(*files, *item, m_key, path()) : nullptr;
        m_file = file ? *file : preview::PreviewFile();
        m_reason->setText(file ? QString() : reasonForNoCode(item));
        m_stack->setCurrentIndex(file ? 1 : 0);
        showHeader(item);
        preview::Listing listing{path(), m_file.bytes, {}, {}, preview::boilerplateIn(m_file)};
        addChanges(listing);
        m_code->setListing(listing, file ? linesOf(*item, m_key) : preview::LineRange());
    }
    const bool isDimmed = isStale && !m_workspace->holdsErrors();
    const bool isOutside =
        item && std::ranges::any_of(m_workspace->views()->roots.list, [this](const RootModule &one) {
            return !one.isInRun && path().startsWith(one.root.folder + u'/');
        });
    m_code->setStale(isDimmed || isOutside);
    if (isDimmed)
        m_note->setText(tr("The YAML has errors. This is the last valid HCL."));
    else if (isOutside)
        m_note->setText(tr("The run configuration leaves this root module out."));
}

void HclPanel::showRoot(const RootModule &root)
{
    m_file = {};
    showHeader(nullptr);
    m_title->setText(u"%1 / %2"_s.arg(root.root.lifecycle, root.root.name));
    m_title->setToolTip({});
    m_stack->setCurrentWidget(m_root);
    m_root->showRoot(root.builder);
}

void HclPanel::showSetting(const preview::ComparisonPtr &files)
{
    const preview::SettingCode code =
        files ? preview::codeOfSetting(*files, m_setting.key) : preview::SettingCode();
    const bool hasCode = !code.lines.isEmpty();
    m_file = hasCode ? *code.file : preview::PreviewFile();
    m_settingLines = code.lines;
    m_reason->setText(hasCode ? QString() : reasonForNoCode(code));
    m_stack->setCurrentIndex(hasCode ? 1 : 0);
    showHeader(nullptr);
    m_title->setText(m_setting.key);
    m_title->setToolTip(Qt::convertFromPlainText(path()));
    preview::Listing listing{path(), m_file.bytes, {}, {}, preview::boilerplateIn(m_file)};
    addChanges(listing);
    if (hasCode)
        m_note->setText(tr("Its part of %1").arg(preview::shortFileName(path())));
    // Such a change is recorded for each item that it affects, and any of them has the applied text.
    const SourceRange &written = m_setting.where.range;
    const auto isOwn = [&](const SettingChange &change) {
        return change.location.file == m_setting.where.file &&
               written.begin.line <= change.location.range.begin.line &&
               change.location.range.begin.line <= written.end.line;
    };
    const auto &pending = m_applied->pending().items;
    const auto affected = std::ranges::find_if(
        pending, [&](const pending::Pending &item) { return std::ranges::any_of(item.settings, isOwn); });
    if (hasCode && listing.applied.isEmpty() && affected != pending.end())
        listing.applied = m_applied->text(affected->ref(), path());
    m_code->setListing(listing, code.lines);
}

void HclPanel::showHeader(const model::Item *item)
{
    m_title->clear();
    m_note->clear();
    m_note->setToolTip({});
    const ViewsPtr views = m_applied->views() ? m_applied->views() : m_workspace->views();
    m_price->setPrice(
        item ? priceOf(*m_workspace->configuration(), item->ref(), views->cost, views->appliedCost)
             : look::Price());
    if (!item)
        return;
    m_title->setText(item->displayName);
    m_title->setToolTip(Qt::convertFromPlainText(path()));
    const pending::Pending *pending = m_applied->pending().find(item->ref());
    if (preview::isLaunchScript(path()) && !(pending && pending->isDeleted())) {
        m_note->setText(tr("Its launch script, which runs once as root at the first boot"));
    } else if (pending) {
        const int room = std::max(m_note->width(), width() / 2) * 5 / 2; // three lines at most
        m_note->setText(m_note->fontMetrics().elidedText(headline(*pending), Qt::ElideRight, room));
        m_note->setToolTip(
            Qt::convertFromPlainText(pending::RowText::describe(*pending), Qt::WhiteSpaceNormal));
    } else if (const QStringList roots = sharedBy(*item); !roots.isEmpty()) {
        m_note->setText(
            tr("It affects %n root module(s): %1", nullptr, int(roots.size())).arg(roots.join(u", "_s)));
    } else if (!path().isEmpty() && preview::moduleCallIn(m_file, item->ref()).isEmpty()) {
        m_note->setText(tr("Its part of %1").arg(preview::shortFileName(path())));
    }
}

// An instance or a storage is in one root module, and a single file has no names for them.
QStringList HclPanel::sharedBy(const model::Item &item) const
{
    const bool isShared = item.kind != "instances"_L1 && item.kind != "storages"_L1;
    return isShared && !m_workspace->configuration()->isSingleFile
               ? m_workspace->views()->roots.affectedBy(item.ref())
               : QStringList();
}

// The most serious consequence comes first, because the end may not fit.
QString HclPanel::headline(const pending::Pending &pending) const
{
    if (pending.settings.isEmpty() || pending.action == pending::Pending::Action::Create)
        return pending::RowText::describe(pending, u" · "_s);
    pending::Pending sorted = pending;
    std::ranges::stable_sort(sorted.settings, std::greater(), &SettingChange::consequence);
    QStringList texts = pending::RowText::texts(sorted);
    if (pending.action == pending::Pending::Action::Replace)
        texts.prepend(m_item.kind == "instances"_L1 ? tr("The next apply replaces this instance")
                                                    : tr("The next apply replaces this storage"));
    return texts.join(u" · "_s);
}

QString HclPanel::reasonForNoCode(const model::Item *item) const
{
    if (m_workspace->verdict() && !m_workspace->verdict()->emitted)
        return tr("The HCL appears once the errors in the YAML are fixed.");
    if (!item)
        return tr("Select an instance, a storage or a user to see its HCL.");
    const config::Configuration &project = *m_workspace->configuration();
    if (elsewhereItems(project).contains(item->kind + u':' + item->name))
        return tr("%1 has no HCL, because it is managed outside this project.").arg(item->name);
    if (const model::Storage *storage = item->kind == "storages"_L1 ? project.storage(item->name) : nullptr;
        storage && storage->state != "active"_L1)
        return tr("%1 has no HCL, because its state is %2.").arg(item->name, storage->state);
    const auto &files = m_workspace->views()->preview->files;
    const auto other = std::ranges::find_if(files, [ref = item->ref()](const preview::PreviewFile &file) {
        return !file.path.endsWith(".tf"_L1) &&
               std::ranges::any_of(file.provenance,
                                   [&](const terraform::PlacedSpan &span) { return span.item == ref; });
    });
    if (other != files.end())
        return tr("%1 has no HCL of its own. It affects %2, which is under All files.")
            .arg(item->name, preview::shortFileName(other->path));
    return tr("%1 has no HCL, because nothing in the next run uses it.").arg(item->name);
}

QString HclPanel::reasonForNoCode(const preview::SettingCode &code) const
{
    if (!m_applied->views())
        return reasonForNoCode(nullptr);
    if (code.file)
        return tr("%1 has no HCL of its own. It affects %2, which is under All files.")
            .arg(m_setting.key, preview::shortFileName(code.file->path));
    if (code.isOfAccount)
        return tr("%1 sets up the AWS account. That HCL depends on what the account already has, so its "
                  "changes appear in the review.")
            .arg(m_setting.key);
    return tr("%1 has no HCL of its own.").arg(m_setting.key);
}

preview::LineRange HclPanel::linesOf(const model::Item &item, const QString &key, QStringList words) const
{
    const preview::LineRange call = preview::moduleCallIn(m_file, item.ref());
    if (!call.isEmpty() && (key.isEmpty() || key == "name"_L1))
        return call;
    if (item.kind == "users"_L1) {
        words = {item.name};
    } else if (words.isEmpty() && !preview::isLaunchScript(path())) {
        for (const yaml::Node &value : yaml::asList(item.node.find(key)))
            words.append(value.isScalar() ? value.text() : value.find(u"name").text());
        words << key.section(u'.', -1) << key.section(u'_', 0, 0);
    }
    if (key == "storages"_L1)
        words.append(u"mount"_s);
    preview::LineRange lines = preview::linesOfKey(m_file, item.ref(), key, words);
    if (key == "public_keys"_L1 && lines.last > lines.first) // the keys follow the line of their account
        ++lines.first;
    if (!lines.isEmpty())
        return lines;
    return call.isEmpty() ? preview::linesOfKey(m_file, item.ref(), {}, {item.name}) : call;
}

void HclPanel::addChanges(preview::Listing &listing)
{
    const auto project = m_workspace->configuration();
    m_causes.clear();
    QSet<model::ItemRef> contributors;
    for (const terraform::PlacedSpan span : m_file.provenance)
        contributors.insert(span.item);
    for (const model::ItemRef &ref : std::as_const(contributors)) {
        const bool ownsFile =
            preview::isLaunchScript(path()) ? ref == m_item : !preview::moduleCallIn(m_file, ref).isEmpty();
        const pending::Pending *pending = ownsFile ? m_applied->pending().find(ref) : nullptr;
        if (!pending || !project->item(ref))
            continue;
        if (pending->action == pending::Pending::Action::Create) {
            const bool isMarked = ChangeMarks::isMarkedAsNew(*m_workspace->verdict(), *pending);
            for (int line = isMarked ? int(m_file.bytes.count('\n')) : 0; line > 0; --line)
                listing.marks.insert(line - 1, preview::LineMark::Added);
            continue;
        }
        listing.applied = m_applied->text(ref, path());
        for (const SettingChange &change : pending->settings) {
            QStringList added = entriesOfListValue(change.after);
            added.removeIf([before = entriesOfListValue(change.before)](const QString &one) {
                return before.contains(one);
            });
            const model::Item *user = project->user(change.key == "users"_L1 ? added.value(0) : change.owner);
            const preview::LineRange lines = linesOf(user ? *user : *project->item(ref), change.key, added);
            for (int line = lines.first; line <= lines.last; ++line) {
                listing.marks.insert(line, preview::LineMark::Changed);
                m_causes.insert(line, change);
            }
        }
    }
}

// Of the keys that make a line, the one with the fewest lines is shown, and the selected item's among equals.
void HclPanel::showSource(int line)
{
    const auto project = m_workspace->isCurrent() ? m_workspace->configuration() : nullptr;
    if (!project)
        return;
    if (!m_setting.key.isEmpty() && m_settingLines.contains(line)) {
        m_workspace->showSource(m_setting.where);
        return;
    }
    Location best;
    std::tuple<bool, int> bestRank;
    for (const terraform::PlacedSpan span : m_file.provenance) {
        const model::Item *item =
            span.first <= line && line <= span.last ? project->item(span.item) : nullptr;
        const Location where = item ? project->locate(span.item, span.key) : Location();
        if (!item || where.file == model::impliedFile)
            continue;
        const preview::LineRange lines = linesOf(*item, span.key);
        const bool isExact = where != project->locate(span.item) && lines.first <= line && line <= lines.last;
        const std::tuple rank(!isExact, (2 * (lines.last - lines.first)) + (span.item == m_item ? 0 : 1));
        if (best.file.isEmpty() || rank <= bestRank) {
            best = where;
            bestRank = rank;
        }
    }
    // The causes have their positions in the last text without errors.
    m_workspace->showSource(
        m_workspace->verdict()->emitted && m_causes.contains(line) ? m_causes.value(line).location : best);
}

bool HclPanel::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return false;
    const auto *help = static_cast<QHelpEvent *>(event);
    const preview::CodeRow row = m_code->rows().value(m_code->cursorForPosition(help->pos()).blockNumber());
    QStringList tips;
    for (const SettingChange &change : m_causes.values(row.lines.first))
        tips.append(ChangeMarks::describe(change));
    if (row.mark == preview::LineMark::Removed)
        tips = {tr("This line was applied last.")};
    else if (row.isFolded)
        tips.append(tr("Click to show these lines."));
    QToolTip::showText(help->globalPos(),
                       tips.isEmpty() ? QString()
                                      : Qt::convertFromPlainText(tips.join(u'\n'), Qt::WhiteSpaceNormal),
                       m_code);
    return true;
}

} // namespace csis::shell

#include "moc_hclpanel.cpp"
