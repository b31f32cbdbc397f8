// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/noticetext.h"

#include "alerts/alertcondition.h"
#include "alerts/alerttext.h"
#include "assessment/card/cardsentences.h"
#include "assessment/holdage.h"
#include "assessment/holdertext.h"
#include "assessment/nextsteps.h"
#include "assessment/rules/rules.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "families/publictoken.h"
#include "recording/recordedlock.h"
#include "table/filterterms.h"

#include <QLocale>

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr int longestNoticedKey = 80;

/// How a rule is said of one lock (%1 is its key) and of several (%1 is their number).
struct ConditionWords {
    const char* one;
    const char* many;
};
constexpr ConditionWords conditionWords[] = {
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 matches the rule %2"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks match the rule %2") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 has been held much longer than usual"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks have been held much longer than usual") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 has no TTL, and its holder is gone"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks have no TTL, and their holders are gone") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 is no longer being renewed"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks are no longer being renewed") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "waiters are piling up on %1"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "waiters are piling up on %1 locks") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "the fencing token of %1 decreased"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "the fencing tokens of %1 locks decreased") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 disappeared without being released"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks disappeared without being released") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "too many locks: %1"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "too many locks: %1") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "too few locks: %1"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "too few locks: %1") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 has no TTL and has been held for a long time"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks have no TTL and have been held for a long time") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 repeatedly expires without being released"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks repeatedly expire without being released") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "clients are probably waiting for %1, and its holder has not changed"),
        QT_TRANSLATE_NOOP(
            "lockscope::Alerts", "clients are probably waiting for %1 locks, and the holders have not changed") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 is part of a deadlock"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks are deadlocked") },
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 appears to be stuck"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks appear to be stuck") },
    { nullptr, nullptr }, // see writeServerFailure()
    { QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 has a critical problem that a trace found"),
        QT_TRANSLATE_NOOP("lockscope::Alerts", "%1 locks have a critical problem that a trace found") },
};
static_assert(std::size(conditionWords) == size_t(alertConditionCount));
/// For AlertCondition::Polled, once a trace has confirmed the waiters.
constexpr ConditionWords confirmedWaiterWords { QT_TRANSLATE_NOOP("lockscope::Alerts",
                                                    "clients are waiting for %1, and its holder has not changed"),
    QT_TRANSLATE_NOOP("lockscope::Alerts", "clients are waiting for %1 locks, and the holders have not changed") };

/// Whether the same observations fit a stuck holder and a busy one.
bool needsTrace(AlertCondition condition)
{
    return condition == AlertCondition::HeldLong || condition == AlertCondition::NoTtl
        || condition == AlertCondition::WaitersPile || condition == AlertCondition::Polled
        || condition == AlertCondition::Blocking;
}

/// The card as sentences, without its steps. `namesHolder` is false if the alert's cause has the holder's name.
QString alertCardText(const LockCard& card, bool namesHolder, bool statesProblem)
{
    QStringList sentences;
    if (statesProblem && !cardProblemText(card).isEmpty())
        sentences += AlertText::tr("%1.", "a phrase as a sentence").arg(cardProblemText(card));

    const auto addFact = [&sentences](CardFact fact, const QString& text) {
        if (!text.isEmpty())
            sentences += labeledSentence(cardFactLabel(fact), text);
    };
    const CardValue& holder = card.fact(CardFact::Holder);
    addFact(CardFact::Holder, namesHolder ? holder.line() : holder.remark());
    addFact(CardFact::Waiters, cardWaitersText(card));
    addFact(CardFact::HeldFor, card.fact(CardFact::HeldFor).line());
    addFact(CardFact::Ttl, card.fact(CardFact::Ttl).line());

    sentences += card.warnings;
    for (const CardEvidence& evidence : card.evidence) {
        if (evidence.isDecisive)
            sentences += evidenceSentence(evidence);
    }
    return sentences.join(u' ');
}

/// False if the lock is free, or has passed to a holder that the alert is not about.
bool isStillHeld(const NoticedTrouble& trouble)
{
    const AlertSubject& subject = *trouble.subject;
    return subject.isLive && subject.lock && trouble.finding->lock
        && hasSameHolder(*subject.lock, *trouble.finding->lock);
}

bool hasKnownWaiters(const NoticedTrouble& trouble)
{
    return trouble.finding->lock && assess(*trouble.finding->lock).waiters > 0;
}

class NoticeWriter {
public:
    NoticeWriter(const AlertCause& cause, std::vector<NoticedTrouble> troubles, const QList<AlertRule>& rules,
        const AlertSetting& setting, const WatchStatus& status, const AlertMoment& moment);
    [[nodiscard]] Notice write();

private:
    void chooseRule();
    void chooseLocks();
    void chooseHolder();
    void writeCause();
    void writeServerFailure();
    void writeCommands();
    void writeRelease();
    [[nodiscard]] NoticedLock lockOf(const NoticedTrouble& trouble) const;
    [[nodiscard]] QString evidenceOf(const AlertFinding& finding, bool namesHolder) const;
    [[nodiscard]] QString holderOf(const LockRecord& record) const;
    /// The words of a filter that let through what he holds, and nobody else's; empty: there are none.
    [[nodiscard]] QString holderFilter() const;
    [[nodiscard]] QString command(const SuggestedCommand& suggested) const;
    [[nodiscard]] const AlertRule& leading() const { return m_rules[m_leading]; }

    const AlertCause& m_cause;
    std::vector<NoticedTrouble> m_troubles; // after chooseLocks() one a lock, the worst first
    const QList<AlertRule>& m_rules;
    const AlertSetting& m_setting;
    const CommandTarget m_target;
    const WatchStatus& m_status;
    const AlertMoment m_moment;
    qsizetype m_leading = 0;
    quint64 m_leadingCount = 0; // locks that the leading rule is about
    bool m_isGone = false; // the connection of the holder
    Notice m_notice;
};

NoticeWriter::NoticeWriter(const AlertCause& cause, std::vector<NoticedTrouble> troubles, const QList<AlertRule>& rules,
    const AlertSetting& setting, const WatchStatus& status, const AlertMoment& moment)
    : m_cause(cause)
    , m_troubles(std::move(troubles))
    , m_rules(rules)
    , m_setting(setting)
    , m_target(setting.target.forOthers().orNode(status.nodeName(0)))
    , m_status(status)
    , m_moment(moment)
{
}

/// The most severe rule; among equals, the one that most locks match.
void NoticeWriter::chooseRule()
{
    std::vector<qint64> locks(size_t(m_rules.size()));
    for (const NoticedTrouble& trouble : m_troubles)
        ++locks[size_t(trouble.finding->rule)];
    const auto rank = [&](qsizetype rule) {
        return std::tuple(locks[size_t(rule)] > 0, m_rules[rule].severity, locks[size_t(rule)]);
    };
    for (qsizetype i = 0; i < m_rules.size(); ++i) {
        if (locks[size_t(i)] > 0)
            m_notice.rules += m_rules[i].name;
        if (rank(i) > rank(m_leading))
            m_leading = i;
    }
    m_notice.rule = leading().name;
    m_notice.severity = leading().severity;
    m_notice.isDeadlock = leading().condition == AlertCondition::Deadlock;
}

void NoticeWriter::chooseLocks()
{
    const auto isLeading = [this](const NoticedTrouble& trouble) { return trouble.finding->rule == m_leading; };
    size_t locks = 0;
    for (size_t i = 0; i < m_troubles.size(); ++i) {
        const NoticedTrouble& trouble = m_troubles[i];
        const bool isNew = locks == 0 || m_troubles[locks - 1].subject != trouble.subject;
        m_notice.keyCount += isNew ? quint64(trouble.subject->count) : 0;
        m_leadingCount += isLeading(trouble) ? quint64(trouble.subject->count) : 0;
        if (isNew)
            m_troubles[locks++] = trouble;
        else if (isLeading(trouble))
            m_troubles[locks - 1] = trouble;
    }
    m_troubles.resize(locks);
    const auto isWorse = [&](const NoticedTrouble& one, const NoticedTrouble& other) {
        if (one.hasJoined != other.hasJoined)
            return one.hasJoined;
        if (isLeading(one) != isLeading(other))
            return isLeading(one);
        const SharedLock& a = one.finding->lock;
        const SharedLock& b = other.finding->lock;
        if (!a || !b)
            return a && !b;
        return std::tuple(-a->extras->waiters, holdStartOf(*a), a->key)
            < std::tuple(-b->extras->waiters, holdStartOf(*b), b->key);
    };
    const auto shown = m_troubles.begin() + std::min<ptrdiff_t>(Notice::mostLocks, std::ssize(m_troubles));
    std::partial_sort(m_troubles.begin(), shown, m_troubles.end(), isWorse);
    for (auto trouble = m_troubles.begin(); trouble != shown; ++trouble) {
        if (trouble->finding->lock)
            m_notice.locks += lockOf(*trouble);
        if (trouble->finding->lock && trouble->hasJoined)
            m_notice.joined += trouble->finding->lock->key;
    }
    for (const NoticedTrouble& trouble : m_troubles) {
        if (isStillHeld(trouble) && m_notice.held.size() < Notice::mostHeldLocks)
            m_notice.held.append(trouble.subject->lock);
    }
}

NoticedLock NoticeWriter::lockOf(const NoticedTrouble& trouble) const
{
    const LockRecord& record = *trouble.finding->lock;
    NoticedLock lock;
    lock.key = record.key;
    lock.database = record.database;
    lock.node = m_status.nodeName(record.node);
    lock.holder = holderOf(record);
    const HoldAge age = holdAgeOf(record, m_moment.now);
    lock.heldMs = trouble.finding->endedHoldMs.value_or(std::max<qint64>(0, age.length.count()));
    lock.heldBound = age.bound;
    lock.waiters = record.extras->waiters;
    lock.isWaiterCountExact = isWaiterCountExact(record);
    if (isStillHeld(trouble))
        lock.id = trouble.subject->lock->id;
    lock.evidence = evidenceOf(*trouble.finding, true);
    return lock;
}

QString NoticeWriter::holderOf(const LockRecord& record) const
{
    return record.extras->owner.isEmpty() ? PublicToken(record).shownFingerprint() : record.extras->owner;
}

QString NoticeWriter::evidenceOf(const AlertFinding& finding, bool namesHolder) const
{
    if (!finding.evidence.isEmpty() || !finding.lock)
        return finding.evidence;
    if (finding.endedHoldMs)
        return AlertText::tr("The holder no longer has the lock.");

    // Without a problem, the card's verdict only repeats the alert's cause.
    const bool hasProblem = assess(*finding.lock, m_moment.now).problem.has_value();
    return alertCardText(lockCard(finding.lock, { .now = m_moment.now }), namesHolder, hasProblem);
}

/// Whom the locks have in common now: what one holder has begun may go on with the next.
void NoticeWriter::chooseHolder()
{
    if (m_cause.kind != AlertCause::Kind::Holder)
        return;
    const auto shown = m_troubles.begin() + m_notice.locks.size();
    m_notice.holder = whoHolds(*m_troubles.front().finding->lock);
    const auto isHis
        = [this](const NoticedTrouble& trouble) { return whoHolds(*trouble.finding->lock) == m_notice.holder; };
    if (!std::all_of(m_troubles.begin(), shown, isHis))
        m_notice.holder.clear();
    m_isGone
        = !m_notice.holder.isEmpty() && std::all_of(m_troubles.begin(), shown, [this](const NoticedTrouble& trouble) {
              const auto& doubts = trouble.finding->lock->extras->doubts;
              return trouble.finding->rule != m_leading || (doubts && doubts->link == HolderLink::Gone);
          });
}

void NoticeWriter::writeCause()
{
    const bool isOne = m_leadingCount == 1 && !m_notice.locks.isEmpty();
    const bool isConfirmed
        = leading().condition == AlertCondition::Polled && std::ranges::all_of(m_troubles, hasKnownWaiters);
    const ConditionWords& words = isConfirmed ? confirmedWaiterWords : conditionWords[size_t(leading().condition)];
    const auto ofLeading = std::ranges::find_if(
        m_troubles, [this](const NoticedTrouble& one) { return one.finding->rule == m_leading; });
    const QString who = isOne ? displayText(ofLeading->subject->key, longestNoticedKey)
                              : QLocale::c().toString(qulonglong(m_leadingCount));
    const QString format = AlertText::tr(isOne ? words.one : words.many);
    QString what = format.contains(u"%2") ? format.arg(who, leading().name) : format.arg(who);
    if (m_notice.keyCount > m_leadingCount)
        what = AlertText::tr("%1; %n more locks are affected", nullptr, int(m_notice.keyCount - m_leadingCount))
                   .arg(what);
    QString cause = m_notice.holder;
    if (m_isGone)
        cause = AlertText::tr("%1 is gone").arg(cause);
    else if (m_cause.kind == AlertCause::Kind::Server)
        cause = m_cause.name;
    else if (m_cause.kind == AlertCause::Kind::Crowd)
        cause = AlertText::tr("multiple holders affected");
    else if (m_cause.kind == AlertCause::Kind::Rule && countsLocks(leading().condition))
        cause = leading().name;
    m_notice.cause = cause.isEmpty() ? what : cause + QStringLiteral(": ") + what;
    m_notice.evidence = m_notice.locks.isEmpty() ? leading().about : m_notice.locks.first().evidence;
    if (!m_notice.holder.isEmpty())
        m_notice.evidence = evidenceOf(*m_troubles.front().finding, false);
    if (m_notice.keyCount > 1 && !m_notice.locks.isEmpty())
        m_notice.evidence
            = displayText(m_notice.locks.first().key, longestNoticedKey) + QStringLiteral(": ") + m_notice.evidence;
}

void NoticeWriter::writeServerFailure()
{
    m_notice.cause = AlertText::tr("the server refuses writes, so locks cannot be acquired or renewed");
    m_notice.evidence = m_troubles.front().finding->evidence;
    m_notice.diagnose = command(SuggestedCommand("diagnose").inScope());
    m_notice.look = command(SuggestedCommand("doctor"));
}

QString NoticeWriter::command(const SuggestedCommand& suggested) const { return suggested.text(m_target); }

// worker-7 must not stand for worker-70: the name is compared to its end.
QString NoticeWriter::holderFilter() const
{
    const LockRecord& record = *m_troubles.front().finding->lock;
    const QByteArray name = m_notice.holder.toUtf8();
    if (record.extras->owner == m_notice.holder || (record.hasToken && record.token == name))
        return exactHolderTerm(name);
    const char next = record.hasToken && record.token.startsWith(name) ? record.token[name.size()] : '\0';
    return next != '\0' && QByteArrayView(":@/#").contains(next) ? holderPrefixTerm(name + next) : QString();
}

void NoticeWriter::writeCommands()
{
    if (m_notice.locks.isEmpty()) {
        SuggestedCommand list("list");
        if (!leading().filterText.isEmpty())
            list.option("filter", leading().filterText.toUtf8());
        m_notice.look = command(list.inScope());
        return;
    }
    const NoticedLock& worst = m_notice.locks.first();
    const AlertFinding& finding = *m_troubles.front().finding;
    m_notice.look
        = command(SuggestedCommand(worst.id.isValid() ? "show" : "history").key(worst.key).database(worst.database));
    if (leading().condition == AlertCondition::Lost || leading().condition == AlertCondition::FenceBack) {
        // Releasing it would help nobody: the server has to keep what it is told.
        m_notice.mend = command(SuggestedCommand("doctor"));
        return;
    }
    SuggestedCommand diagnose("diagnose");
    m_notice.diagnose
        = command((m_notice.keyCount > 1 ? diagnose.inScope() : diagnose.key(worst.key)).database(worst.database));
    // The finding says what to fix, and the alert knows no hold to release.
    if (m_rules[finding.rule].condition == AlertCondition::TraceFinding)
        return;
    if (rules::isTakenOver(*finding.lock)) {
        m_notice.evidence += u' ' + AlertText::tr("Ask the operator who took this lock over before you change it.");
        return;
    }
    const AlertCondition condition = m_rules[finding.rule].condition;
    const HoldEvidence* evidence = finding.lock->extras->evidence.get();
    const bool isTraced = evidence && evidence->isTraced();
    if (!isTraced && (needsTrace(condition) || condition == AlertCondition::LeaseExpired))
        m_notice.trace = command(SuggestedCommand("trace").key(worst.key).database(worst.database));
    const QString instead = adviceInsteadOfRelease(*finding.lock, assess(*finding.lock, m_moment.now));
    if (!instead.isEmpty() && !finding.isOver()) {
        m_notice.evidence += u' ' + instead;
        return;
    }
    if (!isTraced && needsTrace(condition) && instead.isEmpty())
        m_notice.evidence += QLatin1Char(' ')
            + AlertText::tr("Without a trace, Lockscope cannot determine whether the holder is stuck or just busy. Run "
                            "a trace before you release the lock.");
    if (finding.isOver())
        return;
    if (const QString holder = m_leadingCount > 1 && m_isGone ? holderFilter() : QString(); !holder.isEmpty()) {
        const QByteArray filter = QString(leading().filterText + u' ' + holder).trimmed().toUtf8();
        m_notice.look = command(SuggestedCommand("list").option("filter", filter).inScope().database(worst.database));
    }
    // The diagnosis prints a release with the operator's own user.
    if (!m_setting.target.lacksUser)
        writeRelease();
}

/// Only for locks that the notice names. If their holder is not gone, not all of its locks need be stuck.
void NoticeWriter::writeRelease()
{
    std::vector<SharedLock> locks { m_troubles.front().finding->lock };
    for (qsizetype i = 1; m_isGone && i < m_notice.locks.size(); ++i) {
        const AlertFinding& finding = *m_troubles[size_t(i)].finding;
        if (finding.rule == m_leading && !finding.isOver() && finding.lock->database == locks.front()->database
            && adviceInsteadOfRelease(*finding.lock, assess(*finding.lock, m_moment.now)).isEmpty())
            locks.push_back(finding.lock);
    }
    const SuggestedRelease release = suggestedRelease(locks, "TEXT", m_target, m_moment.now, m_moment.wallMs);
    m_notice.mend = release.command;
    if (!release.command.isEmpty() && !m_isGone && leading().condition != AlertCondition::Deadlock)
        m_notice.commandAdvice
            += u' ' + AlertText::tr("Use the release command only if the holder's work has stopped.");
    if (release.command.isEmpty() && PublicToken(*locks.front()).isShortNumber())
        m_notice.commandAdvice += u' '
            + AlertText::tr("A release command would reveal the lock's short value, so run diagnose to get one.");
    if (!release.warning.isEmpty())
        m_notice.commandAdvice += u' ' + release.warning;
    m_notice.evidence += m_notice.commandAdvice;
}

Notice NoticeWriter::write()
{
    m_notice.server = m_setting.server;
    // A silenced lock is named only while nothing else keeps the alert firing.
    if (!std::ranges::all_of(m_troubles, &NoticedTrouble::isSilenced))
        std::erase_if(m_troubles, [](const NoticedTrouble& trouble) { return trouble.isSilenced; });
    chooseRule();
    chooseLocks();
    chooseHolder();
    if (leading().condition == AlertCondition::Failing) {
        writeServerFailure();
    } else {
        writeCause();
        writeCommands();
    }
    addPasswordCommandAdvice(m_notice, m_target);
    return m_notice;
}

} // namespace

QString whoHolds(const LockRecord& record)
{
    // The holders of a deadlock differ, but its locks have one cause.
    const Assessment verdict = record.extras->evidence ? assess(record) : Assessment();
    if (verdict.problem == ProblemKind::Deadlock)
        return {};
    // A host that stops has used many connections.
    if (verdict.isStopEarly)
        return processOrHostName(record);

    static const QString between = QStringLiteral(" · ");
    const QString owner = record.extras->owner.section(between, 0, 0);
    const bool isNumber = owner.startsWith(QLatin1StringView("pid ")) || owner.startsWith(QLatin1StringView("thread "))
        || owner.startsWith(QLatin1StringView("node "));
    if (!owner.isEmpty() && !isNumber)
        return displayText(owner.toUtf8(), longestNoticedKey);
    if (!record.extras->doubts || record.extras->doubts->identity.isEmpty())
        return {};
    const LockDoubts& doubts = *record.extras->doubts;
    if (doubts.identity != doubts.address)
        return displayText(doubts.identity, longestNoticedKey);
    return displayText(doubts.address.left(doubts.address.lastIndexOf(':')), longestNoticedKey);
}

Notice noticeInWords(const AlertCause& cause, std::vector<NoticedTrouble> troubles, const QList<AlertRule>& rules,
    const AlertSetting& setting, const WatchStatus& status, const AlertMoment& moment)
{
    return NoticeWriter(cause, std::move(troubles), rules, setting, status, moment).write();
}

} // namespace lockscope
