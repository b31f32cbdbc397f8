// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDeadlineTimer>
#include <QtTest/QTest>

#include <algorithm>
#include <utility>

// A busy machine can delay anything by many seconds, so the limit of a wait must only end a test that hangs. These
// definitions of the QTRY_ macros wait for at least `leastPatienceMs`, instead of Qt's five seconds.
namespace lockscope {

inline constexpr int leastPatienceMs = 60'000;

/// The pauses between the evaluations of one awaited condition.
class Patience {
public:
    explicit Patience(qint64 timeoutMs)
        : m_deadline(std::max<qint64>(timeoutMs, leastPatienceMs))
    {
    }

    /// Processes events for a moment. Returns false instead if the time is over, or if the test has already failed.
    [[nodiscard]] bool pause()
    {
        if (m_deadline.hasExpired() || (QTest::runningTest() && QTest::currentTestFailed()))
            return false;
        QTest::qWait(std::exchange(m_pauseMs, 50));
        return true;
    }

private:
    QDeadlineTimer m_deadline;
    int m_pauseMs = 0;
};

} // namespace lockscope

// A condition that was met is not evaluated again, because a delay may have outlasted the state that it describes.
#define LOCKSCOPE_TRY(condition, timeoutMs, assertion)                                                                 \
    do {                                                                                                               \
        for (::lockscope::Patience lockscopePatience(timeoutMs); !(condition);) {                                      \
            if (lockscopePatience.pause())                                                                             \
                continue;                                                                                              \
            assertion;                                                                                                 \
            break;                                                                                                     \
        }                                                                                                              \
    } while (false)

#undef QTRY_VERIFY_WITH_TIMEOUT
#undef QTRY_VERIFY2_WITH_TIMEOUT
#undef QTRY_COMPARE_WITH_TIMEOUT
#define QTRY_VERIFY_WITH_TIMEOUT(condition, timeoutMs) LOCKSCOPE_TRY(condition, timeoutMs, QVERIFY(condition))
#define QTRY_VERIFY2_WITH_TIMEOUT(condition, message, timeoutMs)                                                       \
    LOCKSCOPE_TRY(condition, timeoutMs, QVERIFY2(condition, message))
#define QTRY_COMPARE_WITH_TIMEOUT(actual, expected, timeoutMs)                                                         \
    LOCKSCOPE_TRY((actual) == (expected), timeoutMs, QCOMPARE(actual, expected))

// Newer versions of Qt pass their default as a duration.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 0)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 0)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 0)
