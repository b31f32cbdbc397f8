// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertgrouper.h"

#include "support/nodestatuses.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class AlertGrouperTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLocksOfOneHolderAreOneAlert();
    void manyHoldersAtOnceAreOneAlert();
    void aSilenceDelaysTheMessage();
    void aSubjectIsKeptOnlyWhileItHasFindings();

private:
    struct Fixture {
        AlertSubjects subjects;
        AlertGrouper grouper { AlertSetting() };

        Fixture()
        {
            AlertRule rule;
            rule.name = QStringLiteral("any");
            grouper.setRules({ rule });
        }
        AlertSubject& add(const QByteArray& key, const QString& holder)
        {
            LockRecord record;
            record.key = key;
            record.extras.set(&LockExtras::owner, holder);
            AlertSubject& subject = subjects.findOrAdd(0, key);
            subject.lock = SharedLock(record);
            subject.findings.push_back({ .isReady = true, .lock = subject.lock });
            grouper.join(subject, subject.findings.back(), momentAfter(0s));
            return subject;
        }
        [[nodiscard]] QList<Notice> review(Milliseconds elapsed)
        {
            return grouper.review(LockMirror(), momentAfter(elapsed));
        }
    };
};

void AlertGrouperTest::theLocksOfOneHolderAreOneAlert()
{
    Fixture alerts;
    alerts.add("lock:a", QStringLiteral("web-1"));
    alerts.add("lock:b", QStringLiteral("web-1"));
    AlertSubject& alone = alerts.add("lock:c", QStringLiteral("web-2"));
    QVERIFY(alerts.review(0s).isEmpty());
    QCOMPARE(alerts.grouper.nextReview(), momentAfter(3s).now);
    const QList<Notice> fired = alerts.review(3s);
    QCOMPARE(fired.size(), 2);
    QCOMPARE(fired[0].keyCount, 1U);
    QCOMPARE(fired[1].keyCount, 2U);
    QVERIFY(alerts.review(4s).isEmpty());

    AlertGrouper::leave(alone, alone.findings.back());
    const Notice resolved = alerts.review(5s).value(0);
    QCOMPARE(resolved.state, NoticeState::Resolved);
    QCOMPARE(resolved.id, fired[0].id);
    QCOMPARE(alerts.grouper.activeNotices({}, momentAfter(5s)).size(), 1);
}

void AlertGrouperTest::manyHoldersAtOnceAreOneAlert()
{
    Fixture alerts;
    for (int i = 0; i < 11; ++i)
        alerts.add("lock:" + QByteArray::number(i), QStringLiteral("web-%1").arg(i));
    QVERIFY(alerts.review(0s).isEmpty());
    const QList<Notice> fired = alerts.review(3s);
    QCOMPARE(fired.size(), 1);
    QCOMPARE(fired[0].keyCount, 11U);
}

void AlertGrouperTest::aSilenceDelaysTheMessage()
{
    Fixture alerts;
    Silence silence;
    silence.match = QStringLiteral("any");
    silence.selector = QStringLiteral("rule==any");
    silence.untilMs = momentAfter(1min).wallMs;
    alerts.grouper.setSilences({ silence });
    alerts.add("lock:a", QStringLiteral("web-1"));
    QVERIFY(alerts.review(0s).isEmpty());
    QVERIFY(alerts.review(3s).isEmpty());
    QCOMPARE(alerts.grouper.nextReview(), momentAfter(1min).now);
    QCOMPARE(alerts.review(1min).value(0).state, NoticeState::Firing);
}

void AlertGrouperTest::aSubjectIsKeptOnlyWhileItHasFindings()
{
    AlertSubjects subjects;
    AlertSubject& subject = subjects.findOrAdd(0, "lock:a");
    subject.findings.emplace_back();
    subjects.dropIfIdle(subjects.findOrAdd(1, "lock:a"));
    subjects.dropIfIdle(subject);
    QCOMPARE(subjects.size(), size_t(1));
    QCOMPARE(subjects.find(0, "lock:a"), &subject);
}

QTEST_GUILESS_MAIN(AlertGrouperTest)
#include "tst_alertgrouper.moc"
