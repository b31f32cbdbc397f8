// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/emptytext.h"

#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "locks/status/omissiontext.h"
#include "past/pasttext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

// Why, and what to do, stands in the strip above the table.
EmptyText withoutConnection(const WatchStatus& status)
{
    switch (status.link) {
    case LinkState::Connecting:
        return { QCoreApplication::translate("lockscope::EmptyText", "Connecting…"), {} };
    case LinkState::Lost:
        if (status.wasReached())
            return { QCoreApplication::translate("lockscope::EmptyText", "Connection lost. Reconnecting…"), {} };
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks to show yet"),
            QCoreApplication::translate("lockscope::EmptyText", "Connect to another server, or try the sandbox.") };
    case LinkState::Ready:
    case LinkState::Closed:
        break;
    }
    return { QCoreApplication::translate("lockscope::EmptyText", "Not connected"),
        QCoreApplication::translate("lockscope::EmptyText", "Use Connect (Ctrl+O) to choose a server.") };
}

} // namespace

EmptyText emptyText(const WatchStatus& status, EmptyReason reason, bool sandbox, const QString& user)
{
    if (reason == EmptyReason::Arranging)
        return { QCoreApplication::translate("lockscope::EmptyText", "Sorting…"), {} };
    const Completeness& pass = status.completeness;
    if (reason == EmptyReason::Filtered && !pass.complete && pass.keysExpected > pass.keysScanned)
        return { QCoreApplication::translate(
                     "lockscope::EmptyText", "No matches yet; %1% of the keys have not been scanned")
                     .arg(100 - pass.keysScanned * 100 / pass.keysExpected),
            QCoreApplication::translate("lockscope::EmptyText", "Press Enter to look up a key immediately.") };
    const Health health = healthOf(status);
    if (reason == EmptyReason::Filtered && health == Health::Partial)
        return { QCoreApplication::translate("lockscope::EmptyText", "No matches among the keys that were read"),
            coverageOf(status).summary() };
    if (reason == EmptyReason::Filtered)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks match the filter"),
            QCoreApplication::translate("lockscope::EmptyText",
                "Press Esc in the filter box to clear it, or Enter to look up a key on the server.") };
    if (status.link != LinkState::Ready)
        return withoutConnection(status);
    if (health == Health::Scanning || health == Health::Rescanning)
        return { QCoreApplication::translate("lockscope::EmptyText", "Scanning the keyspace…"),
            QCoreApplication::translate("lockscope::EmptyText", "No locks found so far.") };
    if (status.unreadable > 0)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks found in the readable keys"),
            omissionTexts(status, user).join(QLatin1Char('\n')) };
    if (health != Health::Live || status.hasDroppedChanges)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks among the keys that were read"),
            coverageOf(status).summary() };
    if (status.sampledOut > 0)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks among the keys that were read"),
            QCoreApplication::translate(
                "lockscope::EmptyText", "Use Deep scan (Shift+F5) to read the keys that were skipped by sampling.") };
    if (sandbox)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks at the moment"),
            QCoreApplication::translate("lockscope::EmptyText",
                "This sandbox is available only in this window. Use Acquire (Ctrl+N) to create a lock.") };
    QString detail = QCoreApplication::translate("lockscope::EmptyText",
        "The scan is complete. To search for locks with unusual names, use “Discover key patterns”.");
    if (status.possible > 0)
        detail += QLatin1Char('\n')
            + QCoreApplication::translate(
                "lockscope::EmptyText", "Some keys may be locks. They are listed below as possible locks.");
    if (otherDatabasesSpot(status))
        detail += QLatin1Char('\n')
            + QCoreApplication::translate(
                "lockscope::EmptyText", "Other databases contain keys. The line above the list has the details.");
    if (status.listening == ListenMode::Polling)
        detail += QLatin1Char('\n')
            + QCoreApplication::translate("lockscope::EmptyText",
                "Lockscope is polling, so it may miss locks that are held briefly between scans.");
    return { QCoreApplication::translate("lockscope::EmptyText", "No locks"), detail };
}

EmptyText emptyPastText(const PastMoment& past)
{
    if (past.gap)
        return { QCoreApplication::translate("lockscope::EmptyText", "Unknown"), gapSentence(*past.gap) };
    if (const QString unseen = coverageOf(past.status).summary(); !unseen.isEmpty())
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks were recorded at that time"), unseen };
    return { QCoreApplication::translate("lockscope::EmptyText", "No locks were held at that time"), {} };
}

} // namespace lockscope
