// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/initquestions.h"

#include "app/cli/console.h"
#include "app/cli/streams.h"
#include "core/model/singlefile.h"
#include "core/operations/userlist.h"
#include "core/rules/publickeys.h"
#include "workers/desk/proposals.h"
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
    return there.exists(model::singleFile) || there.exists(u"cfg"_s)
               ? tr("%1 has a project already. Choose another directory.").arg(directory)
               : QString();
}

QString regionFault(const QString &region)
{
    return model::singleFileKeysKind().field(u"region")->check({}, region).isEmpty()
               ? QString()
               : tr("Enter a region such as us-east-1 or eu-central-1.");
}

QString keyFileFault(const QString &file)
{
    if (file == declined)
        return {};
    const Result<QString> key = runs::readListFile(file).and_then(rules::cleanPublicKey);
    return key ? QString() : key.error().message;
}

bool askForAccount(Interview &interview, InitAnswers &answers)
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
                      found.user.isEmpty() ? u"owner"_s : found.user, operations::loginNameFault) &&
        interview.ask(answers.keyFile, tr("Your SSH public key file, or none"),
                      found.keyFile.isEmpty() ? declined : found.keyFile, keyFileFault);
    if (answers.keyFile == declined)
        answers.keyFile.clear();
    if (isAnswered)
        return answers;
    return std::unexpected(interview.hasAnswer ? InputEnded::Later : InputEnded::BeforeFirstAnswer);
}

} // namespace csis::cli
