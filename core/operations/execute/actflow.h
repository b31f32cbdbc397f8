// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/familyregistry.h"
#include "operations/execute/actcontinuity.h"
#include "operations/model/lockoperation.h"
#include "redis/link/connection.h"

namespace lockscope {

/// One act on a lock of somebody else's, on one master: one script that compares the token and does everything, so that
/// nothing is done by halves. If the server does not allow scripts, a string lock is released by a transaction. A
/// connection is closed only if a look just before found the expected token still holding the lock. Where the answer is
/// lost nothing is sent again; a look says what became of the lock. The handler is called exactly once, at the latest
/// by the destructor; then the flow deletes itself.
class ActFlow final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(ForceReleaseResult)>;

    /// `connection`, `clock` and `registry` outlive it.
    ActFlow(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
        const ForceReleaseTarget& target, Handler handler, QObject* parent);
    ~ActFlow() override;
    /// May call the handler before it returns.
    void start(const ActContinuity& continuity = {});

private:
    void send(bool otherSlots);
    void sendWatched(Connection& watcher, const ActCall& call);
    [[nodiscard]] std::function<void()> scriptObserver();
    void observeRelease(Connection& link);
    void onExecuted(const ActCall& call, const Result<ReplyView>& reply, const std::optional<Error>& queueError);
    void completeScript(const ActCall& call, const Result<ReplyView>& reply);
    void sendTransaction(bool otherSlots);
    void onScriptAnswer(const Result<ReplyView>& reply);
    void conclude();
    void lookBeforeKill();
    void sendKill();
    void onKilled(const Result<ReplyView>& reply);
    void finish();

    Connection& m_connection;
    const Clock& m_clock;
    const FamilyRegistry& m_registry;
    const LockFamily& m_family;
    ActContinuity m_continuity;
    ForceReleaseResult m_result;
    Handler m_handler;
};

} // namespace lockscope
