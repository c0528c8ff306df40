// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/wizardcontroller.h"

#include "core/base/result.h"
#include "workers/cloud/credentials.h"
#include "workers/cloud/discovery.h"

#include <QDir>
#include <QProcessEnvironment>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {

namespace {

/// What the wizard proposes for a new project.
struct Proposals
{
    QString directory = u"csis-project"_s;
    QString user;
    QString keyFile;
};

Proposals findProposals()
{
    Proposals found;
    for (int number = 2; QDir::home().exists(found.directory); ++number)
        found.directory = u"csis-project-%1"_s.arg(number);
    if (const QString login = qEnvironmentVariable("USER"); login != "root"_L1)
        found.user = login;
    for (const QString &file : {u".ssh/id_rsa.pub"_s, u".ssh/id_ecdsa.pub"_s, u".ssh/id_ed25519.pub"_s}) {
        if (QDir::home().exists(file))
            found.keyFile = u"~/"_s + file;
    }
    return found;
}

} // namespace

Result<QStringList> awsProfileNames()
{
    return cloud::readSettings(cloud::awsHome(QProcessEnvironment::systemEnvironment()))
        .transform([](const cloud::UserSettings &user) {
            QStringList names = user.settings.profiles.keys() + user.settings.keys.keys();
            names.removeDuplicates();
            return names;
        });
}

WizardController::WizardController(shell::ProjectWizard *wizard, const QString &commandLine) : QObject(wizard)
{
    using shell::ProjectWizard;
    readProfiles();
    QtConcurrent::run(findProposals).then(this, [wizard](const Proposals &found) {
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
        Q_EMIT created(QDir::home().absoluteFilePath(wizard->directory()));
        wizard->accept();
    });
}

void WizardController::readProfiles()
{
    auto *wizard = static_cast<shell::ProjectWizard *>(parent());
    QtConcurrent::run(awsProfileNames).then(this, [wizard](const Result<QStringList> &names) {
        if (names)
            wizard->setProfiles(*names);
        else
            wizard->showError(names.error().message);
    });
}

} // namespace csis::studio

#include "moc_wizardcontroller.cpp"
