// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/factreader.h"

#include <QSet>

#include <optional>

namespace lockscope {
class DiagnosisFeed;
}

namespace lockscope::cli {

class Session;

/// Prints the fact sheets of the named key and of the first contended locks on standard error while a diagnosis runs.
/// Each sheet is printed once, and its clients follow when a trace has seen them.
class EarlyFacts {
public:
    /// Both outlive this object.
    EarlyFacts(Session& session, const DiagnosisFeed& feed);

    /// Prints what is new. `answer` is null without an argument.
    void show(const ProblemReport& report, const QueryAnswer* answer);

private:
    /// Empty while the key has been neither listed nor read.
    [[nodiscard]] std::optional<FactSubject> namedSubject(const ProblemReport& report, const QueryAnswer& answer);
    [[nodiscard]] QList<FactSubject> contendedSubjects(SteadyTime now) const;
    [[nodiscard]] FactSheet sheetOf(const FactSubject& subject, const ProblemReport& report) const;
    void print(const FactSheet& sheet, bool hasOnlyClients);

    Session& m_session;
    const DiagnosisFeed& m_feed;
    std::optional<FactReader> m_reader; // of a named key that the watch does not list
    QSet<LockPlace> m_shown;
    QList<LockPlace> m_awaitingClients;
};

} // namespace lockscope::cli
