// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/auditedbatch.h"
#include "support/buildpaths.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace lockscope {

class CliRestoreTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void warnsBeforeRestoringAnUnconfirmedRelease();
    void aBatchSkipsUnconfirmedReleases();
};

void CliRestoreTest::warnsBeforeRestoringAnUnconfirmedRelease()
{
    CliFixture fixture(cliPath());
    QVERIFY(writeAuditedBatch(fixture, { "outcome_unknown", "", "released" }));
    for (const int id : { 1, 2, 3 }) {
        const CliResult plan = fixture.run(u"restore %1 --dry-run --json"_s.arg(id).split(u' '));
        QCOMPARE(plan.json().value(u"caution").toString().contains(u"nobody holds"), id < 3);

        const CliResult restored = fixture.run(u"restore %1 --yes --quiet"_s.arg(id).split(u' '));
        QCOMPARE(restored.status, 0);
        QCOMPARE(restored.err.contains("nobody holds"), id < 3);
    }
}

void CliRestoreTest::aBatchSkipsUnconfirmedReleases()
{
    CliFixture fixture(cliPath());
    QVERIFY(writeAuditedBatch(fixture, { "released", "outcome_unknown", "", "already_gone", "released", "released" }));
    fixture.ask({ "SET", "lock:job:5", "worker-4" });

    QCOMPARE(fixture.run(u"restore 2 --batch --dry-run --json"_s.split(u' ')).lines().size(), 5);
    QCOMPARE(fixture.ask({ "DBSIZE" }), "1");

    const CliResult restored = fixture.run(u"restore 2 --batch --yes"_s.split(u' '));
    QCOMPARE(restored.status, 1);
    QCOMPARE(restored.out.count("skipped"), 2);
    QVERIFY2(restored.err.contains("nobody holds") && restored.err.contains("Restored 2 of 5 locks."),
        restored.err.constData());
    QCOMPARE(fixture.ask({ "DBSIZE" }), "3");
    QCOMPARE(fixture.ask({ "MGET", "lock:job:0", "lock:job:4", "lock:job:5" }), "worker-3 worker-3 worker-4");

    // A second run takes only what is left.
    fixture.ask({ "FLUSHALL" });
    fixture.run(u"restore 1 --batch --yes"_s.split(u' '));
    QCOMPARE(fixture.ask({ "KEYS", "*" }), "lock:job:5");
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliRestoreTest)
#include "tst_clirestore.moc"
