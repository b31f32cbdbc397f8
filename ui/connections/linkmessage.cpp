// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/linkmessage.h"

#include "base/diagnosis.h"
#include "base/errortext.h"
#include "common/locktext.h"
#include "common/widgets/messagestrip.h"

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
    const bool isConnecting = std::all_of(status.nodes.begin(), status.nodes.end(),
        [](const NodeStatus& node) { return !node.isMember || node.isUp() || node.link == LinkState::Connecting; });
    if (isConnecting) {
        strip.clear();
        return;
    }
    const bool isEnough = status.quorum == 0 || status.membersUp() >= status.quorum;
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

/// Some managed services never offer subscriptions. The status item names the change detection that replaces them.
bool lacksOnlySubscriptions(const WatchStatus& status)
{
    const bool hasFallback = status.listening == ListenMode::Polling || status.listening == ListenMode::Tracking;
    return status.link == LinkState::Ready && hasFallback && status.error
        && troubleOf(*status.error) == Trouble::CommandMissing && status.error->command.endsWith("SUBSCRIBE");
}

} // namespace

void showLinkMessage(MessageStrip& strip, const WatchStatus& status)
{
    const bool isLinked = status.link == LinkState::Ready;
    if (status.link == LinkState::Lost)
        showLoss(strip, status);
    else if (isLinked && status.memberCount() > 1 && status.membersUp() < status.memberCount())
        showMissingMasters(strip, status);
    else if (isLinked && status.gapOpen)
        strip.showMessage(Tone::Warning,
            LinkMessage::tr("Changes made since %1 may be missing. Rescanning…").arg(wallTimeText(status.gapSinceMs)));
    else if (!status.troubles.isEmpty())
        strip.showTroubles(status.error ? status.troubles + QList { *status.error } : status.troubles);
    else if (status.error && !lacksOnlySubscriptions(status))
        strip.showError(*status.error);
    else
        strip.clear();
}

} // namespace lockscope
