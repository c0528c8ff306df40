// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/commandform.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QRegularExpression>

#include <algorithm>

namespace csis::shell {

CommandForm::CommandForm(const QList<CommandField> &fields) : m_fields(fields)
{
    auto *layout = new QFormLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    for (qsizetype i = 0; i < fields.size(); ++i) {
        const CommandField &field = fields.at(i);
        const auto setValue = [this, i](const QString &value) {
            m_fields[i].value = value.trimmed();
            Q_EMIT changed();
        };
        QWidget *input = nullptr;
        if (field.choices.isEmpty()) {
            auto *line = new QLineEdit(field.value);
            line->setPlaceholderText(field.hint);
            line->setToolTip(field.hint);
            connect(line, &QLineEdit::textChanged, this, setValue);
            input = line;
        } else {
            auto *box = new QComboBox;
            for (const CommandField::Choice &choice : field.choices)
                box->addItem(choice.text, choice.value);
            setValue(field.choices.first().value);
            connect(box, &QComboBox::currentIndexChanged, this,
                    [box, setValue] { setValue(box->currentData().toString()); });
            input = box;
        }
        input->setAccessibleName(field.label);
        layout->addRow(field.label, input);
        if (i == 0)
            setFocusProxy(input);
    }
}

bool CommandForm::isComplete() const
{
    return std::ranges::all_of(m_fields, [](const CommandField &field) {
        return field.pattern.isEmpty() ||
               QRegularExpression(QRegularExpression::anchoredPattern(field.pattern))
                   .match(field.value)
                   .hasMatch();
    });
}

QStringList CommandForm::arguments() const
{
    QStringList arguments;
    for (const CommandField &field : m_fields) {
        // Joined to its option, a value that starts with a dash cannot be read as another option.
        if (!field.value.isEmpty())
            arguments.append(field.option.isEmpty() ? field.value : field.option + u'=' + field.value);
    }
    return arguments;
}

} // namespace csis::shell

#include "moc_commandform.cpp"
