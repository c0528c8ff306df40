// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/terraform/collector.h"
#include "core/terraform/gated.h"

namespace csis::terraform {

/// A rule of the gate's guards that the configuration allows at an address.
struct AllowedRule {
    QString address;
    QString rule;
    QString reason;
    friend bool operator==(const AllowedRule &, const AllowedRule &) = default;
};

/// What the maker of one root gives: its files, its commands and what it asked of the tool.
struct RootResult {
    Root root;
    Workspace head;
    QList<EmittedFile> files;
    QList<SourcedStep> deferred; ///< the same steps as root.deferred, with their reasons
    SourceList sources;          ///< why the root is there at all
    SourceList guardSources;     ///< the reasons for what guards.json says of sanctions
    QMap<QString, QString> unmounts; ///< `instance:storage` pairs that are to be detached, and the run that launched the machine
    QList<Diagnostic> diagnostics;
    QStringList notes;
    QList<AllowedRule> allowed;
};

} // namespace csis::terraform
