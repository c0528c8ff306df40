// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The part of the preview that knows what the shown file says: its blocks, its names and where they lead, and which item made
// its lines.
#include "widgets/preview/previewview.h"

#include "widgets/preview/blocklist.h"
#include "widgets/preview/codeassist.h"
#include "widgets/preview/codeview.h"

#include <QCheckBox>
#include <QComboBox>
#include <QTextBlock>
#include <QToolButton>
#include <QTreeView>

#include <optional>

using namespace Qt::StringLiterals;

namespace csis::preview {
void PreviewView::connectNames()
{
    connect(m_blocks, &BlockList::blockChosen, this, [this](int first, int last) { m_code->setMarked(first, last, true); });
    connect(m_code, &CodeView::cursorPositionChanged, this, [this] {
        if (m_shownShape == Shape::Text)
            m_blocks->setLine(m_code->textCursor().blockNumber());
    });
    connect(m_assist, &CodeAssist::moduleAsked, this, &PreviewView::moduleAsked);
    connect(m_assist, &CodeAssist::readingChanged, this, [this] {
        listBlocks();
        showMeaning();
    });
    connect(m_assist, &CodeAssist::targetChosen, this, [this](const Target &target) {
        const int line = m_code->textCursor().blockNumber();
        m_trail.append({m_path, line, line});
        showTarget(target);
    });
    connect(m_back, &QToolButton::clicked, this, [this] {
        if (!m_trail.isEmpty())
            showTarget(m_trail.takeLast());
    });
}

// The chosen file of the emission, or one of a module that a name led to; its path is empty when there is none.
PreviewFile PreviewView::shownFile() const
{
    if (const PreviewFile *file = m_model->file(m_path))
        return *file;
    if (const ModuleFiles *module = m_path.isEmpty() ? nullptr : m_assist->moduleOf(m_path)) {
        const QByteArray bytes = module->value(m_path);
        return {m_path, FileState::Same, bytes, bytes, {}, {}};
    }
    return {};
}

void PreviewView::setModule(const QString &folder, const ModuleFiles &files)
{
    const ModuleFiles *shown = m_path.isEmpty() ? nullptr : m_assist->moduleOf(m_path);
    const ModuleFiles before = shown ? *shown : ModuleFiles();
    m_assist->setModule(folder, files);
    // A file of the module itself is in sight: it, or what stands beside it and gives its names, may be another one, or gone.
    if (shown && folder == m_path.section(u'/', 0, -2) && files != before)
        refreshCode();
}

void PreviewView::rereadModules()
{
    m_assist->askAgain();
}

void PreviewView::showTarget(const Target &target)
{
    m_back->setEnabled(!m_trail.isEmpty());
    m_shapeBox->setCurrentIndex(int(Shape::Text));
    if (m_model->file(target.path)) {
        showFile(target.path);
    } else if (m_assist->moduleOf(target.path)) {
        m_tree->selectionModel()->clear();
        m_path = target.path;
        refreshCode();
    } else {
        return;
    }
    if (const QTextBlock block = m_code->document()->findBlockByNumber(target.line); block.isValid())
        m_code->setTextCursor(QTextCursor(block));
    m_code->setMarked(target.line, target.lastLine, true);
    m_code->setFocus();
}

// Has the shown file read, with those that stand beside it.
void PreviewView::readNames(const PreviewFile &file)
{
    if (!isConfiguration(file.path) || file.state == FileState::Gone) {
        m_assist->clear();
        return;
    }
    RootQuestion question{.path = file.path, .bytes = file.bytes, .disk = file.disk};
    if (const ModuleFiles *module = m_assist->moduleOf(file.path))
        question.siblings = *module;
    else
        question.emission = m_model->shown();
    m_assist->setQuestion(std::move(question));
}

void PreviewView::listBlocks()
{
    const RootReadingPtr &reading = m_assist->reading();
    m_blocks->setBlocks(reading && m_shownShape == Shape::Text ? reading->blocks : QList<hcl::OutlineItem>());
}

// The difference by blocks, once the file is read.
void PreviewView::showMeaning()
{
    const RootReadingPtr &reading = m_assist->reading();
    if (m_shownShape != Shape::Blocks || !reading || reading->path != m_shownPath || reading->bytes != m_shownBytes)
        return;
    showDifference(reading->changes.isEmpty() ? tr("Only the formatting differs.") : changesText(reading->changes));
}

void PreviewView::lineChosen(int line)
{
    const PreviewFile *file = m_model->file(m_path);
    if (!file || shape() != Shape::Text)
        return;
    std::optional<model::ItemRef> item;
    QString key;
    for (const terraform::PlacedSpan innermost : file->provenance) {
        if (line < innermost.first || line > innermost.last)
            continue;
        item = innermost.item;
        key = innermost.key;
    }
    if (item)
        Q_EMIT sourceAsked(*item, key);
}

} // namespace csis::preview
