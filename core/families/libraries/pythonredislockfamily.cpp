// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/releasescripts.h"
#include "families/model/stringfamily.h"
#include "families/model/wakeups.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* pythonRedisLockNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key prefixed with 'lock:' that stores 18 random bytes in base64");
constexpr const char* ownIdUnderLock = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a string key prefixed with 'lock:' on a server that has cached the python-redis-lock scripts");
constexpr const char* signalRole = QT_TRANSLATE_NOOP("lockscope::Roles", "signal list");
constexpr const char* blocked = QT_TRANSLATE_NOOP("lockscope::Waiters",
    "Waiters are blocked on the signal list, but Redis does not report which key a blocked client is waiting on.");
constexpr const char* pythonRedisLockExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the key if it still holds this token, and pushes an element to the signal list to wake a waiter. In a "
    "cluster, the waiter is woken only if the lock and the list are in the same slot.");
constexpr const char* asleep = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "By default, waiters block indefinitely until the lock is released. They are not woken when the lock expires.");

// Waiters sleep until this push, so a user who may not send it changes nothing. A key of another type is left alone.
constexpr const char* pushPythonSignal
    = R"(local signal = KEYS[2] and KEYS[2] ~= KEYS[1] and redis.call('TYPE', KEYS[2]).ok
if signal == 'list' or signal == 'none' then
    redis.call('DEL', KEYS[2])
    redis.call('LPUSH', KEYS[2], '1')
    redis.call('PEXPIRE', KEYS[2], 1000)
end
)";

constexpr const char* pythonRedisLockVersion = "python-redis-lock 4.0.1";

constexpr QByteArrayView pythonRedisLockPrefix = "lock:";

Recognition recognisePythonRedisLock(const KeySample& sample)
{
    if (!sample.key.startsWith(pythonRedisLockPrefix) || sample.value.isEmpty())
        return {};
    if (sample.value.size() == 24 && isBase64(sample.value))
        return { 0.92F, pythonRedisLockNameAndToken };
    // An id of the program's own: enough only where the library has been seen.
    return isDecimal(sample.value) ? Recognition {} : Recognition { 0.25F, ownIdUnderLock };
}

bool isSignal(QByteArrayView key, KeyType type) { return type == KeyType::List && key.startsWith("lock-signal:"); }

class PythonRedisLockFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { signalOf(key), signalRole } };
    }
    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {}, blocked };
    }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = compareAndDeleteScript(pushPythonSignal);
        return { source, pythonRedisLockExplanation };
    }
    [[nodiscard]] std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& key) const override
    {
        return ReleaseTransaction { .wakeUps = { pythonWakeUp(key) } };
    }
    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override { return { key, signalOf(key) }; }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) ? ActRecipe { {}, leaseActExplanation(act), asleep } : StringFamily::actRecipe(act);
    }

private:
    static QByteArray signalOf(const QByteArray& key) { return pythonWakeUp(key).name; }
};

} // namespace

std::unique_ptr<LockFamily> makePythonRedisLockFamily()
{
    return std::make_unique<PythonRedisLockFamily>(StringFamily::Description {
        .name = "python-redis-lock",
        .facts = { "python-redis-lock (Python)", "`lock:NAME`: string; `lock-signal:NAME`: list that wakes one waiter",
            "base64 of 18 random bytes, or a custom ID",
            "none by default, else `expire`; with `auto_renewal`, renewed after two thirds of the TTL",
            QT_TRANSLATE_NOOP(
                "lockscope::Afterwards", "the holder keeps running; its `release` then raises `NotAcquired`") },
        .recognise = recognisePythonRedisLock,
        .sizes = { 1, maximumTokenBytes },
        .fingerprints = { { "90da91872223f85eb1376a17e3c4df21ace8c54b", "unlock", pythonRedisLockVersion },
            { "fed16109024d968d9496e4140fe1355bac05ebff", "extend", pythonRedisLockVersion },
            { "afbc8014508f92e446b56567e8ba600e811c1bd5", "reset", pythonRedisLockVersion },
            { "b121d3548d693116c3851b63befe947e49f28c7c", "reset all", pythonRedisLockVersion } },
        .isAuxiliary = isSignal,
        .releaseExplanation = pythonRedisLockExplanation,
    });
}

} // namespace lockscope
