// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/sharedialog.h"

#include "widgets/look/look.h"
#include "widgets/look/messagebar.h"

#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// The files that a run writes are many, and always belong together.
QStringList filesToShow(const desk::SharingStatus &status)
{
    QStringList files;
    for (const QString &file : status.uncommitted + status.committed) {
        const QString directory = file.section(u'/', 0, 0);
        files.append(QStringList{u"generated"_s, u"meta-state"_s, u"tfmodules"_s}.contains(directory)
                         ? directory + u'/'
                         : file);
    }
    files.removeDuplicates();
    files.sort();
    return files;
}

} // namespace

ShareDialog::ShareDialog(const desk::SharingStatus &status, const QString &message, QWidget *parent)
    : QDialog(parent), m_messages(new look::MessageBar), m_message(new QPlainTextEdit(message)),
      m_remote(new QLineEdit), m_name(new QLineEdit), m_email(new QLineEdit), m_progress(new QProgressBar),
      m_share(new QPushButton), m_status(status)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Share changes"));
    resize(620, 420);
    auto *title = new QLabel(windowTitle());
    title->setFont(look::Look::heading(font()));
    auto *explanation =
        new QLabel(status.remote.isEmpty()
                       ? tr("Commits the project with git, and sends it to an empty repository that your "
                            "team can reach. Local states and decrypted files are left out.")
                       : tr("Commits the configuration and meta-state together, and sends them to %1.")
                             .arg(status.remote));
    explanation->setTextFormat(Qt::PlainText);
    explanation->setWordWrap(true);
    auto *files = new QListWidget;
    files->addItems(filesToShow(status));
    m_message->setTabChangesFocus(true);
    m_remote->setPlaceholderText(tr("its address; leave this empty to only commit"));

    auto *form = new QFormLayout;
    const auto addRow = [form](const QString &label, QWidget *input, bool isNeeded) {
        input->setAccessibleName(label);
        form->addRow(label, input);
        form->setRowVisible(input, isNeeded);
    };
    addRow(tr("Repository"), m_remote, status.remote.isEmpty());
    addRow(tr("Your name"), m_name, !status.hasIdentity);
    addRow(tr("Your email"), m_email, !status.hasIdentity);
    addRow(tr("Message"), m_message, !status.uncommitted.isEmpty());
    addRow(tr("Files"), files, true);
    m_progress->setRange(0, 0);
    m_progress->setAccessibleName(tr("Sharing"));
    auto *cancel = new QPushButton(tr("Cancel"));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_progress);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_share);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(look::space);
    layout->addWidget(title);
    layout->addWidget(explanation);
    layout->addWidget(m_messages);
    layout->addLayout(form, 1);
    layout->addLayout(buttons);

    m_share->setDefault(true);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_share, &QPushButton::clicked, this, [this] {
        setBusy(true);
        Q_EMIT shareAsked({m_message->toPlainText().trimmed(), m_remote->text().trimmed(),
                           m_name->text().trimmed(), m_email->text().trimmed()});
    });
    for (const QLineEdit *line : {m_remote, m_name, m_email})
        connect(line, &QLineEdit::textChanged, this, &ShareDialog::refreshButton);
    connect(m_message, &QPlainTextEdit::textChanged, this, &ShareDialog::refreshButton);
    setBusy(false);
    (status.remote.isEmpty() ? static_cast<QWidget *>(m_remote) : m_message)->setFocus();
}

void ShareDialog::setBusy(bool busy)
{
    m_progress->setVisible(busy);
    refreshButton();
}

void ShareDialog::refreshButton()
{
    const bool hasAuthor =
        m_status.hasIdentity || (!m_name->text().trimmed().isEmpty() && m_email->text().contains(u'@'));
    m_share->setText(m_status.remote.isEmpty() && m_remote->text().trimmed().isEmpty() ? tr("Commit")
                                                                                       : tr("Share"));
    m_share->setEnabled(m_progress->isHidden() && hasAuthor && !m_message->toPlainText().trimmed().isEmpty());
}

} // namespace csis::shell

#include "moc_sharedialog.cpp"
