// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/mainmenus.h"

#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/shell/mainwindow.h"

#include <QCoreApplication>
#include <QObject>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

struct MenuText
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::MainWindow)
};

} // namespace

QMenu *fillMenuBar(QMenuBar *bar, Workspace *workspace)
{
    const auto menu = [&](const QString &title,
                          std::initializer_list<std::initializer_list<const char *>> groups) {
        QMenu *made = bar->addMenu(title);
        for (const auto &group : groups) {
            if (!made->isEmpty())
                made->addSeparator();
            for (const char *id : group)
                made->addAction(workspace->action(QString::fromLatin1(id)));
        }
        return made;
    };
    QMenu *file = menu(MenuText::tr("&File"), {{"file.new", "file.open", "file.template", "file.sandbox"},
                                               {"file.stateless"},
                                               {"file.save", "file.save-all"},
                                               {"file.close", "file.close-tree", "file.quit"}});
    const QMenu *edit =
        menu(MenuText::tr("&Edit"),
             {{"edit.undo", "edit.redo"},
              {"edit.cut", "edit.copy", "edit.paste"},
              {"edit.find", "edit.replace", "edit.find-tree"},
              {"edit.complete", "edit.fix", "edit.rename", "edit.comment", "edit.reveal", "edit.encrypt"},
              {"edit.duplicate", "edit.move-up", "edit.move-down"},
              {"edit.tab-leaves"}});
    menu(MenuText::tr("&View"),
         {{"view.edit", "view.map", "view.runs", "view.state"},
          {"view.outline", "view.item", "view.preview", "view.effect", "view.problems", "view.log",
           "view.search", "view.references", "view.help", "view.editor", "view.next"},
          {"view.zoom-in", "view.zoom-out", "view.zoom-reset", "view.whitespace", "edit.fold", "edit.unfold"},
          {"view.theme-system", "view.theme-light", "view.theme-dark"},
          {"view.reset"}});
    menu(MenuText::tr("&Go"), {{"go.to", "go.line", "go.definition", "go.references"},
                               {"go.next-problem", "go.previous-problem"},
                               {"go.back", "go.forward"},
                               {"go.palette"}});
    menu(MenuText::tr("&Run"), {{"run.dry", "run.plan", "run.apply", "run.stop"},
                                {"run.bake"},
                                {"run.review", "run.plan-on-save"},
                                {"run.sandbox", "run.cloud"},
                                {"run.set-up", "run.overlay", "run.commit"}});
    menu(MenuText::tr("&Tools"), {{"tools.validate", "tools.account", "tools.prices", "tools.found"},
                                  {"state.sync", "state.drift", "state.import", "tools.bootstrap"},
                                  {"sandbox.reset", "sandbox.move-records"},
                                  {"tools.keys", "tools.settings"}});
    menu(MenuText::tr("&Help"), {{"help.manual", "help.what"}, {"help.about"}});

    QObject::connect(edit, &QMenu::aboutToShow, workspace, [workspace] {
        const editor::EditorView *shown = workspace->tabs()->currentView();
        workspace->action(u"edit.undo"_s)
            ->setText(shown ? shown->editorDocument()->undoText() : MenuText::tr("&Undo"));
        workspace->action(u"edit.redo"_s)
            ->setText(shown ? shown->editorDocument()->redoText() : MenuText::tr("&Redo"));
    });
    auto *recent = new QMenu(MenuText::tr("Open &recent"), file);
    recent->setObjectName(u"recent"_s);
    file->insertMenu(workspace->action(u"file.template"_s), recent);
    return recent;
}

} // namespace csis::shell
