// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "base/bytetext.h"
#include "common/elidedlabel.h"
#include "common/labels.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "families/familyregistry.h"
#include "table/lockorder.h"

#include <QCoreApplication>
#include <QLabel>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int summaryTokenCharacters = 40;
constexpr double whoSize = 1.25; // of the window's font

QLabel* makeLine(const QString& name, QWidget* parent)
{
    QLabel* label = textLabel({}, parent);
    label->setAccessibleName(name);
    return label;
}

QString agoText(SteadyTime then, SteadyTime now)
{
    return calmDurationText(std::chrono::duration_cast<Milliseconds>(now - then));
}

QString whoText(const LockRecord& lock)
{
    if (!lock.extras->owner.isEmpty())
        return lock.extras->owner;
    return lock.hasToken ? displayText(lock.token, summaryTokenCharacters)
                         : LockSummary::tr("The holder cannot be read");
}

} // namespace

QString holderLifeText(const LockRecord& lock, SteadyTime now)
{
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (rhythm && rhythm->overdue > 0)
        return LockSummary::tr("The holder may be dead: it renewed the lock every %1, but stopped %2 ago.")
            .arg(calmDurationText(Milliseconds(rhythm->periodMs)), agoText(rhythm->lastBeat, now));
    if (doubts && doubts->link == HolderLink::Gone && !(rhythm && rhythm->lastBeat > doubts->goneSince))
        return LockSummary::tr("The holder may be dead: its connection was last seen %1 ago.")
            .arg(agoText(doubts->lastConnected, now));
    if (rhythm)
        return LockSummary::tr("The holder is alive: it renewed the lock %1 ago.").arg(agoText(rhythm->lastBeat, now));
    if (doubts && doubts->link == HolderLink::Connected)
        return LockSummary::tr("The holder is probably alive: %1 is connected.").arg(displayText(doubts->identity, 60));
    return LockSummary::tr("Holder status unknown: no renewal observed.");
}

QString afterwardsText(const LockRecord& lock)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const FamilyId family = lock.family == FamilyId::None ? registry.byName("plain") : lock.family;
    QString holder = QCoreApplication::translate("lockscope::Afterwards", registry.family(family).facts().afterwards);
    holder.remove(QLatin1Char('`'));
    const QString text = LockSummary::tr("After a force-release: %1.").arg(holder);
    return lock.extras->waiters > 0
        ? QString(text + QLatin1Char(' ') + LockSummary::tr("Waiters: %1.").arg(lock.extras->waiters))
        : text;
}

QString lockAdvice(const LockRecord& lock, SteadyTime now)
{
    if (isPossible(lock))
        return LockSummary::tr("This key may not be a lock.");
    if (lock.state == LockState::Stale)
        return LockSummary::tr("This is the last known state. Wait until the connection is restored.");
    if (!isProbablyStuck(lock))
        return !lock.hasDeadline()
            ? LockSummary::tr("No signs of a problem.")
            : LockSummary::tr("No action is needed. If the holder crashes, the lock expires within %1.")
                  .arg(calmDurationText(lock.remaining(now)));
    if (!lock.hasDeadline())
        return LockSummary::tr("This lock never expires. Check whether the holder is still running. If the holder has "
                               "stopped, force-release the lock.");
    return LockSummary::tr("The lock expires in %1 unless it is renewed. Before you release the lock, check whether "
                           "the holder is still running.")
        .arg(calmDurationText(lock.remaining(now)));
}

LockSummary::LockSummary(QWidget* parent)
    : QWidget(parent)
    , m_who(new ElidedLabel(this))
    , m_since(makeLine(tr("Held for"), this))
    , m_alive(makeLine(tr("Holder status"), this))
    , m_advice(makeLine(tr("Action"), this))
    , m_afterwards(makeLine(tr("Effect of a force-release"), this))
{
    QFont font = m_who->font();
    font.setPointSizeF(font.pointSizeF() * whoSize);
    font.setWeight(QFont::DemiBold);
    m_who->setFont(font);
    m_who->setElideMode(Qt::ElideMiddle); // tokens differ at both ends
    m_advice->setForegroundRole(QPalette::PlaceholderText);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 4);
    layout->setSpacing(4);
    for (QWidget* line : std::initializer_list<QWidget*> { m_who, m_since, m_alive, m_advice, m_afterwards })
        layout->addWidget(line);
}

void LockSummary::show(const LockRecord& lock, SteadyTime now)
{
    for (QLabel* line : { m_since, m_alive, m_advice, m_afterwards })
        line->show();
    m_who->setText(whoText(lock));
    setLiveText(m_since, tr("Held for %1").arg(heldText(lock, now)));
    setLiveText(m_alive, holderLifeText(lock, now));
    setLiveText(m_advice, lockAdvice(lock, now));
    setLiveText(m_afterwards, afterwardsText(lock));
}

void LockSummary::showGone(const QString& how)
{
    for (QLabel* line : { m_since, m_alive, m_afterwards })
        line->hide();
    m_who->setText(tr("No longer held"));
    setLiveText(m_advice, how);
}

void LockSummary::forgetSelections()
{
    for (QLabel* line : { m_since, m_alive, m_advice, m_afterwards })
        clearSelection(line);
}

} // namespace lockscope
