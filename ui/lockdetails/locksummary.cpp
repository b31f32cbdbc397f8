// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "base/bytetext.h"
#include "common/elidedlabel.h"
#include "common/labels.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "table/lockorder.h"

#include <QGridLayout>
#include <QLabel>
#include <QLocale>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int summaryTokenCharacters = 40;
/// Until the renewal interval is known, a renewal counts as a sign of life for this long.
constexpr std::chrono::seconds loneRenewalValidity { 30 };

QString agoText(SteadyTime then, SteadyTime now)
{
    return calmDurationText(std::chrono::duration_cast<Milliseconds>(now - then));
}

QString whoText(const LockRecord& lock)
{
    if (!lock.extras->owner.isEmpty())
        return lock.extras->owner;
    return lock.hasToken ? displayText(lock.token, summaryTokenCharacters)
                         : LockSummary::tr("Cannot identify the holder");
}

struct LifeEvidence {
    HolderLife life = HolderLife::Unknown;
    QString text;
};

LifeEvidence lifeEvidence(const LockRecord& lock, SteadyTime now)
{
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (lock.state == LockState::Stale)
        return { HolderLife::Unknown, LockSummary::tr("Unknown: the server has not confirmed this lock.") };
    if (rhythm && rhythm->overdue > 0)
        return { HolderLife::MayBeDead,
            LockSummary::tr("The holder may be dead: it renewed the lock every %1, but stopped %2 ago.")
                .arg(calmDurationText(Milliseconds(rhythm->periodMs)), agoText(rhythm->lastBeat, now)) };
    if (doubts && doubts->link == HolderLink::Gone && !(rhythm && rhythm->lastBeat > doubts->goneSince))
        return { HolderLife::MayBeDead,
            LockSummary::tr("The holder may be dead: its connection was last seen %1 ago.")
                .arg(agoText(doubts->lastConnected, now)) };
    if (rhythm && (rhythm->periodMs > 0 || now - rhythm->lastBeat <= loneRenewalValidity))
        return { HolderLife::Alive,
            LockSummary::tr("The holder is alive: it renewed the lock %1 ago.").arg(agoText(rhythm->lastBeat, now)) };
    if (doubts && doubts->link == HolderLink::Connected)
        return { HolderLife::Alive,
            LockSummary::tr("The holder is probably alive: %1 is connected.").arg(displayText(doubts->identity, 60)) };
    return { HolderLife::Unknown,
        rhythm ? LockSummary::tr("Unknown: the last renewal was %1 ago.").arg(agoText(rhythm->lastBeat, now))
               : LockSummary::tr("Unknown: no renewal observed.") };
}

QString lockAdviceText(LockAdvice advice)
{
    switch (advice) {
    case LockAdvice::MayBeNoLock:
        return LockSummary::tr("This key may not be a lock.");
    case LockAdvice::AwaitConnection:
        return LockSummary::tr("This is the last known state. Wait until the connection is restored.");
    case LockAdvice::NoQuorum:
        return LockSummary::tr("Too few masters report this holder, so the lock is not held.");
    case LockAdvice::CheckHolder:
        return LockSummary::tr(
            "This lock may be stuck. Use Trace to check the holder before you force-release the lock.");
    case LockAdvice::Trace:
        return LockSummary::tr("Use Trace to see whether the holder is active and who is waiting.");
    case LockAdvice::ReadTrace:
    case LockAdvice::HolderIsActive:
        break;
    }
    return {};
}

} // namespace

HolderLife holderLife(const LockRecord& lock, SteadyTime now) { return lifeEvidence(lock, now).life; }

QString holderLifeText(const LockRecord& lock, SteadyTime now) { return lifeEvidence(lock, now).text; }

LockAdvice lockAdvice(const LockRecord& lock, SteadyTime now, bool isTraced)
{
    if (isPossible(lock))
        return LockAdvice::MayBeNoLock;
    if (lock.state == LockState::Stale)
        return LockAdvice::AwaitConnection;
    if (lock.state == LockState::Minority)
        return LockAdvice::NoQuorum;
    if (isTraced)
        return LockAdvice::ReadTrace;
    const HolderLife life = holderLife(lock, now);
    if (isProbablyStuck(lock) || life == HolderLife::MayBeDead)
        return LockAdvice::CheckHolder;
    return life == HolderLife::Unknown || lock.extras->waiters > 0 ? LockAdvice::Trace : LockAdvice::HolderIsActive;
}

LockSummary::LockSummary(QWidget* parent)
    : QWidget(parent)
    , m_rows(new QWidget(this))
    , m_holder(new ElidedLabel(m_rows))
    , m_advice(textLabel({}, this))
{
    QFont font = m_holder->font();
    font.setWeight(QFont::DemiBold);
    m_holder->setFont(font);
    m_holder->setElideMode(Qt::ElideMiddle); // tokens differ at both ends
    m_advice->setObjectName(QStringLiteral("advice"));
    m_advice->setAccessibleName(tr("Action"));
    auto* grid = new QGridLayout(m_rows);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    const auto addRow = [this, grid](int row, const QString& title, QWidget* value) {
        auto* label = new QLabel(title, m_rows);
        label->setForegroundRole(QPalette::PlaceholderText);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
    };
    addRow(0, tr("Holder"), m_holder);
    const std::array<QString, rowCount> titles { tr("Held for"), tr("Remaining"), tr("Waiters"), tr("Signs of life") };
    constexpr std::array<const char*, rowCount> names { "heldFor", "remaining", "waiters", "signsOfLife" };
    for (size_t row = 0; row < rowCount; ++row) {
        m_values[row] = textLabel({}, m_rows);
        m_values[row]->setObjectName(QString::fromLatin1(names[row]));
        m_values[row]->setAccessibleName(titles[row]);
        m_values[row]->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        addRow(int(row) + 1, titles[row], m_values[row]);
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 4);
    layout->setSpacing(8);
    layout->addWidget(m_rows);
    layout->addWidget(m_advice);
}

void LockSummary::show(const LockRecord& lock, SteadyTime now, bool isTraced)
{
    m_rows->show();
    m_holder->setText(whoText(lock));
    setLiveText(m_values[Held], heldText(lock, now));
    setLiveText(m_values[Remaining], lock.hasDeadline() ? remainingText(lock, now) : tr("no TTL"));
    const bool areWaitersKnown = lock.extras->waiters >= 0 && lock.state != LockState::Stale;
    setLiveText(m_values[Waiters], areWaitersKnown ? QLocale().toString(lock.extras->waiters) : tr("unknown"));
    const LifeEvidence evidence = lifeEvidence(lock, now);
    setLiveText(m_values[Life],
        isTraced && evidence.life == HolderLife::Unknown && lock.state != LockState::Stale
            ? tr("See the trace results below.")
            : evidence.text);
    const QString advice = lockAdviceText(lockAdvice(lock, now, isTraced));
    setLiveText(m_advice, advice);
    m_advice->setHidden(advice.isEmpty());
}

void LockSummary::showGone(const QString& how)
{
    m_rows->hide();
    setLiveText(m_advice, how);
    m_advice->show();
}

void LockSummary::forgetSelections()
{
    for (QLabel* value : m_values)
        clearSelection(value);
    clearSelection(m_advice);
}

} // namespace lockscope
