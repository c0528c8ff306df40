// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/commandform.h"

#include "core/base/names.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/operations/advancedoptions.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

void addBrowseButton(QLineEdit *line, CommandField::Browse browse)
{
    QAction *action = line->addAction(look::icon(u"folder"_s), QLineEdit::TrailingPosition);
    action->setText(CommandForm::tr("Browse…"));
    QObject::connect(action, &QAction::triggered, line, [line, browse] {
        using enum CommandField::Browse;
        const QString path = browse == Directory  ? QFileDialog::getExistingDirectory(line)
                             : browse == SaveFile ? QFileDialog::getSaveFileName(line, {}, line->text())
                                                  : QFileDialog::getOpenFileName(line);
        if (!path.isEmpty())
            line->setText(path);
    });
}

// Empty if the value can be sent.
QString problemOf(const CommandField &field)
{
    if (field.isPositional() && field.value.startsWith(u'-')) // it would be read as an option
        return CommandForm::tr("This cannot begin with a dash.");
    if (field.taken.contains(safeName(field.value)))
        return CommandForm::tr("This name is in use. Choose another.");
    if (!field.current.isEmpty() && field.value == field.current)
        return CommandForm::tr("It is there already.");
    if (field.pattern.isEmpty() ||
        field.value.contains(QRegularExpression(QRegularExpression::anchoredPattern(field.pattern))))
        return {};
    return field.value.isEmpty() ? CommandForm::tr("This is required.")
                                 : CommandForm::tr("This value is not valid. %1").arg(field.hint).trimmed();
}

} // namespace

CommandForm::CommandForm(const QList<CommandField> &fields) : m_fields(fields)
{
    auto *layout = new QFormLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    auto *advanced = new QWidget(this);
    auto *advancedRows = new QFormLayout(advanced);
    advancedRows->setContentsMargins(0, 0, 0, 0);
    advanced->hide();
    for (qsizetype i = 0; i < fields.size(); ++i) {
        const CommandField &field = fields.at(i);
        QWidget *input = makeInput(i);
        input->setObjectName(field.option);
        input->setAccessibleName(field.label);
        input->setToolTip(field.hint);
        QFormLayout *rows = field.isAdvanced ? advancedRows : layout;
        if (field.type == CommandField::Type::Flag)
            rows->addRow(input);
        else
            rows->addRow(field.label, input);
        QLabel *problem = m_problems[field.option] = new QLabel;
        problem->setTextFormat(Qt::PlainText);
        problem->setWordWrap(true);
        const auto tint = [problem] {
            QPalette colors;
            colors.setColor(QPalette::WindowText, look::Look::instance().colour(look::Role::Error));
            problem->setPalette(colors);
        };
        tint();
        connect(&look::Look::instance(), &look::Look::changed, problem, tint);
        rows->addRow(QString(), problem);
        rows->setRowVisible(problem, false);
        if (!focusProxy() && !field.isAdvanced)
            setFocusProxy(input);
    }
    if (advancedRows->rowCount() == 0)
        return;
    auto *more = new QToolButton;
    more->setText(tr("Advanced"));
    more->setAutoRaise(true);
    more->setCheckable(true);
    more->setIcon(look::icon(u"chevron-down"_s, look::Role::Muted));
    more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(more, &QToolButton::toggled, this, [this, layout, advanced](bool isOpen) {
        advanced->setVisible(isOpen);
        // A window grows only to its minimum height, which leaves out the lines that a label wraps into.
        layout->activate();
        const QSize size = window()->size();
        window()->resize(size.expandedTo({0, window()->heightForWidth(size.width())}));
    });
    layout->addRow(more);
    layout->addRow(advanced);
}

QWidget *CommandForm::makeInput(qsizetype index)
{
    const CommandField field = m_fields.at(index);
    const auto setValue = [this, index](const QString &value) {
        m_fields[index].value = value.trimmed();
        showProblem(m_fields.at(index).option, problemOf(m_fields.at(index)));
        Q_EMIT changed();
    };
    if (field.type == CommandField::Type::Flag) {
        auto *box = new QCheckBox(field.label);
        box->setChecked(!field.value.isEmpty());
        connect(box, &QCheckBox::toggled, this,
                [setValue](bool on) { setValue(on ? u"true"_s : QString()); });
        return box;
    }
    if (field.choices.isEmpty() && field.listedBy.isEmpty()) {
        auto *line = new QLineEdit(field.value);
        line->setPlaceholderText(field.hint);
        if (field.browse != CommandField::Browse::None)
            addBrowseButton(line, field.browse);
        connect(line, &QLineEdit::textChanged, this, setValue);
        return line;
    }
    auto *box = new QComboBox;
    for (const CommandField::Choice &choice : field.choices)
        box->addItem(choice.text, choice.value);
    box->setPlaceholderText(field.listedBy.isEmpty() ? QString() : tr("Asking AWS…"));
    box->setCurrentIndex(std::max(box->findData(field.value), 0));
    const auto choose = [this, index, box, setValue] {
        m_kinds.insert(m_fields.at(index).option, m_fields.at(index).choices.value(box->currentIndex()).kind);
        setValue(box->currentData().toString());
    };
    choose();
    connect(box, &QComboBox::currentIndexChanged, this, choose);
    return box;
}

void CommandForm::setChoices(const QString &option, const QStringList &values)
{
    auto *box = findChild<QComboBox *>(option);
    const QString current = std::ranges::find(m_fields, option, &CommandField::option)->current;
    for (const QString &value : values)
        box->addItem(value == current ? tr("%1 (current)").arg(value) : value, value);
    box->setPlaceholderText(tr("There is nothing to choose from"));
    box->setCurrentIndex(values.size() > 1 && values.first() == current ? 1 : 0);
}

bool CommandForm::showProblem(const QString &option, const QString &text)
{
    QLabel *problem = m_problems.value(option);
    if (!problem || !problem->parentWidget()->isVisibleTo(this))
        return false;
    problem->setText(text);
    qobject_cast<QFormLayout *>(problem->parentWidget()->layout())->setRowVisible(problem, !text.isEmpty());
    findChild<QWidget *>(option)->setAccessibleDescription(text);
    return true;
}

QString CommandForm::value(const QString &option) const
{
    const auto field = std::ranges::find(m_fields, option, &CommandField::option);
    return field == m_fields.end() ? QString() : field->value;
}

bool CommandForm::isComplete() const
{
    return std::ranges::all_of(m_fields, &QString::isEmpty, problemOf);
}

QStringList CommandForm::arguments() const
{
    QStringList arguments;
    for (const CommandField &field : m_fields) {
        if (field.value.isEmpty())
            continue;
        if (field.type == CommandField::Type::Flag) {
            arguments.append(field.option);
            continue;
        }
        if (const QString kind = m_kinds.value(field.option); !kind.isEmpty())
            arguments.append(kind);
        const bool isList = field.type == CommandField::Type::List && field.choices.isEmpty();
        for (QString value :
             isList ? field.value.split(u',', Qt::SkipEmptyParts) : QStringList{field.value}) {
            value = value.trimmed();
            if (field.browse != CommandField::Browse::None && value.startsWith("~/"_L1))
                value.replace(0, 1, QDir::homePath());
            // Joined to its option, a value that starts with a dash cannot be read as another option.
            arguments.append(field.isPositional() ? value : field.option + u'=' + value);
        }
    }
    return arguments;
}

Result<CommandRequest> withDeclaration(CommandRequest request, const desk::CommandDeclaration &declaration)
{
    using Option = desk::CommandDeclaration::Option;
    const auto complete = [](CommandField &field, const Option &option) {
        field.type = option.type;
        if (field.pattern.isEmpty() && option.isRequired)
            field.pattern = uR"(.*\S.*)"_s;
        else if (field.pattern.isEmpty() && option.type == Option::Type::Number)
            field.pattern = uR"(\d*)"_s;
        if (!field.choices.isEmpty() || option.choices.isEmpty())
            return;
        if (!option.isRequired)
            field.choices.append({{}, CommandForm::tr("default")});
        for (const QString &choice : option.choices)
            field.choices.append({choice, choice});
    };
    for (CommandField &field : request.fields) {
        const auto option = std::ranges::find(declaration.options, field.option, &Option::name);
        if (option != declaration.options.end())
            complete(field, *option);
        else if (field.option != "--no-dry-run"_L1)
            return failure(u"command.undeclared"_s,
                           CommandForm::tr("The command %1 has no option %2. Install the version of "
                                           "cs-image-system that came with Studio.")
                               .arg(declaration.name, field.option));
    }
    // Studio decides these itself, and nobody can answer a prompt.
    const QStringList withheld = request.withheld + QStringList{u"--events"_s, u"--yes"_s, u"--plan"_s};
    for (const Option &option : declaration.options) {
        if (!option.name.startsWith(u'-') || withheld.contains(option.name) ||
            request.arguments.contains(option.name) ||
            std::ranges::contains(request.fields, option.name, &CommandField::option))
            continue;
        complete(request.fields.emplaceBack(AdvancedOptions::fieldFor(option)), option);
    }
    return request;
}

} // namespace csis::shell

#include "moc_commandform.cpp"
