// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/record.h"

#include <QCoreApplication>
#include <QJsonObject>
#include <QStringList>

#include <optional>

namespace csis::meta {

/// The part of an instance's report about idle stop, security updates, SSH and memory.
struct UpkeepReport
{
    struct Idle
    {
        int limit = 0;   ///< in minutes; 0 until the first check
        int minutes = 0; ///< for which it has been idle
        QString busy;    ///< what keeps it running; see reconciler/idle.py
        QString hold;    ///< the end of the longest hold
        QString error;   ///< of a check, which then counts as busy
        /// As in "a GPU is busy".
        QString state() const;
        friend bool operator==(const Idle &, const Idle &) = default;
    };
    struct Updates
    {
        QString time;  ///< of the last success
        QString error; ///< of a later attempt
        bool needsReboot = false;
        friend bool operator==(const Updates &, const Updates &) = default;
    };
    /// The last time that the kernel ended a program for lack of memory.
    struct Memory
    {
        QString time;
        QString program;
        int mebibytes = 0; ///< that the instance had then
        friend bool operator==(const Memory &, const Memory &) = default;
    };

    std::optional<Idle> idle;
    std::optional<Updates> updates;
    QString hostKey = {}; ///< sshd's public key, if the instance has `ssh_from`
    std::optional<Memory> memory = {};

    QStringList lines() const;

    friend bool operator==(const UpkeepReport &, const UpkeepReport &) = default;

    Q_DECLARE_TR_FUNCTIONS(csis::meta::UpkeepReport)
};

} // namespace csis::meta
