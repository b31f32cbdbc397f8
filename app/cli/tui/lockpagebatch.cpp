// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the lock page that only a selection of locks needs.
#include "base/text/plural.h"
#include "cli/tui/lockpage.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/releaseplan.h"

namespace lockscope::cli {

namespace {

void appendBatchLines(QList<LockAnswer>& answers, QString subject, const QByteArray& text)
{
    const QStringList lines = QString::fromUtf8(text).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    for (const QString& line : lines)
        answers += { std::exchange(subject, {}), line.trimmed() };
}

} // namespace

LockPage::LockPage(
    Deployment& deployment, const QList<LockRecord>& locks, const WatchStatus& status, const LockFilter& filter)
    : m_deployment(&deployment)
    , m_batches(Batches { ReleaseSelection::ofRows(locks, status, filter, SystemClock::instance().now()) })
{
    startBatch();
}

void LockPage::startBatch()
{
    m_top = 0;
    startRelease(m_batches->selection.nextBatch());
}

bool LockPage::offersNextBatch() const
{
    if (!m_batches || m_batches->selection.leftCount() == 0 || isSending())
        return false;
    const ReleaseReview& review = m_release->review();
    return m_release->step() == LockRelease::Step::Done || (review.allLooked() && review.targetCount() == 0);
}

bool LockPage::takeForBatch(const TerminalInput& input)
{
    if (input.kind == TerminalInput::Kind::Escape && m_release->step() == LockRelease::Step::Sending) {
        m_release->stop();
        return true;
    }
    if (!input.is(U'n') || !offersNextBatch())
        return false;
    const bool isDone = m_release->step() == LockRelease::Step::Done;
    m_batches->earlier.append(
        { isDone ? m_release->review().outcomes() : QList<ForceReleaseResult>(), std::exchange(m_undone, {}) });
    startBatch();
    begin();
    return true;
}

QList<LockAnswer> LockPage::batchAnswers() const
{
    const ReleaseReview& review = m_release->review();
    QList<LockAnswer> answers;
    const ReleaseSelection& selection = m_batches->selection;
    for (const BlindSpot& spot : selection.coverage().blindSpots())
        answers += { answers.isEmpty() ? Cli::tr("Not included") : QString(), spot.message,
            spot.couldChangeAnswer ? TextStyle::Warning : TextStyle::Plain };
    if (selection.skippedCount() > 0)
        answers += { {}, Cli::tr("To release the skipped locks anyway, remove the age condition from the filter.") };
    if (selection.leftCount() > 0) {
        answers += { Cli::tr("Batch"),
            Cli::tr("This batch covers %1 of the %2 selected locks (%3 remaining).")
                .arg(review.count())
                .arg(selection.count())
                .arg(selection.leftCount()),
            TextStyle::Warning };
        answers += { {},
            selection.limitFaults().isEmpty() ? Cli::tr(
                "The safety limit is %n locks per action (maximum-locks-per-act).", nullptr, int(selection.limit()))
                                              : selection.limitFaults().join(QStringLiteral("; ")) };
    }
    appendBatchLines(answers, Cli::tr("Restore"), m_undone);
    if (m_release->step() == LockRelease::Step::Done) {
        // The undo commands would fill the screen. They are printed on exit.
        QList<ForceReleaseResult> outcomes = review.outcomes();
        for (ForceReleaseResult& outcome : outcomes)
            outcome.canRestore = false;
        appendBatchLines(answers, Cli::tr("Result"), resultsText(outcomes, m_commandTarget));
    } else if (review.allLooked()) {
        appendBatchLines(answers, Cli::tr("Locks"), batchPlanText(review));
    } else {
        answers += { {}, Cli::tr("reading\u2026"), TextStyle::Faint };
    }
    return answers;
}

QString LockPage::batchSummary() const
{
    const ReleaseReview& review = m_release->review();
    return Cli::tr("Released %1 of %2 locks.", nullptr, pluralCount(review.count()))
        .arg(review.releasedIndexes().size())
        .arg(review.count());
}

} // namespace lockscope::cli
