// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/fixture.h"

#include "tests/support/testmain.h"
#include "workers/files/atomic.h"
#include "workers/files/largefile.h"
#include "workers/tools/providers.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

constexpr int timeoutMs = 240000;

} // namespace

QString ProviderFixture::missing(const QString &program, const QString &mirror)
{
    if (program.isEmpty())
        return u"OpenTofu or Terraform"_s;
    if (mirror.isEmpty())
        return u"a provider mirror"_s;
    return environment("CSIS_SANDBOX_PYTHON").isEmpty() ? u"CSIS_SANDBOX_PYTHON"_s : QString();
}

ProviderFixture::ProviderFixture(QString program, QString mirror)
    : m_program(std::move(program)), m_mirror(std::move(mirror)), m_reuse(cache())
{
    // The suite may be run with reuse off, and other tests create sockets at the same time.
    qunsetenv("CSIS_PROVIDER_REUSE");
    qputenv("XDG_RUNTIME_DIR", QFile::encodeName(m_folder.path()));
}

ProviderFixture::~ProviderFixture()
{
    for (QProcess &emulator : m_emulators) {
        emulator.kill();
        emulator.waitForFinished();
    }
}

Result<QString> ProviderFixture::useNewAccount(const QString &id)
{
    const QString seed = path(id + u".json"_s);
    write(seed, QJsonDocument(QJsonObject{{u"region"_s, u"us-east-2"_s},
                                          {u"account_id"_s, id},
                                          {u"buckets"_s, QJsonArray{u"state"_s}}})
                    .toJson());
    QProcess &emulator = m_emulators.emplace_back();
    emulator.start(environment("CSIS_SANDBOX_PYTHON"),
                   {sourceDir() + u"/packaging/sandbox/launcher.py"_s, u"--seed"_s, seed, u"--log"_s,
                    path(id + u".log"_s), u"--parent-pid"_s,
                    QString::number(QCoreApplication::applicationPid())});
    while (!emulator.canReadLine() && emulator.waitForReadyRead(timeoutMs)) {
    }
    const QString endpoint = QJsonDocument::fromJson(emulator.readLine())["endpoint"_L1].toString();
    if (endpoint.isEmpty())
        return failure(u"test"_s, u"the emulator did not start: "_s +
                                      QString::fromUtf8(emulator.readAllStandardError()));
    write(path(u"aws-config"_s),
          u"[default]\naws_access_key_id = key%1\naws_secret_access_key = sandbox\nendpoint_url = %2\n"_s
              .arg(id, endpoint)
              .toUtf8());
    return endpoint;
}

Result<void> ProviderFixture::start()
{
    const Result<QString> endpoint = useNewAccount(u"111111111111"_s);
    if (!endpoint)
        return std::unexpected(endpoint.error());
    const Result<QString> settings = tools::prepareProviders(m_mirror, path(u"tools"_s));
    if (!settings)
        return std::unexpected(settings.error());
    const QMap<QString, QString> variables{
        {u"PATH"_s, environment("PATH")},
        {u"HOME"_s, m_folder.path()},
        {u"XDG_RUNTIME_DIR"_s, m_folder.path()},
        {u"TF_CLI_CONFIG_FILE"_s, *settings},
        {u"TF_INPUT"_s, u"0"_s},
        {u"CHECKPOINT_DISABLE"_s, u"1"_s},
        {u"GOGC"_s, u"400"_s},
        {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s},
        {u"AWS_CONFIG_FILE"_s, path(u"aws-config"_s)},
        {u"AWS_REGION"_s, u"us-east-2"_s},

        // Some of the provider's clients ignore the endpoint. The emulator rejects other hosts.
        {u"HTTP_PROXY"_s, *endpoint},
        {u"HTTPS_PROXY"_s, *endpoint}};
    for (const auto &[name, value] : variables.asKeyValueRange())
        m_environment.insert(name, value);
    return {};
}

Result<void> ProviderFixture::createRoot(const QMap<QString, QByteArray> &files)
{
    const QString lock = u".terraform.lock.hcl"_s;
    const QString earlier = std::exchange(m_root, path(u"root%1"_s.arg(++m_rootCount)));
    for (const auto &[name, bytes] : files.asKeyValueRange()) {
        if (!write(name, bytes))
            return failure(u"test"_s, u"cannot write "_s + name);
    }
    // Installing the provider means reading all of it several times, so later root modules share the first
    // one's.
    const bool shares =
        !earlier.isEmpty() && !files.contains(u"backend.tf"_s) && QDir(m_root).mkdir(u".terraform"_s) &&
        write(lock, read(path(u"root1/"_s + lock))) &&
        QFile::link(path(u"root1/.terraform/providers"_s), m_root + u"/.terraform/providers"_s);
    return run({shares ? u"get"_s : u"init"_s}, false).transform([](const QByteArray &) {});
}

bool ProviderFixture::write(const QString &path, const QByteArray &bytes) const
{
    return files::replaceFile(QDir(m_root).filePath(path), bytes).has_value();
}

QByteArray ProviderFixture::read(const QString &path) const
{
    return files::readLargeFile(QDir(m_root).filePath(path)).value_or(QByteArray());
}

process::Command ProviderFixture::command(const QStringList &arguments) const
{
    return {m_program, arguments, m_root, m_environment};
}

Result<providers::Attachment> ProviderFixture::attach(const process::Command &command)
{
    m_reuse.allowApplies(true);
    return m_reuse.attach(command, m_program);
}

Result<QByteArray> ProviderFixture::run(const QStringList &arguments, bool attached)
{
    process::Command one = command(arguments);
    if (!attached)
        return process::output(one, timeoutMs, u"test"_s);
    return attach(one).and_then([&one](const providers::Attachment &attachment) {
        one.environment = attachment.environment();
        return process::output(one, timeoutMs, u"test"_s);
    });
}

Result<QJsonObject> ProviderFixture::plan(bool attached)
{
    return run({u"plan"_s, u"-out=plan"_s}, attached).and_then([&](const QByteArray &) {
        return show(attached);
    });
}

Result<QJsonObject> ProviderFixture::show(bool attached)
{
    return run({u"show"_s, u"-json"_s, u"plan"_s}, attached).transform([](const QByteArray &json) {
        QJsonObject plan = QJsonDocument::fromJson(json).object();
        plan.remove("timestamp"_L1);
        // Their order is random.
        QStringList attributes;
        for (const QJsonValue &attribute : plan["relevant_attributes"_L1].toArray())
            attributes.append(QString::fromUtf8(QJsonDocument(attribute.toObject()).toJson()));
        attributes.sort();
        plan.insert("relevant_attributes"_L1, QJsonArray::fromStringList(attributes));
        return plan;
    });
}

Result<process::Captured> runAttached(process::Command command, const providers::Attachment &attachment)
{
    command.environment.insert(u"TF_REATTACH_PROVIDERS"_s,
                               attachment.environment().value(u"TF_REATTACH_PROVIDERS"_s));
    return process::capture(command, timeoutMs);
}

QList<qint64> providersOf(qint64 parent)
{
    QList<qint64> found;
    for (const QString &pid : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        const QByteArray status = files::readLargeFile(u"/proc/%1/status"_s.arg(pid)).value_or(QByteArray());
        if (status.startsWith("Name:\tterraform-provi") &&
            status.contains("\nPPid:\t" + QByteArray::number(parent) + '\n'))
            found.append(pid.toLongLong());
    }
    return found;
}

QMap<QString, QByteArray> sampleRoot()
{
    const QByteArray requirements = R"(
terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = ">= 5.0, < 7.0" }
  }
}
)";
    return {{u"main.tf"_s, requirements + R"(
provider "aws" {
  alias             = "main"
  region            = "us-west-2"
  s3_use_path_style = true
}
module "disk" {
  source    = "./disk"
  providers = { aws = aws.main }
}
resource "aws_s3_object" "notes" {
  provider = aws.main
  bucket   = "state"
  key      = "notes"
  source   = "notes.txt"
}
output "service" {
  value = provider::aws::arn_parse(module.disk.arn).service
}
)"},
            {u"notes.txt"_s, "read by the provider\n"},
            {u"disk/main.tf"_s, requirements + R"(
data "aws_availability_zones" "all" {}
resource "aws_ebs_volume" "this" {
  availability_zone = data.aws_availability_zones.all.names[0]
  size              = 1
}
output "arn" {
  value = aws_ebs_volume.this.arn
}
)"}};
}

Result<void> applySampleAndRemoveBlocks(ProviderFixture &fixture)
{
    QMap<QString, QByteArray> files = sampleRoot();
    files.insert(u"removed.tf"_s, R"(
data "aws_partition" "old" {
  provider = aws.main
}
resource "aws_cloudwatch_log_group" "old" {
  provider = aws.main
  name     = "old"
}
)");
    return fixture.createRoot(files)
        .and_then([&] { return fixture.run({u"plan"_s, u"-out=plan"_s}, true); })
        .and_then([&](const QByteArray &) { return fixture.run({u"apply"_s, u"plan"_s}, true); })
        .transform([&](const QByteArray &) { fixture.write(u"removed.tf"_s, {}); });
}

QStringList changesIn(const QJsonObject &plan)
{
    QStringList changes;
    for (const QJsonValue &change : plan["resource_changes"_L1].toArray())
        changes.append(change["address"_L1].toString() + u' ' +
                       change["change"_L1]["actions"_L1].toVariant().toStringList().join(u','));
    changes.sort();
    return changes;
}

} // namespace csis::test
