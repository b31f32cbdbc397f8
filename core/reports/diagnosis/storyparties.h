// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "recording/lockhistory.h"
#include "reports/diagnosis/lockclients.h"
#include "trends/storylanes.h"

namespace lockscope {

/// Decides whose lane a hold or a wait is in: that of a process if one is known, and else that of a host. No I/O. Not
/// thread-safe.
class PartyFinder {
public:
    /// These learn the hosts of processes. Call them first, so that each process has one name.
    void addPlaces(const LockHistory& history);
    void addPlaces(const TraceReport& trace);

    /// By the recorded hints about a token. A token alone identifies nobody.
    [[nodiscard]] StoryParty ofHolder(const QList<OwnerHint>& hints) const;
    [[nodiscard]] StoryParty ofClient(const TracedClient& client) const;
    /// Of the client of a traced event.
    [[nodiscard]] StoryParty ofEvent(const StoryEvent& event) const;

private:
    [[nodiscard]] StoryParty ofProcess(const QString& process) const;

    QHash<QString, QString> m_places; // by TracedClient::process
};

/// Words the clients of `story` for display, and returns their parties by those words. `known` has the parties by
/// StoryEvent::client. With `hidesClients`, numbers replace all names, as in the lanes of `chart`, which may be null.
[[nodiscard]] StoryParties nameStoryParties(
    LockStory& story, const StoryParties& known, bool hidesClients, const HoldChart* chart = nullptr);

} // namespace lockscope
