// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/keycontroller.h"

#include "widgets/workspace/elsewhere.h"
#include "workers/desk/proposals.h"
#include "workers/project/keysources.h"

#include <QFileDialog>

using namespace Qt::StringLiterals;

namespace csis::studio {

void KeyController::serve(shell::Workspace *workspace)
{
    workspace->chooseKey = std::bind_front(chooseKeyFile, workspace);
    workspace->chooseUserList = std::bind_front(chooseUserList, workspace->window());
    workspace->fetchKeys = fetchKeys;
    QObject::connect(workspace, &shell::Workspace::projectChanged, workspace, [workspace] {
        shell::workElsewhere(workspace, &desk::ownPublicKeys,
                             [workspace](const auto &keys) { workspace->ownKeys = *keys; });
    });
}

void KeyController::chooseKeyFile(shell::Workspace *workspace, QObject *owner,
                                  const std::function<void(const QString &)> &then)
{
    const QPointer<QObject> asker(owner);
    const QString path = QFileDialog::getOpenFileName(workspace->window(), tr("SSH public key"),
                                                      QDir::home().filePath(u".ssh"_s),
                                                      tr("Public keys (*.pub);;All files (*)"));
    if (path.isEmpty() || !asker)
        return;
    shell::workElsewhere(
        owner, [path] { return runs::readKeyFile(path); },
        [workspace, then](const std::shared_ptr<const Result<QStringList>> &keys) {
            if (*keys)
                then((*keys)->join(u' '));
            else
                workspace->showMessage(look::MessageBar::Kind::Error, keys->error().message);
        });
}

void KeyController::chooseUserList(QWidget *window, QObject *owner,
                                   const std::function<void(const Result<QString> &)> &then)
{
    const QPointer<QObject> asker(owner);
    const QString path =
        QFileDialog::getOpenFileName(window, tr("List of people"), QDir::homePath(),
                                     tr("Lists (*.csv *.tsv *.txt *.xlsx *.xls *.ods);;All files (*)"));
    if (!path.isEmpty() && asker)
        shell::workElsewhere(
            owner, [path] { return runs::readListFile(path); },
            [then](const std::shared_ptr<const Result<QString>> &text) { then(*text); });
}

void KeyController::fetchKeys(QObject *owner, const QList<rules::KeyAccount> &accounts,
                              const rules::KeysFetched &report)
{
    const std::stop_source stop;
    QObject::connect(owner, &QObject::destroyed, QCoreApplication::instance(),
                     [source = stop]() mutable { source.request_stop(); });
    const auto deliver = [report, asker = QPointer<QObject>(owner)](const rules::KeyAccount &account,
                                                                    const Result<QStringList> &keys) {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [=] {
                if (asker)
                    report(account, keys);
            },
            Qt::QueuedConnection);
    };
    QThreadPool::globalInstance()->start([=] {
        runs::fetchPublishedKeys(accounts, QProcessEnvironment::systemEnvironment(), deliver,
                                 stop.get_token());
    });
}

} // namespace csis::studio
