// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/platform/childoptions.h"
#include "base/result.h"
#include "base/uniquefunction.h"

#include <QStringList>

#include <optional>

class QObject;

namespace lockscope {

/// In its own session, kubectl cannot prompt on the terminal, and it survives Ctrl+C for the last release. The guard
/// also ends the real program where `kubectl` is a wrapper script.
inline constexpr ChildOptions kubectlChild { .group = ChildGroup::Session, .guardsGroup = true };
/// Leaves time for a login in the browser.
inline constexpr Milliseconds kubectlTimeout { 60'000 };

/// Runs the user's kubectl and returns its standard output, which is never logged or quoted. Blocks; any thread.
/// Errors: as errorOfKubectl(), and Kube if kubectl is missing.
[[nodiscard]] Result<QByteArray> runKubectl(const QStringList& arguments);
/// The same without blocking. Calls `handler` once, from the event loop of `parent`. Deleting `parent` first kills
/// kubectl without a call.
void startKubectl(const QStringList& arguments, QObject* parent, UniqueFunction<void(Result<QByteArray>)> handler,
    Milliseconds timeout = kubectlTimeout);

/// Interprets kubectl's standard error: Kube if a person must fix the login, a permission or the configuration;
/// otherwise Connect, or ConnectionLost if the connection `carried` data. No value if kubectl printed no error.
[[nodiscard]] std::optional<Error> errorOfKubectl(const QByteArray& words, bool carried);
[[nodiscard]] Error missingKubectlError();
/// What the relay script prints in a pod that has no suitable program.
inline constexpr QLatin1StringView noRelayMarker("lockscope-no-relay");

} // namespace lockscope
