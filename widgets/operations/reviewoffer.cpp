// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/reviewoffer.h"

#include "core/yaml/textmap.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

void ReviewOffer::show(Workspace *workspace, const QString &text, const std::function<void()> &takeBack)
{
    look::MessageBar *bar = workspace->message(Topic::Prepared);
    QList<QAction *> actions;
    const auto add = [&](const QString &title, const std::function<void()> &work) {
        actions.append(new QAction(title, workspace->project()));
        QObject::connect(actions.last(), &QAction::triggered, bar, &look::MessageBar::dismiss);
        QObject::connect(actions.last(), &QAction::triggered, workspace->project(), work,
                         Qt::QueuedConnection);
    };
    add(tr("Review"), [workspace] { workspace->action(u"run.apply"_s)->trigger(); });
    if (takeBack)
        add(tr("Take back"), takeBack);
    bar->showMessage(look::MessageBar::Kind::Info, text, actions);
}

ReviewOffer::Texts ReviewOffer::textsOf(Workspace *workspace)
{
    workspace->tabs()->flush();
    Texts texts;
    for (const QString &file : workspace->files())
        texts.insert(file, workspace->bytes(file));
    return texts;
}

void ReviewOffer::showForEdit(Workspace *workspace, const QString &text, const Texts &before)
{
    show(workspace, text, [workspace, before, after = textsOf(workspace)] {
        QList<FileEdit> edits;
        for (const auto &[file, bytes] : after.asKeyValueRange()) {
            // A byte order mark is not part of the text, and stays.
            const qsizetype begin = bytes.startsWith("\xEF\xBB\xBF") ? 3 : 0;
            if (before.value(file, bytes) != bytes)
                edits.append({file,
                              {{yaml::TextMap(bytes).range(begin, bytes.size()),
                                QString::fromUtf8(before[file].mid(begin))}}});
        }
        if (edits.isEmpty() || !workspace->applyEdits(edits, tr("take back"), [&](const QString &file) {
                return after.value(file);
            })) {
            workspace->showMessage(look::MessageBar::Kind::Warning,
                                   tr("Nothing was taken back, because the file has been edited since. "
                                      "Revert the change in the editor."));
            return;
        }
        // An apply from a terminal must not find the request on disk.
        workspace->tabs()->flush();
        for (const FileEdit &edit : std::as_const(edits))
            Q_EMIT workspace->saveAsked(edit.file, false);
        workspace->showStatus(tr("The change is taken back."));
    });
}

} // namespace csis::shell
