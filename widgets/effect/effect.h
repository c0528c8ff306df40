// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/mapgraph.h"
#include "core/rules/verdict.h"
#include "widgets/look/look.h"
#include "widgets/effect/headedlist.h"

#include <QSet>

#include <limits>
#include <memory>

class QListWidget;

namespace csis::shell {

/// One sentence about what a run would do, and its cause.
struct EffectLine {
    look::Role role = look::Role::Text;
    QString icon;
    QString text;
    Location cause;
    model::ItemRef item = {};

    friend bool operator==(const EffectLine &, const EffectLine &) = default;
};

struct PendingRows;

/// What a run would do. Of thousands of sentences only the first are made: nobody reads more.
struct Effects {
    QList<EffectLine> lines;
    int count = 0; ///< of all sentences
    /// The sentence of each item that differs, by "kind:name". Nothing of a kind of which nothing is recorded: all of it would be new.
    QHash<QString, QString> pending;
    std::shared_ptr<const PendingRows> rows = {}; ///< from which `lines` were made

    friend bool operator==(const Effects &, const Effects &) = default;
};

inline constexpr int readSentences = 200;
inline constexpr int everySentence = std::numeric_limits<int>::max();
/// "kind:name" of the externally managed items.
QSet<QString> elsewhereItems(const config::Configuration &tree);

/// The sentences, each leading to its cause.
class EffectView : public HeadedList
{
    Q_OBJECT
public:
    explicit EffectView(QWidget *parent = nullptr);

    void setEffects(const Effects &effects);
    void clear();
    QStringList sentences() const;

Q_SIGNALS:
    void jump(const csis::Location &where);

private:
    EffectView(QListWidget *list, QWidget *parent);

    QListWidget *m_list;
    Effects m_effects;
};

} // namespace csis::shell
