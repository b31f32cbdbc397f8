// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/facttext.h"

#include "assessment/assessmenttext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "recording/historytext.h"
#include "reports/activityreport.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct FactWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Facts)
};

constexpr qsizetype mostSummarizedCommands = 3;
constexpr qsizetype mostSummarizedClients = 2;
constexpr qsizetype mostSummarizedEndings = 3;
constexpr qsizetype mostListedRelatedKeys = 4;
constexpr int widestRelatedKey = 80;
/// An ending from a recording or a long watch must not read as recent.
constexpr qint64 oldestUndatedEndingMs = 120'000;

QString factAge(qint64 ms) { return evidenceAgeText(Milliseconds(ms)); }

QString joinedFacts(QStringList facts, const QString& separator)
{
    facts.removeAll(QString());
    return facts.join(separator);
}
QString factsWithCommas(const QStringList& facts) { return joinedFacts(facts, FactWords::tr(", ", "between facts")); }
QString factsWithSemicolons(const QStringList& facts)
{
    return joinedFacts(facts, FactWords::tr("; ", "between groups of facts"));
}

QString valueShapeText(ValueShape shape)
{
    static constexpr std::array texts { QT_TRANSLATE_NOOP("lockscope::Facts", "an empty value"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "a flag"), QT_TRANSLATE_NOOP("lockscope::Facts", "a number"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "a timestamp"), QT_TRANSLATE_NOOP("lockscope::Facts", "a random ID"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "a name"), QT_TRANSLATE_NOOP("lockscope::Facts", "text"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "structured data") };
    return FactWords::tr(texts[size_t(shape)]);
}

QString factTtlText(const std::optional<qint64>& ttlMs)
{
    if (!ttlMs)
        return FactWords::tr("no TTL");
    return *ttlMs > maximumTtlMs / 100 * 99 ? FactWords::tr("TTL above 99 years")
                                            : FactWords::tr("expires in %1").arg(factAge(*ttlMs));
}

QString storedFactsText(const StoredFacts& stored)
{
    if (!stored.exists())
        return FactWords::tr("no such key");

    QStringList facts { storedValueText(stored) };
    if (!stored.fingerprint.isEmpty())
        facts += FactWords::tr("token #%1").arg(stored.fingerprint);

    facts += stored.isConfirmed ? factTtlText(stored.ttlMs) : FactWords::tr("unconfirmed");
    const bool isNoLock = !stored.isLock.value_or(true);
    return factsWithSemicolons(
        { factsWithCommas(facts), isNoLock ? FactWords::tr("not recognized as a lock") : QString() });
}

QString relatedKeysText(const QList<RelatedKeyFacts>& keys)
{
    QStringList texts;
    for (const QList<RelatedKeyFacts> listed = keys.mid(0, mostListedRelatedKeys);
         const RelatedKeyFacts& key : listed) {
        texts += FactWords::tr("%1 (%2)").arg(displayText(key.key, widestRelatedKey),
            factsWithCommas({ QString::fromUtf8(key.type), factTtlText(key.ttlMs) }));
    }
    if (keys.size() > mostListedRelatedKeys)
        texts += QStringLiteral("\u2026");
    return factsWithSemicolons(texts);
}

QString leaseFactsText(const LeaseFacts& lease)
{
    const QString length = measuredLengthText(lease.lengthMs);
    if (!lease.isExact)
        return FactWords::tr("at least %1").arg(length);
    return lease.command.isEmpty() ? length : FactWords::tr("%1, granted by %2").arg(length, lease.command);
}

/// The clients that send one command with one result.
struct AlikeAccesses {
    QString command {};
    CommandOutcome outcome = CommandOutcome::Unknown; ///< of most commands; unknown if there is none
    QList<KeyAccess> members {};
    qint64 count = 0;
    bool hasOtherOutcomes = false;
    double perSecond = 0;
};

CommandOutcome usualOutcomeOf(const KeyAccess& access)
{
    const auto usual = std::ranges::max_element(access.outcomes);
    return *usual * 4 >= access.count * 3 ? CommandOutcome(usual - access.outcomes.begin()) : CommandOutcome::Unknown;
}

QList<AlikeAccesses> groupedAccesses(const QList<KeyAccess>& accesses)
{
    QList<AlikeAccesses> groups;
    for (const KeyAccess& access : accesses) {
        const CommandOutcome outcome = usualOutcomeOf(access);
        const auto found = std::ranges::find_if(
            groups, [&](const AlikeAccesses& one) { return one.command == access.command && one.outcome == outcome; });
        AlikeAccesses& group
            = found == groups.end() ? groups.emplace_back(AlikeAccesses { access.command, outcome }) : *found;
        group.members.append(access);
        group.count += access.count;
        group.hasOtherOutcomes = group.hasOtherOutcomes || access.countOf(outcome) < access.count;
        group.perSecond += access.perSecond().value_or(0);
    }
    std::ranges::stable_sort(groups, std::greater(), &AlikeAccesses::count);
    return groups;
}

QString alikeClientsText(const QList<KeyAccess>& members, bool statesAge, qsizetype mostNames = mostSummarizedClients)
{
    QStringList names;
    std::optional<qint64> youngestMs;
    for (const KeyAccess& access : members) {
        const bool isNamed = !access.isSeveralConnections && !access.client.address.isEmpty();
        names += isNamed ? clientNameText(access.client, ClientDetail::Short) : accessClientText(access);
        if (access.connectionAgeMs)
            youngestMs = std::min(*access.connectionAgeMs, youngestMs.value_or(*access.connectionAgeMs));
    }
    names.removeDuplicates();

    // "and 1 more" is no shorter than a second name.
    const qsizetype shown = names.size() <= mostSummarizedClients ? names.size() : mostNames;
    QString text = factsWithCommas(names.mid(0, shown));
    if (names.size() > shown)
        text = FactWords::tr("%1 and %2 more").arg(text, QString::number(names.size() - shown));
    if (!youngestMs || !statesAge)
        return text;
    return (members.size() == 1 ? FactWords::tr("%1 (connected %2 ago)") : FactWords::tr("%1 (last connected %2 ago)"))
        .arg(text, factAge(*youngestMs));
}

QString alikeCommandText(const AlikeAccesses& group)
{
    static constexpr std::array<const char*, commandOutcomeCount> outcomes { nullptr,
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 acquired"), QT_TRANSLATE_NOOP("lockscope::Facts", "%1 refused"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 renewed"), QT_TRANSLATE_NOOP("lockscope::Facts", "%1 released"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 released another's hold"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 overwrote the token"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 without effect"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "%1 failed") };
    const char* outcome = outcomes[size_t(group.outcome)];
    const QString subject
        = outcome && group.hasOtherOutcomes ? FactWords::tr("%1 mostly").arg(group.command) : group.command;
    const QString command = outcome ? FactWords::tr(outcome).arg(subject) : subject;
    if (group.perSecond >= 1)
        return factsWithCommas({ command, FactWords::tr("%1/s").arg(qRound64(group.perSecond)) });
    return group.count == 1 ? command : factsWithCommas({ command, FactWords::tr("%1 times").arg(group.count) });
}

QString clientsSummaryText(const QList<KeyAccess>& accesses)
{
    const QList<AlikeAccesses> groups = groupedAccesses(accesses);
    QStringList texts;
    QStringList otherCommands;
    QStringList earlierClients;
    for (const AlikeAccesses& group : groups) {
        if (texts.size() >= mostSummarizedCommands) {
            otherCommands += group.command;
            continue;
        }
        const QString clients = alikeClientsText(group.members, true);
        const QString command = alikeCommandText(group);
        if (!earlierClients.isEmpty() && clients == earlierClients.constLast())
            texts += command;
        else if (earlierClients.contains(clients))
            texts += FactWords::tr("%1: %2").arg(alikeClientsText(group.members, false), command);
        else
            texts += FactWords::tr("%1: %2").arg(clients, command);
        earlierClients += clients;
    }

    // A rare command can be the cause, so each is at least named.
    otherCommands.removeDuplicates();
    for (qsizetype i = 0; i < texts.size(); ++i)
        otherCommands.removeAll(groups.at(i).command);
    if (!otherCommands.isEmpty())
        texts += FactWords::tr("also %1").arg(factsWithCommas(otherCommands));
    return factsWithSemicolons(texts);
}

/// All clients of a Unix socket have one address, so only the command can tell Lockscope's reads from the others.
bool mayBeLockscopesRead(const KeyActivity& activity, const KeyAccess& access)
{
    static constexpr std::array reads { u"TYPE", u"PTTL", u"HPTTL", u"STRLEN", u"GETRANGE", u"HLEN", u"HSCAN", u"SCARD",
        u"SSCAN", u"ZCARD", u"ZRANGE", u"LLEN", u"LRANGE", u"OBJECT", u"MEMORY", u"DUMP" };
    const auto isSent = [&access](QStringView read) { return access.command == read; };
    return activity.mayIncludeLockscope && access.client.address.startsWith("unix:")
        && std::ranges::any_of(reads, isSent);
}

QList<KeyAccess> applicationAccesses(const KeyActivity& activity)
{
    QList<KeyAccess> accesses = activity.accesses;
    accesses.removeIf([&activity](const KeyAccess& access) { return mayBeLockscopesRead(activity, access); });
    return accesses;
}

QStringList clientsFactsNotes(const FactSheet& sheet, const KeyActivity& activity, const QList<KeyAccess>& accesses)
{
    QStringList lines;
    if (accesses.size() < activity.accesses.size())
        lines += FactWords::tr("reads that may be Lockscope's own are not listed");
    else if (activity.mayIncludeLockscope && !accesses.isEmpty())
        lines += FactWords::tr("may include Lockscope's own reads");

    // The clients of an earlier hold must not read as those of the present one. A running trace lags by less than 1 s.
    const qint64 ageMs = sheet.takenAtMs - activity.untilMs;
    const bool predatesHold = sheet.holder && sheet.holder->heldMs < ageMs && ageMs >= 1000;
    if (predatesHold || Milliseconds(ageMs) > threshold::freshWaiters)
        lines += FactWords::tr("traced until %1 ago").arg(factAge(ageMs));
    return lines;
}

QString clientsFactsText(const FactSheet& sheet, const KeyActivity& activity, bool isEachListed)
{
    const QList<KeyAccess> accesses = applicationAccesses(activity);
    QStringList lines;
    if (accesses.isEmpty())
        lines += FactWords::tr("no command in %1").arg(factAge(activity.untilMs - activity.sinceMs));
    else if (!isEachListed)
        lines += clientsSummaryText(accesses);
    for (qsizetype i = 0; isEachListed && i < accesses.size(); ++i)
        lines += keyAccessText(accesses.at(i));

    lines += clientsFactsNotes(sheet, activity, accesses);
    return isEachListed ? lines.join(u'\n') : factsWithSemicolons(lines);
}

QList<QStringList> clientsFactsTable(const FactSheet& sheet, const KeyActivity& activity)
{
    const QList<KeyAccess> accesses = applicationAccesses(activity);
    if (accesses.isEmpty())
        return {};
    QList<QStringList> table { { factLabel(FactPart::Clients), FactWords::tr("Commands") } };
    QStringList otherCommands;
    for (const QList<AlikeAccesses> groups = groupedAccesses(accesses); const AlikeAccesses& group : groups) {
        if (table.size() <= mostSummarizedCommands)
            table.append(QStringList { alikeClientsText(group.members, false, 1), alikeCommandText(group) });
        else
            otherCommands += group.command;
    }
    otherCommands.removeDuplicates();
    QStringList notes = clientsFactsNotes(sheet, activity, accesses);
    if (!otherCommands.isEmpty())
        notes.prepend(FactWords::tr("also %1").arg(factsWithCommas(otherCommands)));
    if (!notes.isEmpty())
        table.append(QStringList { factsWithSemicolons(notes) });
    return table;
}

QString endingWordText(const HoldEndFacts& hold)
{
    const QString ending = hold.ending == HoldEnd::Unknown ? FactWords::tr("ended") : holdEndText(hold.ending);
    return hold.isCertain ? ending : FactWords::tr("probably %1").arg(ending);
}

/// The newest first. Successive holds that ended in the same way share the row of the last one.
QList<QStringList> endingsTable(const QList<HoldEndFacts>& holds, qint64 nowMs)
{
    if (holds.isEmpty())
        return {};
    QList<QStringList> table { { factLabel(FactPart::Endings), FactWords::tr("Held for"), FactWords::tr("Ago") } };
    for (auto last = holds.crbegin(); last != holds.crend() && table.size() <= mostSummarizedEndings;) {
        QString ending = endingWordText(*last);
        const auto earlier = std::find_if(
            last, holds.crend(), [&ending](const HoldEndFacts& hold) { return endingWordText(hold) != ending; });
        if (earlier - last > 1)
            ending += QStringLiteral(" \u00d7%1").arg(earlier - last);
        const QString bound = last->isLengthExact ? QString() : QStringLiteral("\u2265 ");
        const QString length
            = last->heldMs ? QString(bound + measuredLengthText(*last->heldMs)) : FactWords::tr("unknown");
        table.append(QStringList { ending, length, factAge(nowMs - last->atMs) });
        last = earlier;
    }
    return table;
}

/// Successive holds that ended in the same way.
QString endingRunText(const QList<HoldEndFacts>& run)
{
    const HoldEndFacts& last = run.constLast();
    QString ending = endingWordText(last);

    if (last.heldMs) {
        ending = (last.isLengthExact ? FactWords::tr("%1 after %2") : FactWords::tr("%1 after at least %2"))
                     .arg(ending, measuredLengthText(*last.heldMs));
    }
    return run.size() == 1 ? ending : FactWords::tr("%1 (the last of %2 in a row)").arg(ending).arg(run.size());
}

QString endingsText(const QList<HoldEndFacts>& holds, qint64 nowMs)
{
    QStringList texts;
    QList<HoldEndFacts> run;
    for (const HoldEndFacts& hold : holds) {
        if (!run.isEmpty() && (run.constLast().ending != hold.ending || run.constLast().isCertain != hold.isCertain))
            texts += endingRunText(std::exchange(run, {}));
        run.append(hold);
    }
    if (!run.isEmpty())
        texts += endingRunText(run);
    texts = texts.mid(std::max<qsizetype>(texts.size() - mostSummarizedEndings, 0));
    const QString text = joinedFacts(texts, FactWords::tr(", then ", "between events"));

    const qint64 ageMs = holds.isEmpty() ? 0 : nowMs - holds.constLast().atMs;
    return ageMs > oldestUndatedEndingMs ? FactWords::tr("%1; the last hold ended %2 ago").arg(text, factAge(ageMs))
                                         : text;
}

QString serverEventsText(const ServerEvents& events)
{
    QStringList facts;
    if (events.evictions && (*events.evictions > 0 || events.errors.isEmpty()))
        facts += FactWords::tr("evictions: %1").arg(*events.evictions);
    for (auto it = events.errors.begin(); it != events.errors.end(); ++it)
        facts += FactWords::tr("%n commands failed with %1", nullptr, pluralCount(*it)).arg(displayText(it.key()));
    return facts.isEmpty()
        ? QString()
        : FactWords::tr("%1 (all keys, in %2)").arg(factsWithCommas(facts), factAge(events.periodMs));
}

/// What a sheet that is not brief says in place of a missing part; empty if it says nothing.
QString missingFactText(const FactSheet& sheet, FactPart part)
{
    switch (part) {
    case FactPart::Stored:
    case FactPart::Server:
        return FactWords::tr("unknown");
    case FactPart::Lease:
        return sheet.holder && sheet.stored && sheet.stored->ttlMs ? FactWords::tr("unknown") : QString();
    case FactPart::Clients:
        return FactWords::tr("unknown: no trace has followed this key");
    case FactPart::Endings:
        return FactWords::tr("unknown: no hold was seen to end");
    case FactPart::Related:
    case FactPart::Commands:
        break;
    }
    return {};
}

} // namespace

bool isFactNotable(const FactSheet& sheet, FactPart part)
{
    switch (part) {
    case FactPart::Clients:
        return sheet.activity && !applicationAccesses(*sheet.activity).isEmpty();
    case FactPart::Server:
        return sheet.server && (sheet.server->evictions.value_or(0) > 0 || !sheet.server->errors.isEmpty());
    default:
        return true;
    }
}

QString storedValueText(const StoredFacts& stored)
{
    if (!stored.exists())
        return {};

    QStringList facts { QString::fromUtf8(stored.type) };
    if (stored.size) {
        facts += stored.type == "string" ? FactWords::tr("%n bytes", nullptr, pluralCount(*stored.size))
                                         : FactWords::tr("%n elements", nullptr, pluralCount(*stored.size));
    }

    const bool isToken = !stored.fingerprint.isEmpty();
    const bool isUsualToken
        = isToken && (stored.shape == ValueShape::RandomId || stored.shape == ValueShape::ClientName);
    if (stored.shape && !isUsualToken)
        facts += valueShapeText(*stored.shape);
    return factsWithCommas(facts);
}

QStringList relatedKeyLines(const FactSheet& sheet)
{
    if (!sheet.stored)
        return {};

    QStringList lines;
    for (const RelatedKeyFacts& key : sheet.stored->relatedKeys) {
        lines += FactWords::tr("%1 (%2)").arg(
            displayText(key.key), factsWithCommas({ key.role, QString::fromUtf8(key.type), factTtlText(key.ttlMs) }));
    }
    return lines;
}

QString factLabel(FactPart part)
{
    static constexpr std::array labels { QT_TRANSLATE_NOOP("lockscope::Facts", "Stored"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "Related"), QT_TRANSLATE_NOOP("lockscope::Facts", "Lease"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "Clients"), QT_TRANSLATE_NOOP("lockscope::Facts", "Endings"),
        QT_TRANSLATE_NOOP("lockscope::Facts", "Server"), QT_TRANSLATE_NOOP("lockscope::Facts", "Commands") };
    return FactWords::tr(labels[size_t(part)]);
}

QString factText(const FactSheet& sheet, FactPart part)
{
    switch (part) {
    case FactPart::Stored:
        return sheet.stored ? storedFactsText(*sheet.stored) : QString();
    case FactPart::Related:
        return sheet.stored ? relatedKeysText(sheet.stored->relatedKeys) : QString();
    case FactPart::Lease:
        return sheet.lease ? leaseFactsText(*sheet.lease) : QString();
    case FactPart::Clients:
        return sheet.activity ? clientsFactsText(sheet, *sheet.activity, false) : QString();
    case FactPart::Endings:
        return endingsText(sheet.lastHolds, sheet.takenAtMs);
    case FactPart::Server:
        return sheet.server ? serverEventsText(*sheet.server) : QString();
    case FactPart::Commands:
        break;
    }
    return sheet.activity ? keyCommandLines(sheet.activity->commands).join(u'\n') : QString();
}

QList<QStringList> factTable(const FactSheet& sheet, FactPart part)
{
    if (part == FactPart::Clients && sheet.activity)
        return clientsFactsTable(sheet, *sheet.activity);
    return part == FactPart::Endings ? endingsTable(sheet.lastHolds, sheet.takenAtMs) : QList<QStringList>();
}

QList<FactLine> factLines(const FactSheet& sheet, FactDetail detail)
{
    const FactPart lastPart = detail == FactDetail::Full ? FactPart::Commands : FactPart::Server;
    QList<FactLine> lines;
    for (int index = 0; index <= int(lastPart); ++index) {
        const auto part = FactPart(index);
        if (detail == FactDetail::Brief && !isFactNotable(sheet, part))
            continue;

        const bool listsEachClient = detail == FactDetail::Full && part == FactPart::Clients && sheet.activity;
        QString text = listsEachClient ? clientsFactsText(sheet, *sheet.activity, true) : factText(sheet, part);
        if (text.isEmpty() && detail != FactDetail::Brief)
            text = missingFactText(sheet, part);
        if (!text.isEmpty())
            lines.append({ part, factLabel(part), text });
    }
    return lines;
}

} // namespace lockscope
