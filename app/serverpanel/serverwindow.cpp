// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/serverpanel/serverwindow.h"

#include "app/serverpanel/stateservercontroller.h"
#include "widgets/stateserver/stateserverpanel.h"

namespace csis::stateserver {

std::unique_ptr<QWidget> makeServerWindow()
{
    constexpr QSize initialSize(1000, 640);
    auto panel = std::make_unique<StateServerPanel>();
    new StateServerController(panel.get());
    panel->setWindowTitle(StateServerPanel::tr("State server"));
    panel->addAction(StateServerPanel::tr("Close"), QKeySequence::Close, panel.get(), &QWidget::close);
    panel->resize(initialSize);
    return panel;
}

} // namespace csis::stateserver
