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
    while (a < old.size() || b < now.size()) {
        const int order = a == old.size() ? 1 : b == now.size() ? -1 : old.at(a).path.compare(now.at(b).path);
        if (order == 0 && old.at(a).state != now.at(b).state)
            made->restated.append(now.at(b).path);
        if (order == 0 && old.at(a).bytes != now.at(b).bytes)
            made->edited.append(now.at(b).path);
        if (order < 0)
            made->removed.append(old.at(a).path);
        if (order > 0)
            made->added.append(now.at(b).path);
        if (order <= 0)
            count(old.at(a++), -1);
        if (order >= 0)
            count(now.at(b++), 1);
    }
    return made;
}

} // namespace

QList<PreviewFile> compare(const lifecycle::Emission &emission, const StoredFiles &onDisk, const QMap<QString, QString> &unreadable)
{
    return lifecycle::compare(emission, onDisk ? *onDisk : QMap<QString, QByteArray>(), unreadable);
}

const PreviewFile *Comparison::file(const QString &path) const
{
    const auto found = std::ranges::lower_bound(files, path, {}, &PreviewFile::path);
    return found == files.end() || found->path != path ? nullptr : &*found;
}

ComparisonPtr comparison(const QList<PreviewFile> &files, const ComparisonPtr &before)
{
    return stepTo(std::make_shared<Comparison>(files), before);
}

} // namespace csis::preview
