// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/testedprovider.h"

#include "core/meta/applied.h"
#include "core/providers/lockfile.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QFile>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// It must be the version in packaging/lib/toolchain.sh.
constexpr auto testedProviderVersion = "6.46.0"_L1;

// `init` adds the checksums, and removes the entry of the registry that it does not use.
QByteArray proposedLockFile(const QByteArray &finished = {})
{
    QString text = QString::fromUtf8(finished);
    for (const auto registry : {"registry.opentofu.org"_L1, "registry.terraform.io"_L1}) {
        if (const QString head = u"provider \"%1/hashicorp/aws\""_s.arg(registry); !text.contains(head))
            text += u"%1 {\n  version = \"%2\"\n}\n"_s.arg(head, testedProviderVersion);
    }
    return text.toUtf8();
}

QString unwrappedLog(QString log)
{
    static const QRegularExpression decoration(u"\x1b\\[[0-9;]*m|│"_s);
    return log.remove(decoration).simplified();
}

} // namespace

void TestedProvider::prefer(PlannedStep &init)
{
    const QString path = init.process.folder + u"/.terraform.lock.hcl"_s;
    // A killed run can have left the proposal.
    if (init.kind != events::StepKind::Init || m_checkout.request.upgradeProviders ||
        (QFile::exists(path) && contentsOf(path) != proposedLockFile()))
        return;
    const QByteArray proposal = proposedLockFile(m_lockFile);
    if (!files::replaceFile(path, proposal))
        return;
    init.repeats = [this, path, proposal](const QString &log, bool hasFailed) {
        const QByteArray result = contentsOf(path);
        if (const auto locked = providers::readLockFile(result); locked && !hasFailed) {
            if (locked->version == QByteArrayView(testedProviderVersion))
                m_lockFile = result;
            return false;
        }
        if (result != proposal || !QFile::remove(path))
            return false;
        const QString text = unwrappedLog(log);
        const bool isUnavailable = text.contains("is no longer available"_L1) ||
                                   text.contains("does not have a package available"_L1);
        if (isUnavailable && std::ranges::none_of(m_checkout.session.notes, [](const events::Note &note) {
                return events::isOfKind(note, Notice::ProviderUntested);
            }))
            m_checkout.session.warn(
                Notice::ProviderUntested,
                tr("Your provider mirror lacks version %1 of the AWS provider, with which CSIS Studio "
                   "is tested. The project uses "
                   "the newest allowed version instead.")
                    .arg(testedProviderVersion));
        return hasFailed &&
               (isUnavailable || text.contains("does not match configured version constraint"_L1));
    };
}

void TestedProvider::prefer(PlannedStep &init, const lifecycle::Root &root)
{
    const meta::MetaState &meta = m_checkout.meta();
    const meta::AppliedRoots applied = meta::appliedRoots(meta);
    // The first releases did not record which root modules they had applied.
    const bool isDeployed =
        !meta.storageState.isEmpty() ||
        std::ranges::any_of(meta.launchParams, [](const auto &one) { return one.launched; });
    if (applied.isEmpty() ? !isDeployed : !applied.contains(root.name))
        prefer(init);
}

} // namespace csis::runs
