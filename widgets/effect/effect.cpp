// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/effect.h"

#include "widgets/look/icons.h"

#include <QListWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

QSet<QString> elsewhereItems(const config::Configuration &tree)
{
    using config::BuilderClass;
    QSet<QString> elsewhere;
    for (const QList<config::BuilderPtr> &builders : tree.builders) {
        for (const config::BuilderPtr &builder : builders) {
            if (dynamic_cast<const model::ElsewhereBuilder *>(builder.get()))
                elsewhere.insert(builder->kind + u':' + builder->name);
        }
    }
    if (elsewhere.isEmpty())
        return elsewhere;
    const auto add = [&](const auto &items, BuilderClass builders) {
        for (const auto &item : items) {
            if (tree.builderAs<model::ElsewhereBuilder>(builders, item.type))
                elsewhere.insert(item.kind + u':' + item.name);
        }
    };
    add(tree.storages, BuilderClass::Storage);
    add(tree.instances, BuilderClass::Instance);
    add(tree.images, BuilderClass::Image);
    add(tree.groups, BuilderClass::Group);
    add(tree.users, BuilderClass::User);
    return elsewhere;
}

EffectView::EffectView(QWidget *parent) : EffectView(new QListWidget, parent) {}

EffectView::EffectView(QListWidget *list, QWidget *parent)
    : HeadedList(list, u"effect"_s, tr("No changes expected"),
                 tr("The configuration matches the meta-state. Run a plan to compare every setting with the deployed resources."), parent),
      m_list(list)
{
    m_list->setWordWrap(true);
    m_list->setSpacing(2);
    m_list->setIconSize({16, 16});
    m_list->setAccessibleName(tr("What a run would do"));
    connect(m_list, &QListWidget::itemActivated, this, [this](QListWidgetItem *item) {
        const EffectLine line = m_effects.lines.value(m_list->row(item));
        if (!line.cause.file.isEmpty())
            Q_EMIT jump(line.cause);
    });
    connect(m_list, &QListWidget::itemClicked, m_list, &QListWidget::itemActivated);
}

void EffectView::setEffects(const Effects &effects)
{
    setHead(effects.count ? tr("Estimated from the meta-state. A plan gives the exact changes.") : QString(), effects.count > 0);
    // Most keystrokes only shift the offsets of the causes, and laying out the wrapped lines is slow.
    const auto shown = [](const EffectLine &line) {
        return std::tie(line.text, line.icon, line.role, line.cause.file, line.cause.range.begin.line);
    };
    const bool looksSame = effects.count == m_effects.count && std::ranges::equal(effects.lines, m_effects.lines, {}, shown, shown);
    m_effects = effects;
    if (looksSame)
        return;
    m_list->clear();
    for (const EffectLine &line : effects.lines) {
        auto *item = new QListWidgetItem(look::icon(line.icon, line.role), line.text, m_list);
        if (!line.cause.file.isEmpty())
            item->setToolTip(u"%1:%2"_s.arg(line.cause.file).arg(line.cause.range.begin.line + 1));
    }
    if (const int more = effects.count - int(effects.lines.size()); more > 0)
        new QListWidgetItem(tr("… and %n more", nullptr, more), m_list);
}

void EffectView::clear()
{
    setEffects({});
}

QStringList EffectView::sentences() const
{
    QStringList texts;
    for (const EffectLine &line : m_effects.lines)
        texts.append(line.text);
    return texts;
}

} // namespace csis::shell

#include "moc_effect.cpp"
