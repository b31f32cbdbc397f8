// SPDX-License-Identifier: GPL-3.0-or-later
#include "mainwindow/emptytext.h"

#include "locks/omissiontext.h"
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
            return { QCoreApplication::translate(
                         "lockscope::EmptyText", "The connection is lost; trying again by itself"),
                {} };
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks to show yet"),
            QCoreApplication::translate("lockscope::EmptyText", "Connect to another server, or try the sandbox.") };
    case LinkState::Ready:
    case LinkState::Closed:
        break;
    }
    return { QCoreApplication::translate("lockscope::EmptyText", "Not connected"),
        QCoreApplication::translate("lockscope::EmptyText", "Choose a server with Connect (Ctrl+O).") };
}

} // namespace

EmptyText emptyText(const WatchStatus& status, EmptyReason reason, bool sandbox, const QString& user)
{
    if (reason == EmptyReason::Arranging)
        return { QCoreApplication::translate("lockscope::EmptyText", "Sorting…"), {} };
    const Completeness& pass = status.completeness;
    if (reason == EmptyReason::Filtered && !pass.complete && pass.keysExpected > pass.keysScanned)
        return { QCoreApplication::translate("lockscope::EmptyText", "Not found yet: %1 % of the keys are unread")
                     .arg(100 - pass.keysScanned * 100 / pass.keysExpected),
            QCoreApplication::translate("lockscope::EmptyText", "Ctrl+K asks the server for one key at once.") };
    if (reason == EmptyReason::Filtered)
        return { QCoreApplication::translate("lockscope::EmptyText", "No lock matches the filter"),
            QCoreApplication::translate("lockscope::EmptyText",
                "Esc in the filter box clears it. Ctrl+K asks the server for a key that is in no list.") };
    if (status.link != LinkState::Ready)
        return withoutConnection(status);
    if (!status.completeness.complete)
        return { QCoreApplication::translate("lockscope::EmptyText", "Reading the key space…"),
            QCoreApplication::translate("lockscope::EmptyText", "No lock was found so far.") };
    if (status.unreadable > 0)
        return { QCoreApplication::translate("lockscope::EmptyText", "No lock among the keys that could be read"),
            omissionTexts(status, user).join(QLatin1Char('\n')) };
    if (status.sampledOut > 0)
        return { QCoreApplication::translate("lockscope::EmptyText", "No lock among the keys that were read"),
            QCoreApplication::translate(
                "lockscope::EmptyText", "Deep scan (Shift+F5) also reads the keys that sampling skipped.") };
    if (sandbox)
        return { QCoreApplication::translate("lockscope::EmptyText", "No locks at the moment"),
            QCoreApplication::translate("lockscope::EmptyText",
                "The sandbox is private to this window: take one yourself with Acquire (Ctrl+N).") };
    QString detail = QCoreApplication::translate(
        "lockscope::EmptyText", "The whole key space was read. Find my locks looks for those with unusual names.");
    if (status.possible > 0)
        detail += QLatin1Char('\n')
            + QCoreApplication::translate(
                "lockscope::EmptyText", "Some keys may be locks: the switch beside the filter shows them.");
    if (const QString elsewhere = elsewhereText(status); !elsewhere.isEmpty())
        detail += QLatin1Char('\n')
            + QCoreApplication::translate("lockscope::EmptyText", "Here is nothing, but %1.").arg(elsewhere);
    if (status.listening == ListenMode::Polling)
        detail += QLatin1Char('\n')
            + QCoreApplication::translate(
                "lockscope::EmptyText", "Changes are not heard, so that short holds can be missed between two passes.");
    detail += QLatin1Char('\n')
        + QCoreApplication::translate(
            "lockscope::EmptyText", "To see how it looks, open the sandbox: Connect (Ctrl+O) has a button for it.");
    return { QCoreApplication::translate("lockscope::EmptyText", "No locks"), detail };
}

EmptyText emptyPastText(const PastMoment& past)
{
    if (past.gap)
        return { QCoreApplication::translate("lockscope::EmptyText", "Not known"), gapSentence(*past.gap) };
    return { QCoreApplication::translate("lockscope::EmptyText", "There were no locks at that moment"), {} };
}

} // namespace lockscope
