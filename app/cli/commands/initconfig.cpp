// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/initquestions.h"
#include "app/cli/streams.h"
#include "core/base/text.h"
#include "workers/cloud/discovery.h"
#include "workers/files/treetemplate.h"
#include "workers/process/hints.h"
#include "workers/project/keysources.h"

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// `init-config` is the Python program's name, and keeps its defaults.
template<bool isInit> class InitCommand : public Command
{
public:
    CommandInfo info() const override
    {
        const DryRun dryRun = DryRun::rejected(tr("To look at a template, create the project in a temporary directory."));
        if (!isInit)
            return {"init-config", "Create a project in separate files from a template", CommandGroup::Scripts, dryRun, {Globals::Json}, "init-config my-project --from standard-aws"};
        return {"init", "Create a project", CommandGroup::Main, dryRun, {Globals::Json},
        "init my-project\ninit lab --from lab --profile PROFILE --user NAME --ssh-key ~/.ssh/id_ed25519.pub"};
    }

    void declare(OptionSet &options) override
    {
        options.text("dest", m_destination, isInit ? "The new project's directory; on a terminal, init asks for it" : "The new project's directory").takesDirectory();
        options.text("--from", m_template,
                     isInit ? "The template (default: minimal). In one file: minimal, lab, class, database, europe, gpu or jupyter. In separate files: quickstart, standard-aws, standard-aws-posix or complete"
                            : "A template of `init` (default: standard-aws with --profile, --user or --ssh-key, else quickstart)").takes(Takes::Template);
        options.flag("--force", m_force, "Overwrite existing files");
        options.text("--profile", m_profile,
                     "Fill in the account, region, VPC and subnets of this AWS profile").takes(Takes::Profile);
        options.text("--region", m_region, "The region (default: the profile's); needs --profile or a template in one file");
        options.text("--vpc", m_vpc, "The VPC (default: the region's default VPC)").needs("--profile");
        options.text("--user", m_user, "The login name of the first user");
        options.text("--ssh-key", m_keyFile, "The first user's SSH public key file").takesFile();
    }

    QString validate(const GlobalOptions &global) const override
    {
        return m_destination.isNull() && !asksQuestions(global) ? u"Error: dest is required\nTry 'cs-image-system %1 --help'."_s.arg(fullName()) : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        const auto reject = [this](const QString &message, int code) {
            complain(fullName() + u": "_s + message);
            return code;
        };
        if (asksQuestions(global) && !takeAnswers())
            return reject(tr("The input ended, and nothing was created."), 1);
        const bool fills = !(m_profile + m_user + m_keyFile).isEmpty();
        if (m_template.isEmpty())
            m_template = isInit ? u"minimal"_s : fills ? u"standard-aws"_s : u"quickstart"_s;
        const Result<QString> data = files::dataFolder();
        if (!data)
            return reject(data.error().message, 1);
        const bool isOneFile = files::isSingleFileTemplate(*data, m_template);
        if (fills && !isOneFile && !m_template.startsWith("standard-"_L1))
            return reject(tr("--profile, --user and --ssh-key require a template in one file, such as minimal, or standard-aws or "
                             "standard-aws-posix"),
                          2);
        if (!m_region.isEmpty() && m_profile.isEmpty() && !isOneFile)
            return reject(tr("--region requires --profile or a template in one file, such as minimal"), 2);
        const QString destination = absolutePath(m_destination);
        const Result<live::StarterValues> values = readValues(destination);
        if (!values)
            return reject(values.error().message, 1);
        const Result<QStringList> copied = files::copyTemplate(*data, m_template, destination, m_force, std::bind_front(live::fillStarter, *values));
        if (!copied)
            return reject(copied.error().message, copied.error().id == "template.unknown"_L1 ? 2 : 1);
        if (global.json) {
            printJson(QJsonObject{{u"tree"_s, destination},
                                  {u"template"_s, m_template},
                                  {u"files"_s, QJsonArray::fromStringList(*copied)}});
            return 0;
        }
        complain(tr("Created %1 from the template %2.").arg(m_destination, m_template));
        if (!m_profile.isEmpty())
            complain(tr("Using account %1, region %2, %3.").arg(values->account, values->region, values->subnets.first().vpc));
        complain(tr("Next: %1").arg(nextStep(destination, isOneFile)));
        return 0;
    }

private:
    bool asksQuestions(const GlobalOptions &global) const
    {
        return isInit && Streams::current().isTyped && Streams::current().isTerminal && !global.json && !m_force
            && (m_template + m_profile + m_region + m_user + m_keyFile).isEmpty();
    }

    bool takeAnswers()
    {
        const std::expected<InitAnswers, InputEnded> answers = askForProject(m_destination);
        if (!answers) // without any answer, `init DEST` does what it does in a script
            return answers.error() == InputEnded::BeforeFirstAnswer && !m_destination.isNull();
        m_destination = answers->directory;
        m_profile = answers->profile;
        m_region = answers->region;
        m_user = answers->user;
        m_answers = *answers;
        return true;
    }

    QString nextStep(const QString &destination, bool isOneFile) const
    {
        const QString command = m_profile.isEmpty() ? process::hints().portable().command({u"apply"_s, u"--target"_s, u"sandbox"_s})
            : isOneFile                             ? process::hints().portable().command({u"apply"_s, u"--target"_s, u"cloud"_s})
                                                    : process::hints().portable().command({u"bootstrap"_s, u"--target"_s, u"cloud"_s});
        if (destination == absolutePath({}))
            return command;
        return u"cd %1 && %2"_s.arg(shellQuote(m_destination.startsWith(u'-') ? destination : m_destination), command);
    }

    Result<live::StarterValues> readValues(const QString &destination) const
    {
        const Result<QStringList> keys = m_keyFile.isEmpty() ? m_answers.keys : runs::readKeyFile(m_keyFile);
        if (!keys)
            return std::unexpected(keys.error());
        const QString region = m_region.toLower();
        if (const QString fault = region.isEmpty() ? QString() : regionFault(region); !fault.isEmpty())
            return failure(u"setup.region"_s, u"--region: "_s + fault);
        if (const QString fault = m_user.isEmpty() ? QString() : firstUserFault(m_template, m_user); !fault.isEmpty())
            return failure(u"setup.user"_s, u"--user: "_s + fault);
        Result<live::StarterValues> values = m_answers.account.value_or(live::StarterValues());
        if (!m_profile.isEmpty() && !m_answers.account)
            values = cloud::discoverAccount(m_profile, region, m_vpc, QProcessEnvironment::systemEnvironment());
        if (values) {
            values->project = destination.section(u'/', -1);
            if (m_profile.isEmpty())
                values->region = region;
            values->user = m_user;
            values->publicKeys = *keys;
        }
        return values;
    }

    QString m_destination;
    QString m_template;
    QString m_profile;
    QString m_region;
    QString m_vpc;
    QString m_user;
    QString m_keyFile;
    InitAnswers m_answers;
    bool m_force = false;
};

const RegisterCommand<InitCommand<true>> registerInit;
const RegisterCommand<InitCommand<false>> registerInitConfig;

} // namespace
} // namespace csis::cli
