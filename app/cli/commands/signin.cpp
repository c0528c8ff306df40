// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "core/live/delegatedprofiles.h"
#include "workers/cloud/awscli.h"
#include "workers/cloud/credentials.h"
#include "workers/cloud/toolsignin.h"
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
        options.text("profile", m_profile, "The AWS profile", OptionSet::Presence::Required)
            .takes(Takes::Profile);
        options.text("--region", m_region, "The region of a profile that has none yet");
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
    using Settings = QMap<QString, QString>;

    Result<void> aws(const QStringList &arguments, const QString &profile) const
    {
        constexpr int usageError = 252;
        const process::Command command{u"aws"_s, arguments + QStringList{u"--profile="_s + profile},
                                       QDir::rootPath(), m_environment};
        return process::runInForeground(command).and_then([&](int code) -> Result<void> {
            if (code == 0)
                return {};
            QString message = tr("`%1` exited with code %2.").arg(command.line()).arg(code);
            if (arguments.first() == "login"_L1)
                message +=
                    u' ' +
                    (code == usageError
                         ? tr("This way to sign in needs the AWS CLI 2.32 or later.")
                         : tr("If AWS denied the sign-in, ask your administrator for the managed policy "
                              "SignInLocalDevelopmentAccess. If the account can use only one region, sign in "
                              "with that region."));
            return failure(u"aws.session"_s, message);
        });
    }

    /// Adds the settings that the profile lacks.
    Result<void> complete(const QString &profile, const Settings &settings) const
    {
        Result<void> status;
        for (const auto &[key, value] : settings.asKeyValueRange()) {
            if (status && !value.isEmpty() && m_settings.value(profile, key).isEmpty())
                status = aws({u"configure"_s, u"set"_s, key, value}, profile);
        }
        return status;
    }

    bool hasAny(const QString &profile, const QStringList &keys) const
    {
        return std::ranges::any_of(
            keys, [&](const QString &key) { return !m_settings.value(profile, key).isEmpty(); });
    }

    bool hasOtherCredentials(const QString &profile) const
    {
        return hasAny(profile, {u"aws_access_key_id"_s, u"credential_process"_s, u"role_arn"_s,
                                u"web_identity_token_file"_s});
    }

    Result<void> createPortalProfile() const
    {
        Settings portal{
            {u"sso_start_url"_s, m_startUrl}, {u"sso_account_id"_s, m_account}, {u"sso_role_name"_s, m_role}};
        const bool differs = std::ranges::any_of(portal.keys(), [&](const QString &key) {
            return hasAny(m_profile, {key}) && m_settings.value(m_profile, key) != portal[key];
        });
        const bool hasOtherMethod =
            hasOtherCredentials(m_profile) || hasAny(m_profile, {u"login_session"_s, u"sso_session"_s});
        if (differs || (hasOtherMethod && !hasAny(m_profile, {u"sso_start_url"_s})))
            return failure(
                u"aws.session"_s,
                tr("The profile %1 exists with other settings, and was not changed. Choose another name.")
                    .arg(m_profile));
        if (!hasOtherMethod)
            portal.insert(u"sso_region"_s, m_ssoRegion.isEmpty() ? m_region : m_ssoRegion);
        return complete(m_profile, portal);
    }

    Result<void> logIn(const QString &profile, const QString &region) const
    {
        if (region.isEmpty())
            return failure(u"aws.session"_s,
                           (m_settings.hasProfile(profile)
                                ? tr("The profile %1 has no region. Sign in again, and give its region.")
                                : tr("The profile %1 does not exist. To create it, give its region."))
                               .arg(profile));
        return aws({u"login"_s, u"--region="_s + region}, profile);
    }

    Result<void> signIn()
    {
        m_environment = cloud::environmentFor({}, QProcessEnvironment::systemEnvironment());
        if (!cloud::hasAwsCli(m_environment))
            return failure(u"aws.session"_s,
                           tr("Signing in needs the AWS CLI, version 2. Install it and try again."));
        const Result<cloud::UserSettings> user = cloud::readSettings(cloud::awsHome(m_environment));
        if (!user)
            return std::unexpected(user.error());
        m_settings = user->settings;
        const QString source = live::signInProfileOf(m_settings, m_profile);
        QStringList regions{m_settings.value(source, u"region"_s), m_region,
                            m_settings.value(m_profile, u"region"_s), m_environment.value(u"AWS_REGION"_s),
                            m_environment.value(u"AWS_DEFAULT_REGION"_s)};
        regions.removeAll(QString());
        const QString region = regions.value(0);
        const auto check = [&] {
            return cloud::exportCredentials(m_profile, region, m_environment, {})
                .transform([](const live::AwsKeys &) {});
        };

        QString saved = source == m_profile ? m_region : QString();
        Result<void> status = m_startUrl.isEmpty() ? Result<void>() : createPortalProfile();
        if (!m_startUrl.isEmpty() || hasAny(source, {u"sso_start_url"_s, u"sso_session"_s})) {
            status = status.and_then([&] { return aws({u"sso"_s, u"login"_s}, source); });
        } else if (!hasOtherCredentials(source)) {
            // A profile without a way to sign in is unfinished, unless this computer has a role.
            if (!m_settings.hasProfile(source) || hasAny(source, {u"login_session"_s}) || !check()) {
                status = logIn(source, region);
                // `aws login` saves a region only if it had to ask for one. Without it, the token cannot be
                // renewed.
                saved = region;
            }
        }
        if (status && !m_region.isEmpty() && m_region != region)
            complain(tr("The profile %1 keeps its region, %2. A project can have another one.")
                         .arg(source, region));
        return status.and_then([&] { return complete(source, {{u"region"_s, saved}}); }).and_then(check);
    }

    QProcessEnvironment m_environment;
    live::AwsSettings m_settings;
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
