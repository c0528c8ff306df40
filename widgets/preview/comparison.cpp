// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/comparison.h"

#include <algorithm>
#include <atomic>

namespace csis::preview {
namespace {

// Says what became other since `before`.
ComparisonPtr stepTo(const std::shared_ptr<Comparison> &made, const ComparisonPtr &before)
{
    static std::atomic<quint64> last{0};
    made->number = ++last;
    made->before = before ? before->number : 0;
    const PreviewFiles none;
    const PreviewFiles &old = before ? before->files : none;
    const PreviewFiles &now = made->files;
    if (before)
        made->counts = before->counts;
    const auto count = [&](const PreviewFile &file, int by) { made->counts[size_t(file.state)] += by; };
    qsizetype a = 0;
    qsizetype b = 0;
    for (;;) {
        if (a == b)
            a = b = now.nextUnshared(b, old);
        if (a == old.size() && b == now.size())
            break;
        if (a < old.size() && b < now.size() && old.at(a) == now.at(b)) {
            ++a;
            ++b;
            continue;
        }
        const int order = a == old.size() ? 1 : b == now.size() ? -1 : old.at(a)->path.compare(now.at(b)->path);
        if (order == 0 && old.at(a)->state != now.at(b)->state)
            made->restated.append(now.at(b)->path);
        if (order == 0 && old.at(a)->bytes != now.at(b)->bytes)
            made->edited.append(now.at(b)->path);
        if (order < 0)
            made->removed.append(old.at(a)->path);
        if (order > 0)
            made->added.append(now.at(b)->path);
        if (order <= 0)
            count(*old.at(a++), -1);
        if (order >= 0)
            count(*now.at(b++), 1);
    }
    return made;
}

// Text that is shared was made once, with all that goes with it.
bool isShared(const QByteArray &a, const QByteArray &b)
{
    return !a.isEmpty() && a.constData() == b.constData() && a.size() == b.size();
}

// Compares an emission with the disk that the one before was compared with. False when it has other files; what would go is
// the same only while they are the same.
bool takeAgain(Comparison &made, const Comparison &before)
{
    const SharedList<lifecycle::EmittedFile> &now = made.emitted;
    const SharedList<lifecycle::EmittedFile> &old = before.emitted;
    if (now.size() != old.size())
        return false;
    made.files = before.files;
    for (qsizetype i = now.nextUnshared(0, old); i < now.size(); i = now.nextUnshared(i + 1, old)) {
        if (now[i].path != old[i].path)
            return false;
        if (isShared(now[i].bytes, old[i].bytes))
            continue;
        const qsizetype known = before.files.from(now[i].path) - before.files.begin(); // files that would go stand between them
        made.files.replace(known, std::make_shared<const PreviewFile>(lifecycle::comparedAgain(*before.files.at(known), now[i])));
    }
    return true;
}

} // namespace

QList<PreviewFile> compare(const lifecycle::Emission &emission, const StoredFiles &onDisk, const QMap<QString, QString> &unreadable)
{
    return lifecycle::compare(emission, onDisk ? *onDisk : QMap<QString, QByteArray>(), unreadable);
}

PreviewFiles::Iterator PreviewFiles::from(const QString &path) const
{
    return Iterator(std::ranges::lower_bound(m_files, path, {}, [](const Pointer &file) -> const QString & { return file->path; }));
}

const PreviewFile *Comparison::file(const QString &path) const
{
    const auto found = files.from(path);
    return found == files.end() || found->path != path ? nullptr : &*found;
}

ComparisonPtr comparison(const QList<PreviewFile> &files, const ComparisonPtr &before)
{
    PreviewFiles shared;
    for (const PreviewFile &file : files)
        shared.append(std::make_shared<const PreviewFile>(file));
    return stepTo(std::make_shared<Comparison>(Comparison{.files = std::move(shared)}), before);
}

ComparisonPtr comparison(const lifecycle::Emission &emission, const StoredFiles &onDisk, const QMap<QString, QString> &unreadable,
                         const ComparisonPtr &before)
{
    auto made = std::make_shared<Comparison>(
        Comparison{.emitted = emission.files, .onDisk = onDisk, .unreadable = unreadable, .ownedFolders = emission.ownedFolders});
    const bool sameDisk = before && before->onDisk == onDisk && before->unreadable == unreadable && before->ownedFolders == emission.ownedFolders;
    if (!sameDisk || !takeAgain(*made, *before)) {
        const QList<PreviewFile> files = compare(emission, onDisk, unreadable);
        made->files = {};
        for (const PreviewFile &file : files)
            made->files.append(std::make_shared<const PreviewFile>(file));
    }
    return stepTo(made, before);
}

ComparisonPtr comparedWith(const Comparison &shown, const ComparisonPtr &before)
{
    return stepTo(std::make_shared<Comparison>(Comparison{.files = shown.files}), before);
}

} // namespace csis::preview
