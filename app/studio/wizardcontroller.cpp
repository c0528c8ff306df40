// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/wizardcontroller.h"

#include "core/base/result.h"
#include "workers/cloud/credentials.h"
#include "workers/cloud/discovery.h"
#include "workers/desk/proposals.h"

#include <QDir>
#include <QProcessEnvironment>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {

WizardController::WizardController(shell::ProjectWizard *wizard, const QString &commandLine) : QObject(wizard)
{
    using shell::ProjectWizard;
    readProfiles();
    QtConcurrent::run(desk::findProposals, QDir::homePath())
        .then(this, [wizard](const desk::Proposals &found) {
            wizard->propose(u"~/"_s + found.directory, found.user, found.keyFile);
        });
    connect(wizard, &ProjectWizard::discoveryAsked, this,
            [this, wizard](const QString &profile, const QString &region, const QString &vpc) {
                QtConcurrent::run(cloud::discoverAccount, profile, region, vpc,
                                  QProcessEnvironment::systemEnvironment())
                    .then(this, [wizard](const Result<live::StarterValues> &account) {
                        wizard->setDiscovered(account);
                    });
            });
    connect(wizard, &ProjectWizard::creationAsked, this, [this, commandLine](const QStringList &arguments) {
        m_errors.clear();
        m_hasProfile = arguments.contains("--profile"_L1);
        m_client.start(commandLine, arguments, QDir::homePath());
    });
    connect(&m_client, &live::RunClient::errorOutput, this,
            [this](const QByteArray &bytes) { m_errors += bytes; });
    connect(&m_client, &live::RunClient::failedToStart, wizard, &ProjectWizard::showError);
    connect(&m_client, &live::RunClient::finished, this, [this, wizard](int exitCode) {
        if (exitCode != 0) {
            wizard->showError(QString::fromUtf8(m_errors).trimmed());
            return;
        }
        Q_EMIT created(QDir::home().absoluteFilePath(wizard->directory()), m_hasProfile);
        wizard->accept();
    });
}

void WizardController::readProfiles()
{
    auto *wizard = static_cast<shell::ProjectWizard *>(parent());
    QtConcurrent::run(desk::awsProfileNames).then(this, [wizard](const Result<QStringList> &names) {
        if (names)
            wizard->setProfiles(*names);
        else
            wizard->showError(names.error().message);
    });
}

} // namespace csis::studio

#include "moc_wizardcontroller.cpp"
