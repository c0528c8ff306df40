// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/welcome/projectwizard.h"

#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QAction>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QRegularExpression>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

// Without a profile it keeps its example account, which the sandbox accepts.
bool templateHasExampleAccount(const QString &name)
{
    return name.startsWith("standard-"_L1);
}

// Its account and its users are examples, which `init` does not replace.
bool templateIsCopiedAsItIs(const QString &name)
{
    return name == "quickstart"_L1 || name == "complete"_L1;
}

} // namespace

ProjectWizard::ProjectWizard(QWidget *parent) : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("New project"));
    resize(620, 340);
    m_profile->setEditable(true);
    m_withoutAccount->setText(tr("No account yet: try the project in a sandbox on this computer"));
    m_withAccount->setText(tr("Use an AWS profile"));
    m_withAccount->setChecked(true);
    auto *signIn = new QPushButton(tr("Sign in to AWS…"));
    signIn->setAutoDefault(false);
    connect(signIn, &QPushButton::clicked, this, &ProjectWizard::signInAsked);
    connect(m_withAccount, &QRadioButton::toggled, this, &ProjectWizard::updateButtons);
    auto *profile = new QHBoxLayout;
    profile->addWidget(m_profile, 1);
    profile->addWidget(signIn);
    m_profile->setAccessibleName(tr("Profile"));
    m_region->setAccessibleName(tr("Region"));
    m_directory->setAccessibleName(tr("Directory"));
    m_user->setAccessibleName(tr("User"));
    m_key->setAccessibleName(tr("SSH key"));
    m_vpc->setPlaceholderText(tr("the default VPC"));
    QFormLayout *account = addStep(tr("Step 1 of 2: AWS account"),
                                   new QLabel(tr("Studio reads the account, VPC and subnets of an AWS "
                                                 "profile. Nothing is created in the account.")));
    account->addRow(m_withoutAccount);
    account->addRow(m_withAccount);
    account->addRow(tr("Profile"), profile);
    account->addRow(tr("&Region"), m_region);
    account->addRow(tr("&VPC"), m_vpc);

    m_directory->setPlaceholderText(tr("a new or empty directory"));
    m_user->setPlaceholderText(tr("optional: the first user's login name"));
    m_key->setPlaceholderText(tr("optional: a file ending in .pub"));
    QFormLayout *project = addStep(tr("Step 2 of 2: Project"), m_found);
    addPathRow(project, tr("&Directory"), m_directory,
               [this] { return QFileDialog::getExistingDirectory(this); });
    m_template->addItem(tr("One file: an instance and a volume"), u"minimal"_s);
    m_template->addItem(tr("A lab: two instances with shared storage"), u"lab"_s);
    m_template->addItem(tr("A class: two instances with shared homes, on a schedule"), u"class"_s);
    m_template->addItem(tr("An application with a database on a second instance"), u"database"_s);
    m_template->addItem(tr("A GPU instance with a home of 200 GB"), u"gpu"_s);
    m_template->addItem(tr("JupyterLab for several people"), u"jupyter"_s);
    m_template->addItem(tr("A lab in Europe, with working hours and a cost center"), u"europe"_s);
    m_template->addItem(tr("Separate files: for a team, with state in S3"), u"standard-aws"_s);
    m_template->addItem(tr("Separate files: for several groups of users"), u"standard-aws-posix"_s);
    m_template->addItem(tr("Separate files: a small example"), u"quickstart"_s);
    m_template->addItem(tr("Separate files: every feature, in two regions"), u"complete"_s);
    m_template->setMaxVisibleItems(m_template->count());
    project->addRow(tr("Temp&late"), m_template);
    m_asItIs->setWordWrap(true);
    project->addRow(QString(), m_asItIs);
    project->addRow(tr("&User"), m_user);
    addPathRow(project, tr("SSH &key"), m_key,
               [this] { return QFileDialog::getOpenFileName(this, {}, {}, tr("Public keys (*.pub)")); });

    m_progress->setRange(0, 0);
    m_progress->setAccessibleName(tr("Reading the account"));
    auto *cancel = new QPushButton(tr("Cancel"));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_progress);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_back);
    buttons->addWidget(m_next);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_steps, 1);
    layout->addWidget(m_error);
    layout->addLayout(buttons);
    m_next->setDefault(true);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_next, &QPushButton::clicked, this, &ProjectWizard::advance);
    connect(m_back, &QPushButton::clicked, this, [this] {
        m_steps->setCurrentIndex(0);
        setBusy(false);
    });
    connect(m_profile, &QComboBox::currentTextChanged, this, &ProjectWizard::updateButtons);
    connect(m_directory, &QLineEdit::textChanged, this, &ProjectWizard::updateButtons);
    connect(m_template, &QComboBox::currentIndexChanged, this, &ProjectWizard::updateButtons);
    setBusy(false);
}

QFormLayout *ProjectWizard::addStep(const QString &title, QLabel *introduction)
{
    auto *heading = new QLabel(title);
    heading->setObjectName(u"heading"_s);
    heading->setFont(look::Look::heading(font()));
    introduction->setTextFormat(Qt::PlainText);
    introduction->setWordWrap(true);
    auto *step = new QWidget;
    auto *form = new QFormLayout(step);
    form->setSpacing(look::space);
    form->addRow(heading);
    form->addRow(introduction);
    m_steps->addWidget(step);
    return form;
}

void ProjectWizard::addPathRow(QFormLayout *form, const QString &label, QLineEdit *field,
                               const std::function<QString()> &browse)
{
    QAction *action = field->addAction(look::icon(u"folder"_s), QLineEdit::TrailingPosition);
    action->setText(tr("Browse…"));
    connect(action, &QAction::triggered, this, [field, browse] {
        if (const QString path = browse(); !path.isEmpty())
            field->setText(path);
    });
    form->addRow(label, field);
}

void ProjectWizard::askOnlyForAccount(const QString &region)
{
    m_asksOnlyForAccount = true;
    setWindowTitle(tr("Account and region"));
    m_steps->widget(0)->findChild<QLabel *>(u"heading"_s)->setText(windowTitle());
    m_region->setText(region);
    m_withoutAccount->hide();
    m_withAccount->hide();
    m_back->hide();
}

void ProjectWizard::propose(const QString &directory, const QString &user, const QString &keyFile)
{
    for (const auto &[field, text] : {std::pair(m_directory, directory), {m_user, user}, {m_key, keyFile}}) {
        if (field->text().isEmpty())
            field->setText(text);
    }
}

void ProjectWizard::setProfiles(const QStringList &profiles)
{
    const QString typed = m_profile->currentText();
    m_profile->clear();
    m_profile->addItems(profiles);
    if (!typed.isEmpty())
        m_profile->setEditText(typed);
    (m_profile->currentText().isEmpty() && !m_asksOnlyForAccount ? m_withoutAccount : m_withAccount)
        ->setChecked(true);
    if (m_withoutAccount->isChecked())
        m_withoutAccount->setFocus();
}

void ProjectWizard::setDiscovered(const Result<live::StarterValues> &account)
{
    if (!account) {
        showError(account.error().advice.sentenceOr(account.error().message));
        return;
    }
    if (m_asksOnlyForAccount) {
        accept();
        Q_EMIT accountChosen(*account);
        return;
    }
    m_account = *account;
    QStringList zones;
    for (const live::Subnet &subnet : account->subnets)
        zones.append(subnet.zone);
    m_found->setText(tr("Found account %1 and %2, with subnets in %3.")
                         .arg(account->account, account->subnets.value(0).vpc, zones.join(u", "_s)));
    m_steps->setCurrentIndex(1);
    setBusy(false);
}

void ProjectWizard::showError(const QString &message)
{
    setBusy(false);
    m_error->showMessage(look::MessageBar::Kind::Error, message, {}, false);
}

// Relative paths start at the home directory, so "~/" only needs to be dropped.
QString ProjectWizard::directory() const
{
    return m_directory->text().trimmed().remove(QRegularExpression(u"^~/"_s));
}

void ProjectWizard::advance()
{
    setBusy(true);
    const QString chosen = m_template->currentData().toString();
    if (m_steps->currentIndex() == 0 && m_withoutAccount->isChecked()) {
        m_account = {};
        m_account.region = m_region->text().trimmed();
        m_found->setText(tr("You can add an account later, under Project > Account and region."));
        m_steps->setCurrentIndex(1);
        setBusy(false);
        return;
    }
    if (m_steps->currentIndex() == 0) {
        Q_EMIT discoveryAsked(m_profile->currentText().trimmed(), m_region->text().trimmed(),
                              m_vpc->text().trimmed());
        return;
    }
    QStringList arguments{u"init"_s, directory(), u"--from"_s, chosen};
    if (templateIsCopiedAsItIs(chosen)) {
        Q_EMIT creationAsked(arguments);
        return;
    }
    if (!m_account.profile.isEmpty())
        arguments << u"--profile"_s << m_account.profile;
    if (!m_account.region.isEmpty() && (!m_account.profile.isEmpty() || !templateHasExampleAccount(chosen)))
        arguments << u"--region"_s << m_account.region;
    if (!m_account.isDefaultVpc)
        arguments << u"--vpc"_s << m_account.subnets.value(0).vpc;
    if (!m_user->text().isEmpty())
        arguments << u"--user"_s << m_user->text().trimmed();
    if (!m_key->text().isEmpty())
        arguments << u"--ssh-key"_s << m_key->text().trimmed().remove(QRegularExpression(u"^~/"_s));
    Q_EMIT creationAsked(arguments);
}

void ProjectWizard::setBusy(bool busy)
{
    m_error->dismiss();
    m_progress->setVisible(busy);
    m_steps->setEnabled(!busy);
    updateButtons();
    (m_steps->currentIndex() == 0 ? static_cast<QWidget *>(m_profile) : m_directory)->setFocus();
    m_directory->selectAll();
}

void ProjectWizard::updateButtons()
{
    const bool first = m_steps->currentIndex() == 0;
    m_back->setEnabled(m_steps->isEnabled() && !first);
    m_next->setText(first ? tr("Next") : tr("Create project"));
    const bool hasAccount = m_withAccount->isChecked();
    m_profile->setEnabled(hasAccount);
    m_vpc->setEnabled(hasAccount);
    const QString chosen = m_template->currentData().toString();
    const bool isFilledIn = !templateIsCopiedAsItIs(chosen);
    m_asItIs->setText(
        isFilledIn ? tr("This template has an example account and region. Replace them in cfg/ before you "
                        "apply to AWS.")
                   : tr("This template is copied as it is, with an example account and example users."));
    m_asItIs->setVisible(!isFilledIn || (!hasAccount && templateHasExampleAccount(chosen)));
    m_user->setEnabled(isFilledIn);
    m_key->setEnabled(isFilledIn);
    m_region->setPlaceholderText(hasAccount ? tr("the profile's region") : tr("the template's region"));
    m_next->setEnabled(m_steps->isEnabled() &&
                       (first ? !hasAccount || !m_profile->currentText().isEmpty() : !directory().isEmpty()));
}

} // namespace csis::shell

#include "moc_projectwizard.cpp"
