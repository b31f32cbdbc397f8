// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the lock page that only a selection of locks needs.
#include "base/plural.h"
#include "cli/board/lockpage.h"

#include "base/bytetext.h"
#include "cli/clitext.h"
#include "cli/releaseplan.h"
#include "families/lockholders.h"
#include "operations/safetysettings.h"
#include "table/holdermatch.h"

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
    Deployment& deployment, const QList<LockRecord>& locks, bool severalDatabases, const LockFilter& filter)
    : m_deployment(&deployment)
    , m_batches(Batches { locks, locks.size(), severalDatabases, filter })
{
    startBatch();
}

void LockPage::startBatch()
{
    const SafetySettings safety = SafetySettings::read();
    const QList<LockRecord> locks = m_batches->left.mid(0, safety.maximumLocksPerAct);
    m_batches->left.remove(0, locks.size());
    m_batches->limitNote = safety.faults.isEmpty()
        ? Cli::tr(
            "The safety limit is %n locks per action (maximum-locks-per-act).", nullptr, safety.maximumLocksPerAct)
        : safety.faults.join(QStringLiteral("; "));
    ReleaseReview review(locks, locks.size(), m_batches->severalDatabases);
    for (qsizetype i = 0; i < locks.size(); ++i) {
        if (listedHolders(locks.at(i)).size() > 1)
            review.choose(i, matchingHolders(m_batches->filter, locks.at(i), SystemClock::instance().now()));
    }
    m_top = 0;
    startRelease(std::move(review));
}

bool LockPage::offersNextBatch() const
{
    if (!m_batches || m_batches->left.isEmpty() || isSending())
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
    if (!m_batches->left.isEmpty()) {
        answers += { Cli::tr("Batch"),
            Cli::tr("This batch covers %1 of the %2 selected locks (%3 remaining).")
                .arg(review.count())
                .arg(m_batches->selected)
                .arg(m_batches->left.size()),
            TextStyle::Warning };
        answers += { {}, m_batches->limitNote };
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
