// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/lockclients.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/advice/contentiontext.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/holdperiod.h"
#include "trends/activitytext.h"

#include <QCoreApplication>
#include <QHash>
#include <QLocale>

#include <algorithm>
#include <functional>
#include <ranges>

namespace lockscope {

namespace {

struct LockClientsText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Contention)
};

constexpr QStringView noClientFigure = u"\u2013";

ClientRow holderRowOf(const QString& name, qint64 holds, qint64 medianMs, qint64 heldMs, qint64 allHeldMs)
{
    const double share = double(heldMs) / double(std::max<qint64>(allHeldMs, 1));
    const QString percent = QString::number(qRound(100 * share)) + u'%';
    return { { name, QLocale().toString(holds), holds > 0 ? measuredLengthText(medianMs) : noClientFigure.toString(),
                 holds + heldMs > 0 ? percent : noClientFigure.toString() },
        share };
}

QString waitTimeCell(qint64 ms, const ContentionFigures& figures)
{
    return figures.waits > 0 ? waitFigureText(WaitFigure::Time, double(ms), figures.bound) : noClientFigure.toString();
}

QString namedClientText(const ContentionGroup& group, ClientNamer& namer)
{
    const qsizetype row = namedClientOf(group);
    return row < 0 ? QString() : namer.nameOf(group.clients[row].name());
}

/// The sums of a trace mix the time of a trouble with the time after it, and may then suggest another cause.
const TracedCause* easedCauseIn(
    std::span<const TracedCause> causes, const ContentionGroup& group, const TraceReport& trace)
{
    const auto found = std::ranges::find(causes, LockPlace(group.database, group.pattern), &TracedCause::place);
    const bool isOfTrace = found != causes.end() && found->endMs > trace.startedMs && !group.hasProblem;
    return isOfTrace && (found->hasEased || found->state == TracedCause::State::Over) ? &*found : nullptr;
}

/// `eased` may be null.
ClientList tracedClientList(const ContentionGroup& group, const Contention& all, const TracedCause* eased,
    const LockSelection& locks, ClientNamer& namer)
{
    const qsizetype mostRows = locks.isEverything() ? 5 : 20;
    ClientList list;
    for (const QList<ContentionClient> shown = group.clients.mid(0, mostRows); const ContentionClient& client : shown) {
        const ContentionFigures& own = client.figures;
        ClientRow row = holderRowOf(
            namer.nameOf(client.name()), own.holds, own.holdP50Ms, own.allHeldMs(), group.figures.allHeldMs());
        row.cells << waitTimeCell(own.waitedMs, own) << waitTimeCell(own.waitMaxMs, own);
        row.cells += own.refusals > 0
            ? measuredRateText(1000 * double(own.refusals) / double(std::max<qint64>(all.durationMs, 1)))
            : noClientFigure.toString();
        row.cells += abandonedWaitsText(own);
        row.isSlow = group.cause == ContentionCause::SlowClient && list.rows.size() == group.culprit;
        list.rows += row;
    }

    if (eased) {
        list.explanation = pastContentionHeadline(
            eased->group, wallSecondText(eased->appliedMs()), namedClientText(eased->group, namer));
    } else if (group.cause != ContentionCause::None) {
        list.explanation = contentionExplanation(group, all, namedClientText(group, namer)) + u' ' + group.nextStep;
    }

    // The page of a key has its name as the title.
    const QString name = contentionGroupName(group);
    if (group.keyCount != 1)
        list.notes += LockClientsText::tr("Clients of %1 keys in %2.").arg(QLocale().toString(group.keyCount), name);
    else if (locks.key != group.topKey.key && locks.matches != QList { group.topKey.key })
        list.notes += LockClientsText::tr("Clients of %1.").arg(name);
    if (group.hasMoreHosts || group.clients.size() > mostRows)
        list.notes += LockClientsText::tr("More clients are not shown.");
    return list;
}

QString unexplainedWaitsSentence(const ContentionGroup& group)
{
    if (group.hasProblem)
        return {};
    if (group.figures.waitedMs > 0)
        return noSingleCauseText();
    return group.figures.refusals > 0
        ? LockClientsText::tr("The trace saw refused attempts, but no client that waited.")
        : LockClientsText::tr("The trace saw no client wait.");
}

/// A client that holds one lock while it waits for another.
struct ClientChainLink {
    const TracedLock* held = nullptr;
    const TracedLock* wanted = nullptr;
    const TracedClient* client = nullptr;
};

std::vector<ClientChainLink> clientChainLinksOf(const TraceReport& trace)
{
    QHash<quint64, const TracedLock*> locks;
    for (const TracedLock& lock : trace.locks)
        locks.insert(lock.id, &lock);

    std::vector<ClientChainLink> links;
    for (const TracedLock& lock : trace.locks) {
        for (const TracedWaiter& waiter : lock.waiters) {
            for (const quint64 id : waiter.heldLocks) {
                if (const TracedLock* held = locks.value(id))
                    links.push_back({ held, &lock, &waiter.client });
            }
        }
    }
    return links;
}

/// Follows the links in both directions, beginning with the selected locks. Returns a sentence about a holder of these
/// locks that waits for another; empty if there is none.
QString addWaitChains(LockClients& clients, const TraceReport& trace, const LockSelection& locks, ClientNamer& namer)
{
    constexpr qsizetype mostSentences = 10;
    const auto isReached = [&](const TracedLock* lock) {
        return clients.chainKeys.contains({ lock->database, lock->key })
            || locks.accepts(lock->key, lock->database, {});
    };

    QStringList sentences;
    QString blockedHolder;
    std::vector<ClientChainLink> links = clientChainLinksOf(trace);
    const auto follow = [&](const ClientChainLink& link) {
        if (!isReached(link.held) && !isReached(link.wanted))
            return false;

        for (const TracedLock* lock : { link.held, link.wanted })
            clients.chainKeys.insert({ lock->database, lock->key });
        if (sentences.size() < mostSentences) {
            sentences += LockClientsText::tr("%1 holds %2 and waits for %3.")
                             .arg(namer.nameOf(clientNameText(*link.client, ClientDetail::Process)),
                                 tracedKeyText(link.held->database, link.held->key),
                                 tracedKeyText(link.wanted->database, link.wanted->key));
            if (blockedHolder.isEmpty() && locks.accepts(link.held->key, link.held->database, {}))
                blockedHolder = sentences.constLast();
        }
        return true;
    };
    for (bool hasGrown = true; hasGrown;)
        hasGrown = std::erase_if(links, follow) > 0;

    if (!clients.lists.isEmpty())
        clients.lists.first().notes += sentences;
    return blockedHolder;
}

} // namespace

ClientNamer::ClientNamer(const HoldChart* chart, bool hidesClients)
    : m_numbered(chart ? chart->clients : QStringList())
    , m_hidesClients(hidesClients)
{
}

QString ClientNamer::nameOf(const QString& client)
{
    if (!m_hidesClients)
        return client;

    if (!m_numbered.contains(client))
        m_numbered += client;
    return QCoreApplication::translate("lockscope::Story", "client %1").arg(m_numbered.indexOf(client) + 1);
}

QList<ContentionGroup> contentionGroupsOf(const Contention& contention, const LockSelection& locks)
{
    constexpr qsizetype mostGroups = 3;
    const auto isSelected = [&locks](const ContentionGroup& group) {
        if (locks.isEverything())
            return group.cause != ContentionCause::None || (group.figures.waitedMs > 0 && !group.isThrottle);

        const auto accepts = [&](const QByteArray& key) { return locks.accepts(key, group.database, {}); };
        return accepts(group.topKey.key) || std::ranges::any_of(group.timeline.keys, accepts);
    };

    QList<ContentionGroup> groups;
    for (const ContentionGroup& group : contention.groups) {
        if (groups.size() < mostGroups && !group.clients.isEmpty() && isSelected(group))
            groups += group;
    }
    return groups;
}

LockClients tracedLockClients(const TraceReport& trace, const ProblemReport& problems, const LockSelection& locks,
    ClientNamer namer, std::span<const TracedCause> causes)
{
    LockClients clients;
    clients.period = { trace.startedMs, trace.startedMs + trace.durationMs };
    const Contention contention = explainedContention(trace, problems);
    const QList<ContentionGroup> groups = contentionGroupsOf(contention, locks);
    for (const ContentionGroup& group : groups)
        clients.lists += tracedClientList(group, contention, easedCauseIn(causes, group, trace), locks, namer);
    if (locks.isEverything())
        return clients;

    const QString blockedHolder = addWaitChains(clients, trace, locks, namer);
    if (groups.isEmpty())
        return clients;

    const ContentionGroup& first = groups.first();
    clients.isSentencePast = easedCauseIn(causes, first, trace) != nullptr;
    clients.sentence = clients.lists.first().explanation.isEmpty()
        ? unexplainedWaitsSentence(first)
        : std::exchange(clients.lists.first().explanation, {});

    // Shorter work does not help a holder that waits for another lock.
    const bool namesNobody = first.cause == ContentionCause::None || first.cause == ContentionCause::AlwaysHeld
        || first.cause == ContentionCause::OftenHeld || first.cause == ContentionCause::SlowHolds;
    if (namesNobody && !clients.isSentencePast && !blockedHolder.isEmpty())
        clients.sentence = blockedHolder;

    const auto accepts = [&](const QByteArray& key) { return locks.accepts(key, first.database, {}); };
    const bool hasOnlyTheseLocks
        = groups.size() == 1 && accepts(first.topKey.key) && std::ranges::all_of(first.timeline.keys, accepts);
    if (hasOnlyTheseLocks && first.figures.waitedMs == 0) {
        clients.waited = LockClientsText::tr("no wait seen in %1").arg(measuredLengthText(trace.durationMs));
    } else if (hasOnlyTheseLocks) {
        clients.waited
            = LockClientsText::tr("%1 in %2")
                  .arg(waitTimeCell(first.figures.waitedMs, first.figures), measuredLengthText(trace.durationMs));
        clients.longestWait
            = LockClientsText::tr("longest %1").arg(waitTimeCell(first.figures.waitMaxMs, first.figures));
    }
    return clients;
}

QString oldClientsNote(qint64 untilMs, qint64 nowMs, bool wasJustDiagnosed)
{
    constexpr std::chrono::minutes oldestCurrentTable { 1 };
    const Milliseconds age(nowMs - untilMs);
    if (age < oldestCurrentTable)
        return {};
    const auto minutes = int(std::chrono::floor<std::chrono::minutes>(age).count());
    if (wasJustDiagnosed)
        return LockClientsText::tr("This table is %n minutes old.", nullptr, minutes);
    return LockClientsText::tr(
        "This table is %n minutes old. Click Diagnose to see the current clients.", nullptr, minutes);
}

ClientList tokenClients(const HoldChart& chart, const HoldPeriod& figures, ClientNamer namer)
{
    const auto allHeldMs
        = std::ranges::fold_left(figures.byLane | std::views::transform(&LaneFigures::heldMs), qint64(0), std::plus());

    // A host or a node ID alone is worth a row only if it tells holders apart.
    const bool hasSeveralPlaces = chart.clients.size() > 1;

    ClientList list;
    qint64 unnamed = 0;
    for (qsizetype i = 0; i < figures.byLane.size(); ++i) {
        const LaneFigures& lane = figures.byLane[i];
        const StoryParty& party = chart.lanes[i];
        const bool isPlace = party.kind == StoryParty::Kind::Unidentified && !party.name.isEmpty() && hasSeveralPlaces;
        if (party.kind != StoryParty::Kind::Client && !isPlace) {
            unnamed += lane.holds;
        } else if (lane.holds > 0) {
            const QString name = displayText(namer.nameOf(party.name).toUtf8());
            list.rows += holderRowOf(name, lane.holds, lane.medianMs, lane.heldMs, allHeldMs);
        }
    }
    std::ranges::stable_sort(list.rows, std::greater(), &ClientRow::heldShare);

    if (unnamed > 0)
        list.notes += LockClientsText::tr("Holds of other or unknown clients: %1.").arg(QLocale().toString(unnamed));
    return list;
}

SlowdownNote slowdownNoteOf(const ActivityLog& log, const LockSelection& locks, const ChartPeriod& period)
{
    ActivityRow row;
    for (const ActivityLog::Entry& entry : log.entries()) {
        const ActivityGroup& group = entry.group;
        if (group.slowdowns.isEmpty() || (locks.key && group.hasOtherKeys)
            || !locks.accepts(group.firstKey, group.place.first, {}))
            continue;

        for (const Slowdown& slowdown : group.slowdowns) {
            const bool isLatest = !row.slowdown || slowdown.fromMs > row.slowdown->fromMs;
            if (isLatest && period.overlaps(slowdown.fromMs, slowdown.untilMs)) {
                row.group = group;
                row.slowdown = slowdown;
            }
        }
    }
    if (!row.slowdown)
        return {};

    ActivityTable table;
    table.endMs = log.endMs();
    return { ActivityRowText(table, row).slowdownSentence(), row.slowdown->fromMs };
}

} // namespace lockscope
