// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/lockanswers.h"

#include "assessment/assessmenttext.h"
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "cli/tui/boardcolumns.h"
#include "locks/lockage.h"
#include "operations/release/acttext.h"

#include <QDateTime>

namespace lockscope::cli {

namespace {

constexpr size_t mostHolders = 5;

QString tokenAndHints(const QByteArray& token, const QList<OwnerHint>& hints)
{
    QStringList parts;
    for (const OwnerHint& hint : hints) {
        if (hint.name != "created_at") // since when has a line of its own
            parts += QString::fromUtf8(hint.name) + QLatin1Char(' ') + displayText(hint.value.toUtf8());
    }
    parts += Cli::tr("token %1").arg(displayText(token));
    return parts.join(QStringLiteral(", "));
}

QList<LockAnswer> whoHolds(const LockRecord* watched, const ReleaseImpact* impact)
{
    const QString question = Cli::tr("Holder");
    if (impact && !impact->seen.exists)
        return { { question, Cli::tr("the lock is not held"), TextStyle::Good } };
    if (!impact)
        return { { question, boardCell(*watched, LockColumn::Owner, {}, {}), TextStyle::Strong } };
    const LockInspection& seen = impact->seen;
    if (!seen.held)
        return { { question, Cli::tr("the lock is not held at this time") } };
    QList<LockAnswer> answers { { question,
        seen.hasToken ? tokenAndHints(seen.token, seen.owner) : Cli::tr("the holder information could not be read"),
        TextStyle::Strong } };
    if (const LookedVotes votes = lookedVotes(seen); votes.winning < votes.quorum)
        answers += { {},
            Cli::tr("the lock is not held: only %1 of %2 masters agree on the holder, so there is no quorum")
                .arg(votes.winning)
                .arg(seen.nodes.size()),
            TextStyle::Warning };
    for (size_t i = 1; i < std::min(seen.holders.size(), mostHolders); ++i)
        answers += { {}, displayText(seen.holders[i].token), TextStyle::Strong };
    if (const quint64 count = std::max<quint64>(seen.holderCount, seen.holders.size()); count > mostHolders)
        answers += { {}, Cli::tr("and %1 more").arg(count - mostHolders) };
    return answers;
}

QString heldSinceText(const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now, qint64 nowMs)
{
    const bool isInspected = impact && impact->seen.heldMs >= 0;
    if (!isInspected && !watched)
        return Cli::tr("unknown: neither the key nor the token contains an acquisition time");
    // The watch has the better evidence: it read the idle time first, and may have observed the acquisition.
    const SteadyTime since = watched ? holdStartOf(*watched) : impact->seen.at - Milliseconds(impact->seen.heldMs);
    const auto age = std::chrono::duration_cast<Milliseconds>(now - since);
    const HoldAge held = watched ? holdAgeOf(*watched, now) : HoldAge { age, impact->seen.heldBound };
    if (!held.isProven)
        return holdAgeInWords(held, wholeSecondsText);
    if (watched ? since != watched->acquiredAt : held.bound == HeldBound::AtLeast)
        return Cli::tr("more than %1 (the lock was already held when Lockscope started watching)")
            .arg(wholeSecondsText(held.length));
    if (held.bound == HeldBound::AtMost)
        return Cli::tr("at most %1, based on the timestamp in the token").arg(wholeSecondsText(held.length));
    const QDateTime then = QDateTime::fromMSecsSinceEpoch(nowMs - age.count());
    const bool isToday = then.date() == QDateTime::fromMSecsSinceEpoch(nowMs).date();
    return Cli::tr("%1, for %2")
        .arg(then.toString(isToday ? QStringLiteral("HH:mm:ss") : QStringLiteral("yyyy-MM-dd HH:mm:ss")),
            holdAgeText(held, wholeSecondsText));
}

/// The release preview, with the watch's latest evidence. Before the preview is read, the verdict stands alone.
ImpactLines previewLines(const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now)
{
    if (!impact) {
        ImpactLines lines;
        lines.alive = { Cli::tr("Alive?"), livenessText(*watched, assess(*watched, now), now) };
        return lines;
    }
    ReleaseImpact latest = *impact;
    if (watched) {
        latest.known = *watched;
        latest.seen.at = now;
    }
    return impactLines(latest);
}

QString endsText(const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now)
{
    const bool hasTtl = watched ? watched->hasDeadline() : impact->seen.ttlMs >= 0;
    if (!hasTtl)
        return Cli::tr("never: the lock has no TTL");
    return Cli::tr("in %1, unless it is renewed")
        .arg(wholeSecondsText(watched ? watched->remaining(now) : Milliseconds(impact->seen.ttlMs)));
}

} // namespace

QList<LockAnswer> lockAnswers(const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now, qint64 nowMs)
{
    if (!watched && !impact)
        return {};
    QList<LockAnswer> answers = whoHolds(watched, impact);
    if (impact && !impact->seen.exists)
        return answers;
    ImpactLines facts = previewLines(watched, impact, now);
    answers += { Cli::tr("Held since"), heldSinceText(watched, impact, now, nowMs) };
    for (ImpactLine* line : { &facts.problem, &facts.client, &facts.alive }) {
        if (const ImpactLine fact = std::exchange(*line, {}); !fact.text.isEmpty())
            answers += { fact.subject, fact.text, fact.worrying ? TextStyle::Warning : TextStyle::Plain };
    }
    for (const QString& evidence : watched ? evidenceTexts(*watched, assess(*watched, now), now) : QStringList())
        answers += { {}, evidence, TextStyle::Warning };
    answers += { Cli::tr("Expires"), endsText(watched, impact, now),
        watched && !watched->hasDeadline() ? TextStyle::Warning : TextStyle::Plain };
    for (const ImpactLine& fact : facts.all())
        answers += { fact.subject, fact.text, fact.worrying ? TextStyle::Warning : TextStyle::Plain };
    for (const NodeLook& node : impact ? impact->seen.nodes : QList<NodeLook>())
        answers += { Cli::tr("Master"), nodeLookText(node) };
    if (impact) {
        if (const QString missing = missingRightsText(*impact, LockAct::Release); !missing.isEmpty())
            answers += { Cli::tr("Permissions"), missing, TextStyle::Bad };
    }
    return answers;
}

} // namespace lockscope::cli
