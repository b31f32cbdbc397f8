// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "base/secret.h"

#include <QStringList>

#include <functional>
#include <optional>

class QObject;

namespace lockscope {

inline constexpr Milliseconds passwordCommandTimeout { 30000 };
/// Well below the 15 minutes for which an ElastiCache token is valid.
inline constexpr Milliseconds defaultPasswordRefresh { 240'000 };

/// Runs a program (no shell) and answers the first line that it prints as the password. Blocks; any thread. What it
/// prints is never quoted. Errors: Authentication (it cannot be started, or ends with a status other than 0, or
/// prints nothing), Timeout (it is then killed).
[[nodiscard]] Result<Secret> runPasswordCommand(
    const QStringList& command, Milliseconds timeout = passwordCommandTimeout);
/// The same without blocking; `command` must not be empty. Calls `handler` once, in the thread of `parent`. Deleting
/// `parent` first kills the program without a call.
void startPasswordCommand(const QStringList& command, Milliseconds timeout, QObject* parent,
    std::function<void(const Result<Secret>&)> handler);

/// Program and arguments for the value of `--password-command`. Text that uses shell syntax is run by `/bin/sh -c`.
[[nodiscard]] QStringList passwordCommandOfText(const QString& text);
/// Parses a refresh interval: `90s`, `10m`, a number of seconds, or `0` or `off` for none. Errors: Usage.
[[nodiscard]] Result<Milliseconds> parsePasswordRefresh(const QString& text);
/// The inverse of parsePasswordRefresh().
[[nodiscard]] QString passwordRefreshText(Milliseconds interval);

} // namespace lockscope
