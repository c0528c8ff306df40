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
                          std::initializer_list<std::initializer_list<const char *>> groups,
                          QMenu *parent = nullptr) {
        QMenu *made = parent ? parent->addMenu(title) : bar->addMenu(title);
        for (const auto &group : groups) {
            if (!made->isEmpty())
                made->addSeparator();
            for (const char *id : group)
                made->addAction(workspace->action(QString::fromLatin1(id)));
        }
        return made;
    };
    QMenu *file = menu(MenuText::tr("&File"), {{"file.new", "file.open", "file.clone", "file.sandbox"},
                                               {"file.stateless"},
                                               {"file.save", "file.save-all"},
                                               {"file.close", "file.close-tree", "file.quit"}});
    const QMenu *edit =
        menu(MenuText::tr("&Edit"),
             {{"edit.undo", "edit.redo", "edit.revert"},
              {"edit.cut", "edit.copy", "edit.paste"},
              {"edit.find", "edit.replace", "edit.find-tree"},
              {"edit.complete", "edit.fix", "edit.rename", "edit.comment", "edit.reveal", "edit.encrypt"},
              {"edit.duplicate", "edit.move-up", "edit.move-down"},
              {"edit.tab-leaves"}});
    menu(MenuText::tr("&View"),
         {{"view.state", "view.map", "view.edit", "view.runs"},
          {"view.outline", "view.preview", "view.item", "view.effect", "view.files", "view.history",
           "view.problems", "view.log", "view.search", "view.references", "view.help", "view.editor",
           "view.next"},
          {"view.zoom-in", "view.zoom-out", "view.zoom-reset", "view.whitespace", "edit.fold", "edit.unfold"},
          {"view.theme-system", "view.theme-light", "view.theme-dark"},
          {"view.reset"}});
    menu(MenuText::tr("&Go"), {{"go.to", "go.line", "go.definition", "go.references"},
                               {"go.next-problem", "go.previous-problem"},
                               {"go.back", "go.forward"},
                               {"go.palette"}});
    QMenu *project = menu(MenuText::tr("&Project"),
                          {{"project.add-users", "project.add-instances", "project.add-storages"},
                           {"project.settings", "command.ssh-config", "command.ssh-instructions"}});
    menu(MenuText::tr("AWS account"),
         {{"command.sign-in", "tools.account", "command.iam-policy", "command.self-test"},
          {"tools.bootstrap", "command.bootstrap", "command.bootstrap-remove"}},
         project);
    menu(MenuText::tr("Recovery"),
         {{"command.undelete"},
          {"command.snapshot-list", "command.snapshot-restore", "command.snapshot-delete"}},
         project);
    menu(MenuText::tr("Images"),
         {{"run.bake", "command.image-register", "command.image-prerequisites"},
          {"command.release", "command.upgrade-image"},
          {"command.dispose", "run.release"}},
         project);
    menu(MenuText::tr("Secrets"),
         {{"command.encrypt", "command.decrypt"}, {"command.reencrypt", "command.public-safe"}}, project);
    menu(MenuText::tr("Upgrade and convert"),
         {{"command.upgrade-defaults", "command.upgrade-modules", "run.upgrade-providers"},
          {"command.write-defaults", "command.project-rename", "command.project-new"}},
         project);
    project->addSeparator();
    project->addAction(workspace->action(u"command.destroy"_s));
    menu(MenuText::tr("Tea&m"),
         {{"team.get", "team.share"},
          {"team.state", "state.sync", "state.history"},
          {"command.access", "command.member-kit", "command.member-kits", "command.member-policy"}});
    menu(MenuText::tr("&Run"), {{"run.apply", "run.plan", "run.dry", "run.stop"},
                                {"run.review", "run.plan-on-save"},
                                {"run.sandbox", "run.cloud", "run.set-up"}});
    menu(MenuText::tr("&Tools"),
         {{"tools.validate", "tools.prices", "tools.found"},
          {"state.refresh", "state.drift", "state.import-storage", "state.import", "tools.state-server"},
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
    file->insertMenu(workspace->action(u"file.sandbox"_s), recent);
    return recent;
}

} // namespace csis::shell
