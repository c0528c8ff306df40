// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>
#include <QWidget>

namespace csis::shell {

/// Shows the Studio guide, which is compiled into the program, beside a list of its sections.
class ManualWindow : public QDialog
{
    Q_OBJECT
public:
    explicit ManualWindow(QWidget *parent);
};

} // namespace csis::shell
