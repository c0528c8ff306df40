// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/identity/altnames.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::identity {

bool isAltName(const QString &name)
{
    static const QRegularExpression pattern(
        QRegularExpression::anchoredPattern(u"[A-Za-z0-9][A-Za-z0-9._-]*"_s));
    return pattern.match(name).hasMatch();
}

// The agent deletes its token once it has enrolled. A restart before that could register the instance twice.
QString altNamesScript(const QStringList &names, int waitSeconds)
{
    return uR"sh(set -eu
settings=/etc/sft/sftd.yaml
left=%2
until [ -e /var/lib/csis/launch-applied ] && [ ! -e /var/lib/sftd/enrollment.token ]; do
  left=$((left - 1))
  [ "$left" -gt 0 ] || { echo 'the instance has not finished its first boot and enrollment' >&2; exit 1; }
  sleep 1
done
grep -q '^AltNames:' "$settings" || printf '\nAltNames: []\n' >>"$settings"
grep -q '^AltNames: *\[.*\] *$' "$settings" || { echo "AltNames in $settings is not a one-line list" >&2; exit 1; }
for name in %1; do
  sed -n 's/^AltNames: *\[\(.*\)\] *$/\1/p' "$settings" | tr -d "\"' " | tr , '\n' | grep -qixF "$name" ||
    sed -i "/^AltNames:/ { s/\] *\$/, \"$name\"]/; s/\[ *, /[/; }" "$settings"
done
systemctl restart sftd
)sh"_s.arg(names.join(u' '), QString::number(waitSeconds));
}

} // namespace csis::identity
