// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/resourceoperations.h"
#include "widgets/statepage/deployedview.h"
#include "widgets/statepage/imagesview.h"
#include "widgets/statepage/stateview.h"
#include "widgets/workspace/workspace.h"

#include <QTabWidget>
#include <QWidget>

namespace csis::shell {

/// The State page: what is deployed in the selected target, and the meta-state that records it.
class StatePage : public QWidget
{
    Q_OBJECT
public:
    StatePage(Workspace *workspace, ResourceOperations *resources);
    QTabWidget *tabs() const { return m_tabs; }
    DeployedView *deployed() const { return m_deployed; }
    ImagesView *images() const { return m_images; }
    StateView *view() const { return m_view; }
    model::ItemRef currentItem() const
    {
        return m_view->isVisible() ? m_view->currentItem() : m_deployed->currentItem();
    }

private:
    QTabWidget *m_tabs = new QTabWidget;
    DeployedView *m_deployed;
    ImagesView *m_images;
    StateView *m_view;
};

} // namespace csis::shell
