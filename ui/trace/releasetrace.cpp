// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/releasetrace.h"

#include "assessment/assessmenttext.h"
#include "base/text/bytetext.h"
#include "common/sessiontrace.h"
#include "deployment/lockrelease.h"

#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostReleaseWarnings = 3;
constexpr int longestReleaseTraceKey = 60;
/// New evidence makes the dialog go through all its locks, so the pause is this multiple of the time that took.
constexpr int restAfterEvidence = 100;
constexpr Milliseconds shortestEvidenceRest { 1000 };
constexpr Milliseconds longestEvidenceRest { 4000 };

/// The table's record of the hold that the server has just confirmed; null if there is none.
const LockRecord* latestOfCandidate(const SessionTrace& trace, const ReleaseCandidate& candidate)
{
    return candidate.look == ReleaseCandidate::Look::Same ? trace.latest(candidate.seen) : nullptr;
}

} // namespace

ReleaseTrace::ReleaseTrace(SessionTrace& trace, LockRelease& release, QWidget* parent)
    : QObject(parent)
    , m_trace(trace)
    , m_release(release)
    , m_warning(new MessageStrip(parent))
{
    m_warning->setObjectName(QStringLiteral("traceWarning"));
    connect(&release, &LockRelease::changed, this, &ReleaseTrace::refresh);
    auto* tick = new QTimer(this);
    connect(tick, &QTimer::timeout, this, [this, tick] {
        const SteadyTime start = steadyNow();
        followEvidence();
        const auto rest = std::chrono::duration_cast<Milliseconds>((steadyNow() - start) * restAfterEvidence);
        tick->start(std::clamp(rest, shortestEvidenceRest, longestEvidenceRest));
    });
    tick->start(shortestEvidenceRest);
    refresh();
}

// The preview reads its evidence once, but a trace or a renewal can change the verdict while the dialog is open.
void ReleaseTrace::followEvidence()
{
    m_release.decide([this](ReleaseReview& review) {
        for (qsizetype i = 0; i < review.count(); ++i) {
            if (const LockRecord* hold = latestOfCandidate(m_trace, review.at(i)))
                review.setKnown(i, *hold);
        }
    });
}

void ReleaseTrace::refresh()
{
    const ReleaseReview& review = m_release.review();
    // The card shows one lock at a time, so this warning keeps the verdicts of a batch in view.
    QStringList holders;
    const qsizetype count = review.count() > 1 && !review.finished() ? review.count() : 0;
    for (qsizetype i = 0; i < count; ++i) {
        const LockRecord* hold = review.at(i).excluded ? nullptr : latestOfCandidate(m_trace, review.at(i));
        const bool isTraced = hold && hold->extras->evidence && !hold->extras->evidence->holders.isEmpty();
        if (isTraced && assess(*hold, SystemClock::instance().now()).liveness == Liveness::Alive)
            holders += tr("%1 holds %2 and is alive.")
                           .arg(holderName(*hold), displayText(hold->key, longestReleaseTraceKey));
    }
    if (const qsizetype others = holders.size() - mostReleaseWarnings; others > 0) {
        holders.resize(mostReleaseWarnings);
        holders += tr("Additional locks whose holder is still alive: %1").arg(others);
    }
    if (holders.isEmpty())
        m_warning->clear();
    else
        m_warning->showMessage(Tone::Warning, holders.join(u'\n'));
}

} // namespace lockscope
