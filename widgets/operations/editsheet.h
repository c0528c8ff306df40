// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/base/result.h"
#include "core/rules/keyaccounts.h"
#include "widgets/forms/suggestionlist.h"
#include "widgets/operations/sheetinput.h"

#include <QDialog>
#include <QTimer>

#include <any>
#include <functional>
#include <memory>

class QCheckBox;
class QComboBox;
class QGridLayout;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;

namespace csis::preview {
class CodeView;
}

namespace csis::shell {

/// Lines of a difference, several files one below the other, ready for a CodeView.
struct ChangeRows {
    QString text;
    QList<int> marks;   ///< preview::LineMark of each row
    QList<int> numbers; ///< line in the file from one, 0 for none
    int places = 0;     ///< stretches that differ
};
ChangeRows changeRows(const QString &file, const QString &before, const QString &after, int context = 2);

/// An edit of the text that one is led through: what it is, what is to be chosen, what would change, then Apply.
/// The change is made elsewhere than in the thread of the window; of several keys in a row only the last one counts.
class EditSheet : public QDialog
{
    Q_OBJECT
public:
    using TextOf = std::function<QByteArray(const QString &file)>;
    using Names = std::function<QStringList(const QString &kind)>;
    /// What the choices come to.
    struct Outcome {
        Result<QList<FileEdit>> edits;
        QString undoText;
        QString apply;         ///< the button, naming the effect
        QStringList notes;     ///< what one should know before
        TextOf text;           ///< the texts that the edits are made for; asked in any thread
        QString explanation{}; ///< in the place of the one that the sheet began with
        qsizetype ticks = 0;   ///< so many of the first ticks have a meaning
        QMultiMap<QString, Diagnostic> problems{}; ///< by the path of a row; an error prevents the edit
        QStringList fingerprints{};
        QList<rules::KeyAccount> missingKeys{}; ///< if there are any, the button emits keysRequested() instead of making the edit
        look::Price price{};
        std::any details{}; ///< for the caller's own widgets, through outcomeShown()
    };
    /// Makes the outcome, in any thread.
    using Job = std::function<Outcome()>;
    /// Carries out what was made; says why not, and then the sheet stays as it is.
    using CarryOut = std::function<QString(const Outcome &made)>;

    EditSheet(const QString &title, const QString &explanation, QWidget *parent);
    ~EditSheet() override;

    QLineEdit *addLine(const QString &label, const QString &value, const QString &doc = {});
    QComboBox *addChoice(const QString &label, const QStringList &choices, const QString &current, const QString &doc = {});
    QPlainTextEdit *addText(const QString &label, const QString &placeholder);
    /// Adds an editor of the caller's own, which calls refresh() when it changes.
    void addRow(const QString &label, QWidget *editor);
    /// Gives most of the sheet to a widget. The preview moves to a tab behind it.
    void setMainView(const QString &title, QWidget *view);
    /// Shown when an outcome says that it means something.
    QCheckBox *addTick(const QString &text, bool on);
    /// The rows above all others; those that are there already keep what was entered.
    void setFields(const QList<FormField> &fields, const Names &names, const forms::KeyChooser &chooseKey = {});
    /// Adds a drop-down list to the text field at a path.
    void suggest(const QString &path, const forms::Suggestions &suggestions);
    /// What was entered in the row at a path.
    QString value(const QString &path) const;
    AddForm::Values values() const;
    /// Adds a button beside Cancel.
    QPushButton *addButton(const QString &text);
    /// Shows why something failed, until a choice changes.
    void showRefusal(const QString &message);
    /// The sheet's own button waits while `done` is less than `total`.
    void showProgress(int done, int total);
    /// Adds a button beside Cancel, which closes the sheet and triggers `action`.
    void addAlternative(const QString &text, QAction *action);

    /// `prepare` looks at the choices and gives the job; an empty one: not now, ask again with refresh().
    void setMake(std::function<Job()> prepare);
    void setCarryOut(CarryOut carryOut) { m_carryOut = std::move(carryOut); }
    /// The text that it is about is another one, or a choice is: what would change is made anew.
    void refresh();
    /// What is shown is of the choices as they are.
    bool isSettled() const { return !m_working && !m_soon.isActive() && !m_waits; }

    QPushButton *applyButton() const { return m_apply; }
    preview::CodeView *changes() const { return m_changes; }
    QString notesText() const;

Q_SIGNALS:
    /// A row of setFields has another value.
    void fieldChanged(const QString &path);
    void outcomeShown(const csis::shell::EditSheet::Outcome &outcome);
    void keysRequested(const QList<csis::rules::KeyAccount> &accounts);

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Row {
        QString path; ///< empty: no field
        QString shape; ///< what kind of editor it is
        QWidget *label = nullptr;
        QWidget *editor = nullptr; ///< alone: over both columns
        QWidget *input = nullptr;  ///< that has the value
        QLabel *problems = nullptr;
    };
    struct Shown;
    Row makeRow(const QString &label, QWidget *editor, const QString &doc);
    void layOut();
    void choiceChanged();
    void start();
    void take(const std::shared_ptr<const Shown> &shown);
    void apply();
    void showNotes();
    static Shown make(const Job &job);

    std::function<Job()> m_prepare;
    CarryOut m_carryOut;
    std::shared_ptr<const Shown> m_made;
    QString m_refusal; ///< of the last try to carry it out
    QTimer m_soon;
    bool m_working = false;
    bool m_again = false; ///< choices have changed while it works
    bool m_waits = false; ///< for a text that is judged
    bool m_applyThen = false; ///< Apply was pressed before the change was made
    QGridLayout *m_grid;
    QHBoxLayout *m_buttons = nullptr;
    QList<Row> m_rows;
    QLabel *m_why;
    QLabel *m_notes;
    QLabel *m_count;
    QLabel *m_previewTitle = nullptr;
    preview::CodeView *m_changes;
    QPushButton *m_apply;
    QPlainTextEdit *m_fingerprints;
    QProgressBar *m_progress;
    look::PriceButton *m_price = new look::PriceButton;
};

} // namespace csis::shell
