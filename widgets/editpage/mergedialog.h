// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/textmerge.h"
#include "widgets/preview/codeview.h"

#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QPushButton>

namespace csis::shell {

/// Shows the result of merging two versions of a file, and asks about the conflicts only.
class MergeDialog : public QDialog
{
    Q_OBJECT
public:
    /// Where the other version comes from.
    enum class Other { Disk, Colleague };

    MergeDialog(const QString &file, const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                QWidget *parent, Other other = Other::Disk);

    const QString &file() const { return m_file; }

Q_SIGNALS:
    /// The lines of `text` end in a line feed.
    void taken(const QString &text);

private:
    QWidget *makeConflicts(const QList<config::TextConflict> &conflicts, const QString &theirTitle);
    QLayout *makeButtons();
    void merge();

    QString m_file;
    QByteArray m_base;
    QByteArray m_mine;
    QByteArray m_theirs;
    QString m_merged;
    QList<QComboBox *> m_choices;
    QLabel *m_heading = new QLabel;
    preview::CodeView *m_result = new preview::CodeView;
    QPushButton *m_use = new QPushButton(csis::shell::MergeDialog::tr("Use this text"));
};

} // namespace csis::shell
