// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/overlayproblems.h"

#include "core/config/inactiveoverlays.h"
#include "core/config/mentions.h"
#include "core/config/projectedit.h"
#include "core/config/syntaxerrors.h"
#include "core/lifecycle/moves.h"
#include "core/rules/finish.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

class OverlayValidator
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::OverlayValidator)

public:
    OverlayValidator(const config::SourceTree &tree, config::LoadOptions options)
        : m_tree(tree), m_options(std::move(options))
    {
        m_options.undeclare.clear();
        m_project = load({});
        const auto &opened = m_project.configuration->opened;
        m_meta = meta::read(tree.files, opened ? opened->texts : QMap<QString, QString>()).state;
        m_projectProblems = problemsOf(m_project, m_meta);
    }

    QList<Diagnostic> validate(const QString &overlay)
    {
        const config::Loaded loaded = load({overlay});
        QList<Diagnostic> found = problemsOf(loaded, m_meta);
        const QList<Diagnostic> caused = config::newErrors(m_projectProblems, found);
        found.removeIf([&](const Diagnostic &one) {
            if (one.id == "secrets.no-identity"_L1)
                return true;
            if (one.where.file != overlay)
                return !caused.contains(one);
            const bool isRepeated =
                std::ranges::contains(m_projectProblems, one.message, &Diagnostic::message);
            return one.severity == Severity::Info ||
                   (one.severity == Severity::Warning && (isRepeated || isPendingChange(one)));
        });
        const QList<Diagnostic> undeployed = hasErrors(found) ? problemsOf(loaded, {}) : QList<Diagnostic>();
        for (Diagnostic &problem : found) {
            if (problem.severity == Severity::Error && !config::losesText(problem) &&
                (!isCertain(problem, undeployed) || needsAnotherOverlay(problem.where, overlay)))
                problem.severity = Severity::Warning;
            if (problem.where.file != overlay)
                moveToCause(problem, loaded, overlay);
        }
        std::ranges::stable_sort(found, {},
                                 [](const Diagnostic &one) { return one.where.range.begin.offset; });
        return found;
    }

private:
    config::Loaded load(const QStringList &overlays)
    {
        m_options.overlays = overlays;
        return m_loader.load(m_tree, m_options);
    }

    QList<Diagnostic> problemsOf(const config::Loaded &loaded, const meta::MetaState &records) const
    {
        const config::Configuration &configuration = *loaded.configuration;
        const meta::MetaState moved = lifecycle::withDeclaredMoves(configuration, records);
        const Subject subject{.configuration = configuration,
                              .meta = moved,
                              .loads = loaded.loads,
                              .documents = config::activeDocuments(loaded.documents, configuration)};
        QList<Diagnostic> found = loaded.diagnostics + rules::validate(subject);
        finish(found, subject, m_tree.files, subject.documents);
        return found;
    }

    // Whether the problem remains with nothing deployed, and is not that of a variable that a run may have.
    static bool isCertain(const Diagnostic &problem, const QList<Diagnostic> &undeployed)
    {
        const auto hasOnItsLine = [&](const QString &id) {
            return std::ranges::any_of(undeployed, [&](const Diagnostic &one) {
                return one.id == id && one.where.file == problem.where.file &&
                       one.where.range.begin.line == problem.where.range.begin.line;
            });
        };
        return hasOnItsLine(problem.id) && !hasOnItsLine(u"template.unresolved"_s);
    }

    yaml::Node entryIn(const QString &file, const model::ItemRef &item) const
    {
        const yaml::Node root = m_project.documents.value(file).root;
        const yaml::Path path = config::entryPath(root, item);
        return path.isEmpty() ? yaml::Node() : yaml::at(root, path);
    }

    // Whether the line names something that only another overlay declares.
    bool needsAnotherOverlay(const Location &where, const QString &overlay) const
    {
        const QStringList files = m_project.documents.keys();
        const auto isFromAnother = [&](const config::Mention &mention) {
            return mention.where.range.begin.line == where.range.begin.line &&
                   !m_project.configuration->item(mention.to) &&
                   std::ranges::any_of(files, [&](const QString &file) {
                       return file != overlay && config::isInOverlayFolder(file) &&
                              entryIn(file, mention.to).isMapping();
                   });
        };
        return where.file == overlay &&
               std::ranges::any_of(
                   config::mentionsIn(m_project, overlay, m_project.documents.value(overlay).root),
                   isFromAnother);
    }

    // The cause is the overlay's entry for what the faulty value names, or else for the item that has it.
    void moveToCause(Diagnostic &problem, const config::Loaded &loaded, const QString &overlay) const
    {
        const Location effect = problem.where;
        const Position &at = effect.range.begin;
        const auto named = config::mentionAt(m_project, effect.file,
                                             m_project.documents.value(effect.file).root, at.line, at.column);
        const model::Item *item = loaded.configuration->itemAt(effect.file, at.line);
        yaml::Node cause = named ? entryIn(overlay, named->to).find(u"name") : yaml::Node();
        if (cause.isMissing() && item)
            cause = entryIn(overlay, item->ref()).find(u"name");
        if (cause.isMissing())
            cause = m_project.documents.value(overlay).root.entries().value(0).key;
        problem.where = {overlay, cause.range()};
        problem.fixes.clear();
        if (!effect.file.isEmpty())
            problem.related.prepend({effect, tr("The overlay causes the problem here.")});
    }

    const config::SourceTree &m_tree;
    config::LoadOptions m_options;
    config::Loader m_loader;
    config::Loaded m_project; ///< without overlays
    meta::MetaState m_meta;
    QList<Diagnostic> m_projectProblems;
};

} // namespace

QList<Diagnostic> validateInactiveOverlays(const config::SourceTree &tree, const config::LoadOptions &options,
                                           const std::stop_token &stop)
{
    const QStringList overlays = config::inactiveOverlays(tree, options.overlays);
    if (overlays.isEmpty() || stop.stop_requested())
        return {};
    OverlayValidator validator(tree, options);
    QList<Diagnostic> found;
    for (const QString &overlay : overlays) {
        if (!stop.stop_requested())
            found += validator.validate(overlay);
    }
    return found;
}

} // namespace csis::rules
