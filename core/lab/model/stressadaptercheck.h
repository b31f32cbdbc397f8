// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "lab/model/stressconfig.h"

#include <QObject>

#include <memory>
#include <optional>

namespace lockscope {

/// One result of an adapter check.
struct AdapterCheckStep {
    enum class Kind : quint8 { Init, Acquire, Server, Ttl, Exclusion, Extend, Release, Prefix };
    enum class Outcome : quint8 { Passed, Warning, Failed };
    Kind kind = Kind::Init;
    Outcome outcome = Outcome::Passed;
    QString text; ///< translated plain text
};
// Stable snake_case names for JSON.
[[nodiscard]] QLatin1StringView adapterStepName(AdapterCheckStep::Kind kind);
[[nodiscard]] QLatin1StringView adapterOutcomeName(AdapterCheckStep::Outcome outcome);

/// A value.
struct AdapterCheckReport {
    QString name; ///< the library, as the adapter named it; may be empty
    QList<AdapterCheckStep> steps; ///< in order
    std::optional<Error> failure; ///< why the check ended early: a protocol error, or no sandbox
};

/// Makes the adapter of `config` acquire and release one lock. It always uses private sandboxes, as many as `config`
/// has masters, and never the servers of `config`. `handler` is called once from the event loop, and must not
/// delete the returned object. Deleting that object cancels the check, and ends its processes and servers.
[[nodiscard]] std::unique_ptr<QObject> startAdapterCheck(
    const StressConfig& config, UniqueFunction<void(const AdapterCheckReport&)> handler);

} // namespace lockscope
