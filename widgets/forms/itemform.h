// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"
#include "widgets/forms/formcontent.h"
#include "widgets/forms/intent.h"
#include "widgets/forms/suggestionlist.h"

#include <QScrollArea>

#include <functional>
#include <memory>

namespace csis::forms {

/// The form of the selected item: its everyday fields in sections, and the others on request. It is a
/// view of the text: each change is an intent, and the next content shows what came of it.
class ItemForm : public QScrollArea
{
    Q_OBJECT

public:
    explicit ItemForm(QWidget *parent = nullptr);
    ~ItemForm() override;

    /// Shows a content; an equal kind and path keeps rows, focus and caret.
    void setContent(const FormContent &content);
    const FormContent &content() const;
    /// Moves the focus to the row of a key; opens "More…" when it is there.
    void focusField(const QString &key);
    void setMoreShown(bool shown);
    bool isMoreShown() const;
    /// The key of the row that holds the focus; empty when none does.
    QString focusedKey() const;

protected:
    void keyPressEvent(QKeyEvent *event) override;

Q_SIGNALS:
    void intent(const csis::forms::Intent &intent);
    /// Jump to the key of the item in the text.
    void showInText(const QString &key);
    /// Jump to what a reference names.
    void referenceFollowed(const QString &kind, const QString &name);
    void helpAsked(const QString &key);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace csis::forms
