// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasecontroller.h"

#include "assessment/holdidentity.h"
#include "base/async/readyfuture.h"
#include "base/text/bytetext.h"
#include "common/lockrequest.h"
#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/sentacts.h"
#include "common/sessiontrace.h"
#include "common/widgets/plaindialog.h"
#include "operations/releasetext.h"
#include "problemlines/releaseoutcome.h"

#include <QSet>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int maximumKeyCharacters = 80;
constexpr qsizetype maximumKeys = 5;
constexpr auto endedHoldsInterval = std::chrono::milliseconds(500);
constexpr qsizetype mostEndedHoldReads = 100; // per interval

QString keysText(const ReleaseReview& review)
{
    QStringList keys;
    for (qsizetype i = 0; i < std::min(review.count(), maximumKeys); ++i)
        keys.append(displayText(review.at(i).seen.key, maximumKeyCharacters));
    if (review.count() > maximumKeys)
        keys.append(QStringLiteral("…"));
    return keys.join(QStringLiteral(", "));
}

/// For two records of one key and token. Much faster than classifying the token, which matters for thousands of locks.
bool isSameReading(const LockRecord& one, const LockRecord& other)
{
    return one.verifiedAt == other.verifiedAt && one.state == other.state && one.deadline == other.deadline
        && one.heldSince() == other.heldSince() && one.ageDoubt == other.ageDoubt && one.family == other.family
        && one.confidence == other.confidence && &*one.extras == &*other.extras;
}

/// The reads of a review miss a holder that returns between two of them, and a batch reads only a few locks per second.
/// This reports each hold that the list has dropped, and reads its lock once, for as long as `dialog` exists.
void followEndedHolds(LockRelease& release, const SessionTrace& trace, QObject* dialog)
{
    auto* timer = new QTimer(dialog);
    QObject::connect(timer, &QTimer::timeout, &release, [&release, &trace, reread = QSet<qsizetype>()]() mutable {
        if (release.step() != LockRelease::Step::Deciding)
            return;

        const qsizetype limit = reread.size() + mostEndedHoldReads;
        for (qsizetype i = 0; i < release.review().count() && reread.size() < limit; ++i) {
            const ReleaseCandidate& lock = release.review().at(i);
            const bool showsListedHold = lock.look == ReleaseCandidate::Look::Same && !lock.adopted && !lock.isPicked;
            if (showsListedHold && !reread.contains(i) && trace.hasEnded(lock.seen)) {
                reread.insert(i);
                release.decide([i](ReleaseReview& review) { review.noteEnded(i); });
                release.lookAt(i);
            }
        }
    });
    timer->start(endedHoldsInterval);
}

} // namespace

ForceReleaseController::ForceReleaseController(const Session& session, QWidget* window)
    : QObject(window)
    , m_session(session)
    , m_window(window)
{
    connect(&session, &Session::deploymentChanged, this, [this] {
        if (m_dialog)
            m_dialog->reject();
        if (m_report)
            m_report->deleteLater();
        m_taken.clear();
    });
    connect(&session, &Session::statusChanged, this, &ForceReleaseController::updateRefusal);
    connect(&Presentation::instance(), &Presentation::changed, this, &ForceReleaseController::updateRefusal);
    updateRefusal();
}

QString ForceReleaseController::refusal() const
{
    const Deployment* deployment = m_session.deployment();
    if (m_session.past())
        return tr("History is read-only. Press Esc to return to the live view.");
    if (!deployment)
        return tr("Not connected");
    if (Presentation::isOn())
        return tr("Force-release is disabled in presentation mode because the holder is hidden. Press F8 to leave "
                  "presentation mode.");
    if (deployment->isReadOnly() && deployment->writeAccess().needsArming())
        return tr("This production connection is read-only. Enable writes first.");
    if (deployment->isReadOnly())
        return tr("This connection is read-only");
    if (m_session.status().link != LinkState::Ready)
        return tr("Not connected to the server");
    return {};
}

void ForceReleaseController::open(const QList<LockRecord>& locks, const LockFilter& filter, const QString& reason)
{
    if (locks.isEmpty() || !refusal().isEmpty())
        return;
    // A dialog that was just closed may not be deleted yet.
    if (m_dialog && m_dialog->isVisible()) {
        m_dialog->raise();
        m_dialog->activateWindow();
        return;
    }
    select(locks, filter);
    ForceReleaseDialog::Entries entries;
    entries.order.reason = reason.isEmpty() && locks.constFirst().key == m_draftKey ? m_draftReason : reason;
    openBatch(entries);
}

void ForceReleaseController::select(QList<LockRecord> locks, const LockFilter& filter)
{
    // The evidence may have grown since the selection. Only a token that identifies its hold proves that a later record
    // is about the same hold.
    for (LockRecord& lock : locks) {
        const LockRecord* latest = m_session.trace().latest(lock);
        if (!latest || isSameReading(lock, *latest) || lock.extras->holders || latest->extras->holders)
            continue;
        if (lock.hasToken && identifiesHold(tokenScopeOf(lock.token, lock.type, lock.family)))
            lock = *latest;
    }

    m_selection = ReleaseSelection::ofRows(locks, m_session.status(), filter, SystemClock::instance().now());
    m_selection.liftDefaultLimit();
    ++m_selectionNumber;
    m_releasedCount = 0;
}

void ForceReleaseController::openBatch(const ForceReleaseDialog::Entries& entries, const QRect& geometry)
{
    ReleaseReview review = m_selection.nextBatch();
    review.setTakenOver(m_taken);
    if (m_selection.count() == 1)
        review.offerMembers();
    if (review.count() > 1)
        review.groupByHolder();
    const QList<DeadlockExit> exits = m_selection.count() == 1
        ? deadlockExits(m_session.trace().problems().diagnosis(), review.at(0).seen)
        : QList<DeadlockExit>();
    auto* release
        = new LockRelease(*m_session.deployment(), std::move(review), { .isWatched = true, .isBulk = true }, this);
    const ForceReleaseDialog::Options options { m_session.serverTitle(), m_selection.count(), m_selection.leftCount(),
        m_selection.limit(), m_selection.limitFaults().join(QLatin1Char('\n')), entries,
        m_session.deployment()->writeAccess().environment,
        [deployment = QPointer(m_session.deployment())](const AskRequest& request) {
            return deployment ? deployment->askHolder(request)
                              : readyFuture(Result<AskReport>(fail(ErrorKind::Cancelled)));
        },
        &m_session.trace(), m_selection.batchCount(), m_selection.coverage(), exits };
    m_dialog = deletedOnClose(new ForceReleaseDialog(*release, options, m_window));
    m_dialog->setModal(true);
    if (geometry.isValid())
        m_dialog->setGeometry(geometry);
    listen(release, m_dialog);
    followEndedHolds(*release, m_session.trace(), m_dialog);
    connect(m_dialog, &QDialog::finished, this, [this, dialog = m_dialog.data()] {
        m_draftKey = dialog->review().at(0).seen.key;
        m_draftReason = dialog->review().finished() ? QString() : dialog->entries().order.reason;
    });
    connect(m_dialog, &ForceReleaseDialog::nextBatchRequested, this, [this] {
        if (!refusal().isEmpty())
            return;
        const ForceReleaseDialog::Entries entered = m_dialog->entries();
        const QRect place = m_dialog->geometry();
        m_dialog->accept();
        openBatch(entered, place);
    });
    connect(m_dialog, &ForceReleaseDialog::otherLockChosen, this, &ForceReleaseController::switchTo);
    connect(m_dialog, &ForceReleaseDialog::releasedPlainly, this,
        [this, release, dialog = m_dialog.data()] { closeAfterRelease(*release, dialog); });
    m_dialog->show();
    release->lookAtAll();
    release->prepareFollow();
    release->searchCounters();
}

// The other lock gets a review of its own, so that no read and no confirmation carries over to it.
void ForceReleaseController::switchTo(const LockRecord& lock)
{
    if (!refusal().isEmpty())
        return;
    ForceReleaseDialog::Entries entered;
    entered.order = m_dialog->entries().order;
    const QRect place = m_dialog->geometry();
    select({ lock }, {});
    m_dialog->reject();
    openBatch(entered, place);
}

/// What was sent goes on to its outcome, whoever looks at it.
void ForceReleaseController::listen(LockRelease* release, const QPointer<ForceReleaseDialog>& dialog)
{
    const auto isAttended = [dialog] { return dialog && dialog->isVisible(); };
    connect(release, &LockRelease::acted, this,
        [this, isAttended, selection = m_selectionNumber](const QList<ForceReleaseResult>& results) {
            rememberTakenOver(results);
            if (selection == m_selectionNumber)
                m_releasedCount += std::ranges::count(results, ReleaseOutcome::Released, &ForceReleaseResult::outcome);
            Q_EMIT finished(results, selection);
            if (!isAttended())
                Q_EMIT finishedUnattended(results);
        });
    connect(release, &LockRelease::failed, this, [this, release, isAttended](const Error& error) {
        if (!isAttended())
            Q_EMIT failedUnattended(error, keysText(release->review()));
    });
    connect(release, &LockRelease::changed, &m_session.sentActs(), [this, release] {
        m_session.sentActs().set(release, release->keysUnderWay());
        for (qsizetype i = 0; i < release->review().count(); ++i) {
            const std::optional<ForceReleaseResult>& result = release->review().at(i).result;
            if (!result || !result->next)
                continue;
            m_session.trace().nextHolders().note(*result);
            if (result->next->isAcquired() && !result->target.isOneOfSeveral)
                Q_EMIT m_session.sentActs().acquiredAgain(result->auditId);
        }
    });
    // Closed before anything was sent, it sends nothing any more.
    connect(dialog, &QDialog::finished, release, [release] {
        if (release->step() == LockRelease::Step::Checking)
            release->stop();
    });
    connect(dialog, &QObject::destroyed, release, &LockRelease::leave);
    connect(release, &LockRelease::over, release, &QObject::deleteLater);
}

void ForceReleaseController::closeAfterRelease(const LockRelease& release, ForceReleaseDialog* dialog)
{
    if (m_report)
        m_report->deleteLater();
    m_report = dialog;
    dialog->setAttribute(Qt::WA_DeleteOnClose, false);
    dialog->accept();
    if (m_selection.count() > 1 || checkedOutcomes(release.review()).size() > 1)
        return followClosedBatch(release);

    const auto resultOf = [&release] { return release.review().at(0).result; };
    connect(&release, &LockRelease::changed, this, [this, resultOf, tag = deploymentTagOf(*this)] {
        if (const std::optional<ForceReleaseResult> result = resultOf(); result && tag == deploymentTagOf(*this))
            Q_EMIT followed(*result);
    });
    if (const std::optional<ForceReleaseResult> result = resultOf())
        Q_EMIT closedAfterRelease(*result);
}

void ForceReleaseController::followClosedBatch(const LockRelease& release)
{
    connect(&release, &LockRelease::changed, this,
        [this, &release, tag = deploymentTagOf(*this), told = QSet<qsizetype>()]() mutable {
            if (tag != deploymentTagOf(*this))
                return;
            for (qsizetype i = 0; i < release.review().count(); ++i) {
                const std::optional<ForceReleaseResult>& result = release.review().at(i).result;
                if (result && isReleaseInDoubt(*result) && !told.contains(i)) {
                    told.insert(i);
                    Q_EMIT followed(*result);
                }
            }
        });
    Q_EMIT closedAfterBatch(m_releasedCount);
}

void ForceReleaseController::showReport()
{
    if (!m_report || Presentation::isOn())
        return;

    m_dialog = m_report; // the report can offer to try again, so it must learn of refusals
    updateRefusal();
    m_report->showAsReport();
}

void ForceReleaseController::rememberTakenOver(const QList<ForceReleaseResult>& results)
{
    for (const ForceReleaseResult& result : results) {
        const std::pair lock(result.target.place.database, result.target.key);
        if (result.outcome != ReleaseOutcome::Done)
            continue;
        if (result.target.act == LockAct::TakeOver)
            m_taken.insert(lock, { result.target.newToken, result.token, result.oldTtlMs });
        else if (result.target.act == LockAct::HandBack)
            m_taken.remove(lock);
    }
}

void ForceReleaseController::updateRefusal()
{
    const QString now = refusal();
    if (m_dialog) {
        m_dialog->setConnected(m_session.status().link == LinkState::Ready);
        m_dialog->setRefusal(now);
    }
    if (now == m_refusal)
        return;
    m_refusal = now;
    Q_EMIT refusalChanged(now);
}

} // namespace lockscope
