// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"
#include "widgets/operations/resourceoperations.h"

namespace csis::shell {

/// An entry of "Needs attention", ready to show.
struct AttentionEntry
{
    QString key;
    overview::Attention::Level level = overview::Attention::Level::Warning;
    QString text;
    QList<PaletteEntry> buttons = {}; ///< the first one resolves it
};

/// The one list of what needs attention: the summary's entries and the commands that have failed, with
/// working buttons. The Overview shows all of it, and the other pages a banner with its first problem.
class AttentionSource : public QObject
{
    Q_OBJECT

public:
    AttentionSource(Workspace *workspace, ResourceOperations *resources, QObject *parent);

    const QList<AttentionEntry> &entries() const { return m_entries; }
    /// Those of an item that share their line with others, and so do not have their own buttons there.
    QList<AttentionEntry> groupedEntriesOf(const model::ItemRef &item);
    void setShowsBanner(bool showsBanner);

Q_SIGNALS:
    void changed();
    void itemAsked(const csis::model::ItemRef &item);
    void peopleAsked(const QStringList &names, const QString &reason);

private:
    void refresh();
    QList<AttentionEntry> failedCommands() const;
    AttentionEntry entryOf(const overview::Attention &attention);
    void perform(const overview::Attention &attention, const overview::Attention::Button &button);
    void setValue(const overview::Attention &attention, const overview::Attention::Button &button);
    void refreshBanner();

    Workspace *m_workspace;
    ResourceOperations *m_resources;
    QList<AttentionEntry> m_entries;
    QAction *m_bannerAction = new QAction(this);
    std::function<void()> m_bannerFix;
    QString m_bannerText; ///< it is not shown again after the user has closed it
    bool m_showsBanner = true;
};

} // namespace csis::shell
