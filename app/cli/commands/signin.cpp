// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "workers/cloud/awscli.h"
#include "workers/cloud/credentials.h"
#include "workers/process/foreground.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SignInCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"sign-in",
                "Sign in to an AWS profile in the browser, and create the profile if it is new",
                CommandGroup::Reference,
                DryRun::rejected(tr("`validate --account` checks whether you are signed in.")),
                {},
                "sign-in lab\nsign-in lab --region us-east-2 --start-url https://example.awsapps.com/start "
                "--account 123456789012 --role AdministratorAccess"};
    }

    void declare(OptionSet &options) override
    {
        options.text("profile", m_profile, "The AWS profile", OptionSet::Presence::Required);
        options.text("--region", m_region, "The region of a new profile");
        options.text("--start-url", m_startUrl, "Create the profile for this portal of IAM Identity Center")
            .needs("--region");
        options.text("--account", m_account, "The ID of the AWS account").needs("--start-url");
        options.text("--role", m_role, "The name of the permission set").needs("--start-url");
        options.text("--sso-region", m_ssoRegion, "The region of the portal (default: --region)")
            .needs("--start-url");
    }

    QString validate(const GlobalOptions &) const override
    {
        // The AWS CLI writes these into its configuration file as they are.
        static const QRegularExpression plain(uR"(\A(\w[\w.,+=@:/#-]*)?\z)"_s);
        for (const QString &value : {m_profile, m_region, m_startUrl, m_account, m_role, m_ssoRegion}) {
            if (!plain.match(value).hasMatch())
                return tr("'%1' is not valid here. Leave out spaces and special characters.").arg(value);
        }
        if (m_profile.isEmpty())
            return tr("sign-in needs the name of a profile.");
        return !m_startUrl.isEmpty() && (m_account.isEmpty() || m_role.isEmpty())
                   ? tr("--start-url needs --account and --role.")
                   : QString();
    }

    int execute(const GlobalOptions &) override
    {
        const Result<void> result = signIn();
        if (result)
            printLine(tr("The profile %1 is signed in.").arg(m_profile));
        else
            complain(result.error().message);
        return result ? 0 : 1;
    }

private:
    Result<void> aws(const QStringList &arguments) const
    {
        const process::Command command{u"aws"_s, arguments + QStringList{u"--profile="_s + m_profile},
                                       QDir::rootPath()};
        return process::runInForeground(command).and_then([&](int code) -> Result<void> {
            if (code == 0)
                return {};
            return failure(u"aws.session"_s, tr("`%1` exited with code %2.").arg(command.line()).arg(code));
        });
    }

    Result<void> createProfile() const
    {
        const QList<QStringList> settings{{u"region"_s, m_region},
                                          {u"sso_start_url"_s, m_startUrl},
                                          {u"sso_region"_s, m_ssoRegion.isEmpty() ? m_region : m_ssoRegion},
                                          {u"sso_account_id"_s, m_account},
                                          {u"sso_role_name"_s, m_role}};
        Result<void> status;
        for (const QStringList &setting : settings)
            status = status.and_then([&] { return aws(QStringList{u"configure"_s, u"set"_s} + setting); });
        return status;
    }

    Result<void> signIn() const
    {
        const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        if (!cloud::hasAwsCli(environment))
            return failure(u"aws.session"_s,
                           tr("Signing in needs the AWS CLI, version 2. Install it and try again."));
        const Result<cloud::UserSettings> user = cloud::readSettings(cloud::awsHome(environment));
        if (!user)
            return std::unexpected(user.error());
        const auto profile = user->settings.profiles.value(m_profile);
        const bool isNew =
            !user->settings.profiles.contains(m_profile) && !user->settings.keys.contains(m_profile);
        if (isNew && m_region.isEmpty())
            return failure(
                u"aws.session"_s,
                tr("The profile %1 does not exist. To create it, give its region.").arg(m_profile));
        if (!isNew && !m_startUrl.isEmpty() &&
            (profile.value(u"sso_start_url"_s) != m_startUrl ||
             profile.value(u"sso_account_id"_s) != m_account || profile.value(u"sso_role_name"_s) != m_role))
            return failure(
                u"aws.session"_s,
                tr("The profile %1 exists with other settings, and was not changed. Choose another name.")
                    .arg(m_profile));

        Result<void> status = isNew && !m_startUrl.isEmpty() ? createProfile() : Result<void>();
        if (status && (!m_startUrl.isEmpty() || profile.contains(u"sso_start_url"_s) ||
                       profile.contains(u"sso_session"_s)))
            status = aws({u"sso"_s, u"login"_s});
        else if (status && (isNew || profile.contains(u"login_session"_s)))
            status = aws({u"login"_s, u"--region="_s + profile.value(u"region"_s, m_region)});
        return status.and_then([&] {
            return cloud::exportCredentials(m_profile, profile.value(u"region"_s, m_region), environment, {})
                .transform([](const live::AwsKeys &) {});
        });
    }

    QString m_profile;
    QString m_region;
    QString m_startUrl;
    QString m_account;
    QString m_role;
    QString m_ssoRegion;
};

const RegisterCommand<SignInCommand> registerSignIn;

} // namespace
} // namespace csis::cli
