// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Three calls that check_symbols.py must find. Nothing runs them.
#include <QDir>
#include <QFile>

#include <cstdlib>

bool touchesTheOutside(const QString &path)
{
    return QFile::remove(path) && QDir(path).exists() && std::getenv("HOME");
}
