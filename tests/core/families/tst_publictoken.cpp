// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "families/guessablevalue.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "support/testseed.h"

#include <QRandomGenerator>
#include <QTest>

namespace lockscope {

namespace {

PublicToken plainTokenOf(const QByteArray& key, const QByteArray& value)
{
    return { FamilyRegistry::instance().byName("plain"), key, value };
}

QByteArray randomTextOf(QRandomGenerator& random, QByteArrayView alphabet, qsizetype size)
{
    QByteArray text;
    while (text.size() < size)
        text += alphabet[random.bounded(alphabet.size())];
    return text;
}

} // namespace

class PublicTokenTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueUnderACredentialsName_data();
    void aValueUnderACredentialsName();
    void aProcessKeepsItsHolderWithAnySeparator();
    void aRecipientIsNoHostWithAnySeparator();
    void randomTokensAreKeptAndShorterCodesAreNot();
    void aRandomPartProtectsNoOtherPart();
    void fourToEightDigitsAreSecretUnderAnyName();
    void aLongNumberUnderACredentialsNameIsNoProcess();
    void theNameOfATokenHidesALongNumber();
};

void PublicTokenTest::aValueUnderACredentialsName_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<bool>("isPublic");
    const auto rows = [](bool isPublic, const QByteArrayList& values) {
        for (const QByteArray& value : values)
            QTest::newRow(value.constData()) << value << isPublic;
    };

    rows(true,
        { "6778f1a2b3c4d", "6778f1a2b3c4d3.12345678", "sms6778f1a2b3c4d", "k3j9x0qz7m2", "\"k3j9x0qz7m2\"",
            "V1StGXR8_Z5jdHi6B-myT", "0b9a1c5e-7d3f-4e0a-9c11-5a2b6d7e8f90", "web:0b9a1c5e-7d3f-4e0a-9c11-5a2b6d7e8f90",
            "01ARZ3NDEKTSV4RRFFQ69G5FAV", "1767225600000-k3j9x0qz7", "1767225600000-0.5432198765432109", "1", "locked",
            "1767225600000", "2026-12-23T14:38:05Z", "0.58211800 1766110321", "locked:1767225600", "worker-3",
            "web-3:4211", "web-3:4211:1767225600000", "deploy@web-3.internal:4211",
            R"({"owner":"bob@example.com","pid":4211})", R"({"host":"web","pid":4211})" });
    rows(false,
        { "730415", "\"730415\"", "s:6:\"730415\";", "i:730415;", "K7Q2-9XPA", "k3j9x0qz7m", "73041598217364",
            "4111111111111111", "sunshine2024", "CorrectHorseBatteryStaple", "correct1horse2battery3", "Summer2026Rain",
            "woaini1314520", "blue-sky-river-42", "730415_1767225600000", "1767225600000-730415",
            "K7Q29X:1767225600000", "730415 1767225600", "2026-12-23T14:38:05Z|730415", "730415_13800138000",
            "bob@example.com:730415", "user-42:730415", "order-17:730415:1767225600000", R"({"owner": "730415"})",
            "locked by 730415", R"({"owner":"bob","code":730415})", R"(a:2:{i:0;i:730415;i:1;s:10:"1767225600";})" });
}

void PublicTokenTest::aValueUnderACredentialsName()
{
    QFETCH(const QByteArray, value);
    QFETCH(const bool, isPublic);
    const PublicToken token = plainTokenOf("lock:sms:15550100", value);

    QCOMPARE(bool(token), isPublic);
    QCOMPARE(token.bytes(), isPublic ? value : QByteArray());
    QCOMPARE(token.fingerprint().isEmpty(), !isPublic);
    QVERIFY(isPublic || token.ownerHints().isEmpty());
    QCOMPARE(bool(plainTokenOf("lock:export", value)), !isShortNumber(value));
}

void PublicTokenTest::aProcessKeepsItsHolderWithAnySeparator()
{
    for (const char separator : QByteArrayView(":-_|#@./,;")) {
        for (const char* host : { "web-3", "ip-10-0-0-7", "api-7d9c5b6f4-x2kqp", "3f2a9c1b5d4e", "deploy@web-3" }) {
            for (const char* pid : { "4211", "8123", "73041" }) {
                const QByteArray value = QByteArrayList { host, pid, "1767225600000" }.join(separator);
                const PublicToken token = plainTokenOf("lock:sms:15550100", value);
                QVERIFY2(token, value.constData());
                QCOMPARE(ownerText(token.ownerHints()), ownerText(plainTokenOf("lock:export", value).ownerHints()));
            }
        }
    }
    QCOMPARE(ownerText(plainTokenOf("lock:otp:bob", "deploy@web-3:4211").ownerHints()), u"deploy@web-3 · pid 4211");
}

void PublicTokenTest::aRecipientIsNoHostWithAnySeparator()
{
    const QByteArrayList recipients { "bob@example.com", "ann@my-company.com", "eve@mail.example.com",
        "eve@mx-1.example.co.uk", "worker@nodemail.com", "k3j9x0qz7m2@example.com", "a.b+shop@163.com",
        "bob@corp.local", "user-42", "u42", "usr_8f3a", "ann.lee", "john.doe2", "bob42", "acct-77" };
    for (const char separator : QByteArrayView(":-_|#./,; ")) {
        for (const QByteArray& recipient : recipients) {
            const QByteArrayList parts { recipient, "730415", "1767225600000", "0b9a1c5e7d3f4e0a9c115a2b6d7e8f90" };
            for (const qsizetype count : { 2, 3 }) {
                const QByteArray value = parts.first(count).join(separator);
                QVERIFY2(!plainTokenOf("lock:otp:bob", value), value.constData());
            }

            const QString holder = ownerText(plainTokenOf("lock:otp:bob", parts.join(separator)).ownerHints());
            QVERIFY2(!holder.contains(u"730415"), qPrintable(holder));
        }
    }
    for (const char* value : { "ann@my-company.com:4821", "bob@localhost:736306", "bob2@mail-1.co.uk:7758",
             R"({"owner":"bob@example.com:769872"})" })
        QVERIFY2(!plainTokenOf("lock:otp:bob", value), value);
}

/// Some random texts read like words by chance, and lose their fingerprint.
void PublicTokenTest::randomTokensAreKeptAndShorterCodesAreNot()
{
    QRandomGenerator random(testSeed());
    for (const QByteArrayView alphabet : { "0123456789abcdef", "0123456789abcdefghijklmnopqrstuvwxyz",
             "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" }) {
        const auto keptOf1000 = [&](qsizetype size) {
            int kept = 0;
            for (int i = 0; i < 1000; ++i)
                kept += plainTokenOf("lock:otp:bob", randomTextOf(random, alphabet, size)) ? 1 : 0;
            return kept;
        };

        QCOMPARE_GE(keptOf1000(11), 920);
        QCOMPARE_GE(keptOf1000(16), 960);
        QCOMPARE_GE(keptOf1000(24), 985);
        // A few short texts contain a word for a worker, or are a time.
        QVERIFY(keptOf1000(6) <= 5 && keptOf1000(10) <= 10);
    }
}

void PublicTokenTest::aRandomPartProtectsNoOtherPart()
{
    const auto hintNames = [](const QByteArray& key, const QByteArray& value) {
        QByteArrayList names;
        for (const QList<OwnerHint> hints = plainTokenOf(key, value).ownerHints(); const OwnerHint& hint : hints)
            names += hint.name;
        return names.join(' ');
    };

    QCOMPARE(hintNames("lock:export", "730415-1767225600000-k3j9x0qz7m2"), "pid created_at");
    QCOMPARE(hintNames("lock:otp:bob", "730415-1767225600000-k3j9x0qz7m2"), "created_at");
    QCOMPARE(hintNames("lock:export", "\"k3j9x0qz7m2\""), "text");
    QCOMPARE(hintNames("lock:otp:bob", "\"k3j9x0qz7m2\""), "");
    QCOMPARE(hintNames("lock:otp:bob", "web-3:4211"), "host pid");
}

void PublicTokenTest::fourToEightDigitsAreSecretUnderAnyName()
{
    for (const char* key : { "lock:export", "lock:yanzhengma:13800138000", "orders:42" }) {
        for (const char* code : { "0042", "4242", "730415", "73041598", "\"730415\"", "i:730415;", "s:4:\"4242\";" }) {
            const PublicToken token = plainTokenOf(key, code);
            QVERIFY2(token.isSecret() && token.fingerprint().isEmpty() && token.ownerHints().isEmpty(), code);
        }
        for (const char* value : { "1", "0", "true", "421", "1767225600", "1767225600000", "1767225600.25" })
            QVERIFY2(!plainTokenOf(key, value).fingerprint().isEmpty(), value);
    }
}

void PublicTokenTest::aLongNumberUnderACredentialsNameIsNoProcess()
{
    const QList<std::pair<QByteArray, QString>> hosts { { "worker3:730416", QStringLiteral("worker3") },
        { "730420@web-3", QStringLiteral("web-3") }, { "web-3:730005", QStringLiteral("web-3") },
        { "web-3:730415:1767225600000", QStringLiteral("web-3") },
        { "web-3|730415|1767225600000", QStringLiteral("web-3") }, { "web-3:4211:730415", QStringLiteral("web-3") },
        { "api-7d9c5b6f4-x2kqp:730415", QStringLiteral("api-7d9c5b6f4-x2kqp") },
        { R"({"host":"web-3","pid":730415})", QStringLiteral("web-3") }, { "ann.lee:730415", {} },
        { "bob@example.com:730415", {} } };
    for (const auto& [value, host] : hosts) {
        const PublicToken token = plainTokenOf("lock:otp:bob", value);
        QVERIFY2(token.fingerprint().isEmpty(), value.constData());
        QCOMPARE(ownerText(token.ownerHints()), host);
        QVERIFY2(plainTokenOf("lock:export", value), value.constData());
    }

    const QByteArray random = "web-3:730415:0b9a1c5e-7d3f-4e0a-9c11-5a2b6d7e8f90";
    QVERIFY(!plainTokenOf("lock:otp:bob", random).fingerprint().isEmpty());
    QCOMPARE(ownerText(plainTokenOf("lock:otp:bob", random).ownerHints()), u"web-3");
    QCOMPARE(ownerText(plainTokenOf("lock:export", random).ownerHints()), u"web-3 · pid 730415");
    QVERIFY(plainTokenOf("lock:otp:bob", "3f2a9c123456:4211"));
}

void PublicTokenTest::theNameOfATokenHidesALongNumber()
{
    for (const char* key : { "lock:token:bob", "lock:reset_token:bob", "lock:authToken:bob" }) {
        const PublicToken token = plainTokenOf(key, "web-1:730104");
        QVERIFY2(token.fingerprint().isEmpty(), key);
        QCOMPARE(ownerText(token.ownerHints()), u"web-1");
        QCOMPARE(
            ownerText(plainTokenOf(key, "web-1:730104:0b9a1c5e-7d3f-4e0a-9c11-5a2b6d7e8f90").ownerHints()), u"web-1");
        QVERIFY2(plainTokenOf(key, "web-1:4211"), key);
    }
    for (const char* key : { "lock:token_refresh:7", "lock:search-index", "lock:user_id:7" })
        QVERIFY2(plainTokenOf(key, "web-1:730104"), key);
    QVERIFY(
        PublicToken(FamilyRegistry::instance().byName("phpredis-session"), "PHPREDIS_SESSION:a_LOCK", "web-1|730104"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::PublicTokenTest)
#include "tst_publictoken.moc"
