// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/releasebatches.h"

#include "base/text/plural.h"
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

ReleaseBatches::ReleaseBatches(ReleaseSelection selection)
    : m_selection(std::move(selection))
{
}

void ReleaseBatches::close(const QList<ForceReleaseResult>& outcomes, const QByteArray& restored)
{
    m_closed.append({ outcomes, restored });
}

QByteArray ReleaseBatches::closedText(const RestoreQueue& restores, const CommandTarget& target) const
{
    QByteArray text;
    for (const Closed& batch : m_closed)
        text += restores.outcomesText(batch.outcomes, target) + batch.restored;
    return text;
}

QList<LockAnswer> ReleaseBatches::answers(const ReleaseReview& review, bool isDone, const QByteArray& restored) const
{
    QList<LockAnswer> answers;
    for (const BlindSpot& spot : m_selection.coverage().blindSpots())
        answers += { answers.isEmpty() ? Cli::tr("Not included") : QString(), spot.message,
            spot.couldChangeAnswer ? TextStyle::Warning : TextStyle::Plain };
    if (m_selection.skippedCount() > 0)
        answers += { {}, Cli::tr("To release the skipped locks anyway, remove the age condition from the filter.") };
    if (m_selection.leftCount() > 0) {
        answers += { Cli::tr("Batch"),
            Cli::tr("This batch covers %1 of the %2 selected locks (%3 remaining).")
                .arg(review.count())
                .arg(m_selection.count())
                .arg(m_selection.leftCount()),
            TextStyle::Warning };
        answers += { {},
            m_selection.limitFaults().isEmpty() ? Cli::tr(
                "The safety limit is %n locks per action (maximum-locks-per-act).", nullptr, int(m_selection.limit()))
                                                : m_selection.limitFaults().join(QStringLiteral("; ")) };
    }
    appendBatchLines(answers, Cli::tr("Restore"), restored);
    if (isDone) {
        // The undo commands would fill the screen. They are printed on exit.
        QList<ForceReleaseResult> outcomes = review.outcomes();
        for (ForceReleaseResult& outcome : outcomes)
            outcome.canRestore = false;
        appendBatchLines(answers, Cli::tr("Result"), resultsText(outcomes, {}));
    } else if (review.allLooked()) {
        appendBatchLines(answers, Cli::tr("Locks"), batchPlanText(review));
    } else {
        answers += { {}, Cli::tr("reading\u2026"), TextStyle::Faint };
    }
    return answers;
}

QString ReleaseBatches::summary(const ReleaseReview& review)
{
    return Cli::tr("Released %1 of %2 locks.", nullptr, pluralCount(review.count()))
        .arg(review.releasedIndexes().size())
        .arg(review.count());
}

} // namespace lockscope::cli
