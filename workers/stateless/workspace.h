// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lint.h"
#include "core/stateless/projection.h"
#include "core/stateless/settings.h"
#include "core/stateless/source.h"
#include "core/stateless/stamping.h"
#include "workers/stateless/mirror.h"
#include "workers/stateless/tool.h"
#include "workers/stateless/writtenfiles.h"

#include <memory>

namespace csis::stateless {

/// What the sources of a root say before any tool is asked.
struct Survey {
    SourceTree source;
    hcl::Constant variables;
    LintOptions options;
    Inspection inspection;
    QStringList estates; ///< that are written in it
    QList<ProviderPlace> places;
};
/// Reads a root and its modules. `variables`: what the command line says of them. `readsInstalled`: also the remote modules in
/// its .terraform directory. Errors: those of readSourceTree.
Result<Survey> survey(const QString &root, const QMap<QString, QString> &variables, const QStringList &valueFiles, const QProcessEnvironment &environment,
                      const LintOptions &options, bool readsInstalled);

/// The estate that `requested` or the configuration's tags name. Errors: "stateless.estate".
Result<QString> estateOf(const Survey &survey, const QString &requested);

/// Reads the settings file of a root module, if it has one. Errors: "stateless.file", those of readSettings.
Result<EstateSettings> loadSettings(const QString &root);

/// A root as the tool gets it: a copy with markers in it, and a state that lives as long as the copy.
class Workspace
{
public:
    /// Errors: "stateless.copy", "stateless.tool" (init failed; with what it said).
    static Result<Workspace> make(const Survey &survey, const QString &estate, const QString &scratch, const QString &tool, QProcessEnvironment environment,
                                  bool upgradesProviders, const std::function<void(const std::shared_ptr<Tool> &)> &started);

    Tool &tool() const { return *m_tool; }
    const QString &folder() const { return m_folder; }
    /// Empty if the root module uses only the Kubernetes provider.
    const QString &providerVersion() const { return m_providerVersion; }
    /// Its full name; empty if the root module does not use it.
    const QString &kubernetesProvider() const { return m_kubernetesProvider; }
    /// Of all modules, including those that init installed.
    const Inspection &inspection() const { return m_inspection; }
    /// Has OpenTofu evaluate a provider configuration. Errors: "stateless.copy", "stateless.tool".
    Result<ProviderPlace> evaluate(const ProviderPlace &place, const QStringList &variableArguments) const;
    /// Writes what the next plan is made from. Errors: "stateless.copy", "stateless.tool".
    Result<void> write(const QList<Seed> &seeds, const QMap<QString, Tags> &markers, const QMap<QString, QString> &suffixes) const;
    /// Leaves these resources ("type.name") out of every `replace_triggered_by`. Returns true if that changes the copy.
    Result<bool> setQuietTriggers(const QSet<QString> &triggers);
    /// The state as the tool left it.
    QByteArray state() const;
    /// Gives the original the files that an apply wrote. Errors: "stateless.copy".
    Result<void> copyBack() const { return m_written.copyBack(); }
    /// See WrittenFiles::exchange().
    Result<bool> exchangeFiles() { return m_written.exchange(); }
    /// Adds the providers that init chose to the original's lock file. With `upgrades`, they also replace its other versions.
    Result<void> pinProviders(bool upgrades) const;
    /// Removes the `import` blocks from the copy. Returns true if there were any.
    Result<bool> removeImports();
    /// Writes a file of the copy. Errors: "stateless.copy".
    Result<void> put(const QString &path, const QByteArray &bytes) const;

private:
    Result<void> stampModule(const QList<hcl::Syntax> &files, const QString &folder);
    Result<void> readModules(const Survey &survey);

    QString m_folder;
    QString m_provider;
    QString m_kubernetesProvider;
    std::shared_ptr<Tool> m_tool;
    QString m_providerVersion;
    QString m_estate;
    QString m_root; ///< the original of m_folder
    QMap<QString, QList<hcl::Syntax>> m_modules; ///< as the user wrote them, by their directory in the copy
    QSet<QString> m_quietTriggers;
    QString m_scratch;
    Inspection m_inspection;
    QSet<QString> m_taggedByRecord;
    WrittenFiles m_written;
};

} // namespace csis::stateless
