// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/folderform.h"

#include "widgets/look/icons.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QLabel>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int sandboxIndex = 1;

QString expandedPath(const QString &text)
{
    const QString path = text.trimmed();
    return path.startsWith("~/"_L1) ? QDir::homePath() + path.sliced(1) : path;
}

QStringList filledLines(const QPlainTextEdit *edit)
{
    QStringList lines = edit->toPlainText().split(u'\n');
    lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    return lines;
}

} // namespace

FolderForm::FolderForm()
{
    for (QComboBox *box : {m_folder, m_profile}) {
        box->setEditable(true);
        box->setInsertPolicy(QComboBox::NoInsert);
        box->setCompleter(nullptr); // it would turn "prod" into "prod-eu"
    }
    for (QPlainTextEdit *edit : {m_variables, m_variableFiles}) {
        edit->setTabChangesFocus(true);
        edit->setFixedHeight(fontMetrics().lineSpacing() * (edit == m_variables ? 5 : 3));
    }
    m_folder->lineEdit()->setPlaceholderText(tr("A folder with .tf files"));
    m_estate->setToolTip(tr("The name in the ownership tags. Always use the same name for this folder."));
    m_target->addItem(look::icon(u"cloud"_s, look::Role::Cloud), tr("Cloud: your AWS account"));
    m_target->setPlaceholderText(tr("Choose a target"));
    m_profile->lineEdit()->setPlaceholderText(tr("Default credentials"));
    m_profile->setToolTip(tr("Used by provider blocks that name no profile"));
    m_initRecords->setToolTip(tr("Records the resources that exist (--init-records), in the folder if no "
                                 "store is named. Do not use this if the "
                                 "store was lost and you have a backup."));
    m_variables->setPlaceholderText(tr("NAME=VALUE, one per line"));
    m_variableFiles->setPlaceholderText(tr("One per line"));
    m_undeclared->addItem(tr("Folder setting, or destroy"), QString());
    m_undeclared->addItem(tr("Destroy, if allowed"), u"delete"_s);
    m_undeclared->addItem(tr("Keep"), u"keep"_s);
    m_undeclared->addItem(tr("Keep and report"), u"report"_s);
    m_undeclared->addItem(tr("Release from the estate"), u"untag"_s);
    m_reportForeign->setChecked(true);
    setDefaults({}, {});

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(look::space, 0, look::space, look::space);
    column->setSpacing(look::spaceTiny);
    addField(tr("&Folder"), m_folder, [this] {
        const QString path =
            QFileDialog::getExistingDirectory(this, m_folder->accessibleName(), options().folder);
        if (path.isEmpty())
            return;
        m_folder->setEditText(path);
        Q_EMIT folderChosen();
    });
    addField(tr("&Estate"), m_estate);
    addField(tr("&Target"), m_target);
    addField(tr("A&WS profile"), m_profile);
    addField(tr("&Record store (optional)"), m_records, [this] {
        const QString path = QFileDialog::getExistingDirectory(this, m_records->accessibleName());
        if (!path.isEmpty())
            m_records->setText(path);
    });
    column->addWidget(m_initRecords);
    addField(tr("&Variables"), m_variables);
    addField(tr("Varia&ble files"), m_variableFiles, [this] {
        for (const QString &path :
             QFileDialog::getOpenFileNames(this, m_variableFiles->accessibleName(), options().folder))
            m_variableFiles->appendPlainText(path);
    });
    addField(tr("Resources &no longer declared"), m_undeclared);
    column->addSpacing(look::spaceSmall);
    column->addWidget(m_reportForeign);
    column->addStretch(1);
    connectFields();
    m_folder->setFocus();
}

void FolderForm::addField(const QString &title, QWidget *field, const std::function<void()> &browse)
{
    auto *label = new QLabel(title);
    label->setBuddy(field);
    field->setAccessibleName(QString(title).remove(u'&'));
    field->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout;
    row->addWidget(field, 1);
    if (browse) {
        auto *button = new QToolButton;
        button->setIcon(look::icon(u"open"_s));
        button->setToolTip(tr("Browse: %1").arg(field->accessibleName()));
        button->setAccessibleName(button->toolTip());
        connect(button, &QToolButton::clicked, this, browse);
        row->addWidget(button, 0, Qt::AlignTop);
    }
    auto *column = static_cast<QVBoxLayout *>(layout());
    column->addSpacing(look::spaceSmall);
    column->addWidget(label);
    column->addLayout(row);
}

void FolderForm::connectFields()
{
    connect(m_folder, &QComboBox::currentTextChanged, this, &FolderForm::loadFolderSettings);
    connect(m_folder, &QComboBox::activated, this, &FolderForm::folderChosen, Qt::QueuedConnection);
    connect(m_target, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_profile->setEnabled(index != sandboxIndex); });
    for (const QComboBox *box : {m_folder, m_target, m_profile})
        connect(box, &QComboBox::currentTextChanged, this, &FolderForm::scopeChanged);
    connect(m_estate, &QLineEdit::textChanged, this, &FolderForm::scopeChanged);
    connect(m_records, &QLineEdit::textChanged, this, &FolderForm::edited);
    connect(m_undeclared, &QComboBox::currentIndexChanged, this, &FolderForm::edited);
    for (const QPlainTextEdit *edit : {m_variables, m_variableFiles})
        connect(edit, &QPlainTextEdit::textChanged, this, &FolderForm::edited);
    for (const QCheckBox *box : {m_initRecords, m_reportForeign})
        connect(box, &QCheckBox::toggled, this, &FolderForm::edited);
}

// One folder's estate must not carry over to another, whose plan would then destroy all its resources.
void FolderForm::loadFolderSettings()
{
    const QString folder = options().folder;
    const QString previous = std::exchange(m_previousFolder, folder);
    if (folder == previous)
        return;
    setDefaults({}, {});
    m_initRecords->setChecked(false);
    if (!m_knownFolders.contains(folder) && !m_knownFolders.contains(previous))
        return;
    const auto stored = desk::StatelessOptions::fromSettings(m_knownFolders.value(folder).toMap());
    m_estate->setText(stored.estate);
    m_profile->setEditText(stored.profile);
    m_records->setText(stored.records);
    m_variables->clear();
    m_variableFiles->setPlainText(stored.variableFiles.join(u'\n'));
    m_undeclared->setCurrentIndex(std::max(0, m_undeclared->findData(stored.undeclared)));
}

desk::StatelessOptions FolderForm::options() const
{
    desk::StatelessOptions options;
    options.folder = QDir::cleanPath(expandedPath(m_folder->currentText()));
    options.estate = m_estate->text().trimmed();
    options.sandboxProject = m_target->currentData().toString();
    options.profile = m_profile->currentText().trimmed();
    options.records = expandedPath(m_records->text());
    options.undeclared = m_undeclared->currentData().toString();
    options.variables = filledLines(m_variables);
    for (const QString &line : filledLines(m_variableFiles))
        options.variableFiles.append(expandedPath(line));
    options.initRecords = m_initRecords->isChecked();
    options.reportForeign = m_reportForeign->isChecked();
    return options;
}

void FolderForm::setProject(const QString &project)
{
    if (m_target->itemData(sandboxIndex).toString() == project)
        return;
    if (m_target->currentIndex() == sandboxIndex)
        m_target->setCurrentIndex(-1);
    m_target->removeItem(sandboxIndex);
    if (!project.isEmpty())
        m_target->addItem(look::icon(u"sandbox"_s, look::Role::Sandbox),
                          tr("Sandbox of %1").arg(project.section(u'/', -1)), project);
}

void FolderForm::selectSandbox()
{
    m_target->setCurrentIndex(sandboxIndex);
}

static void setSuggestions(QComboBox *box, const QStringList &items)
{
    const QSignalBlocker blocker(box);
    const QString text = box->currentText();
    box->clear();
    box->addItems(items);
    box->setCurrentIndex(box->findText(text));
    box->setEditText(text);
}

void FolderForm::setProfiles(const QStringList &names)
{
    setSuggestions(m_profile, names);
}

void FolderForm::setKnownFolders(const QVariantMap &settings)
{
    m_knownFolders = settings;
    setSuggestions(m_folder, settings.keys());
}

void FolderForm::setDefaults(const QString &estate, const QString &records)
{
    const QString configured = tr("%1 (set in the folder)");
    m_estate->setPlaceholderText(estate.isEmpty() ? tr("A name for these resources")
                                                  : configured.arg(estate));
    m_records->setPlaceholderText(records.isEmpty() ? tr("Directory or s3://BUCKET/PREFIX")
                                                    : configured.arg(records));
}

} // namespace csis::stateless

#include "moc_folderform.cpp"
