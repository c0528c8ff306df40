// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "app/cli/jsonoutput.h"
#include "app/cli/usagecheck.h"
#include "core/secrets/markers.h"
#include "core/secrets/opener.h"
#include "core/secrets/reveal.h"
#include "workers/files/diskfiles.h"
#include "workers/files/secretedits.h"
#include "workers/files/system.h"
#include "workers/runs/tree.h"

#include <QJsonDocument>

#include <cstdio>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr int badCall = 2;

int refused(const QString &command, const QString &message, int code = 1)
{
    complain(command + u": "_s + message);
    return code;
}

QByteArray standardInput()
{
    QByteArray bytes;
    char block[4096];
    while (const size_t count = std::fread(block, 1, sizeof block, stdin))
        bytes.append(block, qsizetype(count));
    secrets::wipe(block, sizeof block);
    return bytes;
}

/// What encrypt and decrypt work on: a value, or fields of files.
struct SecretInput {
    QString value; ///< null if none is given
    QStringList files;
    QStringList fields;

    void declare(OptionSet &options, const char *name, const char *help)
    {
        options.text(name, value, help);
        options.list("--file", files, "A YAML file to edit in place").takesFile();
        options.list("--field", fields, "A key, or a path such as users[0].email");
    }
};

// The value of the command line, or what is piped in without the line end that a shell adds.
QString givenValue(const SecretInput &input)
{
    if (input.value != "-"_L1)
        return input.value;
    QByteArray bytes = standardInput();
    if (bytes.endsWith('\n'))
        bytes.chop(bytes.endsWith("\r\n") ? 2 : 1);
    const QString text = QString::fromUtf8(bytes);
    secrets::wipe(bytes);
    return text;
}

/// --file and --field belong together and leave no place for a value.
std::optional<QString> usageFault(const SecretInput &input, bool json, const QString &wanted)
{
    const bool inPlace = !input.files.isEmpty() || !input.fields.isEmpty();
    if (inPlace && (input.files.isEmpty() || input.fields.isEmpty()))
        return u"--file and --field must be used together"_s;
    if (inPlace && (!input.value.isNull() || json))
        return u"a value cannot be combined with --file and --field"_s;
    if (!inPlace && input.value.isNull() && !json)
        return wanted;
    return std::nullopt;
}

template<class Edit> int changeFiles(const QString &command, const SecretInput &input, const QString &done, Edit edit)
{
    int code = 0;
    for (const QString &file : input.files) {
        const Result<files::SecretEdit> made = edit(absolutePath(file));
        if (!made) {
            code = refused(command, u"%1: %2"_s.arg(file, made.error().message));
        } else if (made->found == 0) {
            code = refused(command, tr("%1: there is no value under %2").arg(file, input.fields.join(u", "_s)));
        } else {
            printLine(done.arg(file).arg(made->values));
        }
    }
    return code;
}

/// Opens markers with the identities of the environment.
class Key
{
public:
    Result<QString> open(const QString &marker) { return m_opener.open(marker); }
    secrets::Open opening()
    {
        return [this](const QString &marker) { return open(marker); };
    }

private:
    files::DiskFiles m_disk;
    files::SystemEnvironment m_environment;
    secrets::Opener m_opener{m_environment, m_disk};
};

// The protocol of Terraform's `external` data source.
int decryptJson()
{
    const QString command = u"decrypt"_s;
    const QJsonDocument query = QJsonDocument::fromJson(standardInput());
    const QString wanted = u"expected a JSON object of string values on stdin"_s;
    if (!query.isObject())
        return refused(command, wanted);
    Key key;
    QJsonObject answer;
    const QJsonObject object = query.object();
    for (auto one = object.begin(); one != object.end(); ++one) {
        if (!one->isString())
            return refused(command, wanted);
        const QByteArray text = one->toString().toUtf8();
        const auto plain = secrets::reveal({}, text, key.opening());
        if (!plain)
            return refused(command, plain.error().message);
        answer.insert(one.key(), QString::fromUtf8(*plain));
    }
    print(QString::fromUtf8(QJsonDocument(answer).toJson(QJsonDocument::Compact)) + u'\n');
    return 0;
}

class EncryptCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"encrypt", "Encrypt a value, or fields of a YAML file", CommandGroup::Secrets,
                DryRun::rejectedWith("--file", tr("To see the result first, run it on a copy of the file.")), {Globals::RootDir | Globals::Json},
                "encrypt --file groups/people.yaml --field email"};
    }

    void declare(OptionSet &options) override
    {
        m_input.declare(options, "value", "The plaintext, or - for standard input");
    }

    int execute(const GlobalOptions &global) override
    {
        const QString command = u"encrypt"_s;
        const QString root = treeRoot(global);
        if (const auto fault = usageFault(m_input, global.json, u"a value is required (or '-' for stdin, or --file and --field)"_s))
            return refused(command, *fault, badCall);
        if (!m_input.files.isEmpty()) {
            return changeFiles(command, m_input, tr("%1: %2 value(s) encrypted"),
                               [&](const QString &path) { return files::encryptInFile(path, root, m_input.fields); });
        }
        if (m_input.value.isNull())
            return refused(command, u"a value is required (or '-' for stdin, or --file and --field)"_s, badCall);
        QString value = givenValue(m_input);
        if (secrets::isMarker(value))
            return refused(command, tr("the value is already encrypted"), badCall);
        const Result<QString> marker = files::sealForTree(value, root);
        secrets::wipe(value);
        if (!marker)
            return refused(command, marker.error().message);
        if (global.json)
            printJson(QJsonObject{{u"marker"_s, *marker}});
        else
            printLine(*marker);
        return 0;
    }

private:
    SecretInput m_input;
};

const RegisterCommand<EncryptCommand> registerEncrypt;

class DecryptCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"decrypt", "Decrypt a value, or fields of a YAML file", CommandGroup::Secrets,
                DryRun::rejectedWith("--file", tr("To print a value without editing the file, pass the value itself.")),
                {Globals::RootDir | Globals::Json | Globals::AnyDirectory}, // scripts pass it the same --root-dir as encrypt
                "decrypt --file groups/people.yaml --field email"};
    }

    void declare(OptionSet &options) override
    {
        m_input.declare(options, "marker", "ENC[age:…], or - for standard input");
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (global.json && !m_input.value.isNull())
            warnIgnored(u"decrypt --json"_s, tr("the value on the command line, and reads standard input"));
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        const QString command = u"decrypt"_s;
        if (const auto fault = usageFault(m_input, global.json, u"a marker is required (or '-' for stdin, or --json)"_s))
            return refused(command, *fault, badCall);
        if (!m_input.files.isEmpty()) {
            return changeFiles(command, m_input, tr("%1: %2 value(s) decrypted"),
                               [&](const QString &path) { return files::decryptInFile(path, m_input.fields); });
        }
        if (global.json) {
            JsonOutput::instance().disable(); // a caller would take the members of an error document for decrypted values
            return decryptJson();
        }
        Key key;
        const Result<QString> plain = key.open(givenValue(m_input));
        if (!plain)
            return refused(command, plain.error().message);
        printLine(*plain);
        return 0;
    }

private:
    SecretInput m_input;
};

const RegisterCommand<DecryptCommand> registerDecrypt;

class ReencryptCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"reencrypt", "Re-encrypt all values for the current recipients", CommandGroup::Secrets,
                DryRun::supported(tr("Reports what would change without writing.")), {Globals::RootDir | Globals::Json}, "reencrypt --dry-run"};
    }

    int execute(const GlobalOptions &global) override
    {
        const auto done = files::reencryptTree(treeRoot(global), global.dryRun);
        if (!done)
            return refused(u"reencrypt"_s, u"NOTHING written -- %1"_s.arg(done.error().message));
        if (global.json) {
            printJson(QJsonObject{{u"markers"_s, done->markers}, {u"files"_s, QJsonArray::fromStringList(done->files)}, {u"written"_s, !global.dryRun}});
            return 0;
        }
        for (const QString &file : done->files)
            printLine(file);
        printLine((global.dryRun ? tr("reencrypt: %1 value(s) in %2 file(s) would be re-encrypted") : tr("reencrypt: %1 value(s) in %2 file(s) re-encrypted"))
                      .arg(done->markers)
                      .arg(done->files.size()));
        return 0;
    }
};

const RegisterCommand<ReencryptCommand> registerReencrypt;

class MaskCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"mask", "Print CI commands that mask the project's secrets in logs", CommandGroup::Secrets, DryRun::readOnly(),
                {Globals::Project}, "mask --min 12"};
    }

    void declare(OptionSet &options) override
    {
        options.number("--min", m_shortest, "Minimum length of a value to mask (default: 8)", 1, 10000);
    }

    int execute(const GlobalOptions &global) override
    {
        if (global.json) // inside a document, the secrets would reach the log unmasked
            warnIgnored(fullName(), u"--json"_s);
        if (::isatty(STDOUT_FILENO) != 0)
            return refused(u"mask"_s, tr("the output contains plaintext secrets and is meant for a CI runner, not for a terminal"));
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (!tree)
            return refused(u"mask"_s, tree.error().message);
        for (const Diagnostic &finding : tree->diagnostics) {
            if (finding.severity == Severity::Error && finding.id.startsWith("secrets."_L1))
                return refused(u"mask"_s, finding.message);
        }
        if (!tree->configuration || !tree->configuration->opened)
            return 0;
        for (const QString &plain : tree->configuration->opened->hidden) {
            // A masked line break would end the command.
            const QStringList lines = plain.split(u'\n');
            for (const QString &line : lines) {
                if (line.trimmed().size() >= m_shortest)
                    printLine(u"::add-mask::"_s + line.trimmed());
            }
        }
        return 0;
    }

private:
    int m_shortest = 8;
};

const RegisterCommand<MaskCommand> registerMask;

} // namespace
} // namespace csis::cli
