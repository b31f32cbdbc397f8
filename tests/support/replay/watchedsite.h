// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/incidentfile.h"
#include "support/replay/replay.h"

namespace lockscope::replay {

/// A server with its clients, and the data folder of the computer that watches it.
struct Site {
    /// `workers` are lines of tests/scenarios/README.md, without their first word.
    explicit Site(const QByteArrayList& workers, const QList<TimedCommand>& commands = {})
        : workload(scenarioOf(workers, commands), Scenario().originMs)
    {
        workload.runUntil(Scenario().originMs, [](const QByteArray&) {});
    }

    static Scenario scenarioOf(const QByteArrayList& workers, const QList<TimedCommand>& commands)
    {
        Scenario scenario;
        scenario.commands = commands;
        for (const QByteArray& worker : workers) {
            Settings& settings = scenario.workers.emplace_back();
            for (const QByteArrayList words = worker.split(' '); const QByteArray& word : words)
                settings.values.insert(word.left(word.indexOf('=')), word.mid(word.indexOf('=') + 1));
        }
        return scenario;
    }
    /// Nothing watches until this time of the scenario.
    void skipTo(Milliseconds time)
    {
        workload.runUntil(Scenario().originMs + time.count(), [](const QByteArray&) {});
    }
    ProblemReport diagnose(bool isTraced) { return Replay(workload, isTraced, files).diagnose(); }
    [[nodiscard]] QList<RecordedIncident> diagnosed() const { return readIncidents(files->events).value(); }

    ModelWorkload workload;
    std::shared_ptr<ModelFiles> files = std::make_shared<ModelFiles>();
};

/// A window that records.
struct Window : Replay {
    explicit Window(Site& site)
        : Replay(site.workload, false, site.files)
    {
        record();
        openWindow();
    }
};

inline TimedCommand commandAt(Milliseconds time, const QByteArray& text)
{
    return { .atMs = time.count(), .client = "10.9.9.9:1", .words = text.split(' ') };
}

} // namespace lockscope::replay
