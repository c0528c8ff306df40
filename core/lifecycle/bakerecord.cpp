// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/bakerecord.h"

#include "core/aws/imagetests.h"
#include "core/packer/fingerprint.h"
#include "core/packer/modification.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

yaml::Record tokenList(const QStringList &tokens)
{
    return yaml::Record::List(tokens.begin(), tokens.end());
}

yaml::Record modificationRecords(const config::Configuration &configuration, const packer::Series &series,
                                 const QString &run, const QString &salt)
{
    yaml::Record::List records;
    for (const packer::Modification &one : packer::modificationsOf(configuration, series)) {
        const bool isDeclared = one.paths.isEmpty() && packer::textsOf(one.node.find(u"script")).isEmpty();
        const QString shell = isDeclared ? u"declared"_s : u"unknown"_s;
        records.emplace_back(yaml::Record::Map{
            {u"name"_s, configuration.opened ? configuration.opened->conceal(one.name) : one.name},
            {u"type"_s, one.builder ? one.builder->name : QString()},
            {u"operation"_s, one.isAnsible() ? u"ansible"_s : u"bash"_s},
            {u"idempotent"_s, one.isAnsible() ? u"ansible"_s : shell},
            {u"content_hash"_s, packer::saltedDigest(one.contentHash(), salt)},
            {u"run"_s, run}});
    }
    return records;
}

QByteArray pinnedToParent(meta::Pins pins, const packer::Series &series, const packer::BuildValues &values)
{
    const QString before = pins.images.value(series.key());
    yaml::Record entry = historyEntry({u"image"_s, series.item().name,
                                       before.isEmpty() ? u"bind"_s : u"follow"_s, before, values.sourceAmi},
                                      values.run);
    entry.set(u"runtime"_s, series.runtime->name);
    pins.upgrades.append(entry);
    pins.images.insert(series.key(), values.sourceAmi);
    return meta::encodePins(pins);
}

} // namespace

QMap<QString, QByteArray> recordBake(const config::Configuration &configuration, const meta::MetaState &meta,
                                     const packer::Series &series, const BakedImage &baked,
                                     const QString &time)
{
    using yaml::Record;
    const packer::BuildValues &values = baked.values;
    const auto found = aws::findBuild(meta, values.sourceAmi, series.parent, series.runtime->name);
    const Record parent = series.image && found != meta.lineage.end() ? found->raw : Record();
    Record chain = parent[u"chain"_s];
    chain.append(series.item().name);
    const Record declared = Record::Map{{u"identity_types"_s, tokenList(series.os->identityTypes)},
                                        {u"storage_types"_s, tokenList(series.os->storageTypes)}};
    const qint64 assertions = baked.isSimulated ? 0 : aws::imageTests(series.tests()).size();
    Record raw = Record::Map{
        {u"name"_s, baked.name},
        {u"architecture"_s, baked.architecture},
        {u"parent"_s, series.image ? values.sourceAmi : u"vendor"_s},
        {u"input_fingerprint"_s, values.fingerprint},
        {u"fingerprint_scheme"_s, QString(packer::fingerprintScheme)},
        {u"run"_s, values.run},
        {u"time"_s, time},
        {u"capabilities"_s, parent.has(u"capabilities"_s) ? parent[u"capabilities"_s] : declared},
        {u"mods"_s, modificationRecords(configuration, series, values.run, baked.salt.plaintext)},
        {u"local_mods"_s, false},
        {u"tests"_s, Record::Map{{u"in_bake"_s, !baked.isSimulated}, {u"assertions"_s, assertions}}},
        {u"update"_s, series.image ? Record() : Record(Record::Map{{u"policy"_s, series.updatePolicy()}})},
        {u"chain"_s, chain}};
    if (baked.isSimulated)
        raw.set(u"simulated"_s, true);
    if (!baked.salt.encrypted.isEmpty()) {
        raw.set(u"fingerprint_scheme"_s, QString(packer::saltedFingerprintScheme));
        raw.set(u"fingerprint_salt"_s, baked.salt.encrypted);
    }

    QList<meta::BuildRecord> lineage = meta.lineage;
    lineage.append({baked.ami, series.item().name, series.runtime->name, raw});
    QMap<QString, QByteArray> files{
        {meta::file::lineage, meta::encodeLineage(lineage, meta.files.value(meta::file::lineage))}};
    if (series.image && meta.pins.images.value(series.key()) != values.sourceAmi)
        files.insert(meta::file::pins, pinnedToParent(meta.pins, series, values));
    return files;
}

} // namespace csis::lifecycle
