// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/changetriage.h"

#include "base/text/letters.h"

#include <algorithm>

namespace lockscope {

namespace {

/// So many reads without a lock show that a form stores data.
constexpr int readsToLearnData = 4;
/// One lock outweighs so many reads without one. A form that has a lock more often than that is no cache.
constexpr int weightOfLock = 16;
/// High enough that a single lock in a cache does not make the whole cache pass for locks.
constexpr int highestDataScore = 2 * weightOfLock;
constexpr quint8 structuresAfterString = 16;
/// Of the budget, for each kind of form. Scans and the flood need the rest.
constexpr double budgetShareAhead = 1.0 / 3;
/// Each priority of unlikely locks may take this part of the backlog.
constexpr size_t backlogShareDivisor = 10;

} // namespace

void ChangeTriage::RecentCount::add(qint64 now)
{
    if (now != second)
        *this = { .second = now, .previous = now == second + 1 ? current : 0 };
    ++current;
}

bool ChangeTriage::Form::storesData() const { return dataScore >= readsToLearnData; }

ChangeTriage::ChangeTriage(const Clock& clock, const VerifyQueue& queue, const LoadBudget& budget, size_t backlogLimit)
    : m_clock(clock)
    , m_queue(queue)
    , m_budget(budget)
    , m_backlogLimit(backlogLimit)
{
}

/// If the server announces the commands, a hash with a TTL stands out among strings, and among hashes without one.
ChangeTriage::Form& ChangeTriage::formOf(QByteArrayView key, WrittenType written)
{
    // A few reads teach each form again, whereas a full table could never learn new traffic.
    if (m_forms.size() >= mostForms) {
        m_forms.removeIf([](QHash<size_t, Form>::iterator form) { return !form->hasLocks; });
        if (m_forms.size() >= mostForms / 2)
            m_forms.clear();
        m_shapes.clear();
    }

    // Among very many first words, the shape takes a name such as `billing-eu` for a single identifier.
    const auto separators
        = std::ranges::count_if(key, [](char c) { return uchar(c) < 0x80 && !isLetter(c) && !isDigit(c); });
    const WrittenType kind = written == WrittenType::String ? WrittenType::Unknown : written;
    return m_forms[qHashMulti(0, m_shapes.shapeOf(key), separators, int(kind))];
}

bool ChangeTriage::takeShare(Form& form, WrittenType written)
{
    const qint64 second = std::chrono::floor<std::chrono::seconds>(m_clock.now().time_since_epoch()).count();
    const double keysPerSecond = m_budget.isLimited() ? m_budget.keysPerSecond() : usualVerifyRate;
    const double shareOfKind = keysPerSecond * budgetShareAhead;

    // Few locks are structures without a TTL, so all such writes have one share, however many forms they have.
    if (written == WrittenType::Element && !form.hasLocks) {
        m_elementWrites.add(second);
        return m_elementWrites.highest() <= shareOfKind;
    }

    RecentCount& others = form.storesData() ? m_writtenDataForms : m_writtenOtherForms;
    RecentCount& rivals = form.hasLocks ? m_writtenLockForms : others;
    form.writes.add(second);
    if (form.writes.current == 1 || rivals.second != second)
        rivals.add(second);

    const double share = shareOfKind / std::max(rivals.highest(), 1U);
    if (form.storesData())
        return form.writes.highest() <= share;
    return form.writes.current <= std::max<double>(share, readsToLearnData);
}

bool ChangeTriage::hasRoom(VerifyQueue::Priority priority) const
{
    const size_t ofBacklog = m_backlogLimit / backlogShareDivisor;
    const size_t ofOneSecond = m_budget.isLimited() ? size_t(m_budget.keysPerSecond()) + 1 : ofBacklog;
    return m_queue.waiting(priority) < std::min(ofBacklog, ofOneSecond);
}

std::optional<VerifyQueue::Priority> ChangeTriage::admit(QByteArrayView key, WrittenType written, bool isLikelyLock)
{
    using Priority = VerifyQueue::Priority;
    const bool isQueued = m_queue.contains(key);
    if (isLikelyLock)
        return isQueued || m_queue.backlog() < m_backlogLimit ? std::optional(Priority::Normal) : std::nullopt;

    Form& form = formOf(key, written);
    const bool isWithinShare = takeShare(form, written);
    if (isWithinShare && form.hasLocks && m_queue.backlog() < m_backlogLimit)
        return Priority::Normal;

    const Priority priority = isWithinShare ? Priority::Changed : Priority::Flood;
    if (isQueued || hasRoom(priority))
        return priority;

    ++m_dropped;
    const bool isCacheTraffic = priority == Priority::Flood && form.storesData();
    m_leftToScan = std::max(m_leftToScan, isCacheTraffic ? LeftToScan::CacheTraffic : LeftToScan::PossibleLocks);
    return {};
}

void ChangeTriage::noteRead(QByteArrayView key, WrittenType written, KeyType type, Content content)
{
    Form& form = formOf(key, written);
    const int weight = content == Content::Lock ? -weightOfLock : 1;
    form.dataScore = quint8(std::clamp(form.dataScore + weight, 0, highestDataScore));
    form.hasLocks = (form.hasLocks || content == Content::Lock) && !form.storesData();

    if (type == KeyType::String) {
        form.stringReads = structuresAfterString;
    } else if (type != KeyType::Other) {
        form.stringReads -= form.stringReads > 0 ? 1 : 0;
        // Data can have any size, so it is never read without asking for its size.
        form.type = content == Content::Lock ? type : KeyType::Other;
    }
}

bool ChangeTriage::storesData(QByteArrayView key, WrittenType written) { return formOf(key, written).storesData(); }

KeyType ChangeTriage::expectedTypeOf(QByteArrayView key, WrittenType written)
{
    if (written == WrittenType::String)
        return KeyType::String;

    const Form& form = formOf(key, written);
    if (written != WrittenType::Unknown)
        return form.type == KeyType::String ? KeyType::Other : form.type;

    // In a mixed group, a wrong guess would cost the strings a round trip, which a brief hold may not outlast.
    return form.stringReads > 0 ? KeyType::String : form.type;
}

} // namespace lockscope
