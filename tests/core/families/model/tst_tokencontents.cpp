// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/model/tokencontents.h"
#include "support/testseed.h"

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
