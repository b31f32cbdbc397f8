// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/tuning.h"
#include "base/text/argumentmask.h"
#include "base/text/translations.h"
#include "base/version.h"
#include "cli/options/rawargument.h"
#include "cli/run.h"

#include <QCoreApplication>
#include <QFile>

#include <csignal>
#include <cstdio>

#include <unistd.h>

int main(int argc, char* argv[])
{
    // A reader that goes away (`| head`) shows as a failed write and ends us quietly.
    std::signal(SIGPIPE, SIG_IGN);
    // So does a file that may not grow any more: it is told as a full disk is.
    std::signal(SIGXFSZ, SIG_IGN);
    lockscope::keepHeapSmall();
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("lockscope-cli"));
    QCoreApplication::setApplicationVersion(lockscope::productVersion());
    lockscope::installTranslations(application);

    QFile out;
    QFile err;
    if (!out.open(STDOUT_FILENO, QIODevice::WriteOnly | QIODevice::Unbuffered)
        || !err.open(STDERR_FILENO, QIODevice::WriteOnly | QIODevice::Unbuffered))
        return 3;
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments << lockscope::cli::argumentText(argv[i]);
    lockscope::maskUriPasswords(argc, argv);
    return lockscope::cli::run(arguments, { &out, &err, ::isatty(STDOUT_FILENO) == 1 });
}
