// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/changetriage.h"

#include "base/text/letters.h"
#include "watch/state/similarkeys.h"

#include <algorithm>
#include <utility>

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

constexpr size_t exactFormCount = 4093;
/// A temporary key that is used once or twice is not worth any probe.
constexpr quint8 outrunsBeforeProbes = 3;
constexpr quint8 mostProbedOutruns = 40;
/// Even, so that the read of the next change asks for the other type.
constexpr quint8 probesPerOutrun = 8;

} // namespace

void ChangeTriage::RecentCount::add(qint64 now)
{
    if (now != second)
        *this = { .second = now, .previous = now == second + 1 ? current : 0 };
    ++current;
}

bool ChangeTriage::Form::storesData() const { return dataScore >= readsToLearnData; }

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

bool ChangeTriage::takeShare(Form& form, WrittenType written, const LoadBudget& budget)
{
    const qint64 second = std::chrono::floor<std::chrono::seconds>(m_clock.now().time_since_epoch()).count();
    const double keysPerSecond = budget.isLimited() ? budget.keysPerSecond() : usualVerifyRate;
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

bool ChangeTriage::Room::hasPlace(VerifyQueue::Priority priority) const
{
    const size_t ofBacklog = backlogLimit / backlogShareDivisor;
    const size_t ofOneSecond = budget.isLimited() ? size_t(budget.keysPerSecond()) + 1 : ofBacklog;
    return queue.waiting(priority) < std::min(ofBacklog, ofOneSecond);
}

std::optional<VerifyQueue::Priority> ChangeTriage::admit(
    QByteArrayView key, WrittenType written, bool isLikelyLock, const Room& room)
{
    using Priority = VerifyQueue::Priority;
    const bool isQueued = room.queue.contains(key);
    if (isLikelyLock)
        return isQueued || room.queue.backlog() < room.backlogLimit ? std::optional(Priority::Normal) : std::nullopt;

    Form& form = formOf(key, written);
    const bool isWithinShare = takeShare(form, written, room.budget);
    if (isWithinShare && form.hasLocks && room.queue.backlog() < room.backlogLimit)
        return Priority::Normal;

    const Priority priority = isWithinShare ? Priority::Changed : Priority::Flood;
    if (isQueued || room.hasPlace(priority))
        return priority;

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

const ChangeTriage::ExactForm* ChangeTriage::findCandidate(QByteArrayView key) const
{
    if (!m_hasCandidates)
        return nullptr;

    const size_t hash = SimilarKeys::formOf(key);
    const ExactForm& form = m_exactForms[hash % exactFormCount];
    return form.hash == hash && !form.isData ? &form : nullptr;
}

ChangeTriage::ExactForm& ChangeTriage::exactFormOf(QByteArrayView key)
{
    m_exactForms.resize(exactFormCount);
    const size_t hash = SimilarKeys::formOf(key);
    ExactForm& form = m_exactForms[hash % exactFormCount];
    if (form.hash != hash)
        form = { .hash = hash };
    return form;
}

quint32 ChangeTriage::noteHashLock(QByteArrayView key, FamilyId family)
{
    ExactForm& form = exactFormOf(key);
    form.family = family;
    m_hasCandidates = true;
    return std::exchange(form.outruns, 0);
}

/// The many forms of a cache must not displace those of locks.
bool ChangeTriage::hasRoomForForm(QByteArrayView key) const
{
    if (m_exactForms.empty())
        return true;

    const size_t hash = SimilarKeys::formOf(key);
    const ExactForm& form = m_exactForms[hash % exactFormCount];
    return form.hash == hash || form.family == FamilyId::None;
}

void ChangeTriage::noteData(QByteArrayView key)
{
    if (!hasRoomForForm(key))
        return;

    ExactForm& form = exactFormOf(key);
    form = { .hash = form.hash, .isData = true };
}

void ChangeTriage::noteOutrun(QByteArrayView key)
{
    if (!hasRoomForForm(key))
        return;

    ExactForm& form = exactFormOf(key);
    if (form.isData || form.family != FamilyId::None || form.outruns > mostProbedOutruns)
        return;

    ++form.outruns;
    const bool isProbed = form.outruns >= outrunsBeforeProbes && form.outruns <= mostProbedOutruns;
    form.probesLeft = isProbed ? probesPerOutrun : 0;
    m_hasCandidates = m_hasCandidates || isProbed;
}

bool ChangeTriage::takeProbe(QByteArrayView key)
{
    const ExactForm* form = findCandidate(key);
    if (!form || form->probesLeft == 0 || form->family != FamilyId::None)
        return false;

    --exactFormOf(key).probesLeft;
    return true;
}

FamilyId ChangeTriage::familyOf(QByteArrayView key) const
{
    const ExactForm* form = findCandidate(key);
    return form ? form->family : FamilyId::None;
}

KeyType ChangeTriage::probedTypeOf(QByteArrayView key) const
{
    const ExactForm* form = findCandidate(key);
    if (!form)
        return KeyType::String;

    // Client tracking does not name the type, so the probes alternate.
    const bool isProbed = form->outruns >= outrunsBeforeProbes && form->outruns <= mostProbedOutruns;
    const bool isHashTurn = isProbed && (form->outruns + form->probesLeft) % 2 != 0;
    return form->family != FamilyId::None || isHashTurn ? KeyType::Hash : KeyType::String;
}

} // namespace lockscope
