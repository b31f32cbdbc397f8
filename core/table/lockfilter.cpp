// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockfilter.h"

#include "assessment/holdage.h"
#include "assessment/holderidentity.h"
#include "assessment/suspicions.h"
#include "base/config/typedbytes.h"
#include "base/text/globpattern.h"
#include "base/text/letters.h"
#include "base/text/shortkey.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "table/brieflocks.h"
#include "table/filtersyntax.h"
#include "table/holdernames.h"
#include "table/lockorder.h"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>

namespace lockscope {

namespace {

// Case does not matter for ASCII; other bytes must be equal.
bool contains(QByteArrayView text, const QByteArray& lowerNeedle)
{
    return std::search(text.begin(), text.end(), lowerNeedle.begin(), lowerNeedle.end(), [](char a, char b) {
        return lowered(a) == b;
    }) != text.end();
}

// Iterative, so that no pattern takes more than pattern × text steps.
bool matchesAnyCase(QByteArrayView pattern, QByteArrayView text)
{
    qsizetype p = 0;
    qsizetype t = 0;
    qsizetype star = -1;
    qsizetype retry = 0;
    while (t < text.size()) {
        if (p < pattern.size() && pattern[p] == '*') {
            star = p++;
            retry = t;
        } else if (p < pattern.size() && (pattern[p] == '?' || lowered(pattern[p]) == lowered(text[t]))) {
            ++p;
            ++t;
        } else if (star >= 0) {
            p = star + 1;
            t = ++retry;
        } else {
            return false;
        }
    }
    return std::all_of(pattern.begin() + p, pattern.end(), [](char c) { return c == '*'; });
}

bool isGlob(const QString& text) { return text.contains(QLatin1Char('*')) || text.contains(QLatin1Char('?')); }

QByteArray loweredUtf8(const QString& text) { return text.toUtf8().toLower(); }

bool ownerContains(const QString& owner, const QByteArray& lowerNeedle)
{
    return !owner.isEmpty() && owner.contains(QString::fromUtf8(lowerNeedle), Qt::CaseInsensitive);
}

bool hasWholeWords(const QString& text, const QByteArray& words)
{
    return indexOfWholeWords(text, QString::fromUtf8(words)) >= 0;
}

bool isSuspect(const LockRecord& record, const QByteArray& beginning)
{
    if (!isProbablyStuck(record))
        return false;
    // Scripts release what `stuck:` selects, so it waits for half of the lease unless clients are kept out.
    const Assessment verdict = assess(record);
    const bool isTooEarly = beginning.isEmpty() && verdict.isStopEarly && !verdict.isContended;
    if (verdict.problem && !isTooEarly && problemKindName(*verdict.problem).startsWith(QLatin1StringView(beginning)))
        return true;
    const std::vector<Suspicion> suspicions = suspicionsOf(record);
    return std::any_of(suspicions.begin(), suspicions.end(), [&](const Suspicion& suspicion) {
        return suspicionName(suspicion.kind).startsWith(QLatin1StringView(beginning));
    });
}

} // namespace

LockFilter::Term LockFilter::comparisonTerm(const FilterClause& clause)
{
    using Kind = Term::Kind;
    using Op = FilterOperator;
    const bool isAbove = clause.op == Op::Greater || clause.op == Op::GreaterOrEqual;
    Term term;
    if (clause.field == FilterField::Ttl || clause.field == FilterField::Held) {
        const bool isTtl = clause.field == FilterField::Ttl;
        term.kind = isAbove ? (isTtl ? Kind::TtlAbove : Kind::HeldAbove) : (isTtl ? Kind::TtlBelow : Kind::HeldBelow);
        const int widening = clause.op == Op::LessOrEqual ? 1 : clause.op == Op::GreaterOrEqual ? -1 : 0;
        term.duration = Milliseconds(clause.number + widening);
        return term;
    }
    term.kind = clause.field == FilterField::Renewals ? Kind::Renewals
        : clause.field == FilterField::Waiters        ? Kind::Waiters
        : clause.field == FilterField::Missed         ? Kind::Missed
                                                      : Kind::Database;
    constexpr qint64 unlimited = std::numeric_limits<qint64>::max();
    const qint64 number = std::min(clause.number, unlimited - 1);
    term.least = clause.op == Op::Greater ? number + 1 : isAbove || clause.op == Op::Exact ? number : 0;
    term.most = isAbove ? unlimited : clause.op == Op::Less ? number - 1 : number;
    return term;
}

LockFilter::Term LockFilter::keyTerm(const FilterClause& clause)
{
    const QByteArray typed = clause.value.toUtf8();
    if (isShortKey(typed))
        return { .kind = Term::Kind::KeyGlob, .bytes = candidatesOfShortened(typed), .shown = typed };
    if (clause.op == FilterOperator::Exact)
        return { .kind = Term::Kind::KeyExact, .bytes = {}, .exact = ExactPattern(clause.value) };
    if (isShortened(typed))
        return { .kind = Term::Kind::KeyGlob, .bytes = patternOfShortened(typed), .shown = typed };
    const QByteArray pattern = patternOfTyped(typed);
    const bool isWhole = clause.op == FilterOperator::Whole || isGlob(clause.value);
    return { Term::Kind::KeyGlob, isWhole ? pattern : QByteArray('*' + pattern + '*') };
}

LockFilter::Term LockFilter::holderTerm(const FilterClause& clause)
{
    const bool isOfToken = clause.text.startsWith(u"token", Qt::CaseInsensitive);
    Term term = textTerm(isOfToken ? Term::Kind::Token : Term::Kind::Holder, clause.value);
    if (clause.op == FilterOperator::Whole) {
        term.kind = Term::Kind::HolderGlob;
    } else if (clause.op == FilterOperator::Exact) {
        term.kind = Term::Kind::HolderExact;
        term.exact = ExactPattern(clause.value);
    }
    return term;
}

LockFilter::Term LockFilter::textTerm(Term::Kind kind, const QString& word)
{
    const QByteArray typed = word.toUtf8();
    Term term { kind, typed.toLower() };
    for (const QByteArray& reading : readingsOf(typed).sliced(1))
        term.others += reading.toLower();
    if (isShortened(typed) || isFingerprint(typed))
        term.shown = typed;
    return term;
}

LockFilter::Term LockFilter::termOf(const FilterClause& clause)
{
    using Kind = Term::Kind;
    switch (clause.field) {
    case FilterField::Text:
        if (isShortKey(clause.value.toUtf8()))
            return keyTerm(clause);
        if (isGlob(clause.value))
            return { Kind::KeyGlob, patternOfTyped(clause.value.toUtf8()) };
        return textTerm(Kind::Text, clause.value);
    case FilterField::Key:
        return keyTerm(clause);
    case FilterField::Holder:
        return holderTerm(clause);
    case FilterField::State:
        return { Kind::State, loweredUtf8(clause.value) };
    case FilterField::Family:
        return { Kind::Family, loweredUtf8(clause.value) };
    case FilterField::Mode:
        return { Kind::Mode, loweredUtf8(clause.value) };
    case FilterField::Type:
        return { Kind::Type, loweredUtf8(clause.value) };
    case FilterField::Stuck:
        return { Kind::Stuck, loweredUtf8(clause.value) };
    default:
        return comparisonTerm(clause);
    }
}

LockFilter LockFilter::parse(const QString& text)
{
    LockFilter filter;
    for (const FilterClause& clause : parseFilterClauses(text)) {
        const bool isInvalid = !clause.error.isEmpty() && !clause.isUnknownName;
        filter.m_terms += isInvalid ? Term { Term::Kind::Invalid, {} } : termOf(clause);
        filter.m_terms.last().isExcluded = clause.isNegated && !isInvalid;
        if (!clause.error.isEmpty())
            filter.m_errors += clause.error;
    }
    return filter;
}

LockFilter LockFilter::withWholeHolderWords() const
{
    LockFilter filter = *this;
    for (Term& term : filter.m_terms) {
        if (term.kind == Term::Kind::Holder && !term.isExcluded)
            term.kind = Term::Kind::HolderWords;
    }
    return filter;
}

QStringList LockFilter::wholeHolderWords() const
{
    QStringList words;
    for (const Term& term : m_terms) {
        if (term.kind != Term::Kind::HolderWords)
            continue;
        words += QString::fromUtf8(term.bytes);
        for (const QByteArray& reading : term.others)
            words += QString::fromUtf8(reading);
    }
    return words;
}

QList<Milliseconds> LockFilter::ageThresholds() const
{
    QList<Milliseconds> ages;
    for (const Term& term : m_terms) {
        if (term.kind == Term::Kind::HeldBelow || term.kind == Term::Kind::HeldAbove)
            ages.append(term.duration);
    }
    return ages;
}

bool LockFilter::dependsOnTime() const
{
    return std::any_of(
        m_terms.begin(), m_terms.end(), [](const Term& term) { return term.kind >= Term::Kind::TtlBelow; });
}

bool LockFilter::dependsOnState() const
{
    using Kind = Term::Kind;
    constexpr std::array kinds { Kind::State, Kind::Mode, Kind::Renewals, Kind::Waiters, Kind::Missed, Kind::Stuck };
    return dependsOnTime() || std::ranges::find_first_of(m_terms, kinds, {}, &Term::kind) != m_terms.end();
}

QByteArray LockFilter::soughtKeys() const
{
    const auto isOfNames = [](const Term& term) {
        return !term.isExcluded
            && (term.kind == Term::Kind::Text || term.kind == Term::Kind::KeyGlob || term.kind == Term::Kind::KeyExact);
    };
    const auto first = std::find_if(m_terms.begin(), m_terms.end(), isOfNames);
    return first == m_terms.end() ? QByteArray() : serverGlobOf(*first);
}

QByteArray LockFilter::requiredKeys() const
{
    // Free text also matches tokens, and a shortened key also matches by its displayed form.
    const auto restrictsKeys = [](const Term& term) {
        const bool isOfKeys = term.kind == Term::Kind::KeyGlob || term.kind == Term::Kind::KeyExact;
        return isOfKeys && !term.isExcluded && term.shown.isEmpty();
    };
    const auto first = std::find_if(m_terms.begin(), m_terms.end(), restrictsKeys);
    return first == m_terms.end() ? QByteArray() : serverGlobOf(*first);
}

bool LockFilter::namesKeyOrHolder(const LockRecord& record) const
{
    using Kind = Term::Kind;
    return std::ranges::any_of(m_terms, [&record](const Term& term) {
        if (term.isExcluded)
            return false;
        if (term.kind == Kind::KeyGlob)
            return !term.shown.isEmpty() || !globLiteralHead(term.bytes).isEmpty();
        // Free text also matches any part of a key or a token.
        if (term.kind == Kind::Text)
            return !term.shown.isEmpty() || term.bytes == record.key.toLower() || term.bytes == record.token.toLower();
        const bool isOfHolder = term.kind >= Kind::Holder && term.kind <= Kind::HolderExact;
        return term.kind == Kind::KeyExact || (isOfHolder && !globMatchesAll(term.bytes));
    });
}

QByteArray LockFilter::serverGlobOf(const Term& term)
{
    if (term.kind == Term::Kind::KeyExact)
        return term.exact.redisGlob();
    QByteArray glob; // the server's, where case matters
    for (const char c : term.bytes) {
        const char small = lowered(c);
        if (small >= 'a' && small <= 'z')
            glob += QByteArray("[") + small + char(small - 32) + ']';
        else if (QByteArrayView("[]\\").contains(c))
            glob += QByteArray("\\") + c;
        else
            glob += c;
    }
    return term.kind == Term::Kind::Text ? QByteArray('*' + glob + '*') : glob;
}

bool LockFilter::accepts(const LockRecord& record, SteadyTime now) const
{
    return std::all_of(m_terms.begin(), m_terms.end(), [&](const Term& term) {
        return holds(term, record, now) != term.isExcluded;
    }) && !(m_brief && m_brief->folds(record, now));
}

/// The terms about key, token and owner.
bool LockFilter::holdsForText(const Term& term, const LockRecord& record)
{
    const auto anyReading
        = [&term](const auto& matches) { return matches(term.bytes) || std::ranges::any_of(term.others, matches); };
    const auto isShownSo = [&term](const QByteArray& bytes) {
        return !term.shown.isEmpty() && (isShortenedFrom(term.shown, bytes) || hasFingerprint(bytes, term.shown));
    };
    const bool needsWords = term.kind == Term::Kind::HolderWords;
    const auto isIn = [&](const QByteArray& bytes) {
        return isShownSo(bytes) || anyReading([&](const QByteArray& reading) {
            return contains(bytes, reading) && (!needsWords || hasWholeWords(QString::fromUtf8(bytes), reading));
        });
    };
    const QString& owner = record.extras->owner;
    const auto isInOwner = [&] {
        return anyReading([&](const QByteArray& reading) {
            return needsWords ? hasWholeWords(owner, reading) : ownerContains(owner, reading);
        });
    };
    const auto anyToken = [&record](const auto& matches) {
        return (record.hasToken && matches(record.token))
            || (record.extras->holders && std::ranges::any_of(*record.extras->holders, matches, &LockHolder::token));
    };
    const auto isWhole = [&](const QByteArray& bytes) {
        if (term.kind == Term::Kind::HolderExact)
            return term.exact.matches(bytes) || (!term.shown.isEmpty() && hasFingerprint(bytes, term.shown));
        return anyReading([&bytes](const QByteArray& glob) { return matchesAnyCase(glob, bytes); }) || isShownSo(bytes);
    };
    if (term.kind == Term::Kind::Text)
        return isIn(record.key) || (record.hasToken && isIn(record.token)) || isInOwner();
    if (term.kind == Term::Kind::Holder || term.kind == Term::Kind::Token || needsWords)
        return anyToken(isIn) || isInOwner();
    const auto isOfProcess = [&](const QByteArray& token) { return isWhole(processKeyOf(record.family, token)); };
    if (term.kind == Term::Kind::HolderExact && term.exact.startsWith(processKeyPrefix) && anyToken(isOfProcess))
        return true;
    if (anyToken(isWhole) || (!owner.isEmpty() && isWhole(owner.toUtf8())))
        return true;
    // The terms above cover every other identity, and take less time.
    const bool hasDerivedIdentity = record.hasToken && (isNamedByTrace(record) || decodeTimeUuid(record.token));
    if (hasDerivedIdentity && isWhole(holderIdentityOf(record).key))
        return true;
    return term.kind == Term::Kind::HolderGlob
        && std::ranges::any_of(shownHolderNames(record), isWhole, [](const QString& name) { return name.toUtf8(); });
}

bool LockFilter::holds(const Term& term, const LockRecord& record, SteadyTime now)
{
    const auto isInRange = [&term](qint64 count) { return count >= term.least && count <= term.most; };
    switch (term.kind) {
    case Term::Kind::Invalid:
        return false;
    case Term::Kind::Text:
    case Term::Kind::Holder:
    case Term::Kind::HolderWords:
    case Term::Kind::Token:
    case Term::Kind::HolderGlob:
    case Term::Kind::HolderExact:
        return holdsForText(term, record);
    case Term::Kind::KeyGlob:
        return (!isShortKey(term.shown) && matchesAnyCase(term.bytes, record.key))
            || (!term.shown.isEmpty() && isShortenedFrom(term.shown, record.key));
    case Term::Kind::KeyExact:
        return term.exact.matches(record.key);
    case Term::Kind::State:
        return lockStateName(record.state).startsWith(QLatin1StringView(term.bytes));
    case Term::Kind::Family:
        return FamilyRegistry::instance().name(record.family).startsWith(QLatin1StringView(term.bytes));
    case Term::Kind::Mode:
        return lockModeName(record.mode).startsWith(QLatin1StringView(term.bytes));
    case Term::Kind::Type:
        return keyTypeName(record.type).startsWith(QLatin1StringView(term.bytes));
    case Term::Kind::Renewals:
        return isInRange(record.renewals);
    case Term::Kind::Waiters:
        return isInRange(record.extras->waiters); // -1, for unknown, is in no range
    case Term::Kind::Missed:
        return record.extras->rhythm && isInRange(record.extras->rhythm->missed);
    case Term::Kind::Database:
        return isInRange(record.database);
    case Term::Kind::Stuck:
        return isSuspect(record, term.bytes);
    case Term::Kind::TtlBelow:
        return record.hasDeadline() && record.remaining(now) < term.duration;
    case Term::Kind::TtlAbove:
        return !record.hasDeadline() || record.remaining(now) > term.duration;
    case Term::Kind::HeldBelow:
        return holdAgeOf(record, now).length < term.duration;
    case Term::Kind::HeldAbove:
        break;
    }
    return holdAgeOf(record, now).length > term.duration;
}

} // namespace lockscope
