// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockact.h"
#include "families/ownlocks.h"

// Runs the scripts that withSideKeyAccess() has wrapped (families/model/sidekeys.h). If every key is within a script's
// reach, this costs no more than runScript(). A script is sent again only after a reply that proves that it changed
// nothing. Engine thread.

namespace lockscope {

/// Sends a command for one key to the cluster node that stores the key. A child of a connection to a cluster node.
class SideKeyRouter final : public QObject {
    Q_OBJECT
public:
    /// Receives the bytes of the reply, exactly once.
    using Handler = UniqueFunction<void(Result<QByteArray>)>;
    using Sender = std::function<void(const QByteArrayList& command, Handler handler)>;

    SideKeyRouter(Sender sender, Connection& parent);

    /// Uses the router of `connection`, or `connection` itself if it has none.
    static void send(Connection& connection, const QByteArrayList& command, Handler handler);
    /// Uses `connection` itself.
    static void sendDirectly(Connection& connection, const QByteArrayList& command, Handler handler);

private:
    const Sender m_sender;
};

struct SideKeyScript {
    /// What to do if the server replies TRYAGAIN, because only some of the call's keys are on this node.
    enum class InOpenSlot : quint8 {
        Fail,
        Run, ///< without the keys that do not exist; fails with TRYAGAIN if a key is on the other node
        RunPartly, ///< also without the keys on the other node
    };

    ActCall call; ///< its first key is the lock
    InOpenSlot inOpenSlot = InOpenSlot::Fail;
    std::function<bool()> isWanted {}; ///< as in runScript()
    std::function<void()> onSent {}; ///< as in runScript()
};

/// Receives the script's own reply, and the keys of the call that could not be updated. A deferred write that fails is
/// never an error.
using SideKeyHandler = UniqueFunction<void(Result<ReplyView> reply, const QByteArrayList& left)>;

/// Continues after the first `reply` to `script`. `handler` is called exactly once, usually before this returns.
void completeSideKeyScript(
    Connection& connection, SideKeyScript script, const Result<ReplyView>& reply, SideKeyHandler handler);

/// runScript() for the calls of ownlocks.h.
void runOwnLockScript(
    Connection& connection, const OwnLockCall& call, ReplyHandler handler, const std::function<bool()>& isWanted = {});

} // namespace lockscope
