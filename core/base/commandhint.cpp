// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/commandhint.h"

#include "core/base/text.h"

#include <QMutex>

namespace csis {
namespace {

/// Studio changes it while other threads validate.
struct HintSettings
{
    QMutex mutex;
    HintCompleter completer;
    QString directory;
    QStringList overlays;
};

HintSettings &hintSettings()
{
    static HintSettings settings;
    return settings;
}

} // namespace

QString commandHint(const QStringList &arguments)
{
    HintSettings &settings = hintSettings();
    const QMutexLocker lock(&settings.mutex);
    QString line = QStringLiteral("cs-image-system");
    for (const QString &argument : settings.completer ? settings.completer(arguments) : arguments)
        line += u' ' + shellQuote(argument);
    return line;
}

void setHintCompleter(HintCompleter completer, const QString &directory, const QStringList &overlays)
{
    HintSettings &settings = hintSettings();
    const QMutexLocker lock(&settings.mutex);
    settings.completer = std::move(completer);
    settings.directory = directory;
    settings.overlays = overlays;
}

QString withoutHintDirectory(QString message)
{
    HintSettings &settings = hintSettings();
    const QMutexLocker lock(&settings.mutex);
    QString overlays;
    for (const QString &overlay : std::as_const(settings.overlays))
        overlays += QStringLiteral(" --overlay ") + shellQuote(overlay);
    return message.remove(overlays).remove(QStringLiteral(" --root-dir ") + shellQuote(settings.directory));
}

} // namespace csis
