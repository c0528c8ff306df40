// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/materialize.h"

#include "app/cli/command.h"
#include "app/cli/console.h"
#include "workers/files/localstate.h"
#include "workers/files/settings.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class MaterializeCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"materialize", "Create a decrypted copy of a generated directory and print its path", CommandGroup::Scripts,
                DryRun::rejected(tr("To leave the project as it is, omit it and pass a temporary directory as the destination.")),
                {Globals::RootDir | Globals::AnyDirectory | Globals::Overlay | Globals::Json}}; // every step of a run is given its overlays
    }

    void declare(OptionSet &options) override
    {
        options.text("source", m_source, "The generated directory", OptionSet::Presence::Required).takesDirectory();
        options.text("dest", m_destination, "Where to write the copy (default: under _private/)").takesDirectory();
    }

    int execute(const GlobalOptions &global) override
    {
        const QString source = absolutePath(m_source);
        const QString root = treeRoot(global);
        const QString destination = m_destination.isEmpty() ? QString() : absolutePath(m_destination);
        const Result<QString> folder = files::materialize(source, root, files::settingsOf(root).generationDirectory, destination);
        // A runner script starts OpenTofu next.
        const Result<void> ready = folder.and_then([&](const QString &copy) {
            return destination.isEmpty() ? files::protectLocalStates(copy) : Result<void>();
        });
        if (!ready) {
            complain(u"materialize: "_s + ready.error().message);
            return 1;
        }
        if (global.json)
            printJson(QJsonObject{{u"folder"_s, *folder}});
        else
            print(*folder);
        return 0;
    }

private:
    QString m_source;
    QString m_destination;
};

const RegisterCommand<MaterializeCommand> registerMaterialize;

} // namespace
} // namespace csis::cli
