// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/applydialog.h"

#include "widgets/look/card.h"
#include "widgets/run/targetstrip.h"
#include "widgets/stateless/reportview.h"

#include <QDialogButtonBox>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// Returns true if the plan destroys or exposes something.
bool listConsequences(ReportView *view, const desk::StatelessPlan &plan,
                      const QList<desk::Decision> &decisions)
{
    QStringList destroyed;
    QStringList risks;
    QStringList outages;
    QStringList adopted;
    QStringList similar;
    for (const gate::Change &change : plan.changes) {
        if (change.destroys())
            destroyed.append(plan.label(change.address));
        for (const gate::Loss &loss : change.losses)
            (loss.lossClass >= gate::LossClass::Exposure ? risks : outages)
                .append(change.address + ": "_L1 + loss.text);
    }
    for (const desk::Decision &decision : decisions) {
        if (decision.kind == desk::Decision::Kind::Adopt && plan.ids.contains(decision.address))
            adopted.append(plan.label(decision.address));
    }
    for (const desk::AdoptionCandidate &candidate : plan.candidates)
        similar.append(u"%1 (%2)"_s.arg(candidate.address, candidate.id));
    view->addSection(ApplyDialog::tr("Destroyed or replaced"), destroyed);
    view->addSection(ApplyDialog::tr("Loss or exposure of data"), risks);
    view->addSection(ApplyDialog::tr("Outages"), outages);
    view->addSection(ApplyDialog::tr("Released from the estate"), plan.released);
    view->addSection(ApplyDialog::tr("Adopted"), adopted);
    view->addSection(ApplyDialog::tr("Created, although a similar resource exists"), similar);
    return !destroyed.isEmpty() || !risks.isEmpty();
}

} // namespace

ApplyDialog::ApplyDialog(const desk::StatelessPlan &plan, const desk::StatelessOptions &options,
                         QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Apply the plan"));
    auto *column = new QVBoxLayout(this);
    column->setSpacing(look::space);
    const auto addText = [column](const QString &text) {
        auto *label = new QLabel(text);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setMinimumWidth(560);
        column->addWidget(label);
        return label;
    };
    const bool sandbox = !options.sandboxProject.isEmpty();
    auto *strip = new run::TargetStrip;
    strip->setTarget(sandbox ? run::Target::Sandbox : run::Target::Cloud, {});
    column->addWidget(strip);
    addText(sandbox ? tr("Apply this plan to estate %1 in the sandbox?").arg(plan.estate)
                    : tr("Apply this plan to estate %1 in AWS account %2?")
                          .arg(plan.estate, plan.targets.join(u", "_s)))
        ->setFont(look::Look::heading(font()));
    if (plan.known == 0 && plan.released.isEmpty() && plan.kept.isEmpty())
        addText(tr("This estate has no resources yet. If the folder was applied before, with a state or "
                   "under another estate name, this creates duplicates."));
    auto *consequences = new ReportView(tr("Consequences"));
    const bool dangerous = listConsequences(consequences, plan, options.decisions);
    column->addWidget(consequences, 1);
    consequences->setHidden(consequences->document()->isEmpty());

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    QPushButton *apply =
        buttons->addButton(tr("Apply: %1").arg(plan.summary()), QDialogButtonBox::AcceptRole);
    look::emphasize(apply, dangerous ? look::Role::Destroy : look::Role::Accent);
    QPushButton *cancel = buttons->button(QDialogButtonBox::Cancel);
    cancel->setIcon({});
    QWidget *first = cancel;
    if (dangerous) {
        auto *name = new QLineEdit;
        name->setAccessibleName(tr("Name of the estate"));
        addText(tr("This cannot be undone. To confirm, type: %1").arg(plan.estate))->setBuddy(name);
        column->addWidget(name);
        apply->setEnabled(false);
        connect(name, &QLineEdit::textChanged, apply, [apply, estate = plan.estate](const QString &text) {
            apply->setEnabled(text.trimmed() == estate);
        });
        first = name;
    }
    column->addWidget(buttons);
    // A stray key press must never approve a plan.
    cancel->setDefault(true);
    first->setFocus();
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

} // namespace csis::stateless

#include "moc_applydialog.cpp"
