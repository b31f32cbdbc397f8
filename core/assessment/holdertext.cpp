// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdertext.h"

#include "assessment/assessmenttext.h"
#include "assessment/holderconnection.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "families/publictoken.h"
#include "locks/evidence/processname.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct HolderWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr int widestHolderName = 64;

QString tracedHostName(const LockRecord& lock)
{
    const QList<TracedHolder>& traced = evidenceIn(lock).holders;
    if (traced.size() != 1 || traced.first().certainty != TraceCertainty::Observed)
        return lock.extras->tracedHost;

    const TracedClient& client = traced.first().client;
    if (!client.host.isEmpty() || !client.name.isEmpty())
        return displayText(client.host.isEmpty() ? client.name : client.host.toUtf8(), widestHolderName);
    return client.address.startsWith("unix:") ? QString() : displayText(client.ip(), widestHolderName);
}

QString lastSignText(const Assessment& verdict)
{
    if (verdict.hasInferredStop())
        return HolderWords::tr("by the TTL, renewals have stopped");

    const QString quiet = evidenceAgeText(verdict.quietFor);
    if (verdict.lastSign == unknownTime) {
        return verdict.liveness == Liveness::Silent ? HolderWords::tr("no sign for at least %1").arg(quiet)
                                                    : HolderWords::tr("no renewal seen");
    }
    if (verdict.isLastSignEstimated)
        return HolderWords::tr("renewed within %1").arg(quiet);

    const bool hasStopped = verdict.liveness == Liveness::Silent || verdict.liveness == Liveness::Gone;
    const qint64 missed = verdict.renewalInterval.count() > 0 ? verdict.quietFor / verdict.renewalInterval : 0;
    if (hasStopped && missed > 0)
        return HolderWords::tr("%n renewals missed in %1", nullptr, pluralCount(missed)).arg(quiet);
    return (verdict.wasRenewed ? HolderWords::tr("renewed %1 ago") : HolderWords::tr("last active %1 ago")).arg(quiet);
}

} // namespace

QString processOrHostName(const LockRecord& lock)
{
    constexpr qsizetype shownIdLength = 8;
    if (!lock.hasToken || holderCountOf(lock) > 1)
        return {};

    // Some platforms choose a new clock sequence for each version 1 UUID, which then names no process.
    if (decodeTimeUuid(lock.token))
        return tracedHostName(lock);

    const PublicToken token(lock);
    const QList<OwnerHint> hints = token.ownerHints();
    const QByteArray process = processKeyOf(token.bytes(), hints).mid(processKeyPrefix.size());
    const bool namesHost = process.contains(':');
    if (namesHost)
        return displayText(process, widestHolderName);
    const QString host = tracedHostName(lock);
    return process.isEmpty() ? host : placedProcessName(host, displayText(process.left(shownIdLength)));
}

QString livenessWord(Liveness liveness)
{
    switch (liveness) {
    case Liveness::Alive:
        return HolderWords::tr("alive");
    case Liveness::Silent:
        return HolderWords::tr("silent");
    case Liveness::Gone:
        return HolderWords::tr("gone");
    case Liveness::Unknown:
        break;
    }
    return HolderWords::tr("unknown");
}

QString livenessEvidenceText(const LockRecord& lock, const Assessment& verdict)
{
    if (lock.state == LockState::Stale)
        return HolderWords::tr("The server has not confirmed the lock");

    QStringList parts;
    if (verdict.liveness == Liveness::Gone && evidenceIn(lock).isHolderGone)
        parts += HolderWords::tr("its pod no longer exists");
    else if (verdict.liveness == Liveness::Gone
        || (verdict.liveness != Liveness::Alive && hasDisconnected(lock, verdict)))
        parts += HolderWords::tr("disconnected");
    if (verdict.liveness != Liveness::Gone || verdict.lastSign != unknownTime)
        parts += lastSignText(verdict);
    return capitalized(parts.join(HolderWords::tr("; ", "between remarks")));
}

} // namespace lockscope
