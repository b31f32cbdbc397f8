// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/currenthold.h"

#include "assessment/assessmenttext.h"
#include "base/async/workerpool.h"
#include "base/text/bytetext.h"
#include "common/factsheetview.h"
#include "common/livetext.h"
#include "common/lockactionbar.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "families/model/lockholders.h"
#include "locks/status/health.h"
#include "locktable/locktablemodel.h"
#include "table/lockrows.h"

#include <QLabel>

namespace lockscope {

namespace {

constexpr Milliseconds currentHoldTick { 250 };
/// A search reads every row, so a long list is searched less often.
constexpr qsizetype rowsPerMsOfSearchPause = 500;
constexpr int longestCurrentToken = 200;

struct ListedLockJob {
    std::shared_ptr<const LockRows> rows;
    QByteArray key;
    qint32 database = 0;
    SharedLock found {};
};

void findListedLock(ListedLockJob& job)
{
    constexpr quint32 slice = 4096; // the GUI thread may write between slices
    for (quint32 first = 0;; first += slice) {
        const auto reading = job.rows->lockForReading();
        if (first >= job.rows->slotEnd())
            return;

        for (quint32 slot = first; slot < first + slice; ++slot) {
            const LockRecord* lock = job.rows->at(slot);
            if (lock && lock->key == job.key && lock->database == job.database) {
                job.found = job.rows->shared(slot);
                return;
            }
        }
    }
}

/// `isSettled`: a target without a hold means that the lock was free when it was selected.
bool isAnotherHold(const LockSubject::Lock& target, const LockRecord& shown, bool isSettled)
{
    if (!target.hold)
        return isSettled && target.tracedTokens.isEmpty();

    // A hold that only a trace or a search has found has no row, and may lack its token.
    const bool isAnotherRow = target.hold->id.isValid() && target.hold->id != shown.id;
    return isAnotherRow || (target.hold->hasToken && target.hold->token != shown.token);
}

} // namespace

CurrentHold::CurrentHold(const Session& session, const LockTableModel& model, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_model(model)
    , m_values(new QWidget(this))
    , m_token(new ElidedLabel(m_values))
    , m_ttl(textLabel({}, m_values))
    , m_holder(new ElidedLabel(m_values))
    , m_note(textLabel({}, this))
    , m_facts(new FactSheetView(session.trace(), this))
    , m_actions(new LockActionBar(this))
{
    setObjectName(QStringLiteral("currentHold"));
    m_token->setObjectName(QStringLiteral("currentToken"));
    m_token->setFont(fixedFont());
    m_token->setElideMode(Qt::ElideMiddle); // tokens differ at both ends
    m_ttl->setObjectName(QStringLiteral("currentTtl"));
    m_ttl->setWordWrap(false);
    m_ttl->setMinimumWidth(fontMetrics().horizontalAdvance(QStringLiteral("00 m 00 s0"))); // the row must not jitter
    m_actions->setOffersHistory(false);

    auto* values = flushLayout<QHBoxLayout>(m_values, 6);
    const auto addValue = [this, values](const QString& title, QWidget* value) {
        addParts(values, { mutedLabel(title, m_values), value });
        values->addSpacing(12);
    };
    addValue(tr("Token"), m_token);
    addValue(tr("TTL"), m_ttl);
    addParts(values, { { m_holder, 1 } });
    auto* texts = addParts(new QVBoxLayout, { m_values, m_note });
    auto* top = addParts(new QHBoxLayout, { { texts, 1 }, m_actions });
    addParts(flushLayout<QVBoxLayout>(this, 4), { top, m_facts });

    m_nextSearch.setSingleShot(true);
    connect(&m_tick, &QTimer::timeout, this, &CurrentHold::follow);
    connect(&session, &Session::momentChanged, this, &CurrentHold::refresh);
    connect(&session, &Session::deploymentChanged, this, [this] {
        // The hold belongs to the previous server.
        setLock(m_target ? std::optional<LockSubject::Lock>({ m_target->key, m_target->database }) : std::nullopt);
    });
    connect(&Presentation::instance(), &Presentation::changed, this, &CurrentHold::refresh);
    m_tick.start(currentHoldTick);
    hide();
}

void CurrentHold::setLock(const std::optional<LockSubject::Lock>& lock)
{
    ++m_generation;
    m_isSearching = false;
    m_wasSearched = false;
    m_nextSearch.stop();

    m_target = lock;
    m_facts->follow({});
    const SharedLock hold = lock ? lock->hold : SharedLock();
    const LockRecord* row = hold && hold->id.isValid() ? m_model.record(hold->id) : nullptr;
    m_listed = row && row->key == lock->key && row->database == lock->database ? row->id : LockId();
    setTarget(hold);
    refresh();
    follow();
}

void CurrentHold::setTarget(const SharedLock& hold)
{
    LockSubject subject;
    if (m_target) {
        m_target->hold = hold;
        subject.locks = { *m_target };
    }
    m_actions->setSubject(subject);
}

void CurrentHold::follow()
{
    if (!isVisible())
        return;

    if (m_listed.isValid() && !m_model.record(m_listed)) {
        // The next holder has another row. Until the search has ended, the lock is not known to be free.
        m_listed = {};
        m_nextSearch.stop();
    }
    if (!m_listed.isValid() && !m_isSearching && !m_nextSearch.isActive())
        search();
    if (!m_isSearching)
        refresh();
}

void CurrentHold::search()
{
    if (!m_target)
        return;

    m_isSearching = true;
    runInPool<ListedLockJob>(this, { m_model.census().rows, m_target->key, m_target->database }, findListedLock,
        [this, generation = m_generation](const ListedLockJob& job) {
            if (generation != m_generation)
                return;
            m_nextSearch.start(Milliseconds(job.rows->count() / rowsPerMsOfSearchPause));
            m_isSearching = false;
            if (!m_session.past())
                takeMatch(job.found);
        });
}

void CurrentHold::takeMatch(const SharedLock& found)
{
    m_listed = found ? found->id : LockId();
    const bool isFirstResult = !std::exchange(m_wasSearched, true);
    // A trace has shown its own holder, which remains the target.
    if (isFirstResult && m_target && !m_target->hold && m_target->tracedTokens.isEmpty())
        setTarget(found);
    refresh();
}

void CurrentHold::refresh()
{
    const bool isLive = m_session.deployment() && !m_session.past();
    setVisible(m_target && isLive);
    if (!m_target || !isLive) {
        m_listed = {}; // the rows of the past have other IDs
        return;
    }

    const LockRecord* shown = m_listed.isValid() ? m_model.record(m_listed) : nullptr;
    const bool isUnlisted = m_target->hold && !m_target->hold->id.isValid();
    if (!shown && isUnlisted)
        shown = &*m_target->hold;
    if (shown)
        showValues(presentable(*shown));
    m_values->setVisible(shown != nullptr);
    m_facts->follow(FactSubject { m_target->database, m_target->key, shown ? SharedLock(*shown) : SharedLock(), true });
    m_actions->setOffersRelease(shown != nullptr);

    const QString note = noteText(shown);
    setLiveText(m_note, note);
    m_note->setHidden(note.isEmpty());
}

void CurrentHold::showValues(const LockRecord& hold)
{
    const QString token = hold.hasToken ? displayText(hold.token, longestCurrentToken) : tr("not readable");
    const auto holders = qint64(holderCountOf(hold));
    m_token->setText(holders > 1 ? tr("%1 and %2 more").arg(token, locale().toString(holders - 1)) : token);
    setLiveText(m_ttl, remainingText(hold, m_session.clock().now()));

    // The sheet names the holder, but not its job.
    const bool addsToSheet = !hold.extras->owner.isEmpty() && hold.extras->owner != holderName(hold);
    m_holder->setText(addsToSheet ? hold.extras->owner : QString());
}

QString CurrentHold::noteText(const LockRecord* shown) const
{
    if (!isCurrent(healthOf(m_session.status())))
        return tr("The server is not responding, so the current holder is unknown.");
    if (!shown)
        return m_wasSearched ? tr("The lock list has no holder for this lock now.") : tr("Reading…");
    if (!shown->id.isValid())
        return tr("This lock is not watched, so these values are not updated.");

    // The holders of a shared lock come and go without a handover.
    const bool isHandedOver = m_target && holderCountOf(*shown) <= 1 && isAnotherHold(*m_target, *shown, m_wasSearched);
    return isHandedOver ? tr("The lock has changed hands since you selected it.") : QString();
}

} // namespace lockscope
