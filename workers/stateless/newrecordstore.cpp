// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/newrecordstore.h"

#include "core/hcl/escape.h"
#include "core/stateless/refusal.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/stateless/workspace.h"
#include "workers/store/say.h"

#include <QDir>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// The prefix hides it from fileset().
constexpr auto storeName = "csis-stateless-records"_L1;

} // namespace

NewRecordStore::NewRecordStore(QString root) : m_root(std::move(root)) {}

// Only empty directories can be removed.
NewRecordStore::~NewRecordStore()
{
    QDir(m_root).rmdir(storeName + u"/.sandbox"_s);
    QDir(m_root).rmdir(storeName);
}

Result<QString> NewRecordStore::create() const
{
    const QString path = m_root + u'/' + storeName;
    if (QFileInfo(path).isDir() || QDir().mkdir(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        return path;
    return failure(u"stateless.records"_s,
                   say("Cannot create %1. Name another store with --records.").arg(path));
}

Result<void> NewRecordStore::keep(const QString &estate) const
{
    const QString file = m_root + u'/' + settingsFile;
    return loadSettings(m_root).and_then([&](const EstateSettings &settings) {
        QByteArray text = runs::contentsOf(file);
        if (!text.isEmpty() && !text.endsWith('\n'))
            text += '\n';
        if (settings.estate.isEmpty())
            text += "estate = " + hcl::quoted(estate) + '\n';
        text +=
            "# Back this directory up like a state. It can contain secrets, and git ignores it.\nrecords = " +
            hcl::quoted(QString(storeName)) + '\n';
        return files::replaceFile(m_root + u'/' + storeName + u"/.gitignore"_s, "*\n").and_then([&] {
            return files::replaceFile(file, text);
        });
    });
}

QString recordsAdvice(const QList<Diagnostic> &errors)
{
    if (std::ranges::none_of(errors, needsRecords))
        return {};
    const bool canBeAccepted = std::ranges::all_of(errors, [](const Diagnostic &one) {
        return one.severity != Severity::Error || one.id == "stateless.unrecorded-argument"_L1 ||
               one.id == "stateless.unrecorded-removal"_L1;
    });
    const QString advice = say("This root module needs a record store. To set one up in its directory, run "
                               "`stateless apply --init-records` once. "
                               "For a team, pass --records s3://BUCKET/PREFIX on every run as well.");
    return canBeAccepted ? advice + u' ' +
                               say("To accept plans that can miss changes instead, pass --allow-unrecorded.")
                         : advice;
}

} // namespace csis::stateless
