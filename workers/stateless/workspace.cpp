// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/workspace.h"

#include "core/stateless/folderremedies.h"
#include "core/stateless/identity.h"
#include "core/stateless/originalvalues.h"
#include "core/stateless/providerlock.h"
#include "core/terraform/backendstateless.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/stateless/toolsettings.h"
#include "workers/store/recordstore.h"
#include "workers/store/say.h"
#include "workers/tools/providers.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QStandardPaths>

#include <filesystem>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

const QString stateFile = terraform::statelessStateFile;

// Settings of a user's own work in that root, which would lead the tool out of the copy or secrets out of the memory.
void dropForeign(QProcessEnvironment &environment)
{
    for (const QString &name : environment.keys()) {
        if (name == "TF_DATA_DIR"_L1 || name == "TF_WORKSPACE"_L1 || name.startsWith("TF_LOG"_L1) || name.startsWith("TF_CLI_ARGS"_L1))
            environment.remove(name);
        else if (name == "TF_ENCRYPTION"_L1)
            environment.insert(name, QString::fromUtf8(withoutEncryption(environment.value(name).toUtf8())));
    }
}

// Providers are large: they come from the mirror, or are kept between runs.
Result<void> chooseProviders(const QString &scratch, QProcessEnvironment &environment)
{
    const QString mirror = environment.value(u"CSIS_PROVIDER_MIRROR"_s);
    if (environment.contains(u"TF_CLI_CONFIG_FILE"_s))
        return {};
    if (!mirror.isEmpty()) {
        const Result<QString> file = tools::prepareProviders(QDir(mirror).absolutePath(), scratch + u"/tools"_s);
        if (!file)
            return std::unexpected(file.error());
        environment.insert(u"TF_CLI_CONFIG_FILE"_s, *file);
        return {};
    }
    const QString home = environment.value(u"HOME"_s);
    if (environment.contains(u"TF_PLUGIN_CACHE_DIR"_s) || QFile::exists(home + u"/.terraformrc"_s) || QFile::exists(home + u"/.tofurc"_s))
        return {};
    const QString cache = QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) + u"/csis-studio/providers"_s;
    if (QDir().mkpath(cache)) {
        environment.insert(u"TF_PLUGIN_CACHE_DIR"_s, cache);
        environment.insert(u"TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE"_s, u"true"_s); // that of the copy
    }
    return {};
}

QString lastLines(const QString &text)
{
    return text.trimmed().section(u'\n', -20);
}

// The directory of each module call that init has installed, by key.
QMap<QString, QString> installedModules(const QString &root)
{
    QMap<QString, QString> folders;
    const QJsonDocument manifest = QJsonDocument::fromJson(runs::contentsOf(root + u"/.terraform/modules/modules.json"_s));
    for (const QJsonValue &entry : manifest["Modules"_L1].toArray())
        folders.insert(entry["Key"_L1].toString(), QDir::cleanPath(QDir(root).absoluteFilePath(entry["Dir"_L1].toString())));
    return folders;
}

Inspection inspectSurvey(const Survey &survey, const QMap<QString, QString> &installed)
{
    const auto load = [&installed](const QString &key, const QString &caller, const QString &source) {
        const bool isLocal = source.startsWith("./"_L1) || source.startsWith("../"_L1);
        const QString folder = isLocal ? QDir::cleanPath(QFileInfo(caller).path() + u'/' + source) : installed.value(key);
        return folder.isEmpty() ? QList<hcl::Syntax>() : readModuleFiles(folder).value_or(QList<hcl::Syntax>());
    };
    return inspect(survey.source.modules.value(survey.source.root), survey.variables, survey.options, load);
}

// Init installs a module from an absolute path as a link. Tags must be added to a copy.
Result<void> copyLinkedModules(const QString &root)
{
    for (const QFileInfo &entry : QDir(root + u"/.terraform/modules"_s).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const std::filesystem::path original = entry.filesystemCanonicalFilePath();
        if (!entry.isSymLink() || !QFile::remove(entry.filePath()))
            continue;
        std::error_code error;
        std::filesystem::copy(original, entry.filesystemFilePath(), std::filesystem::copy_options::recursive, error);
        if (error)
            return failure(u"stateless.copy"_s, say("Cannot copy module %1: %2").arg(entry.fileName(), QString::fromStdString(error.message())));
    }
    return {};
}

} // namespace

Result<Survey> survey(const QString &root, const QMap<QString, QString> &variables, const QStringList &valueFiles, const QProcessEnvironment &environment,
                      const LintOptions &options, bool readsInstalled)
{
    for (const QString &file : valueFiles) {
        if (!QFileInfo(file).isReadable())
            return failure(u"stateless.file"_s, say("Cannot read %1").arg(file));
    }
    QByteArray given = (variables.values() + environment.toStringList().filter(QRegularExpression(u"^TF_VAR_"_s))).join(u'"').toUtf8() + '"';
    for (const QFileInfo &file : QDir(root).entryInfoList({u"*.tfvars"_s, u"*.tfvars.json"_s}, QDir::Files))
        given += runs::contentsOf(file.filePath());
    for (const QString &file : valueFiles)
        given += runs::contentsOf(file);
    Result<SourceTree> source = readSourceTree(root, given);
    if (!source)
        return std::unexpected(source.error());
    Survey survey;
    survey.source = std::move(*source);
    for (auto module = survey.source.modules.begin(); module != survey.source.modules.end(); ++module) {
        for (const QString &estate : estatesIn(*module)) {
            if (!survey.estates.contains(estate))
                survey.estates.append(estate);
        }
    }
    // As the tool takes them: the environment, the files that it finds by itself, those that are named, then single ones.
    QStringList values{survey.source.root + u"/terraform.tfvars"_s, survey.source.root + u"/terraform.tfvars.json"_s};
    for (const QString &name : QDir(survey.source.root).entryList({u"*.auto.tfvars"_s, u"*.auto.tfvars.json"_s}, QDir::Files, QDir::Name))
        values.append(survey.source.root + u'/' + name);
    QList<hcl::Syntax> parsed;
    for (const QString &file : values + valueFiles)
        parsed.append(file.endsWith(".json"_L1) ? nativeValues(QJsonDocument::fromJson(runs::contentsOf(file)).object()) : hcl::parse(file, runs::contentsOf(file)));
    QMap<QString, QString> inherited;
    for (const QString &name : environment.keys()) {
        if (name.startsWith("TF_VAR_"_L1))
            inherited.insert(name.sliced(7), environment.value(name));
    }
    const QList<hcl::Syntax> files = survey.source.modules.value(survey.source.root);
    survey.variables = knownVariables(files, parsed, variables, inherited);
    survey.places = providerPlaces(files, survey.variables);
    survey.options = options;
    survey.inspection = inspectSurvey(survey, readsInstalled ? installedModules(survey.source.root) : QMap<QString, QString>());
    if (!options.isGenerated) // `environment` has already lost these settings
        survey.inspection.findings += checkToolSettings(survey.source.root, QProcessEnvironment::systemEnvironment());
    return survey;
}

// The name must not differ between two runs: what carries another one is not ours.
Result<QString> estateOf(const Survey &survey, const QString &requested)
{
    QStringList names = survey.estates;
    if (!requested.isEmpty() && !names.contains(requested))
        names.append(requested);
    if (names.isEmpty())
        return failure(u"stateless.estate"_s, say("No estate is named. Pass --estate, or set `estate` in estate.csis.hcl."));
    if (names.size() > 1)
        return failure(u"stateless.estate"_s, say("Several estates are named: %1. A root module can have only one.").arg(names.join(u", "_s)));
    if (!isEstateName(names.first()))
        return failure(u"stateless.estate"_s, say("Invalid estate name '%1'. Use up to 128 lowercase letters, digits and hyphens, starting with a letter.").arg(names.first()));
    return names.first();
}

Result<EstateSettings> loadSettings(const QString &root)
{
    constexpr qint64 maxSize = 1 << 20;
    const QFileInfo file(root + u'/' + settingsFile);
    if (!file.exists() && !file.isSymLink())
        return {};
    if (!file.isFile() || !file.isReadable() || file.size() > maxSize)
        return failure(u"stateless.file"_s, say("%1 must be a readable file of at most 1 MiB").arg(file.filePath()));
    Result<EstateSettings> settings = readSettings(hcl::parse(file.filePath(), runs::contentsOf(file.filePath())));
    if (settings) {
        settings->records = RecordStore::locate(settings->records, root);
        settings->keyProject = RecordStore::locate(settings->keyProject, root);
    }
    return settings;
}

Result<Workspace> Workspace::make(const Survey &survey, const QString &estate, const QString &scratch, const QString &tool, QProcessEnvironment environment,
                                  bool upgradesProviders, const std::function<void(const std::shared_ptr<Tool> &)> &started)
{
    const Result<Mirror> mirror = Mirror::make(survey.source, scratch + u"/copy"_s);
    if (!mirror)
        return std::unexpected(mirror.error());
    Workspace made;
    made.m_estate = estate;
    made.m_root = survey.source.root;
    if (survey.options.hasRecords) {
        made.m_taggedByRecord = catalog().taggedByRecord;
        for (const QString &type : survey.options.recordOnly.types)
            made.m_taggedByRecord.remove(type);
    }
    made.m_scratch = QFileInfo(scratch).canonicalFilePath();
    made.m_folder = mirror->inside(survey.source.root);
    for (auto module = survey.source.modules.begin(); module != survey.source.modules.end(); ++module) {
        if (const auto stamped = made.stampModule(*module, mirror->inside(module.key())); !stamped)
            return std::unexpected(stamped.error());
    }
    // An override file goes before whatever backend the root has.
    const QByteArray backend = "terraform {\n  backend \"local\" {\n    path = \"" + stateFile.toUtf8() + "\"\n  }\n}\n";
    if (const auto written = made.put(u"csis_stateless_override.tf"_s, backend); !written)
        return std::unexpected(written.error());
    if (const auto written = made.put(QString::fromLatin1(markersFile), encodeMarkers({})); !written)
        return std::unexpected(written.error());
    dropForeign(environment);
    if (const auto chosen = chooseProviders(scratch, environment); !chosen)
        return std::unexpected(chosen.error());
    made.m_tool = std::make_shared<Tool>(tool, environment, made.m_folder);
    started(made.m_tool);
    QStringList init{u"init"_s, u"-input=false"_s, u"-no-color"_s};
    if (upgradesProviders)
        init.append(u"-upgrade"_s);
    const Tool::Ended ended = made.m_tool->ask(init);
    if (!ended.ok()) {
        const QString message = say("%1 init failed: %2").arg(tool, lastLines(ended.said + ended.outcome.message));
        if (!upgradesProviders && !survey.options.isGenerated && ended.said.contains("-upgrade"_L1))
            return failureWith(u"stateless.tool"_s, {message, {FolderRemedies::upgradeProviders()}});
        return failure(u"stateless.tool"_s, message);
    }
    if (const auto read = made.readModules(survey); !read)
        return std::unexpected(read.error());
    const QString lockFile = QString::fromUtf8(runs::contentsOf(made.m_folder + u"/.terraform.lock.hcl"_s));
    const auto locked = [&lockFile](const QString &name) {
        return QRegularExpression(u"^provider \"(\\S+/hashicorp/%1)\" \\{\\s*version\\s*= \"(\\S+)\""_s.arg(name), QRegularExpression::MultilineOption).match(lockFile);
    };
    const QRegularExpressionMatch aws = locked(u"aws"_s);
    made.m_provider = aws.captured(1);
    made.m_providerVersion = aws.captured(2);
    made.m_kubernetesProvider = locked(u"kubernetes"_s).captured(1);
    if (made.m_provider.isEmpty() && made.m_kubernetesProvider.isEmpty())
        return failure(u"stateless.root"_s, say("%1 does not use the hashicorp/aws or hashicorp/kubernetes provider; stateless mode requires one").arg(survey.source.root));
    made.m_written = {mirror->inside(survey.source.top), survey.source.top};
    return made;
}

Result<void> Workspace::put(const QString &path, const QByteArray &bytes) const
{
    QFile file(QDir(m_folder).absoluteFilePath(path));
    if (!QFileInfo(QFileInfo(file).path()).canonicalFilePath().startsWith(m_scratch + u'/'))
        return failure(u"stateless.copy"_s, say("%1 is a link to a module outside the working copy. Call the module by its real path.").arg(path));
    file.remove(); // it may be a link, or read-only
    if (!file.open(QIODevice::WriteOnly | QIODevice::Truncate, QFile::ReadOwner | QFile::WriteOwner) || file.write(bytes) != bytes.size() || !file.flush())
        return failure(u"stateless.copy"_s, say("Cannot write %1: %2").arg(file.fileName(), file.errorString()));
    return {};
}

Result<void> Workspace::stampModule(const QList<hcl::Syntax> &files, const QString &folder)
{
    m_modules.insert(folder, files);
    for (const hcl::Syntax &original : files) {
        const QByteArray text = withOriginalValues(original, m_root, m_quietTriggers);
        const hcl::Syntax file = text == original.text() ? original : hcl::parse(original.file(), text);
        if (const auto written = put(folder + u'/' + file.file().section(u'/', -1), stamped(file, m_estate, m_taggedByRecord)); !written)
            return written;
    }
    return put(folder + u'/' + QString::fromLatin1(stampFile), stampDeclarations());
}

Result<bool> Workspace::setQuietTriggers(const QSet<QString> &triggers)
{
    if (std::exchange(m_quietTriggers, triggers) == triggers)
        return false;
    for (const QString &folder : m_modules.keys()) {
        if (const Result<void> written = stampModule(m_modules.value(folder), folder); !written)
            return std::unexpected(written.error());
    }
    return true;
}

Result<bool> Workspace::removeImports()
{
    QList<hcl::Syntax> files = m_modules.value(m_folder);
    bool hadImports = false;
    for (hcl::Syntax &file : files) {
        const QByteArray text = withoutImports(file);
        hadImports = hadImports || text != file.text();
        file = hcl::parse(file.file(), text);
    }
    return stampModule(files, m_folder).transform([hadImports] { return hadImports; });
}

Result<void> Workspace::pinProviders(bool upgrades) const
{
    const QString name = u"/.terraform.lock.hcl"_s;
    const QByteArray before = runs::contentsOf(m_root + name);
    const QByteArray copy = runs::contentsOf(m_folder + name);
    const QByteArray after = withNewProviders(upgrades ? withoutUpgradedProviders(before, copy) : before, copy);
    return after == before ? Result<void>() : files::replaceFile(m_root + name, after);
}

// What init found out: which call leads to which folder. Modules that it fetched are stamped where they lie.
Result<void> Workspace::readModules(const Survey &survey)
{
    if (const auto copied = copyLinkedModules(m_folder); !copied)
        return copied;
    const QMap<QString, QString> installed = installedModules(m_folder);
    m_inspection = inspectSurvey(survey, installed);
    for (const QString &folder : QSet<QString>(installed.begin(), installed.end())) {
        if (!folder.startsWith(m_folder + u"/.terraform/"_s))
            continue;
        const Result<QList<hcl::Syntax>> files = readModuleFiles(folder);
        if (!files)
            return std::unexpected(files.error());
        if (const auto written = stampModule(*files, folder); !written)
            return written;
    }
    return {};
}

Result<ProviderPlace> Workspace::evaluate(const ProviderPlace &place, const QStringList &variableArguments) const
{
    const QString name = u"csis_stateless_provider.tf"_s;
    const Result<QJsonValue> value = put(name, "locals {\ncsis_stateless_provider = " + place.expression + "\n}\n").and_then([&] {
        return m_tool->evaluate("local.csis_stateless_provider", variableArguments);
    });
    QDir(m_folder).remove(name);
    if (!value)
        return std::unexpected(value.error());
    const hcl::Syntax parsed = nativeValues({{u"value"_s, *value}});
    return placeOfValue(hcl::evaluate(parsed, parsed.child(parsed.child(parsed.root(), 0), 0)).value);
}

QByteArray Workspace::state() const
{
    return runs::contentsOf(m_folder + u'/' + stateFile);
}

Result<void> Workspace::write(const QList<Seed> &seeds, const QMap<QString, Tags> &markers, const QMap<QString, QString> &suffixes) const
{
    if (const auto written = put(stateFile, writeProjection(seeds, m_provider)); !written)
        return written;
    // A record may need a provider that the configuration no longer uses.
    const auto lacksProvider = [this](const Seed &seed) {
        const QString source = seed.record["provider"_L1].toString().section(u'"', 1, 1);
        return !seed.address.type.startsWith("aws_"_L1) && !source.contains("/builtin/"_L1) && !QFileInfo::exists(m_folder + u"/.terraform/providers/"_s + source);
    };
    if (std::ranges::any_of(seeds, lacksProvider)) {
        if (const Tool::Ended ended = m_tool->ask({u"init"_s, u"-input=false"_s, u"-no-color"_s, u"-get=false"_s}); !ended.ok())
            return failure(u"stateless.tool"_s, say("Cannot install a provider that the records need: %1").arg(lastLines(ended.said + ended.outcome.message)));
    }
    return put(QString::fromLatin1(markersFile), encodeMarkers(markers, suffixes));
}

} // namespace csis::stateless
