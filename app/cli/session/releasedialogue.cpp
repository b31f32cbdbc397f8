// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/releasedialogue.h"

#include "cli/output/clitext.h"
#include "cli/output/releaseplan.h"
#include "cli/output/releasepreview.h"
#include "cli/session/terminalprompt.h"

namespace lockscope::cli {

CounterNote awaitCounters(Session& session, LockRelease& release)
{
    constexpr qsizetype mostPrintedCounters = 20;
    awaitRelease(session, release, [&release] { return !release.isSearchingCounters(); });
    return counterNote(release.review(), mostPrintedCounters);
}

bool ReleaseDialogue::isConfirmed()
{
    const CounterNote counters = awaitCounters(m_session, m_release); // the recommendation depends on them
    if (m_session.interrupted())
        return false;

    const ReleaseReview offered = m_release.review().withWritesConfirmed();
    const Confirmation confirmation
        = confirmationOf(offered, m_session.invocation().deployment.environment, PlanDetail::Whole);
    showPreview(offered, counters);

    m_release.followRepeatableHolds();
    return obtainReason() && isAnsweredWith(confirmation.question, confirmation.expected) && confirmChanges();
}

/// The short preview comes last even with --verbose, so that it is on the screen with the question.
void ReleaseDialogue::showPreview(const ReleaseReview& offered, const CounterNote& counters)
{
    const TerminalStyle style = TerminalStyle::of(m_session.streams().err);
    if (m_session.invocation().verbose)
        m_session.writePlan(planText(offered, PlanDetail::Commands, style) + '\n');
    m_session.writePlan(previewText(offered, counters, style));
}

bool ReleaseDialogue::obtainReason()
{
    QString& reason = m_session.invocation().reason;
    if (!reason.isEmpty())
        return true;

    const std::optional<QByteArray> typed
        = TerminalPrompt().ask(m_session, Cli::tr("Reason, for the audit log: "), TerminalPrompt::Echo::On);
    reason = QString::fromUtf8(typed.value_or(QByteArray())).trimmed();
    if (reason.isEmpty())
        m_session.note(Cli::tr("nothing was done, because you gave no reason"));
    return !reason.isEmpty();
}

/// Asks until no hold was written while the last question stood.
bool ReleaseDialogue::confirmChanges()
{
    for (bool isRepeated = false;; isRepeated = true) {
        m_release.recheckRepeatableHolds();
        const bool isRead = awaitRelease(m_session, m_release, [this] { return m_release.review().allLooked(); });
        if (!isRead || m_session.hearsSignal())
            return false;
        const QList<qsizetype> written = m_release.review().unconfirmedWrites();
        if (written.isEmpty())
            return true;

        const TerminalStyle style = TerminalStyle::of(m_session.streams().err);
        m_session.writePlan(changedHoldsText(m_release.review(), written, isRepeated, style));
        m_release.decide([&written](ReleaseReview& review) { review.acknowledgeWrites(written); });
        m_release.followRepeatableHolds();

        const QString question = written.size() == 1
            ? Cli::tr("The holder may have begun another job. Continue anyway? Type yes: ")
            : Cli::tr("These holders may have begun other jobs. Continue anyway? Type yes: ");
        TerminalPrompt::discardTypedInput();
        if (!isAnsweredWith(question, "yes"))
            return false;
    }
}

bool ReleaseDialogue::isAnsweredWith(const QString& question, const QByteArray& expected)
{
    const QString prompt = m_session.environmentPrefix() + question;
    if (TerminalPrompt().ask(m_session, prompt, TerminalPrompt::Echo::On) == expected)
        return true;
    m_session.note(Cli::tr("nothing was done, because you did not type %1").arg(QString::fromLatin1(expected)));
    return false;
}

} // namespace lockscope::cli
