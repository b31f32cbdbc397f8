// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/presentation.h"

#include "locks/evidence/holdevidence.h"
#include "table/secretpossible.h"

#include <memory>

namespace lockscope {

Presentation& Presentation::instance()
{
    static Presentation presentation;
    return presentation;
}

void Presentation::setOn(bool on)
{
    if (std::exchange(m_isOn, on) != on)
        Q_EMIT changed();
}

QString Presentation::word() { return tr("hidden"); }

LockRecord presentable(const LockRecord& lock)
{
    if (!Presentation::isOn() && !mayStoreSecret(lock))
        return lock;
    const QByteArray word = Presentation::word().toUtf8();
    LockRecord shown = lock;
    shown.token = word;
    shown.extras.set(&LockExtras::owner, QString());
    shown.extras.set(&LockExtras::job, QString());
    shown.extras.set(&LockExtras::tracedHost, QString());
    if (lock.extras->holders) {
        auto holders = std::make_shared<std::vector<LockHolder>>(*lock.extras->holders);
        for (LockHolder& holder : *holders)
            holder.token = word;
        shown.extras.set(&LockExtras::holders, std::move(holders));
    }
    if (lock.extras->doubts) {
        auto doubts = std::make_shared<LockDoubts>(*lock.extras->doubts);
        doubts->identity = doubts->address = word;
        shown.extras.set(&LockExtras::doubts, std::move(doubts));
    }
    if (lock.extras->evidence) {
        auto evidence = std::make_shared<HoldEvidence>(*lock.extras->evidence);
        evidence->waiters.clear();
        evidence->ownerByToken.clear();
        for (TracedHolder& holder : evidence->holders)
            holder.client = {};
        // The verdict needs only these properties of a finding. Its other parts name clients.
        for (TraceFinding& finding : evidence->findings) {
            TraceFinding plain;
            plain.kind = finding.kind;
            plain.severity = finding.severity;
            plain.certainty = finding.certainty;
            finding = plain;
        }
        shown.extras.set(&LockExtras::evidence, std::move(evidence));
    }
    if (lock.extras->votes) {
        auto votes = std::make_shared<LockVotes>(*lock.extras->votes);
        for (LockVote& vote : votes->byNode)
            vote.token = word;
        shown.extras.set(&LockExtras::votes, std::move(votes));
    }
    return shown;
}

WatchStatus presentable(const WatchStatus& status)
{
    if (!Presentation::isOn())
        return status;
    // Errors name addresses, and what the server says of itself may do so, too.
    const auto hide = [](std::optional<Error>& error) {
        if (error)
            error = makeError(error->kind);
    };
    WatchStatus shown = status;
    hide(shown.error);
    hide(shown.notificationsRefusal);
    hide(shown.refusal);
    shown.followedFrom.clear();
    shown.scan.replica = presentable(shown.scan.replica);
    shown.scan.whyMaster.clear();
    for (qsizetype i = 0; i < shown.nodes.size(); ++i) {
        NodeStatus& node = shown.nodes[i];
        node.name = Presentation::tr("server %1").arg(i + 1);
        hide(node.error);
        node.scan.replica = presentable(node.scan.replica);
        node.scan.whyMaster.clear();
    }
    return shown;
}

QString presentable(const QString& host)
{
    return Presentation::isOn() && !host.isEmpty() ? Presentation::word() : host;
}

} // namespace lockscope
