// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releasechallenge.h"

#include "base/text/bytetext.h"
#include "operations/release/acttext.h"
#include "operations/release/memberplan.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostLocksWithoutCount = 10;
constexpr qsizetype shortestKeyPart = 4;
constexpr qsizetype longestKeyPart = 12;
constexpr qsizetype endOfLongKeyPart = 8;

/// The keys of a large multi-key lock count like locks.
qsizetype countToType(const ReleaseReview& review, const ReleaseTally& tally)
{
    const bool hasManyKeys = review.count() == 1 && !tally.hasSharedLock && tally.targets > mostLocksWithoutCount;
    return hasManyKeys ? tally.targets : tally.locks + tally.pending;
}

} // namespace

ReleaseTally ReleaseTally::of(const ReleaseReview& review)
{
    ReleaseTally tally;
    int worst = -1;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const bool isPending = review.at(i).look == ReleaseCandidate::Look::Pending;
        tally.isAllRead = tally.isAllRead && !isPending;
        if (review.at(i).excluded) {
            ++tally.unchecked;
            continue;
        }

        const ReleaseForecast forecast = review.forecast(i);
        tally.pending += isPending ? 1 : 0;
        tally.changed += forecast.outcome == ReleaseOutcome::HolderChanged ? 1 : 0;
        if (forecast.isSent()) {
            const QList<ForceReleaseTarget> targets = review.targetsAt(i);
            ++tally.locks;
            tally.losesData
                = tally.losesData || review.losesDataAt(i) || (review.at(i).members && needsTypedConsent(review.at(i)));
            tally.targets += targets.size();
            tally.hasSharedLock = tally.hasSharedLock || targets.constFirst().isOneOfSeveral;
        }
        if (const int harm = isPending || forecast.isSent() ? releaseHarmOf(review.holderStateAt(i)) : -1;
            harm > worst) {
            worst = harm;
            tally.riskiest = i;
        }
    }
    tally.lacksYes = review.lacksYes();
    return tally;
}

void ReleaseChallenge::follow(const ReleaseReview& review, const ReleaseTally& tally, bool isTyping)
{
    m_count = countToType(review, tally);
    m_highestCount = isTyping ? std::max(m_highestCount, m_count) : m_count;
    m_losesData = tally.losesData;
    m_key = review.at(tally.riskiest).seen.key;
}

ReleaseChallenge::Kind ReleaseChallenge::kind() const
{
    const bool isStrict = m_isProduction || m_losesData;
    if (m_highestCount > (isStrict ? 1 : mostLocksWithoutCount))
        return Kind::Count;
    return isStrict ? Kind::KeyPart : Kind::None;
}

QString ReleaseChallenge::answer() const
{
    if (kind() == Kind::Count)
        return QString::number(m_count);
    return kind() == Kind::KeyPart ? distinctiveKeyPart(m_key) : QString();
}

bool ReleaseChallenge::accepts(const QString& typed) const
{
    if (kind() != Kind::Count)
        return kind() == Kind::None || typed.trimmed().compare(answer(), Qt::CaseInsensitive) == 0;
    const qlonglong count = typed.toLongLong();
    return count >= m_count && count <= m_highestCount;
}

TerminalChallenge TerminalChallenge::of(const ReleaseReview& review, bool isProduction)
{
    if (isProduction)
        return { Kind::Fingerprint, confirmationFingerprint(review.targets()).right(confirmationLength).toLatin1() };
    const qsizetype count = countToType(review, ReleaseTally::of(review));
    if (count > mostLocksWithoutCount)
        return { Kind::Count, QByteArray::number(count) };
    return { Kind::Yes, "yes" };
}

QString distinctiveKeyPart(const QByteArray& key)
{
    static const QRegularExpression words(QStringLiteral("[A-Za-z0-9]+"));
    // These words appear in the keys of unrelated locks.
    static const QRegularExpression common(
        QStringLiteral("^(?:locks?|mutex|running|leader|lease)$"), QRegularExpression::CaseInsensitiveOption);
    const QString text = QString::fromLatin1(key);

    qsizetype start = 0;
    qsizetype end = 0;
    int bestRank = 0;
    for (const QRegularExpressionMatch& word : words.globalMatch(text)) {
        const bool isId = std::ranges::any_of(word.capturedView(), [](QChar c) { return c.isDigit(); });
        const int rank = isId ? 3 : common.match(word.captured()).hasMatch() ? 1 : 2;
        if (rank < bestRank)
            continue;
        bestRank = rank;
        start = word.capturedStart();
        end = word.capturedEnd();
    }
    if (end == 0)
        return tokenFingerprint(key).right(shortestKeyPart);

    // A short ID says little without the word before it.
    const auto isTypable = [&text](qsizetype at) { return at >= 0 && text.at(at) > u' ' && text.at(at) <= u'~'; };
    while (isTypable(start - 1) && (end - start < shortestKeyPart || text.at(start - 1).isLetterOrNumber()))
        --start;
    const QString part = text.sliced(start, end - start);
    return part.size() > longestKeyPart ? part.right(endOfLongKeyPart) : part;
}

} // namespace lockscope
