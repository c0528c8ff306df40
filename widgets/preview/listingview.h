// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/preview/coderows.h"

namespace csis::preview {

/// Shows a generated file for reading: wrapped, folded, and with the old form of each changed line. The lines
/// of the CodeView are therefore rows, not lines of the file. Copying gives the file's own text.
class ListingView : public CodeView
{
    Q_OBJECT
public:
    ListingView();

    /// Highlights the lines of `focus`. A fold is open while they start in it.
    void setListing(const Listing &listing, const LineRange &focus);
    const QList<CodeRow> &rows() const { return m_rows; }

Q_SIGNALS:
    void fileLineChosen(int line);

protected:
    QMimeData *createMimeDataFromSelection() const override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showRows(bool scrollsToFocus);
    void styleSummaries();
    void fitWidth();
    void choose(int row);
    void toggleFold(int row);
    qsizetype filePosition(const QStringList &lines, int position) const;

    Listing m_listing;
    LineRange m_focus;
    QHash<QString, bool> m_isOpen; ///< by fold, where the user has chosen
    QList<CodeRow> m_rows;
    int m_columns = 0;
};

} // namespace csis::preview
