// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "deployment/lockrelease.h"
#include "reports/countertext.h"

namespace lockscope::cli {

/// Runs until `isDone`; false if a signal came before.
template <typename Condition> bool awaitRelease(Session& session, LockRelease& release, Condition isDone)
{
    QEventLoop loop;
    QObject::connect(&release, &LockRelease::changed, &loop, [&] {
        if (isDone())
            loop.quit();
    });
    if (!isDone())
        session.run(loop);
    return isDone();
}

/// Waits for the search, if one was started.
[[nodiscard]] CounterNote awaitCounters(Session& session, LockRelease& release);

/// The preview and the questions of force-release on a terminal. Sends nothing.
class ReleaseDialogue {
public:
    /// Both outlive this object. All locks have been read, and at least one would be sent.
    ReleaseDialogue(Session& session, LockRelease& release)
        : m_session(session)
        , m_release(release)
    {
    }

    /// Stores the reason in the session's invocation if that has none. False after any answer but the required one, at
    /// the end of input, and after a signal; the caller must then send nothing.
    [[nodiscard]] bool isConfirmed();

private:
    void showPreview(const ReleaseReview& offered, const CounterNote& counters);
    [[nodiscard]] bool obtainReason();
    [[nodiscard]] bool confirmChanges();
    [[nodiscard]] bool isAnsweredWith(const QString& question, const QByteArray& expected);

    Session& m_session;
    LockRelease& m_release;
};

} // namespace lockscope::cli
