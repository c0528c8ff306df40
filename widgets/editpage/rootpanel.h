// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/runscope.h"
#include "widgets/preview/listingview.h"
#include "widgets/preview/rootlisting.h"
#include "widgets/workspace/workspace.h"

#include <QComboBox>
#include <QLabel>

namespace csis::shell {

/// A whole root module as the run configuration would write it, compared with the last apply or commit.
class RootPanel : public QWidget
{
    Q_OBJECT
public:
    explicit RootPanel(Workspace *workspace);

    /// `builder` must have a root module. The text follows from another thread.
    void showRoot(const model::ItemRef &builder);
    bool isSettled() const { return !m_isWorking; }
    /// The files that are shown.
    const QList<preview::RootListing::Part> &parts() const { return m_shown.parts; }
    preview::ListingView *code() const { return m_code; }

    /// What can be done with the root module of a builder. Empty if it has none.
    static QList<PaletteEntry> actionsFor(Workspace *workspace, const model::ItemRef &builder);

private:
    struct Job;
    struct Outcome;
    /// The files to compare with. They are read again only when the folder or the disk has changed.
    struct Base
    {
        QString folder;
        Result<QMap<QString, QByteArray>> files;
    };

    void refresh();
    void take(const Outcome &outcome);
    static QString permission(const RootModule &shown);

    Workspace *m_workspace;
    QLabel *m_state = new QLabel;
    QLabel *m_reads = new QLabel;
    QLabel *m_apply = new QLabel;
    QLabel *m_difference = new QLabel;
    QComboBox *m_comparison = new QComboBox;
    preview::ListingView *m_code = new preview::ListingView;
    model::ItemRef m_builder;
    preview::RootListing m_shown;
    std::shared_ptr<lifecycle::PreviewEmitter> m_sandboxEmitter;
    Base m_base;
    bool m_isWorking = false;
    bool m_isOutdated = false; ///< something changed during the work
};

} // namespace csis::shell
