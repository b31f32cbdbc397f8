// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "memory/agefile.h"
#include "problems/incidentvalues.h"
#include "recording/recordingentries.h"
#include "recording/search/eventstory.h"

#include <QTest>

namespace lockscope {

namespace {

LockRecord oldPlainKey(const QByteArray& key, const QByteArray& value)
{
    LockRecord lock;
    lock.key = key;
    lock.token = value;
    lock.family = FamilyRegistry::instance().byName("plain");
    lock.verifiedAt = lock.firstSeen + std::chrono::minutes(1);
    return lock;
}

LockEvent handoverOf(const LockRecord& lock)
{
    LockEvent event;
    event.kind = LockEventKind::HolderChanged;
    event.family = lock.family;
    event.key = lock.key;
    event.token = event.previousToken = lock.token;
    event.hasToken = event.hasPreviousToken = true;
    return event;
}

/// The entries for the lock and for a change of its holder, with token prefixes.
QByteArray recordedBytesOf(const LockRecord& lock)
{
    QByteArray bytes;
    TokenSource tokens(8);
    EntryWriter writer(tokens, [&bytes](QByteArrayView entries) { bytes.append(entries); });
    writer.lock(lock, nullptr, lock.verifiedAt);
    writer.event(handoverOf(lock));
    writer.flush();
    return bytes;
}

} // namespace

class SecretValueTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesKeepOnlyTheFingerprintsOfTokens_data();
    void filesKeepOnlyTheFingerprintsOfTokens();
    void dataUnderAnyNameHasNoStoredAge();
    void aShortNumberIsRecordedUnderNoName();
    void aCodeBesideAHostLeavesOnlyTheHost();
};

void SecretValueTest::filesKeepOnlyTheFingerprintsOfTokens_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<bool>("isToken");
    const auto row = [](const char* key, const char* value, bool isToken) {
        QTest::newRow(key) << QByteArray(key) << QByteArray(value) << isToken;
    };
    row("otp:bob", "730415", false);
    row("card:7:pin", "4711", false);
    row("verify:email:9", "K7Q2-9XPA", false);
    row("password:bob", "sunshine", false);
    row("login:code:bob", R"({"code":730415})", false);
    row("smsCode:bob", "730415", false);
    row("2fa:bob", "730415", false);
    row("orders:9e2fa1", "K7Q2-9XPA", true);
    for (const char* key : { "lock:otp:bob", "sms:lock:15550100", "lock:password:2", "PinLock:7", "mutex:smscode:7",
             "lock:verify:code:7", "user:7:2fa:lock", "lock:passwords:7", "otplock:7", "lease:loginCode:7" })
        row(key, "730415", false);
    for (const char* key : { "lock:otp2:bob", "lock:user42otp", "lock:sms13800138000", "lock:2FACode:1",
             "lock:OTPcode:1", "lock:userpassword:1", "lock:api_key:1", "lock:one_time_code:1" })
        row(key, "730415", false);
    for (const char* key : { "lock:hotpath:7", "lock:shipping:7", "lock:order:7b2fa4" })
        row(key, "K7Q2-9XPA", true);
    for (const char* key : { "lock:order:id:7", "lock:session:7", "lock:login:7", "lock:coupon:code:7", "spinlock:7" })
        row(key, "K7Q2-9XPA", true);
    row("lock:password:reset", "9f86d081884c7d659a2feaa0c55ad015", true);
    row("orders:42", "alice", true);
    row("search:index", "worker-3", true);
    row("session:7", "9f86d081884c7d659a2feaa0c55ad015", true);
}

void SecretValueTest::filesKeepOnlyTheFingerprintsOfTokens()
{
    QFETCH(const QByteArray, key);
    QFETCH(const QByteArray, value);
    QFETCH(const bool, isToken);
    const LockRecord lock = oldPlainKey(key, value);

    QCOMPARE(isAgeWorthStoring(lock), isToken);
    QCOMPARE(!incidentHoldOf(lock).fingerprint.isEmpty(), isToken);
    for (const LockStory story = storyOf(handoverOf(lock)); const StoryEvent& step : story)
        QCOMPARE(!step.client.isEmpty(), isToken);
    // A recording that is the same for another value reveals nothing about this one.
    QCOMPARE(recordedBytesOf(lock) != recordedBytesOf(oldPlainKey(key, "555123")), isToken);
}

void SecretValueTest::dataUnderAnyNameHasNoStoredAge()
{
    LockRecord lock = oldPlainKey("text:bob", "730415");
    lock.ownVerdict = Verdict::None;
    QVERIFY(!isAgeWorthStoring(lock));
    lock.token = "1";
    QVERIFY(isAgeWorthStoring(lock));
}

void SecretValueTest::aShortNumberIsRecordedUnderNoName()
{
    for (const char* key : { "lock:yanzhengma:13800138000", "lock:verify:bob", "lock:export" }) {
        const LockRecord lock = oldPlainKey(key, "730415");
        QVERIFY(incidentHoldOf(lock).fingerprint.isEmpty());
        QCOMPARE(recordedBytesOf(lock), recordedBytesOf(oldPlainKey(key, "4242")));
        QVERIFY(isAgeWorthStoring(lock));
    }
}

void SecretValueTest::aCodeBesideAHostLeavesOnlyTheHost()
{
    const QByteArray recorded = recordedBytesOf(oldPlainKey("lock:otp:bob", "web-3:730415"));
    QCOMPARE(recorded, recordedBytesOf(oldPlainKey("lock:otp:bob", "web-3:555123")));
    QVERIFY(recorded.contains("web-3"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::SecretValueTest)
#include "tst_secretvalue.moc"
