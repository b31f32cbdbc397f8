// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QHash>
#include <QStringList>

#include <optional>

namespace lockscope::replay {

/// The `name=value` words of a line.
struct Settings {
    QHash<QByteArray, QByteArray> values;

    [[nodiscard]] bool has(const char* name) const { return values.contains(name); }
    [[nodiscard]] QByteArray text(const char* name, const QByteArray& otherwise = {}) const
    {
        return values.value(name, otherwise);
    }
    /// In ms; `otherwise` if the setting is absent.
    [[nodiscard]] qint64 time(const char* name, qint64 otherwise = 0) const;
};

inline constexpr qint64 never = 1'000'000'000'000;

/// A command that a client sends once, or repeatedly. Times are in ms from the start of Lockscope.
struct TimedCommand {
    qint64 atMs = 0;
    qint64 everyMs = never;
    qint64 untilMs = never;
    QByteArray client;
    QByteArrayList words;
};

/// One scenario of tests/scenarios; the README there describes the format.
struct Scenario {
    QByteArray name;
    QList<Settings> workers;
    QList<TimedCommand> commands;
    QByteArray capture; ///< MONITOR output
    qint64 captureStartMs = 0;
    /// The server time of time 0. A capture keeps its own times, because values and scores refer to them.
    qint64 originMs = 1'790'000'000'000;
    std::optional<Milliseconds> duration; ///< the limit of a diagnosis; empty for the default
    QByteArray declarations; ///< as in families.conf
    QByteArrayList flags;
    QStringList expected;
};

/// All scenarios of the folder. An error in a file is fatal.
[[nodiscard]] QList<Scenario> readScenarios(const QString& folder);

} // namespace lockscope::replay
