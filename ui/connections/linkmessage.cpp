// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/linkmessage.h"

#include "common/locktext.h"
#include "common/widgets/messagestrip.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct LinkMessage {
    Q_DECLARE_TR_FUNCTIONS(lockscope::LinkMessage)
};

void showLoss(MessageStrip& strip, const WatchStatus& status)
{
    const QString since = status.gapSinceMs > 0 ? wallTimeText(status.gapSinceMs) : QString();
    const QString what = !status.wasReached() ? LinkMessage::tr("The server is unreachable. Retrying…")
        : since.isEmpty()
        ? LinkMessage::tr("Connection lost. Reconnecting…")
        : LinkMessage::tr("Connection lost at %1. The table shows the last known state. Reconnecting…").arg(since);
    strip.showMessage(Tone::Danger, what, status.error ? errorNote(*status.error) : QString());
}

bool hasEnoughMasters(const WatchStatus& status) { return status.quorum == 0 || status.membersUp() >= status.quorum; }

void showMissingMasters(MessageStrip& strip, const WatchStatus& status)
{
    QStringList missing;
    QStringList reasons;
    for (const NodeStatus& node : status.nodes) {
        if (!node.isMember || node.isUp())
            continue;
        missing += node.name;
        if (node.error)
            reasons += errorMessage(*node.error);
    }
    const bool isEnough = hasEnoughMasters(status);
    const QString names = missing.join(QStringLiteral(", "));
    strip.showMessage(isEnough ? Tone::Warning : Tone::Danger,
        isEnough ? LinkMessage::tr("%1 of %2 masters are up. Cannot reach %3. Reconnecting…")
                       .arg(status.membersUp())
                       .arg(status.memberCount())
                       .arg(names)
                 : LinkMessage::tr("Only %1 of %2 masters are up, but the quorum is %3. Cannot reach %4. Reconnecting…")
                       .arg(status.membersUp())
                       .arg(status.memberCount())
                       .arg(status.quorum)
                       .arg(names),
        reasons.join(QLatin1Char('\n')));
}

void showGap(MessageStrip& strip, const WatchStatus& status)
{
    strip.showMessage(Tone::Warning,
        LinkMessage::tr("Changes made since %1 may be missing. Rescanning…").arg(wallTimeText(status.gapSinceMs)));
}

/// Some managed services never offer subscriptions. The status item names the change detection that replaces them.
bool lacksOnlySubscriptions(const WatchStatus& status)
{
    const bool hasFallback = status.listening == ListenMode::Polling || status.listening == ListenMode::Tracking;
    return status.link == LinkState::Ready && hasFallback && status.error
        && troubleOf(*status.error) == Trouble::CommandMissing && status.error->command.endsWith("SUBSCRIBE");
}

/// Addresses are no part of a cause, because presentation mode hides them.
QStringList causesOfErrors(const QList<Error>& errors)
{
    QStringList causes;
    for (const Error& error : errors) {
        QString cause = QStringLiteral("error %1 %2 %3")
                            .arg(int(error.kind))
                            .arg(int(troubleOf(error)))
                            .arg(QString::fromLatin1(error.command));
        while (causes.contains(cause)) // the same trouble on another node
            cause += u'+';
        causes += cause;
    }
    return causes;
}

/// Each attempt to reconnect may go unanswered in another way, but only a reply is news.
QStringList causesOfLoss(const WatchStatus& status)
{
    const bool isAnswered = status.error && !isNoAnswer(*status.error);
    return isAnswered ? causesOfErrors({ *status.error }) : QStringList(QStringLiteral("no reply"));
}

/// Empty while the missing masters are all still connecting.
QStringList causesOfMissingMasters(const WatchStatus& status)
{
    QStringList causes;
    for (qsizetype i = 0; i < status.nodes.size(); ++i) {
        const NodeStatus& node = status.nodes.at(i);
        if (node.isMember && !node.isUp() && node.link != LinkState::Connecting)
            causes += QStringLiteral("master %1").arg(i);
    }
    if (!causes.isEmpty() && !hasEnoughMasters(status))
        causes += QStringLiteral("no quorum");
    return causes;
}

} // namespace

QStringList showLinkMessage(MessageStrip& strip, const WatchStatus& status, const QStringList& closedCauses)
{
    const auto tell = [&](const QStringList& causes, const auto& show) {
        if (std::ranges::all_of(causes, [&](const QString& cause) { return closedCauses.contains(cause); }))
            strip.clear();
        else
            show();
        return causes;
    };

    const bool isLinked = status.link == LinkState::Ready;
    if (status.link == LinkState::Lost)
        return tell(causesOfLoss(status), [&] { showLoss(strip, status); });
    if (isLinked && status.memberCount() > 1 && status.membersUp() < status.memberCount())
        return tell(causesOfMissingMasters(status), [&] { showMissingMasters(strip, status); });
    if (isLinked && status.gapOpen)
        return tell({ QStringLiteral("gap") }, [&] { showGap(strip, status); });

    if (!status.troubles.isEmpty()) {
        const QList<Error> troubles = status.error ? status.troubles + QList { *status.error } : status.troubles;
        return tell(causesOfErrors(troubles), [&] { strip.showTroubles(troubles); });
    }
    if (const std::optional<Error>& error = status.error; error && !lacksOnlySubscriptions(status))
        return tell(causesOfErrors({ *error }), [&strip, shown = *error] { strip.showError(shown); });

    strip.clear();
    return {};
}

} // namespace lockscope
