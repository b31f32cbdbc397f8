// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/problemlist.h"

#include <functional>

// What happened during an incident, in order. Translated plain text; pure functions, for any thread.
namespace lockscope {

struct IncidentEvent {
    qint64 atMs = 0; ///< wall clock
    QString text {}; ///< complete sentences

    friend bool operator==(const IncidentEvent&, const IncidentEvent&) = default;
};

inline constexpr qsizetype mostIncidentEvents = 16;

struct TimelineNaming {
    bool namesClients = true; ///< false: the texts contain no clients, operators, reasons or fingerprints
    /// The client that has the token with this fingerprint; empty if it is unknown. May be null.
    std::function<QString(const QString& fingerprint)> clientOfToken {};
};

/// At most mostIncidentEvents, the oldest first; one event then stands for those in the middle. An action on a batch of
/// locks is one event, and so is the end of several holds. Empty for a lead.
[[nodiscard]] QList<IncidentEvent> incidentTimeline(const ProblemListEntry& entry, const TimelineNaming& naming = {});

enum class HolderNaming : quint8 {
    Short, ///< the client's name, or else its address
    Full, ///< its name and address
};
/// The one name of a stored holder: its client, else what its token says, else its fingerprint. An inferred client
/// is marked with "probably". Empty if nothing is known.
[[nodiscard]] QString incidentHolderName(const IncidentHold& hold, HolderNaming naming = HolderNaming::Short);

} // namespace lockscope
