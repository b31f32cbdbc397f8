// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/nonlockfilter.h"

#include "families/declared/familyfile.h"
#include "families/familyregistry.h"

#include <QTest>

using namespace lockscope;

class NonLockFilterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void markedAndDeclaredKeysLeaveTheReport();
};

void NonLockFilterTest::markedAndDeclaredKeysLeaveTheReport()
{
    const auto registry = FamilyRegistry::builtIn().withDeclared(
        {}, {}, parseFamilyFile("[group seen]\nkey = seen:*\nrole = none", {}).groups);
    KeyMarks marks;
    marks.set(0, "rates", { KeyMark::None, {} });
    marks.set(0, "seen:2", { KeyMark::Lock, {} });
    TraceReport report;
    for (const char* key : { "rates", "seen:1", "seen:2", "rates" }) {
        TracedLock lock;
        lock.id = quint64(report.locks.size() + 1);
        lock.key = key;
        lock.database = report.locks.size() == 3 ? 1 : 0;
        report.locks += lock;
    }
    for (const auto kind : { TraceFinding::Kind::Deadlock, TraceFinding::Kind::BusyRetry }) {
        TraceFinding finding;
        finding.kind = kind;
        finding.keys = QList<QByteArray> { "rates", "seen:2" };
        report.findings += finding;
    }
    report.groups.emplace_back().pattern = "seen:*";
    removeNonLocks(report, marks, *registry.value());
    QCOMPARE(report.locks.size(), 2);
    QCOMPARE(report.locks[0].key, "seen:2");
    QCOMPARE(report.locks[1].database, 1);
    QCOMPARE(report.findings.size(), 1);
    QCOMPARE(report.findings[0].keys, QList<QByteArray> { "seen:2" });
    QVERIFY(report.groups.isEmpty());
    QCOMPARE(report.notes.size(), 1);
}

QTEST_GUILESS_MAIN(NonLockFilterTest)
#include "tst_nonlockfilter.moc"
