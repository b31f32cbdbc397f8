// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/incidentnote.h"

#include "base/text/bytetext.h"
#include "families/familyregistry.h"

#include <QTest>

namespace lockscope {

class IncidentNoteTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void saysWhoHasItAndWhatWasDone();
    void hasNoToken();
    void statesTheAgeAndTheHolderOnce();
    void aPresumedAgeDatesTheHold();
    void theQueueOfAFreeLockHasNoHolder();
    void whatIsOldSaysSo();
    void holdWithAnUnknownStartIsALowerBound();
    void foreignTextStaysText_data();
    void foreignTextStaysText();
    void aLockThatIsGoneHasANote();
};

namespace {

constexpr qint64 noteTime = 1'800'000'000'000;

IncidentFacts heldFacts()
{
    IncidentFacts facts;
    LockInspection& seen = facts.impact.seen;
    seen.exists = true;
    seen.key = "orders:42";
    seen.node = QStringLiteral("shop:6379");
    seen.token = "worker-7:4242:very-secret";
    seen.hasToken = true;
    seen.family = FamilyRegistry::instance().byName("plain");
    seen.at = SystemClock::instance().now();
    seen.ttlMs = 25'000;
    seen.heldMs = 60'000;
    seen.owner = { { "host", QStringLiteral("worker-7"), "" } };
    facts.nowMs = noteTime;
    return facts;
}

AuditEntry forcedRelease()
{
    AuditEntry entry;
    entry.atMs = noteTime - 5000;
    entry.osUser = QStringLiteral("anna");
    entry.host = QStringLiteral("ops-1");
    entry.action = QStringLiteral("force_release");
    entry.outcome = QStringLiteral("released");
    entry.reason = QStringLiteral("worker-3 was killed");
    entry.aftermath = AuditAftermath { 1, QStringLiteral("a1b2c3d4"), 5400, 10000 };
    return entry;
}

} // namespace

void IncidentNoteTest::saysWhoHasItAndWhatWasDone()
{
    IncidentFacts facts = heldFacts();
    facts.acts = { forcedRelease() };
    facts.link = QStringLiteral("lockscope://open?uri=redis%3A%2F%2Fshop&db=0&key=orders%3A42");
    const QString note = incidentNote(facts);
    for (const char* part : { "## Lock `orders:42`", "`shop:6379`, database 0", "`host worker-7`", "for 1 m 00 s",
             "in 25.0 s", "`anna@ops-1`", "`worker-3 was killed`", "(token `#a1b2c3d4`) acquired the lock 5.4 s later",
             "`lockscope://open" })
        QVERIFY2(note.contains(QString::fromLatin1(part)), qPrintable(QString::fromLatin1(part) + u'\n' + note));
}

void IncidentNoteTest::hasNoToken()
{
    const QString note = incidentNote(heldFacts());
    QVERIFY(!note.contains(QStringLiteral("very-secret")));
    QVERIFY(note.contains(tokenFingerprint("worker-7:4242:very-secret")));
}

void IncidentNoteTest::statesTheAgeAndTheHolderOnce()
{
    IncidentFacts facts = heldFacts();
    LockInspection& seen = facts.impact.seen;
    seen.confidence = 1;
    seen.ttlMs = -1;
    seen.heldMs = 7'200'000;
    seen.waiters = 3;
    facts.holds = { { tokenFingerprint(seen.token), seen.owner, noteTime - seen.heldMs, noteTime } };

    const QString note = incidentNote(facts);
    QVERIFY2(note.count(u"2 h") == 1 && note.count(u"worker-7") == 1, qPrintable(note));
    for (const char* label : { "**Held by:**", "**Since:**", "**Ends by itself:**", "**Problem:**", "**Alive?**",
             "**Waiting:** 3", "**Fencing:**", "**Afterwards:**", "### Who had it" })
        QVERIFY2(note.contains(QLatin1StringView(label)), qPrintable(QLatin1StringView(label) + u'\n' + note));
}

void IncidentNoteTest::aPresumedAgeDatesTheHold()
{
    IncidentFacts facts = heldFacts();
    LockInspection& seen = facts.impact.seen;
    seen.confidence = 1;
    seen.heldMs = 7'200'000;
    const QString start
        = incidentNote(facts).section(QStringLiteral("**Since:** "), 1).section(QStringLiteral(", for "), 0, 0);

    // Without an idle time, only memory has supplied this age.
    seen.heldBound = HeldBound::AtLeast;
    const QString note = incidentNote(facts);
    QVERIFY2(note.contains(QStringLiteral("**Since:** about %1, for ~ 2 h").arg(start)), qPrintable(note));
}

void IncidentNoteTest::theQueueOfAFreeLockHasNoHolder()
{
    IncidentFacts facts = heldFacts();
    LockInspection& seen = facts.impact.seen;
    seen.key = "redisson_lock_queue:{fair}";
    seen.type = "list";
    seen.family = FamilyRegistry::instance().byName("redisson-queue");
    seen.confidence = 1;
    seen.ttlMs = -1;
    seen.heldMs = 7'200'000;

    const QString note = incidentNote(facts);
    QVERIFY2(note.contains(u"**Held by:** no current holder") && !note.contains(u"**Next:**"), qPrintable(note));
}

void IncidentNoteTest::whatIsOldSaysSo()
{
    IncidentFacts facts = heldFacts();
    QVERIFY(!incidentNote(facts).contains(QStringLiteral("No reply")));
    facts.unansweredMs = noteTime + 9000;
    const QString note = incidentNote(facts);
    QVERIFY2(note.contains(QStringLiteral("**Seen:** 2027-01-15 08:00:00 UTC")), qPrintable(note));
    QVERIFY2(note.contains(QStringLiteral("the server did not reply at 2027-01-15 08:00:09 UTC")), qPrintable(note));
}

void IncidentNoteTest::holdWithAnUnknownStartIsALowerBound()
{
    IncidentFacts facts = heldFacts();
    facts.holds = { { QStringLiteral("aa"), {}, noteTime - 9000, noteTime - 5000, HoldEnd::Released, false },
        { QStringLiteral("bb"), {}, noteTime - 5000, noteTime - 2000, HoldEnd::Released, true } };
    const QString note = incidentNote(facts);
    QVERIFY2(note.contains(QStringLiteral("\u2264 2027-01-15 07:59:51 UTC, for \u2265 4.0 s")), qPrintable(note));
    QVERIFY2(note.contains(QStringLiteral("07:59:55 UTC, for 3.0 s")), qPrintable(note));
}

void IncidentNoteTest::foreignTextStaysText_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("code");
    const auto row = [](const char* text, const char* code) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(code);
    };
    row("plain", "`plain`");
    row("a`b", "``a`b``");
    row("```", "```` ``` ````");
    row("`x", "`` `x ``");
    row("[x](http://evil) <script> @all #1", "`[x](http://evil) <script> @all #1`");
    row("one\n# two", "`one\\x0a# two`");
    row("", "–");
}

void IncidentNoteTest::foreignTextStaysText()
{
    QFETCH(const QString, text);
    QFETCH(const QString, code);
    QCOMPARE(markdownCode(text), code);
    IncidentFacts facts = heldFacts();
    facts.impact.seen.key = text.toUtf8();
    facts.acts = { forcedRelease() };
    facts.acts.first().reason = text;
    const QString note = incidentNote(facts);
    QCOMPARE(note.count(u'\n' + QStringLiteral("# ")), 0);
    QVERIFY2(note.contains(QStringLiteral("Reason: %1.").arg(code)) || text.isEmpty(), qPrintable(note));
}

void IncidentNoteTest::aLockThatIsGoneHasANote()
{
    IncidentFacts facts;
    facts.impact.seen.key = "orders:42";
    facts.acts = { forcedRelease() };
    const QString note = incidentNote(facts);
    QVERIFY(note.contains(QStringLiteral("no current holder")));
    QVERIFY(note.contains(QStringLiteral("Force-release (released)")));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::IncidentNoteTest)
#include "tst_incidentnote.moc"
