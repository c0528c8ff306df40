// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/placeholders.h"
#include "core/base/result.h"

#include <functional>
#include <QCoreApplication>

namespace csis {

/// The values of Remedy::task. A command without one only edits the project's files.
namespace task {
inline constexpr QLatin1StringView start{"start"};
inline constexpr QLatin1StringView reboot{"reboot"};
inline constexpr QLatin1StringView connect{"connect"};
inline constexpr QLatin1StringView replace{"replace"};
inline constexpr QLatin1StringView move{"move"};
inline constexpr QLatin1StringView upgradeImage{"upgrade-image"};
inline constexpr QLatin1StringView signIn{"sign-in"};
inline constexpr QLatin1StringView sync{"sync"};
inline constexpr QLatin1StringView upgradeModules{"upgrade-modules"};
inline constexpr QLatin1StringView startSandbox{"start-sandbox"};
inline constexpr QLatin1StringView resetSandbox{"reset-sandbox"};
inline constexpr QLatin1StringView moveSandboxRecords{"move-sandbox-records"};
inline constexpr QLatin1StringView review{"review"};
inline constexpr QLatin1StringView plan{"plan"};
inline constexpr QLatin1StringView validate{"validate"};
inline constexpr QLatin1StringView checkAccount{"check-account"};
inline constexpr QLatin1StringView checkDrift{"check-drift"};
inline constexpr QLatin1StringView bake{"bake"};
inline constexpr QLatin1StringView registerImage{"register-image"};
inline constexpr QLatin1StringView upgradeParent{"upgrade-parent"};
inline constexpr QLatin1StringView currentAmi{"current-ami"};
inline constexpr QLatin1StringView upgradeDefaults{"upgrade-defaults"};
inline constexpr QLatin1StringView separateFiles{"separate-files"};
inline constexpr QLatin1StringView newProject{"new-project"};
inline constexpr QLatin1StringView deleteEverything{"delete-everything"};
inline constexpr QLatin1StringView undoPreparation{"undo-preparation"};

inline constexpr QLatin1StringView restoreSnapshot{"restore-snapshot"};
inline constexpr QLatin1StringView deleteSnapshots{"delete-snapshots"};
inline constexpr QLatin1StringView chooseInState{"choose-in-state"};
inline constexpr QLatin1StringView getChanges{"get-changes"};
inline constexpr QLatin1StringView retag{"retag"}; ///< the last two arguments are the addresses
inline constexpr QLatin1StringView show{"show"};   ///< it changes nothing, and its output is the point
} // namespace task

/// The remedies that several messages offer. A word in capitals is a value that the user must choose.
class Remedies
{
    Q_DECLARE_TR_FUNCTIONS(csis::Remedies)

public:
    static Remedy start(const QString &instance);
    static Remedy reboot(const QString &instance);
    static Remedy connect(const QString &instance);
    static Remedy replace(const QString &instance);
    static Remedy move(const QString &instance, const QString &zone = QStringLiteral("ZONE"));
    static Remedy upgradeImage(const QString &instance);
    static Remedy bootMessages(const QString &instance);
    /// `kind` is "instances" or "storages".
    static Remedy remove(const QString &kind, const QString &name);
    static Remedy undelete(const QString &kind, const QString &name);
    static Remedy signIn(const QString &profile = {});
    static Remedy prepareAccount();
    static Remedy rolePolicies();
    static Remedy accountPolicy();
    static Remedy skipAccount();
    static Remedy sync();
    static Remedy rebuildState();
    /// Only Studio offers it, so it has no command.
    static Remedy getChanges();
    static Remedy upgradeModules();
    static Remedy startSandbox();
    static Remedy resetSandbox();
    static Remedy moveSandboxRecords();
    static Remedy review();
    static Remedy plan();
    static Remedy validate();
    static Remedy checkAccount();
    static Remedy checkDrift();
    static Remedy bake();
    static Remedy registerImage();
    static Remedy upgradeParent(const QString &image);
    static Remedy currentAmi(const QString &image);
    static Remedy upgradeDefaults();
    static Remedy separateFiles();
    static Remedy newProject();
    static Remedy deleteEverything();
    static Remedy undoPreparation();

    static Remedy restoreSnapshot(const QString &snapshot);
    static Remedy deleteSnapshots();
    static Remedy rollBack();
    static Remedy memberPolicy(const QString &user);
    static Remedy listSnapshots(const QString &item = {});
    /// In stateless mode, gives a resource's ownership tags its new address.
    static Remedy retag(const QString &from, const QString &to);
};

/// Whether the error means that there are no usable AWS credentials.
bool lacksCredentials(const Error &error);
/// The error's own advice, or else what helps against errors of its kind.
Advice adviceOf(const Error &error);
/// Hides decrypted values with `conceal`. A remedy that has one is dropped, because it could not work.
Advice concealedAdvice(Advice advice, const std::function<QString(const QString &)> &conceal);
/// Fills in a message for Studio, with quotation marks in place of backticks, for a view that has only plain
/// text.
QString withoutCodeMarks(QString sentence);

} // namespace csis
