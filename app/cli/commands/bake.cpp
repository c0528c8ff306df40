// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/bake/bake.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"

#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Prints the question, which names the accounts.
class BakePrompt
{
public:
    void take(const events::TargetChecked &target)
    {
        for (const events::Account &account : target.accounts)
            m_places.append(target.kind == "sandbox"_L1
                                ? tr("the sandbox")
                                : tr("account %1 (%2)").arg(account.account, account.region));
        m_places.removeDuplicates();
    }
    void take(const events::Ask &) const
    {
        complainRaw(yesNoPrompt(tr("Bake in %1?").arg(m_places.join(", "_L1))) + u' ');
    }

private:
    QStringList m_places;
};

class BakeCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"bake",
                "Build the AMIs of the base images and images that changed, with Packer",
                CommandGroup::Main,
                DryRun::supported(tr("Same as --plan.")),
                {Globals::Project | Globals::Json},
                "bake --plan\nbake\nbake server --force"};
    }

    void declare(OptionSet &options) override
    {
        constexpr int lastPort = 65535;
        options
            .list("images", m_request.selection.names,
                  "OS builders or images, as NAME or NAME@RUNTIME (default: all)")
            .takesName({u"images"_s, u"os_builders"_s});
        options.text("--runtime", m_request.selection.runtime, "Bake only on this runtime").takesRuntime();
        options.flag("--force", m_request.selection.force,
                     "Bake the selected images even if they are current");
        options.flag("--plan", m_request.planOnly, "Show what is due and why, without baking");
        options.flag("--yes", m_yes, "Bake without prompting");
        options.number(
            "--guest-port", m_request.guest.port,
            "In the sandbox, provision the throwaway guest whose SSH server is on this port of 127.0.0.1", 1,
            lastPort);
        options.text("--guest-key", m_request.guest.keyFile, "The private key for the guest")
            .takesFile()
            .needs("--guest-port");
        options.text("--guest-user", m_request.guest.user, "The guest's SSH user (default: the image's)")
            .needs("--guest-port");
        options.text("--events", m_events, eventsHelp).takesFile();
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (m_request.guest.port != 0 && m_request.guest.keyFile.isEmpty())
            return tr("--guest-port needs --guest-key");
        return eventsConflict(m_events, global);
    }

    int execute(const GlobalOptions &global) override
    {
        if (const QString &key = m_request.guest.keyFile; !key.isEmpty() && !QFileInfo(key).isFile())
            return tell(global, runs::refusal(tr("--guest-key: %1 is not a file").arg(key)));
        m_request.tree = treeOptions(global);
        m_request.planOnly = m_request.planOnly || global.dryRun;
        m_request.ask = !m_yes && !m_request.planOnly;
        m_request.guest.keyFile = QFileInfo(m_request.guest.keyFile).absoluteFilePath();

        BakePrompt prompt;
        RunConsole console;
        if (!console.open(m_events))
            return 2;
        console.answers.acceptShortAnswers();
        if (!console.printsEvents())
            console.events.add([&prompt](const events::Event &event) { events::deliver(event, prompt); });
        runs::RunSession session{console.channels()};
        console.onStop([&session] { session.stop(); });

        runs::CommandAnswer answer = runs::bakeImages(m_request, session);
        if (console.printsEvents())
            answer.err += std::exchange(answer.out, {});
        return tell(global, answer);
    }

private:
    runs::BakeRequest m_request;
    QString m_events;
    bool m_yes = false;
};

const RegisterCommand<BakeCommand> registerBake;

} // namespace
} // namespace csis::cli
