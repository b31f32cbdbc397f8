// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/releasewarnings.h"

#include "base/text/bytetext.h"
#include "reports/cautiontext.h"
#include "reports/impactcard.h"

#include <QCoreApplication>

#include <map>

namespace lockscope {

namespace {

struct ReleaseWarningText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseReview)
};

/// In display order.
enum class ReleaseWarningKind : quint8 { Holder, FurtherKeys, Cluster, Danger, SharedToken, Unguarded, NoLock, NoUndo };

struct ReleaseWarning {
    QList<qsizetype> locks {};
    QStringList texts {}; ///< distinct
};

/// The lines of ImpactLines for a lock that may have had only a plain read.
ImpactLines impactLinesOfCandidate(const ReleaseCandidate& candidate, LockAct act)
{
    if (candidate.impact)
        return impactLines(*candidate.impact, act);

    ReleaseImpact read;
    read.seen = candidate.found;
    if (candidate.guards.isEmpty())
        read.seen.writes = {};
    return impactLines(read, act);
}

/// Without the hint that any lock of its library might be part of a multi-lock.
bool hasFurtherKeys(const ReleaseCandidate& candidate)
{
    const std::optional<ReleaseImpact>& impact = candidate.impact;
    return !candidate.found.together.isEmpty() || (impact && (impact->releasesTogether || impact->mayHaveMoreKeys));
}

std::map<ReleaseWarningKind, QStringList> warningsOfLock(const ReleaseReview& review, qsizetype index)
{
    using enum ReleaseWarningKind;
    const ReleaseCandidate& candidate = review.at(index);
    const ImpactLines effects = impactLinesOfCandidate(candidate, review.act().act);
    std::map<ReleaseWarningKind, QStringList> warnings {
        { Cluster, { effects.cluster.text } },
        { Danger, { effects.danger.text } },
        { SharedToken, { effects.sharedToken.text } },
        { Unguarded, { effects.unguarded.text } },
        { NoLock, { review.cautionAt(index, ReleaseCaution::MayBeNoLock) } },
        { NoUndo, { review.cautionAt(index, ReleaseCaution::NoWayBack) } },
    };
    if (candidate.impact)
        warnings[Holder] = impactCard(*candidate.impact, { .disclosure = Disclosure::Tokens }).card.warnings;
    if (hasFurtherKeys(candidate))
        warnings[FurtherKeys] = { effects.together.text };
    return warnings;
}

QString releaseWarningSentences(ReleaseWarningKind kind, const QStringList& texts)
{
    if (kind == ReleaseWarningKind::NoLock)
        return cautionText(ReleaseCaution::MayBeNoLock, texts);
    return kind == ReleaseWarningKind::NoUndo ? cautionText(ReleaseCaution::NoWayBack, texts) : texts.join(u' ');
}

} // namespace

QString reviewedKeysText(const ReleaseReview& review, const QList<qsizetype>& indexes, qsizetype most)
{
    QStringList keys;
    for (const qsizetype index : indexes.mid(0, most)) {
        const ReleaseCandidate& candidate = review.at(index);
        keys += displayText(candidate.seen.key);
        if (candidate.namesDatabase)
            keys.last() += QStringLiteral(" (db %1)").arg(candidate.seen.database);
    }
    const QString named = keys.join(u", ");
    return indexes.size() > most ? ReleaseWarningText::tr("%1 and %2 more").arg(named).arg(indexes.size() - most)
                                 : named;
}

QStringList releaseWarnings(const ReleaseReview& review)
{
    std::map<ReleaseWarningKind, ReleaseWarning> byKind;
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (!review.forecast(i).isSent())
            continue;
        for (auto& [kind, texts] : warningsOfLock(review, i)) {
            texts.removeAll(QString());
            if (texts.isEmpty())
                continue;
            ReleaseWarning& warning = byKind[kind];
            warning.locks += i;
            warning.texts += texts;
            warning.texts.removeDuplicates();
        }
    }

    constexpr qsizetype mostKeys = 3;
    QStringList lines;
    for (const auto& [kind, warning] : byKind) {
        const QString sentences = releaseWarningSentences(kind, warning.texts);
        lines += review.count() == 1
            ? sentences
            : ReleaseWarningText::tr("%1: %2").arg(reviewedKeysText(review, warning.locks, mostKeys), sentences);
    }
    return lines;
}

} // namespace lockscope
