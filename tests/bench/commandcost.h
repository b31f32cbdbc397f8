// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bench/benchreport.h"
#include "support/buildpaths.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace lockscope::bench {

struct CommandCost {
    double seconds = notMeasured; ///< of the processor
    double mb = notMeasured; ///< resident, at most
};

/// One run of the command line, its output thrown away.
inline CommandCost costOfCommand(const QList<QByteArray>& arguments)
{
    QList<QByteArray> words { cliPath().toUtf8() };
    words += arguments;
    std::vector<char*> argv;
    for (QByteArray& word : words)
        argv.push_back(word.data());
    argv.push_back(nullptr);
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    pid_t child = 0;
    const bool isStarted = posix_spawn(&child, argv.front(), &files, nullptr, argv.data(), environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    int status = 0;
    rusage usage {};
    if (!isStarted || wait4(child, &status, 0, &usage) != child || !WIFEXITED(status) || WEXITSTATUS(status) != 0)
        return {};
    const auto seconds = [](const timeval& time) { return double(time.tv_sec) + double(time.tv_usec) / 1e6; };
    return { seconds(usage.ru_utime) + seconds(usage.ru_stime), double(usage.ru_maxrss) / 1024 };
}

} // namespace lockscope::bench
