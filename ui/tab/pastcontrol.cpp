// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pastcontrol.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/actionregistry.h"
#include "common/locktext.h"
#include "common/session.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "past/gototimedialog.h"
#include "past/pasttext.h"
#include "past/recordingkeeper.h"
#include "past/recordingsign.h"
#include "tab/pagesubject.h"

#include <QPushButton>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestName = 80;

} // namespace

PastControl::PastControl(
    Session& session, const ActionRegistry& registry, Settings& settings, const Options& options, QWidget* window)
    : QObject(window)
    , m_session(session)
    , m_window(window)
    , m_keeper(new RecordingKeeper(session, settings, options.records, this))
    , m_travel(new TimeTravel(this))
    , m_reader(new HistoryReader(options.auditFile, this))
    , m_strip(new MessageStrip(window))
    , m_previousOverlap(m_strip->addButton(tr("Previous vi&olation")))
    , m_nextOverlap(m_strip->addButton(tr("Ne&xt violation")))
    , m_sign(new RecordingSign(*m_keeper, window))
    , m_words(new QTimer(this))
{
    m_strip->setObjectName(QStringLiteral("pastStrip"));
    for (QPushButton* button : { m_previousOverlap, m_nextOverlap }) {
        button->setToolTip(tr("Show periods when an exclusive lock had several holders at once"));
        button->hide();
        connect(button, &QPushButton::clicked, this, [this, button] { goToOverlap(button == m_nextOverlap); });
    }
    for (const ActionId id : { ActionId::PreviousChange, ActionId::NextChange, ActionId::ShowPresent }) {
        QAction* action = registry.action(id);
        QPushButton* button = m_strip->addButton(actionTitle(action));
        button->setToolTip(action->toolTip());
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        connect(action, &QAction::changed, button, [button, action, id] {
            button->setEnabled(action->isEnabled());
            // A file has no present, and the words need the room.
            button->setHidden(id == ActionId::ShowPresent && !action->isEnabled());
        });
    }
    wire(registry);
    follow();
}

void PastControl::wire(const ActionRegistry& registry)
{
    connect(&m_session, &Session::deploymentChanged, this, &PastControl::follow);
    connect(m_keeper, &RecordingKeeper::sharedChanged, this, [this] {
        const bool wasInThePast = m_session.past().has_value();
        follow();
        if (wasInThePast && m_session.deployment())
            m_session.deployment()->tellAll();
    });
    connect(m_travel, &TimeTravel::arrived, this, &PastControl::show);
    connect(m_travel, &TimeTravel::failed, this, &PastControl::failed);
    connect(m_reader, &HistoryReader::arrived, this, &PastControl::takeHistory);
    connect(m_reader, &HistoryReader::failed, this, &PastControl::failed);
    connect(registry.action(ActionId::PreviousChange), &QAction::triggered, this, [this] { askForChange(false); });
    connect(registry.action(ActionId::NextChange), &QAction::triggered, this, [this] { askForChange(true); });
    connect(registry.action(ActionId::GoToTime), &QAction::triggered, this, &PastControl::askForTime);
    QAction* present = registry.action(ActionId::ShowPresent);
    connect(present, &QAction::triggered, this, &PastControl::goToPresent);
    connect(&m_session, &Session::statusChanged, present,
        [this, present] { present->setEnabled(m_session.past() && m_openedFile.isEmpty()); });
    m_words->setInterval(std::chrono::seconds(1));
    connect(m_words, &QTimer::timeout, this, &PastControl::showWords);
}

// Another server, or another file.
void PastControl::follow()
{
    if (m_session.deployment() && !m_openedFile.isEmpty()) {
        m_openedFile.clear();
        Q_EMIT fileOpened(m_openedFile);
    }
    m_isLeaving = false;
    m_wantedChange.reset();
    m_overlap.reset();
    m_history.reset();
    const QString file = m_openedFile.isEmpty() ? m_keeper->file() : m_openedFile;
    m_travel->setFile(file);
    m_reader->setFile(file);
    if (m_session.past())
        m_session.showMoment(std::nullopt);
    showWords();
    if (isFileOpened())
        m_reader->follow();
    Q_EMIT fileChanged();
}

void PastControl::openFile(const QString& file)
{
    m_openedFile = file;
    follow();
    Q_EMIT fileOpened(file);
}

void PastControl::askForTime()
{
    if (m_reader->file().isEmpty())
        return; // neither a server nor a recording
    auto* dialog = deletedOnClose(new GoToTimeDialog(m_window));
    connect(dialog, &GoToTimeDialog::timeChosen, this, &PastControl::go);
    dialog->open();
}

void PastControl::takeHistory(const SharedHistory& history)
{
    const bool isFirst = !std::exchange(m_history, history);
    if (m_overlap && *m_overlap >= history->overlaps.size())
        m_overlap.reset(); // the file was replaced
    m_nextOverlap->setHidden(history->overlaps.empty());
    m_previousOverlap->setHidden(history->overlaps.size() < 2);
    if (isFirst && isFileOpened() && history->overlaps.empty())
        goToPresent();
    else if (isFirst && isFileOpened())
        goToOverlap(true); // the reason to open such a file
    if (m_wantedChange)
        goToChange(*std::exchange(m_wantedChange, std::nullopt));
}

void PastControl::goToLock(qint64 atMs, const LockName& lock)
{
    m_wantedLock = lock;
    go(atMs);
}

void PastControl::go(qint64 atMs)
{
    m_isLeaving = false;
    m_travel->go(atMs);
}

void PastControl::goToPresent()
{
    if (!m_openedFile.isEmpty()) {
        if (m_history && m_history->lastMs > 0)
            go(m_history->lastMs);
        return;
    }
    m_travel->forget();
    m_isLeaving = m_session.past().has_value();
    if (m_isLeaving && m_session.deployment())
        m_session.deployment()->tellAll();
}

bool PastControl::holdsBack(const LockDelta& delta)
{
    if (m_isLeaving && delta.reset) {
        m_isLeaving = false;
        m_session.showMoment(std::nullopt);
        showWords();
    }
    return m_session.past().has_value();
}

void PastControl::show(const PastLocks& past)
{
    if (m_isLeaving)
        return;
    WatchStatus status = past.snapshot.status;
    status.link = past.gap && past.snapshot.locks.empty() ? LinkState::Ready : status.link;
    m_omitted = past.filters.isEmpty() ? QString() : filterSentence(past.filters.last());
    m_session.showMoment(PastMoment { past.snapshot.takenAtMs, status, past.gap });
    LockDelta all;
    all.reset = true;
    all.changed = past.snapshot.locks;
    all.status = status;
    Q_EMIT momentRead(std::move(all));
    if (const std::optional<LockName> wanted = std::exchange(m_wantedLock, std::nullopt)) {
        const auto found = std::ranges::find_if(past.snapshot.locks, [&wanted](const SharedLock& lock) {
            return lock->key == wanted->key && lock->database == wanted->database;
        });
        if (found != past.snapshot.locks.end()) {
            m_lock = wanted; // its row may be selected only after the next step, and must not count as a choice
            Q_EMIT lockReached((*found)->id);
        }
        if (m_overlap && m_history->overlaps[*m_overlap].fromMs == past.snapshot.takenAtMs)
            Q_EMIT overlapReached(*wanted, past.snapshot.takenAtMs);
    }
    showWords();
}

void PastControl::showWords()
{
    const std::optional<PastMoment>& past = m_session.past();
    if (!past) {
        m_words->stop();
        return m_strip->clear();
    }
    if (!m_words->isActive())
        m_words->start();
    const Milliseconds ago(SystemClock::instance().wallNow().toMSecsSinceEpoch() - past->atMs);
    if (const std::optional<size_t> shown = shownOverlap()) {
        const HoldOverlap& overlap = m_history->overlaps[*shown];
        return m_strip->showMessage(Tone::Danger,
            tr("Violated: %1").arg(displayText(m_history->locks[overlap.lock].key, longestName)),
            overlapSentence(*m_history, overlap));
    }
    const QString calm = m_openedFile.isEmpty()
        ? tr("History is read-only. Lockscope keeps watching the server in the background.")
        : tr("This is a recording, so locks cannot be changed.");
    m_strip->showMessage(Tone::Warning,
        tr("History: viewing %1 (%2 ago).").arg(wallTimeText(past->atMs), durationText(ago)),
        past->gap                 ? gapSentence(*past->gap)
            : m_omitted.isEmpty() ? calm
                                  : m_omitted);
}

void PastControl::setLock(const std::optional<LockName>& lock)
{
    const bool isChosen = lock && lock != m_lock && !m_wantedLock;
    m_lock = lock;

    // Whoever selects another lock asks about that one; on the way to a violation nobody has selected anything.
    if (isChosen && m_overlap && !isOf(m_history->overlaps[*m_overlap], *lock) && overlapNow(lock))
        m_overlap.reset();
    if (m_session.past())
        showWords();
}

// The history of a server may be older than its last change.
void PastControl::askForChange(bool next)
{
    const PageSubject::Summary shown = m_subject ? m_subject->summary() : PageSubject::Summary();
    m_steppedLock = shown.key ? std::optional(LockName { *shown.key, shown.database }) : std::nullopt;

    if (m_history && (isFileOpened() || (m_session.past() && !next)))
        return goToChange(next);
    m_wantedChange = next;
    if (!file().isEmpty())
        m_reader->follow();
}

void PastControl::goToChange(bool next)
{
    const qint64 shownMs = m_session.past() ? m_session.past()->atMs : m_session.clock().wallNow().toMSecsSinceEpoch();
    const bool isAtChange = m_change && m_change->shownMs == shownMs;
    const std::optional<qint64> at = changeBeside(isAtChange ? m_change->atMs : shownMs, next);
    if (!at)
        return next ? goToPresent() : void();
    m_change = settled(*at);
    if (m_steppedLock && !m_subject->isList())
        goToLock(m_change->shownMs, *m_steppedLock);
    else
        go(m_change->shownMs);
}

void PastControl::goToOverlap(bool next)
{
    if (!m_history || m_history->overlaps.empty())
        return;
    const std::vector<HoldOverlap>& all = m_history->overlaps;
    if (!m_session.past()) {
        // The table shows the end of a millisecond: at first one that is longer.
        const auto longer
            = std::find_if(all.begin(), all.end(), [](const HoldOverlap& one) { return one.untilMs > one.fromMs; });
        return goTo(longer == all.end() ? 0 : size_t(longer - all.begin()));
    }
    // Many may begin in one millisecond: from one of them the way leads by their order, not by the time.
    const qint64 shownMs = m_session.past()->atMs;
    const std::optional<size_t> shown = shownOverlap();
    const bool isAtOne = shown && all[*shown].fromMs == shownMs;
    const auto notBefore = std::lower_bound(
        all.begin(), all.end(), shownMs, [](const HoldOverlap& one, qint64 ms) { return one.fromMs < ms; });
    const size_t here = isAtOne ? *shown : size_t(notBefore - all.begin());
    goTo((next ? here + (isAtOne ? 1 : 0) : here + all.size() - 1) % all.size());
}

void PastControl::goTo(size_t overlap)
{
    m_overlap = overlap;
    const HoldOverlap& to = m_history->overlaps[overlap];
    const RecordedName& lock = m_history->locks[to.lock];
    m_wantedLock = LockName { lock.key, lock.database };
    go(to.fromMs);
}

bool PastControl::isOf(const HoldOverlap& overlap, const LockName& lock) const
{
    const RecordedName& name = m_history->locks[overlap.lock];
    return name.key == lock.key && name.database == lock.database;
}

std::optional<size_t> PastControl::shownOverlap() const
{
    if (!m_history || !m_session.past())
        return std::nullopt;
    const std::vector<HoldOverlap>& all = m_history->overlaps;
    if (m_overlap && all[*m_overlap].fromMs == m_session.past()->atMs)
        return m_overlap;
    const std::optional<size_t> own = m_lock ? overlapNow(m_lock) : std::nullopt;
    return own ? own : overlapNow(std::nullopt);
}

std::optional<size_t> PastControl::overlapNow(const std::optional<LockName>& lock) const
{
    if (!m_history || !m_session.past())
        return std::nullopt;
    const qint64 shownMs = m_session.past()->atMs;
    // The last that has begun: an earlier one may go on meanwhile.
    std::optional<size_t> last;
    for (size_t i = 0; i < m_history->overlaps.size(); ++i) {
        const HoldOverlap& one = m_history->overlaps[i];
        if (one.fromMs <= shownMs && shownMs <= one.untilMs && (!lock || isOf(one, *lock)))
            last = i;
    }
    return last;
}

PastControl::Change PastControl::settled(qint64 atMs) const
{
    const qint64 nextMs = changeBeside(atMs, true).value_or(atMs + settlingMs + 1);
    return { atMs, std::max(atMs, std::min(atMs + settlingMs, nextMs - 1)) };
}

std::optional<qint64> PastControl::changeBeside(qint64 atMs, bool next) const
{
    std::optional<qint64> nearest;
    const auto consider = [&](qint64 ms) {
        if (next ? ms > atMs && (!nearest || ms < *nearest) : ms < atMs && (!nearest || ms > *nearest))
            nearest = ms;
    };
    for (const HeldInterval& held : m_history->intervals) {
        const RecordedName& name = m_history->locks[held.lock];
        if (m_steppedLock && (name.key != m_steppedLock->key || name.database != m_steppedLock->database))
            continue;
        consider(held.fromMs);
        if (held.hasEnded())
            consider(held.untilMs);
    }
    return nearest;
}

} // namespace lockscope
