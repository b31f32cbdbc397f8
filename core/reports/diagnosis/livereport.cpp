// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/livereport.h"

#include "assessment/advice/faultyholds.h"
#include "assessment/card/cardsentences.h"
#include "assessment/holdage.h"
#include "assessment/results/leadtext.h"
#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "base/text/cellwidth.h"
#include "base/text/plural.h"
#include "problems/observationperiod.h"
#include "reports/cardlines.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/facts/cardfacts.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace lockscope {

namespace {

struct LiveReportText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr int liveLabelWidth = 9;
constexpr qsizetype mostLiveMatches = 3;

/// One lock group. Its card is made from the first of `problem`, `lead` and `holds` that it has.
struct LiveEntry {
    FactSubject first {}; ///< the key whose sheet supplies the card; empty for a problem of the server
    std::optional<Problem> problem {};
    std::optional<GroupSummary> lead {};
    std::vector<SharedLock> holds {};
};

LockPlace liveGroupOf(qint32 database, const QByteArray& key) { return { database, groupPatternOf(key) }; }

/// In order of importance.
class LiveEntries {
public:
    [[nodiscard]] std::vector<LiveEntry>& all() { return m_entries; }
    [[nodiscard]] bool has(const LockPlace& group) const { return m_positions.contains(group); }
    /// Null if the group has no entry.
    [[nodiscard]] LiveEntry* find(const LockPlace& group)
    {
        return has(group) ? &m_entries[m_positions.value(group)] : nullptr;
    }

    void add(LiveEntry entry, const QList<QByteArray>& keys = {})
    {
        for (const QList<QByteArray> all = QList { entry.first.key } + keys; const QByteArray& key : all) {
            if (const LockPlace group = liveGroupOf(entry.first.database, key); !has(group))
                m_positions.insert(group, m_entries.size());
        }
        m_entries.push_back(std::move(entry));
    }

private:
    std::vector<LiveEntry> m_entries;
    QHash<LockPlace, size_t> m_positions;
};

/// The locks of one group can have the same problem with different holders.
void joinLiveProblem(Problem& shown, const Problem& more)
{
    const bool isAlike = shown.rule == more.rule && shown.isAboutCurrentHolds() && more.isAboutCurrentHolds();
    if (!isAlike || shown.finding)
        return;

    shown.keys += more.keys;
    shown.locks.insert(shown.locks.end(), more.locks.begin(), more.locks.end());
    shown.isOneProcess = false;

    // One client can wait for several of the locks.
    shown.waiters = std::max(shown.waiters, more.waiters);
    shown.isWaiterCountExact = false;
}

void addLiveProblem(LiveEntries& entries, const Problem& problem)
{
    const SharedLock hold = problem.hasEnded() || problem.locks.empty() ? SharedLock() : problem.locks.front();
    const LockPlace place = hold ? LockPlace(hold->database, hold->key) : factPlaceOf(problem).value_or(LockPlace());
    LiveEntry* known = entries.find(liveGroupOf(place.first, place.second));
    if (known && known->problem)
        joinLiveProblem(*known->problem, problem);
    if (known)
        return;

    entries.add({ .first = { place.first, place.second, hold }, .problem = problem }, problem.keys);
}

void addLiveFindings(LiveEntries& entries, const ProblemReport& report)
{
    const auto addWarnings = [&](bool haveEnded) {
        for (const Problem& problem : report.problems) {
            if (problem.severity != TraceSeverity::Info && problem.hasEnded() == haveEnded)
                addLiveProblem(entries, problem);
        }
    };

    addWarnings(false);
    for (const QList<GroupSummary> leads = leadsOf(report); const GroupSummary& lead : leads) {
        if (const Problem* remark = remarkOf(report, lead))
            addLiveProblem(entries, *remark);
        else if (!entries.has(liveGroupOf(lead.database, lead.keys.value(0))))
            entries.add({ .first = { lead.database, lead.keys.value(0) }, .lead = lead });
    }
    addWarnings(true);
}

/// Why a hold without a finding is shown, the most important reason first.
enum class LiveInterest : quint8 { Contended, PossiblyStuck, Matching };

std::optional<LiveInterest> liveInterestOf(const LockRecord& lock, const QueryMatcher* matcher, SteadyTime now)
{
    if (matcher && !matcher->concerns(lock))
        return {};

    const LockExtras& extras = *lock.extras;
    if ((extras.waiters > 0 || extras.evidence || extras.doubts) && holdFactsOf(lock, now).isContended)
        return LiveInterest::Contended;
    // Some clients set the TTL with a second command.
    if (isProbablyStuck(lock) && holdAgeOf(lock, now).length >= threshold::slack)
        return LiveInterest::PossiblyStuck;
    return matcher && !isPossible(lock) ? std::optional(LiveInterest::Matching) : std::nullopt;
}

void addLiveHolds(LiveEntries& entries, const LiveSources& sources)
{
    std::map<std::pair<LiveInterest, LockPlace>, std::vector<SharedLock>> groups;
    sources.period.locks().each([&](const SharedLock& lock) {
        if (const auto interest = liveInterestOf(*lock, sources.period.matcher(), sources.report.takenAt))
            groups[{ *interest, liveGroupOf(lock->database, lock->key) }].push_back(lock);
    });

    for (auto& [group, holds] : groups) {
        const SharedLock first = holds.front();
        if (!entries.has(group.second))
            entries.add({ .first = { first->database, first->key, first }, .holds = std::move(holds) });
    }
}

/// The watch's record of the key; null if it is not listed.
SharedLock liveHoldOf(const FactSubject& subject, const LockMirror& locks)
{
    SharedLock found = subject.lock;
    if (!found) {
        locks.each([&](const SharedLock& lock) {
            if (lock->database == subject.database && lock->key == subject.key)
                found = lock;
        });
    }
    return found;
}

LockCard liveKeyCardOf(const FactSheet& sheet, const CardContext& context, const QueryAnswer* answer)
{
    LockCard card = sheetCard(sheet, context);
    if (!answer || sheet.hold || !sheet.stored || sheet.stored->exists())
        return card;

    const auto elsewhere = std::ranges::find_if(answer->matches, [&sheet](const LockMatch& match) {
        return match.key == sheet.key && match.database != sheet.database && (match.exists || match.isHeld);
    });
    if (elsewhere != answer->matches.end())
        noteKeyInOtherDatabase(card, sheet.database, elsewhere->database);
    return card;
}

LockCard liveCardOf(const LiveEntry& entry, const LiveSources& sources, bool needsFacts)
{
    CardContext context;
    context.now = sources.report.takenAt;
    context.report = &sources.report;

    FactSubject subject = entry.first;
    if (entry.lead)
        subject.lock = liveHoldOf(subject, sources.period.locks());

    const bool isKeyAlone = !entry.problem && !entry.lead && entry.holds.empty();
    const bool hasOneKey = entry.holds.size() <= 1 && (!entry.problem || entry.problem->keys.size() == 1);
    if (isKeyAlone || (needsFacts && hasOneKey)) {
        const FactSheet sheet
            = factSheetsOf({ subject }, sources.report, sources.period.trace(), sources.journal).value(0);
        if (isKeyAlone)
            return liveKeyCardOf(sheet, context, sources.answer);
        context.supplied = suppliedFactsOf(sheet, context.disclosure);
    }

    if (entry.problem)
        return problemCard(*entry.problem, context);
    return entry.lead ? leadCard(*entry.lead, subject.lock, context) : selectionCard(entry.holds, context);
}

/// Without the next step, which more observation can change.
QStringList liveCardLines(const LockCard& card, int cells)
{
    WordWrap wrap(cells);
    wrap.keepWhole(card.subject);
    QString text = wrap.line({}, cardHeadline(card));
    for (const QList<CardLine> lines = cardFactLines(card) + cardEvidenceLines(card, CardDetail::Brief);
         const CardLine& line : lines) {
        const QString padding(std::max(liveLabelWidth - cellWidth(line.label), 0) + 1, u' ');
        text += wrap.line(u"   " + line.label + padding, line.text);
    }
    return text.chopped(1).split(u'\n');
}

/// The verdict of a lock that is only held does not say why it is shown.
QString liveEntryLine(LockCard card, const LiveEntry& entry, SteadyTime now)
{
    if (!entry.holds.empty() && card.reason.isEmpty() && holdFactsOf(*entry.holds.front(), now).isContended) {
        card.reason
            = LiveReportText::tr("%1: %2").arg(cardFactLabel(CardFact::Waiters), card.fact(CardFact::Waiters).line());
    }
    return cardHeadline(card);
}

/// Empty if the entries say what the argument has found.
QString liveMatchesText(const QueryAnswer& answer, const LiveEntries& entries)
{
    if (answer.matchedAs == MatchedAs::Nothing)
        return LiveReportText::tr("No lock matches \"%1\" so far.").arg(displayText(answer.query.text()));
    if (answer.matchedAs == MatchedAs::Key)
        return {};

    QStringList keys;
    QSet<LockPlace> groups;
    for (const LockMatch& match : answer.matches) {
        const LockPlace group = liveGroupOf(match.database, match.key);
        if (keys.size() < mostLiveMatches && !entries.has(group) && !groups.contains(group))
            keys += tracedKeyText(match.database, match.key);
        groups.insert(group);
    }
    return keys.isEmpty() ? QString() : LiveReportText::tr("Matching so far: %1").arg(keys.join(u", "));
}

} // namespace

QStringList liveReportLines(const LiveSources& sources, int cells)
{
    LiveEntries entries;
    addLiveFindings(entries, sources.report);
    addLiveHolds(entries, sources);

    // The queue of a free lock stands for that lock.
    const LiveEntry* named = nullptr;
    if (const std::optional<FactSubject>& key = sources.named) {
        const LockPlace group = liveGroupOf(key->database, key->reading ? key->reading->key : key->key);
        if (!entries.has(group))
            entries.add({ .first = *key });
        named = entries.find(group);
    }

    const std::vector<LiveEntry>& all = entries.all();
    const LiveEntry* detailed = named || all.empty() ? named : &all.front();
    QStringList lines = detailed ? liveCardLines(liveCardOf(*detailed, sources, true), cells) : QStringList();

    qsizetype shown = detailed ? 1 : 0;
    for (const LiveEntry& entry : all) {
        if (&entry == detailed || shown >= mostLiveEntries)
            continue;
        lines += liveEntryLine(liveCardOf(entry, sources, false), entry, sources.report.takenAt);
        ++shown;
    }
    if (const qsizetype rest = std::ssize(all) - shown; rest > 0)
        lines += LiveReportText::tr("%n more groups are not shown.", nullptr, pluralCount(rest));

    lines += awaitedHoldText(sources.report);
    lines += sources.answer ? liveMatchesText(*sources.answer, entries) : QString();

    // A group with an entry can still count as healthy, because no rule has decided yet.
    if (all.empty())
        lines += resultCountsText(countResults(sources.report));
    lines.removeAll(QString());
    return lines;
}

} // namespace lockscope
