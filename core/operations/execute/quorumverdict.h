// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/quorumround.h"

namespace lockscope {

// What the answers of all masters come to. No I/O. `nodes`: the masters' names, in the order of the answers. One server
// is a quorum of one, and its own words are the answer.

/// How many of them voted so.
[[nodiscard]] qsizetype votesFor(const std::vector<RoundAnswer>& answers, NodeVote vote);

/// The answers with the names of their masters. Who said yes has a lease until `validUntil`.
[[nodiscard]] QList<NodeAnswer> nodeAnswers(
    const QStringList& nodes, const std::vector<RoundAnswer>& answers, SteadyTime validUntil);

/// Whether an acquire that failed may have left its token on this master, where nobody else can be using it.
[[nodiscard]] bool mayHoldOurs(const std::vector<RoundAnswer>& answers, size_t master, bool isOwnToken);
/// Why an acquire without a quorum of yes failed: Taken where others hold it, NoQuorum where masters failed that could
/// have decided, or what every master refuses alike (Permission, ReadOnly…).
[[nodiscard]] Error acquireRefusal(const QStringList& nodes, const std::vector<RoundAnswer>& answers);
/// Why an extension or a release without a quorum of yes failed: NotHeld, Expired (nobody holds it), NoQuorum.
[[nodiscard]] Error holdRefusal(const QStringList& nodes, const std::vector<RoundAnswer>& answers);

/// NotHeld by the one server that there is, by its vote: Taken (another token) or Missing.
[[nodiscard]] Error notHeld(NodeVote vote);
/// The answers came after the lease: NotHeld by one server, Expired by several.
[[nodiscard]] Error leaseOver(qsizetype masters);

/// The lock as most masters have it, with what is left of it on the first of them to lose it, as the watch has it
/// (QuorumTable), and what each one said. NoQuorum where so many did not answer that nothing can be said.
[[nodiscard]] Result<LockInspection> quorumLook(const QStringList& nodes, std::vector<Result<LockInspection>> looks);
/// Which master has what an act on the target would end: of those where its token holds the lock (any token: the one
/// that most masters have), the one with the shortest lease; -1: none.
[[nodiscard]] qsizetype holdingMaster(const LockInspection& seen, const ForceReleaseTarget& target);

/// Sums up `result.nodes`: outcome, and token and error of the first master with that outcome.
void sumUpAct(ForceReleaseResult& result);
/// Of a take-over: some masters have the new token, and certainly too few.
[[nodiscard]] bool fellShort(const ForceReleaseResult& result);

} // namespace lockscope
