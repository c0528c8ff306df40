// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/initquestions.h"

#include "app/cli/console.h"
#include "app/cli/streams.h"
#include "core/config/projectedit.h"
#include "core/model/singlefile.h"
#include "core/people/userlist.h"
#include "core/rules/trialedit.h"
#include "workers/cloud/discovery.h"
#include "workers/desk/proposals.h"
#include "workers/files/diskfiles.h"
#include "workers/files/treetemplate.h"
#include "workers/project/keysources.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr auto declined = "none"_L1;

std::optional<QString> readTypedLine()
{
    QByteArray line;
    for (char byte = 0; ::read(Streams::current().input, &byte, 1) == 1; line += byte) {
        if (byte == '\n')
            return QString::fromUtf8(line).trimmed();
    }
    return std::nullopt;
}

/// Asks questions until the input ends.
struct Interview
{
    bool hasAnswer = false;

    /// `fault` says what is wrong with an answer. Returns false at the end of the input.
    bool ask(QString &answer, const QString &question, const QString &proposal,
             const std::function<QString(const QString &)> &fault)
    {
        while (true) {
            complainRaw(u"%1 [%2]: "_s.arg(question, proposal));
            const std::optional<QString> line = readTypedLine();
            if (!line) {
                complainRaw(u"\n"_s);
                return false;
            }
            hasAnswer = true;
            answer = desk::withHomeExpanded(line->isEmpty() ? proposal : *line);
            const QString problem = fault(answer);
            if (problem.isEmpty())
                return true;
            complain(problem);
        }
    }
};

QString directoryFault(const QString &directory)
{
    const QDir there(directory);
    if (there.exists(model::singleFile) || there.exists(u"cfg"_s))
        return tr("%1 has a project already. Choose another directory.").arg(directory);
    if (there.exists(u"tfmodules"_s))
        return tr("%1 has a folder named tfmodules already. Choose another directory.").arg(directory);
    QFileInfo nearest(QDir::cleanPath(there.absolutePath()));
    while (!nearest.exists())
        nearest = QFileInfo(nearest.path());
    return nearest.isDir() && nearest.isWritable()
               ? QString()
               : tr("%1 is not a directory that you can write to. Choose another.").arg(nearest.filePath());
}

QString loginFault(const QString &user)
{
    const QString fault = people::loginNameFault(user);
    return fault.isEmpty() ? firstUserFault(u"minimal"_s, user) : fault;
}

bool askForKeys(Interview &interview, InitAnswers &answers, const QString &proposal)
{
    QString file;
    return interview.ask(file, tr("Your SSH public key file, or none"), proposal, [&](const QString &path) {
        const Result<QStringList> keys = path == declined ? QStringList() : runs::readKeyFile(path);
        answers.keys = keys.value_or(QStringList());
        return keys ? QString() : keys.error().message;
    });
}

bool askForProfileAndRegion(Interview &interview, InitAnswers &answers)
{
    const QStringList profiles = desk::awsProfileNames().value_or(QStringList());
    const auto profileFault = [&](const QString &name) {
        return name == declined || profiles.contains(name)
                   ? QString()
                   : tr("Enter one of these, or none to try the project in the sandbox.");
    };
    if (!profiles.isEmpty() &&
        !interview.ask(answers.profile, tr("AWS profile (%1)").arg(profiles.join(u", "_s)), declined,
                       profileFault))
        return false;
    if (answers.profile == declined)
        answers.profile.clear();

    const QString proposal = answers.profile.isEmpty() ? u"us-east-1"_s : tr("the profile's");
    if (!interview.ask(answers.region, tr("Region"), proposal, [&](const QString &region) {
            return region == proposal ? QString() : regionFault(region);
        }))
        return false;
    if (!answers.profile.isEmpty() && answers.region == proposal)
        answers.region.clear();
    return true;
}

// Only AWS can tell whether a profile works in a region.
bool askForAccount(Interview &interview, InitAnswers &answers)
{
    while (askForProfileAndRegion(interview, answers)) {
        if (answers.profile.isEmpty())
            return true;
        const Result<live::StarterValues> found = cloud::discoverAccount(
            answers.profile, answers.region.toLower(), {}, QProcessEnvironment::systemEnvironment());
        if (found) {
            answers.account = *found;
            return true;
        }
        complain(found.error().message);
    }
    return false;
}

} // namespace

std::expected<InitAnswers, InputEnded> askForProject(const QString &directory)
{
    const desk::Proposals found = desk::findProposals(QDir::currentPath());
    InitAnswers answers{directory};
    Interview interview;
    complain(
        tr("This creates a project in one file, and nothing in AWS. Enter accepts the value in brackets."));
    if (const QString fault = directoryFault(directory); !directory.isEmpty() && !fault.isEmpty()) {
        complain(fault);
        answers.directory.clear();
    }
    const bool isAnswered =
        (!answers.directory.isEmpty() ||
         interview.ask(answers.directory, tr("Directory"), found.directory, directoryFault)) &&
        askForAccount(interview, answers) &&
        interview.ask(answers.user, tr("Your login name on the instances"),
                      found.user.isEmpty() ? u"owner"_s : found.user, loginFault) &&
        askForKeys(interview, answers, found.keyFile.isEmpty() ? declined : found.keyFile);
    if (isAnswered)
        return answers;
    return std::unexpected(interview.hasAnswer ? InputEnded::Later : InputEnded::BeforeFirstAnswer);
}

QString regionFault(const QString &region)
{
    return model::singleFileKeysKind().field(u"region")->check({}, region.toLower()).isEmpty()
               ? QString()
               : tr("Enter a region such as us-east-1 or eu-central-1.");
}

QString firstUserFault(const QString &templateName, const QString &user)
{
    const Result<config::SourceTree> original = files::dataFolder().and_then([&](const QString &data) {
        return config::readTree(files::DiskFiles(), data + u"/examples/"_s + templateName);
    });
    if (!original) // copying the template reports this
        return {};
    config::SourceTree filled = *original;
    live::StarterValues values;
    values.user = user;
    for (auto [path, bytes] : filled.files.asKeyValueRange())
        bytes = live::fillStarter(values, path, bytes).value_or(bytes);
    const QList<Diagnostic> errors = config::newErrors(rules::validateEdited(*original).diagnostics,
                                                       rules::validateEdited(filled).diagnostics);
    if (errors.isEmpty())
        return {};
    const QString fault = people::loginNameFault(user);
    return fault.isEmpty() ? errors.first().message : fault;
}

} // namespace csis::cli
