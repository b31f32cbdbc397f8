// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraries/distributedlocktoken.h"
#include "families/model/elements.h"
#include "families/model/families.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* ticketsAndTtl = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a sorted set that has a TTL and contains MACHINE_PID_GUID members with expiry times");
constexpr const char* ticketsWithoutTtl = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a sorted set that contains MACHINE_PID_GUID members with expiry times, but has no TTL");

class DistributedLockSemaphore final : public TypedFamily<KeyType::SortedSet> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("distributedlock-semaphore"); }
    [[nodiscard]] bool isSemaphore() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "DistributedLock.Redis semaphore (.NET)", "`NAME`: sorted set of holders with deadlines",
            "`MACHINE_PID_GUID`: machine and process", "30 s, renewed every 9 s",
            QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder is notified through HandleLostToken") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::SortedSet)
            return {};
        const bool shaped = everyElement(sample,
            [](const KeyElement& ticket) { return isEpochMs(ticket.score) && isDistributedLockToken(ticket.name); });
        if (!shaped)
            return {};
        return sample.ttlMs >= 0 ? Recognition { 0.97F, ticketsAndTtl } : Recognition { 0.8F, ticketsWithoutTtl };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading { LockMode::Semaphore, membersBeforeDeadline(sample, LockMode::Semaphore), true,
            std::nullopt };
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        return distributedLockOwnerHints(token);
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = sortedSetMemberRecipe();
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this holder and keeps the others. Waiters detect the change on their next attempt. The "
                "removed holder detects the loss at its next renewal.") };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { deadlineActScript(act), leaseActExplanation(act) };
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& who) const override
    {
        return distributedLockOperatorToken(who);
    }
};

} // namespace

std::unique_ptr<LockFamily> makeDistributedLockSemaphoreFamily()
{
    return std::make_unique<DistributedLockSemaphore>();
}

} // namespace lockscope
