// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/model/tokencontents.h"
#include "support/testseed.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class TokenContentsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tokensAreDecoded_data();
    void tokensAreDecoded();
    void aFutureTimeIsNoStart();
    void aGuessedTimeProvesNoAge();
    void aRecordNamesItsStart_data();
    void aRecordNamesItsStart();
    void aDateNamedCreatedAtIsReadAsBefore();
    void anyBytesCanBeDecoded();
    void eachHolderHasItsAge();
};

void TokenContentsTest::tokensAreDecoded_data()
{
    QTest::addColumn<QByteArray>("process");
    QTest::addColumn<qint64>("timeMs");
    const auto row = [](const char* token, const char* process, qint64 timeMs) {
        QTest::newRow(token) << QByteArray(process) << timeMs;
    };

    constexpr qint64 ms = 1'700'000'000'000;
    row("812-1700000000000-p7c2v8n4b1x", "/812", ms);
    row("812:1700000000:p7c2v8n4b1x", "/812", ms);
    row("812_1700000000.25", "/812", ms + 250);
    row("web-3-812-1700000000000", "web-3/812", ms);
    row("web-3:812:1700000000000", "web-3/812", ms);
    row("web-3:812:main:1700000000000", "web-3/812", ms);
    row("1700000000000-0.8391", "/", ms);
    row("5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5:1700000000000", "/", ms);
    row("638355968000000000", "/", ms);
    row("order-812-1700000000000", "/", ms);
    row("api-worker-3-1700000000000", "/", ms);
    for (const char* token :
        { "1700000000", "1700000000000", "812-1700000000", "scan-1700000000000.pdf", "i:1700000000000;" })
        row(token, "/", 0);
}

void TokenContentsTest::tokensAreDecoded()
{
    const HostAndPid process = decodeToken(QTest::currentDataTag()).process;
    QTEST(QByteArray(process.host + '/' + process.pid), "process");
    QTEST(process.timeMs, "timeMs");
}

void TokenContentsTest::aFutureTimeIsNoStart()
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const QList<OwnerHint> hints = ownerHintsByShape("812-" + QByteArray::number(nowMs + 3'600'000) + "-p7c2v8n4b1x");
    QCOMPARE(hints.size(), 1);
    QCOMPARE(ownerText(hints), u"pid 812");

    // Nothing suggests that this number is a time at all.
    LockRecord record;
    record.token = QByteArray::number(nowMs / 1000 + 3'000'000);
    QVERIFY(!storedDeadlineMs(record));
}

void TokenContentsTest::aGuessedTimeProvesNoAge()
{
    LockRecord record;
    record.token = "812-1700000000000-p7c2v8n4b1x";
    record.family = FamilyRegistry::instance().byName("plain");
    const SteadyTime now = record.firstSeen;

    for (const AgeDoubt doubt : { AgeDoubt::None, AgeDoubt::Scripts, AgeDoubt::Save, AgeDoubt::Unchecked }) {
        for (const qint64 idleSeconds : { -1, 0, 100, 599, 600, 5000 }) {
            LockRecord withoutToken = record;
            setAge(withoutToken, { .idleSeconds = idleSeconds, .idleDoubt = doubt });
            AgeEvidence evidence = ageEvidenceOf(0, ownerHintsByShape(record.token), 1'700'000'600'000, idleSeconds);
            evidence.idleDoubt = doubt;
            setAge(record, evidence);

            QVERIFY(record.ageDoubt == doubt);
            QVERIFY(record.surelyHeldFor(now) == withoutToken.surelyHeldFor(now));
            QVERIFY(record.heldBound(now) == (idleSeconds <= 100 ? HeldBound::AtMost : HeldBound::AtLeast));
            QCOMPARE(hasGuessedAge(record), idleSeconds <= 100);
        }
    }
}

void TokenContentsTest::aRecordNamesItsStart_data()
{
    QTest::addColumn<qint64>("ageMs");
    for (const char* fields : { R"("createdAt":1700000000000)", R"("created_at":1700000000)",
             R"("ACQUIRED_AT":"1700000000")", R"("lockedat":1699999999.9999)", R"("StartTime":"2023-11-14T22:13:20Z")",
             R"("held-since":"2023-11-14 23:13:20+01:00")", R"("acquireTimeMs":1700000000000,"renewTime":1700000500)",
             R"("startedAt":1690000000,"acquiredAt":1700000000)", R"("lockTime":1700000000000)" })
        QTest::newRow(fields) << qint64(600'000);

    for (const char* fields : { R"("expiresAt":1700000000)", R"("locked_until":1700000000)",
             R"("renewedAt":1700000000)", R"("updated_at":1700000000)", R"("timestamp":1700000000)",
             R"("processStartedAt":1700000000)", R"("lastAcquired":1700000000)", R"("createdBy":1700000000)",
             R"("createdAt":1700009000)", R"("createdAt":"2023-11-14T12:13:20")", R"("started":true)",
             R"("lockTime":30000)", R"("unlockTime":1700000000)" })
        QTest::newRow(fields) << qint64(-1);
}

void TokenContentsTest::aRecordNamesItsStart()
{
    const QByteArray token = R"({"owner":"web-1",)" + QByteArray(QTest::currentDataTag()) + '}';
    const AgeEvidence evidence = ageEvidenceOf(0, ownerHintsByShape(token), 1'700'000'600'000, -1);

    QTEST(evidence.tokenMs, "ageMs");
    QVERIFY(evidence.tokenMs < 0 || evidence.isTokenTimeGuessed);
}

void TokenContentsTest::aDateNamedCreatedAtIsReadAsBefore()
{
    const auto evidenceOf = [](const QString& date) {
        const QByteArray token = R"({"owner":"web-1","created_at":")" + date.toUtf8() + "\"}";
        return ageEvidenceOf(0, ownerHintsByShape(token), 1'700'000'600'000, -1);
    };
    const QDateTime start = QDateTime::fromSecsSinceEpoch(1'700'000'000);

    const AgeEvidence withZone = evidenceOf(start.toUTC().toString(Qt::ISODate));
    QVERIFY(withZone.tokenMs == 600'000 && !withZone.isTokenTimeGuessed);

    const AgeEvidence local = evidenceOf(start.toString(Qt::ISODate));
    QVERIFY(local.tokenMs == 600'000 && local.isTokenTimeGuessed);
}

void TokenContentsTest::anyBytesCanBeDecoded()
{
    const QByteArrayList pieces { "1700000000", "000", "63835596", "812", "web-1", "-", ":", ".", "@", "_", "\xff" };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 20'000; ++round) {
        QByteArray token;
        for (int count = random.bounded(9); count > 0; --count)
            token += pieces.at(random.bounded(pieces.size()));

        const TokenTime time = timeInToken(token).value_or(TokenTime {});
        const HostAndPid process = decodeToken(token).process;
        QVERIFY2(time.start + time.size <= token.size() && token.contains(process.host) && token.contains(process.pid),
            token.constData());
    }
}

void TokenContentsTest::eachHolderHasItsAge()
{
    LockRecord record;
    record.mode = LockMode::Semaphore;
    const SteadyTime now = record.firstSeen + 1h;
    const auto ageText = [&](const LockHolder& holder) {
        const std::optional<HoldAge> age = holdAgeOf(record, holder, now);
        return age ? QStringLiteral("%1 %2").arg(heldBoundName(age->bound)).arg(age->length / 1s) : QString();
    };

    QCOMPARE(ageText({ .token = "a", .storedMs = 1, .since = now - 2h }), u"exact 7200");
    QCOMPARE(ageText({ .token = "a", .since = now - 5s }), u"at_least 5");
    QCOMPARE(ageText({ .token = "a" }), QString());
    record.mode = LockMode::Exclusive;
    QCOMPARE(ageText({ .token = "a" }), u"at_least 3600");
    record.state = LockState::Stale;
    QCOMPARE(ageText({ .token = "a", .storedMs = 1, .since = now - 2h }), u"at_least 3600");
}

QTEST_GUILESS_MAIN(TokenContentsTest)
#include "tst_tokencontents.moc"
