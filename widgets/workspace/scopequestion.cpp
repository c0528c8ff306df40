// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/scopequestion.h"

#include "widgets/workspace/elsewhere.h"
#include "widgets/workspace/workspace.h"

#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

QMessageBox *scopeBox(const ScopeQuestion &question, QWidget *parent)
{
    constexpr qsizetype mostNames = 6;
    const QStringList &others = question.forAll.others;
    const QString names =
        others.mid(0, mostNames).join(u", "_s) + (others.size() > mostNames ? u", …"_s : QString());
    auto *box = new QMessageBox(parent);
    box->setObjectName(u"scope"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(ScopeQuestion::tr("Shared settings"));
    box->setTextFormat(Qt::PlainText);
    box->setText(
        ScopeQuestion::tr("%1 shares its settings with %2 through a YAML anchor. Where should %3 change?")
            .arg(question.entry, names, question.key.last().key));
    return box;
}

} // namespace

void ScopeQuestion::ask(Workspace *workspace, QObject *owner,
                        const std::function<void(const Result<QList<FileEdit>> &)> &apply) const
{
    workspace->askWhenValidated([question = *this, workspace, owner = QPointer(owner), apply] {
        if (!owner)
            return;
        QMessageBox *box = scopeBox(question, workspace->window());
        workspace->closeWithProject(box);
        const auto addChoice = [box](QString text) {
            return box->addButton(text.replace(u'&', u"&&"_s), QMessageBox::AcceptRole);
        };
        const QStringList &others = question.forAll.others;
        QPushButton *one = addChoice(tr("Change only %1").arg(question.entry));
        const QPushButton *all =
            addChoice(others.size() == 1 ? tr("Change %1 and %2").arg(question.entry, others.first())
                                         : tr("Change all %1").arg(others.size() + 1));
        box->setEscapeButton(box->addButton(tr("Cancel"), QMessageBox::RejectRole));
        box->setDefaultButton(one);
        QObject::connect(all, &QPushButton::clicked, owner,
                         [question, apply] { apply(question.forAll.edits); });
        QObject::connect(one, &QPushButton::clicked, owner, [question, owner, apply] {
            // Each of the other entries is rewritten, and there may be many.
            const auto editOne = [source = question.source, key = question.key, make = question.make] {
                config::ProjectEdit edit(source);
                make(edit, {source.file, key});
                return edit.edits();
            };
            workElsewhere(owner, editOne, [apply](const auto &edits) { apply(*edits); });
        });
        box->open();
    });
}

} // namespace csis::shell
