// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/existingstates.h"

#include "core/hcl/evaluate.h"
#include "core/stateless/blocks.h"
#include "core/stateless/identity.h"
#include "core/stateless/records.h"
#include "workers/files/largefile.h"
#include "workers/store/say.h"

#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

struct UsedBackend
{
    QString file; ///< that names it
    QString type;
    QString path; ///< of a local state
};

QList<UsedBackend> usedBackends(const QDir &root, const QList<hcl::Syntax> &rootFiles)
{
    QList<UsedBackend> backends;
    for (const hcl::Syntax &file : rootFiles) {
        for (const Block &settings : blocksIn(file, file.root(), "terraform")) {
            for (const Block &block :
                 blocksIn(file, settings.body, "backend") + blocksIn(file, settings.body, "cloud")) {
                const hcl::NodeId argument = argumentOf(file, block.body, "path");
                const auto path = argument ? hcl::evaluate(file, argument).value.asText() : std::nullopt;
                backends.append({file.file(), block.labels.value(0, u"cloud"_s),
                                 path ? QString::fromUtf8(path->bytes()) : QString()});
            }
        }
    }
    // `init` notes the settings of the backend here, and they outlast the block.
    const QString noted = root.filePath(u".terraform/terraform.tfstate"_s);
    const QJsonValue backend =
        QJsonDocument::fromJson(files::readLargeFile(noted).value_or(QByteArray()))["backend"_L1];
    if (const QString type = backend["type"_L1].toString(); !type.isEmpty())
        backends.append({noted, type, backend["config"_L1]["path"_L1].toString()});
    return backends;
}

QStringList localStateFiles(const QDir &root, const QList<UsedBackend> &backends)
{
    QStringList files = root.entryList({u"*.tfstate"_s}, QDir::Files);
    const QDir workspaces(root.filePath(u"terraform.tfstate.d"_s));
    for (const QString &name : workspaces.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        files.append(u"terraform.tfstate.d/%1/terraform.tfstate"_s.arg(name));
    for (const UsedBackend &backend : backends) {
        if (backend.type == "local"_L1)
            files.append(backend.path);
    }
    for (QString &file : files)
        file = root.filePath(file);
    files.removeIf(
        [](const QString &file) { return !QFileInfo(file).isFile() || QFileInfo(file).size() == 0; });
    return files;
}

/// Compares the resources of a state with those that a plan creates.
struct DuplicateSearch
{
    const EstateRequest &request;
    const PlanView &view;
    const CloudAccess &cloud;
    bool isNewEstate = false;

    // Before the first apply, the configuration may have renamed a resource of the state.
    bool isCreated(const Address &address) const
    {
        return std::ranges::any_of(view.instances, [&](const PlannedInstance &one) {
            return one.isNew() && (isNewEstate ? one.address.type == address.type : one.address == address);
        });
    }

    // An imported state is soon out of date, so AWS decides what still exists. What AWS cannot list counts
    // only until the estate exists, and the rest belongs to a parent that has tags.
    QStringList duplicatesOf(const Records &records) const
    {
        const bool trustsState = isNewEstate && !request.isSandbox;
        QStringList addresses;
        QList<Seed> tagged;
        QSet<QString> types;
        for (const auto &[key, record] : records.asKeyValueRange()) {
            const Seed seed = seedOfRecord(addressOfRecord(key).value_or(Address()), record);
            if (!isCreated(seed.address))
                continue;
            const TypeRow *row = rowOf(seed.address.type);
            if (row && row->isTaggable()) {
                tagged.append(seed);
                types.insert(row->type);
            } else if (trustsState && (!row || row->finding == Finding::Record)) {
                addresses.append(key);
            }
        }
        const ForeignReport foreign = findForeign(cloud, request.estate, types, view);
        for (const Seed &seed : std::as_const(tagged)) {
            if (foreign.notSearched.contains(rowOf(seed.address.type)->family) ||
                std::ranges::contains(foreign.resources, seed.id, &LiveObject::id))
                addresses.append(seed.address.text());
        }
        return addresses;
    }
};

} // namespace

Result<void> checkExistingStates(const EstateRequest &request, const QList<hcl::Syntax> &rootFiles,
                                 const PlanView &view, const CloudAccess &cloud, bool isNewEstate)
{
    const QString id = u"stateless.existing-state"_s;
    if (std::ranges::none_of(view.instances, &PlannedInstance::isNew))
        return {};
    const QList<UsedBackend> backends = usedBackends(request.root, rootFiles);
    for (const UsedBackend &backend : backends) {
        if (backend.type != "local"_L1 && isNewEstate && !request.isSandbox)
            return failure(id,
                           say("%1 names the backend '%2', and the plan would create the resources of its "
                               "state a second time. To keep them, save the state with `tofu state pull "
                               ">FILE` and run `stateless import-state FILE`. If nothing is deployed, "
                               "remove the backend's block and the directory .terraform.")
                               .arg(backend.file, backend.type));
    }
    const DuplicateSearch search{request, view, cloud, isNewEstate};
    for (const QString &file : localStateFiles(request.root, backends)) {
        const Result<Records> records = recordsInState(files::readLargeFile(file).value_or(QByteArray()));
        if (!records && isNewEstate && !request.isSandbox)
            return failure(id,
                           say("Cannot read %1, so the plan may create its resources a second time. Save "
                               "it with `tofu state pull`, and run `stateless import-state` on that file.")
                               .arg(file));
        if (const QStringList addresses = search.duplicatesOf(records.value_or(Records()));
            !addresses.isEmpty())
            return failure(id,
                           say("A state has resources that are not in estate %1, and the plan would create "
                               "them a second time: %2. To keep them, run `stateless import-state %3`. To "
                               "create new ones, move that file out of the root module.")
                               .arg(request.estate, addresses.join(u", "_s), file));
    }
    return {};
}

} // namespace csis::stateless
