// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/signalwatcher.h"
#include "gui/application.h"

#include <csignal>

int main(int argc, char** argv)
{
    std::signal(SIGXFSZ, SIG_IGN); // a file that may not grow any more is told as a full disk is
    const int status = lockscope::runGui(argc, argv);
    if (status > lockscope::signalStatus)
        lockscope::dieOf(status - lockscope::signalStatus);
    return status;
}
