// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

// One list an area; allRules() joins them. A new rule is one function and one row in its area's list.
namespace csis::rules {

QList<Rule> peopleRules();
QList<Rule> lastDayRules();
QList<Rule> storageRules();
QList<Rule> dataLifecycleRules();
QList<Rule> storageStateRules();
QList<Rule> instanceRules();
QList<Rule> imageRules();
QList<Rule> stockImageRules();
QList<Rule> awsLimitRules();
QList<Rule> volumeRules();
QList<Rule> moduleCopyRules();
QList<Rule> operationRules();
QList<Rule> machineTypeRules();
QList<Rule> dailyUseRules();
QList<Rule> separationRules();
QList<Rule> imageFitRules();
QList<Rule> sshRules();
QList<Rule> institutionRules();
QList<Rule> pendingChangeRules();
QList<Rule> uidHistoryRules();
QList<Rule> unusedKeyRules();
QList<Rule> misleadingInputRules();
QList<Rule> launchSourceRules();
QList<Rule> unbuiltRules();
QList<Rule> policyRules();
QList<Rule> placementRules();
QList<Rule> stateRules();
QList<Rule> aliasRules();
QList<Rule> releaseRules();
QList<Rule> reportRules();
QList<Rule> projectRules();
QList<Rule> mountRules();
QList<Rule> referenceRules();
// Without a judgement: what is said while a tree is read.
QList<Rule> readingRules();
QList<Rule> executableRules();
QList<Rule> accountRules();
QList<Rule> statelessRules();

} // namespace csis::rules
