// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"

#include <QCoreApplication>

#include <memory>

namespace lockscope {

/// The lock families that FamilyRegistry lists; each in a file of its own.

// In strings.
[[nodiscard]] std::unique_ptr<LockFamily> makePythonRedisLockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeSpringIntegrationFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeDistributedLockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeBullMqFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeBullFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedislockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRueidislockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeGoZeroFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeLaravelFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeDiscourseFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeMlanettRedisLockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeNpmRedisLockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRslockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeNextcloudFamily();

// In hashes, sets and sorted sets.
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonRwlockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonMultilockFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonQueueFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonPermitsFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonSemaphoreFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedissonLatchFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedisQueuedLocksFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeSidekiqUniqueJobsFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeDistributedLockReadersFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeDistributedLockSemaphoreFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRedisSemaphorePermitsFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeRubySemaphoreFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeSymfonyFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makeHueyFamily();

// In hashes, sets and sorted sets, by unknown libraries.
[[nodiscard]] std::unique_ptr<LockFamily> makePlainRecordFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makePlainFieldFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makePlainHashFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makePlainSetFamily();
[[nodiscard]] std::unique_ptr<LockFamily> makePlainSortedSetFamily();

/// Why these locks can only be released.
inline constexpr const char* unknownLayout = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Lockscope can release this lock, but cannot change its TTL or holder because the lock library is unknown.");

} // namespace lockscope
