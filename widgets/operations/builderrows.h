// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/addform.h"

namespace csis::shell {

/// Adds what a new runtime, storage builder or instance builder needs beyond its required keys, and proposes
/// the default builder's values. Other kinds keep their rows.
void completeBuilderRows(QList<FormField> &rows, const config::Configuration &project,
                         const schema::Kind &kind, const AddForm::Values &values);

} // namespace csis::shell
