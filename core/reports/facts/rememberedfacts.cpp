// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/rememberedfacts.h"

#include "assessment/assessmenttext.h"
#include "base/text/bytetext.h"
#include "families/model/ownerhints.h"
#include "problems/announcedhistory.h"
#include "problems/recordedincident.h"
#include "recording/announcements/announcementfile.h"
#include "reports/diagnosis/incidenttimeline.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct RememberedFactWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Facts)
};

constexpr qsizetype mostRememberedClients = 5;

QString rememberedOwnerText(const QList<OwnerHint>& owner) { return displayText(ownerText(owner).toUtf8()); }

void addRecordedEndings(RememberedFacts& facts, const LockHistory& history)
{
    for (size_t i = history.intervals.size(); i-- > 0 && facts.lastHolds.size() < mostEndedHolds;) {
        const HeldInterval& held = history.intervals[i];
        if (!held.hasEnded())
            continue;

        const bool hasLength = !held.isPartlyUnobserved();
        facts.lastHolds.prepend({ held.ended, held.untilMs, hasLength ? std::optional(held.lengthMs()) : std::nullopt,
            hasLength && held.isFromKnown, !held.isUncertain });
        facts.holders += rememberedOwnerText(history.holderOf(held).owner);
    }
}

/// Nobody may have seen the end of a hold that an earlier diagnosis found.
bool mayBePresentHold(const IncidentHold& hold, const FactSheet& present)
{
    if (hold.ending != HoldEnd::StillHeld || !present.stored || !present.stored->exists())
        return false;
    return present.stored->fingerprint.isEmpty() || present.stored->fingerprint == hold.fingerprint;
}

void addIncidentFacts(RememberedFacts& facts, const RecordedIncident& incident, const FactSheet& present)
{
    // An incident does not say which of its keys a client waited for.
    if (incident.keys == QByteArrayList { present.key }) {
        for (const TracedClient& waiter : incident.waiterClients)
            facts.waiters += clientNameText(waiter);
    }

    for (const IncidentHold& hold : incident.holds) {
        if (hold.key != present.key || mayBePresentHold(hold, present))
            continue;
        if (hold.client)
            facts.holders += incidentHolderName(hold, HolderNaming::Full);
        else
            facts.holders += rememberedOwnerText(hold.owner);
        if (hold.ending != HoldEnd::StillHeld && hold.endedMs != 0)
            facts.lastHolds.append({ .ending = hold.ending, .atMs = hold.endedMs });
    }
}

QStringList distinctClientNames(QStringList names)
{
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

QString rememberedNamesText(const QStringList& names)
{
    const QString listed = names.mid(0, mostRememberedClients).join(RememberedFactWords::tr(", ", "between facts"));
    const qsizetype others = names.size() - mostRememberedClients;
    return others > 0 ? RememberedFactWords::tr("%1 and %2 more").arg(listed, QString::number(others)) : listed;
}

HistoryQuery queryOfPlace(const LockPlace& place, qint64 sinceMs)
{
    HistoryQuery query;
    query.database = place.first;
    query.key = place.second;
    query.sinceMs = sinceMs;
    return query;
}

void dropHoldsOfOtherServers(LockHistory& history, const ServerLineage& lineage)
{
    markOrigins(history, lineage);
    std::erase_if(history.intervals,
        [&history](const HeldInterval& held) { return history.originOf(held) == ServerOrigin::OtherServer; });
}

/// A hold that began before the history may have a part that was not read.
bool containsLastHolds(const LockHistory& history)
{
    const auto isWhole = [&history](const HeldInterval& held) {
        return held.hasEnded() && held.isFromKnown && held.fromMs > history.firstMs;
    };
    return std::ranges::count_if(history.intervals, isWhole) >= mostEndedHolds;
}

} // namespace

LockHistory recordedHistoryOf(const QString& recording, const LockPlace& place, qint64 sinceMs,
    const ServerLineage& lineage, const QList<AuditEntry>& audited)
{
    Result<Recording> read = Recording::open(recording);
    if (!read)
        return {};

    LockHistory history = historyOf(*read, queryOfPlace(place, sinceMs));
    dropHoldsOfOtherServers(history, lineage);
    noteForcedEnds(history, audited);
    noteAnnouncedEnds(history, announcementsBeside(recording));
    return history;
}

LockHistory lastRecordedHoldsOf(
    const QString& recording, const LockPlace& place, qint64 sinceMs, const ServerLineage& lineage)
{
    Result<Recording> read = Recording::open(recording);
    if (!read)
        return {};

    HistoryQuery query = queryOfPlace(place, sinceMs);
    query.detail = HistoryDetail::Holders;
    LockHistory history = latestHistoryOf(*read, query, [&lineage](LockHistory& latest) {
        dropHoldsOfOtherServers(latest, lineage);
        return containsLastHolds(latest);
    });
    noteAnnouncedEnds(history, announcementsBeside(recording));
    return history;
}

RememberedFacts rememberedFactsOf(
    const FactSheet& present, const LockHistory& history, const std::vector<Problem>& problems)
{
    RememberedFacts ofIncidents;
    for (const Problem& problem : problems) {
        if (problem.remembered && problem.remembered->database == present.database)
            addIncidentFacts(ofIncidents, *problem.remembered, present);
    }

    // A recording has the holds of its incidents too, and their lengths.
    RememberedFacts facts;
    addRecordedEndings(facts, history);
    if (QList<HoldEndFacts>& holds = ofIncidents.lastHolds; facts.lastHolds.isEmpty()) {
        std::ranges::sort(holds, {}, &HoldEndFacts::atMs);
        facts.lastHolds = holds.mid(std::max<qsizetype>(holds.size() - mostEndedHolds, 0));
    }

    facts.holders = distinctClientNames(facts.holders + ofIncidents.holders);
    facts.waiters = distinctClientNames(ofIncidents.waiters);
    return facts;
}

QString rememberedClientsText(const RememberedFacts& facts)
{
    QStringList parts;
    if (!facts.holders.isEmpty())
        parts += RememberedFactWords::tr("earlier holders: %1").arg(rememberedNamesText(facts.holders));
    if (!facts.waiters.isEmpty())
        parts += RememberedFactWords::tr("waiters during incidents: %1").arg(rememberedNamesText(facts.waiters));
    return parts.join(RememberedFactWords::tr("; ", "between groups of facts"));
}

} // namespace lockscope
