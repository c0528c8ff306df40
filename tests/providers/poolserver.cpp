// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// usage: providers_pool_server PROVIDER
// The pool that providers_pool starts. It is a program of its own, because loading Qt Network would slow
// every borrower.
#include "tests/providers/pool.h"
#include "tests/providers/poolsettings.h"

#include <QCoreApplication>

#include <fcntl.h>

int main(int argc, char **argv)
{
    using namespace csis::test;
    if (argc != 2 || ::fcntl(poolListener, F_SETFD, FD_CLOEXEC) != 0)
        return 2;
    const PoolSettings settings = poolSettings(argv[1]);
    const QCoreApplication application(argc, argv);
    ::_exit(runProviderPool(poolListener, settings.provider, settings.environment));
}
