// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/estateview.h"

#include "app/cli/console.h"
#include "core/base/text.h"
#include "core/events/codec.h"
#include "core/gate/valuediff.h"
#include "workers/process/hints.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// Other people's tags must not control the terminal.
QString printableTag(QString text)
{
    static const QRegularExpression controls(u"\\p{C}"_s);
    return text.replace(controls, u" "_s);
}

QString withoutControls(QString text)
{
    text.replace(u'\n', u' ');
    for (qsizetype i = text.size() - 1; i >= 0; --i) {
        if (text[i].category() == QChar::Other_Control)
            text.replace(i, 1, u"\\x%1"_s.arg(int(text[i].unicode()), 2, 16, QChar(u'0')));
    }
    return text;
}

// What a person approves is never cut off: a long value gets lines of its own.
void showAttribute(const gate::Attribute &attribute)
{
    constexpr qsizetype widest = 80;
    const QString heading = u"      "_s + attribute.path + u':';
    const QString cause = attribute.replaces ? tr(" (forces a replacement)") : QString();
    QStringList lines = gate::changedLines(attribute);
    const auto inLine = [&lines](QChar sign, const QString &value) {
        if (value.size() <= widest && !value.contains(u'\n'))
            return value.isEmpty() ? u"nothing"_s : withoutControls(value);
        for (const QString &line : value.split(u'\n'))
            lines.append(sign + line);
        return tr("see below");
    };
    if (attribute.sensitive) {
        printLine(heading + u' ' + tr("sensitive") + cause);
    } else if (lines.isEmpty()) {
        const QString before = inLine(u'-', attribute.before);
        printLine(heading + u' ' + before + u" → "_s +
                  (attribute.unknown ? tr("known after the apply") : inLine(u'+', attribute.after)) + cause);
    } else {
        printLine(heading + cause);
    }
    for (const QString &line : std::as_const(lines))
        printLine(u"        "_s + withoutControls(line));
}

void showEstateChange(const events::EstateChange &change)
{
    static const QMap<QString, QString> signs{
        {u"create"_s, u"+"_s}, {u"update"_s, u"~"_s}, {u"replace"_s, u"-/+"_s}, {u"destroy"_s, u"-"_s}};
    printLine(u"%1 %2%3"_s.arg(signs.value(change.action, u"."_s).rightJustified(3), change.address,
                               change.id.isEmpty() ? QString() : u" ("_s + change.id + u')'));
    if (change.isDeposed)
        printLine(u"      "_s + tr("the old object of a replacement that did not finish"));
    if (!change.previousAddress.isEmpty())
        printLine(u"      "_s + tr("moved from %1").arg(change.previousAddress));
    for (const gate::Attribute &one : change.attributes) {
        if (change.action == "update"_L1 || one.replaces)
            showAttribute(one);
    }
}

void showRemedy(const gate::Remedy &remedy, const gate::Block &block, const QStringList &scope)
{
    using enum gate::Remedy::Kind;
    const auto quoted = [](QString text) { return u"'%1'"_s.arg(text.replace(u'\'', u"'\\''"_s)); };
    const QString value = remedy.arguments.value(1);
    if (remedy.kind == AllowChange)
        complain(tr("To allow it, pass --allow-change %1.").arg(shellQuote(value)));
    else if (remedy.kind == AllowDestroy)
        complain(tr("To destroy it, pass --allow-destroy %1.").arg(quoted(value)));
    else if (remedy.kind == Ignore)
        complain(tr("If someone else manages it, pass --foreign %1.").arg(quoted(value)));
    else if (const QString from = block.arguments[u"from"_s]; remedy.kind == Move)
        complain((from == block.address ? tr("If you renamed it, run: %1")
                                        : tr("If you renamed the module, run: %1"))
                     .arg(process::hints().command(
                         QStringList{u"stateless"_s, u"mv"_s, from, block.arguments[u"to"_s]} + scope)));
}

QString adoptionHint(const events::AdoptionCandidate &candidate)
{
    return tr("%1 matches the existing %2. To adopt it, pass --adopt %3")
        .arg(candidate.address, candidate.id, shellQuote(candidate.address + u'=' + candidate.id));
}

} // namespace

void showForeign(const events::ForeignResources &foreign)
{
    printLine(tr("Foreign resources: %1. Types searched: %2.")
                  .arg(foreign.resources.size())
                  .arg(foreign.searched.isEmpty() ? tr("none") : foreign.searched.join(u", "_s)));
    for (const events::UnownedResource &one : foreign.resources)
        printLine(u"  "_s +
                  printableTag(QStringList{one.type, one.id, one.region, one.name}.join(u' ')).simplified());
    for (const auto &[type, error] : foreign.notSearched.asKeyValueRange())
        printLine(tr("Could not search %1: %2").arg(type, error));
    for (const auto &[estate, count] : foreign.otherEstates.asKeyValueRange())
        printLine(tr("Resources of estate %2: %1").arg(count).arg(printableTag(estate)));
    for (const events::AdoptionCandidate &candidate : foreign.candidates)
        printLine(adoptionHint(candidate));
}

void EstateView::take(const events::Gate &gate)
{
    m_gate = gate;
    if (!m_printsPlan)
        return;
    for (const QString &note : std::as_const(m_estate.notes))
        complain(note);
    if (m_estate.listsForeign)
        showForeign(m_estate.foreign);
    for (const events::EstateChange &change : std::as_const(m_estate.changes)) {
        if (change.action != "forget"_L1) // listed as released
            showEstateChange(change);
    }
    for (const auto &[address, id] : std::as_const(m_estate.released))
        printLine(u"  . "_s + tr("%1 (%2) leaves the estate and stays in AWS").arg(address, id));
    printLine(summary());
    for (const events::AdoptionCandidate &candidate : std::as_const(m_estate.foreign.candidates)) {
        if (!m_estate.listsForeign && !candidate.blocks)
            complain(tr("Possible duplicate: %1").arg(adoptionHint(candidate)));
    }
    for (const gate::Block &block : gate.blocks) {
        complain(block.message);
        for (const gate::Remedy &remedy : block.advice.remedies)
            showRemedy(remedy, block, m_scope);
    }
}

void EstateView::take(const events::Ask &) const
{
    complain(
        m_destroys
            ? tr("Destroy these resources and their data? This cannot be undone. Enter 'yes' to continue.")
            : tr("Apply these changes? Enter 'yes' to continue."));
}

QString EstateView::summary() const
{
    const events::Counts counts = m_gate->counts.value_or(events::Counts());
    if (m_estate.hasChanges()) {
        const qsizetype released = m_estate.released.size();
        return tr("Estate %1: %2 to create, %3 to change, %4 to replace, %5 to destroy.")
                   .arg(m_estate.estate)
                   .arg(counts.create)
                   .arg(counts.update)
                   .arg(counts.replace)
                   .arg(counts.destroy) +
               (released == 0 ? QString() : QString(u' ' + tr("%1 to release.").arg(released)));
    }
    if (!m_estate.kept.isEmpty())
        return tr("Nothing to apply, but estate %1 has resources that are not in the configuration (%2 "
                  "kept).")
            .arg(m_estate.estate)
            .arg(m_estate.kept.size());
    if (!m_estate.complete)
        return tr("Nothing to apply, but estate %1 could not be fully checked for removed resources.")
            .arg(m_estate.estate);
    if (m_destroys)
        return tr("Nothing to destroy: no resources of estate %1 were found.").arg(m_estate.estate);
    return tr("No changes: estate %1 matches the configuration (%2 resources).")
        .arg(m_estate.estate)
        .arg(m_estate.known);
}

std::optional<QJsonObject> EstateView::json(bool applied) const
{
    if (!m_gate)
        return std::nullopt;
    QJsonObject object = events::toJson(m_estate);
    object.insert("gate"_L1, events::toJson(*m_gate));
    object.insert("applied"_L1, applied);
    return object;
}

} // namespace csis::cli
