// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/addresssecrets.h"
#include "base/text/argumentmask.h"

#include <QTest>

#include <array>

namespace lockscope {

/// Passwords in texts in which addresses stand.
class AddressSecretsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void passwordsAreHidden_data();
    void passwordsAreHidden();
    void namesAreToldFromPasswords();
    void argumentsAreMaskedInPlace();
};

void AddressSecretsTest::passwordsAreHidden_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("shown");
    const auto row = [](const char* text, const char* shown) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(shown);
    };
    row("redis://SECRET@h:1/0", "redis://***@h:1/0");
    row("redis://ops:SECRET@h", "redis://ops:***@h");
    row("redis://:S@h", "redis://:*@h");
    row("redis://ops:SE@CR:ET@h", "redis://ops:***@h");
    row("redis://ops:SE/CR?ET@h", "redis://ops:***@h");
    row("redis://h/0?ssh=ops@bastion", "redis://h/0?ssh=ops@bastion");
    row("a redis://SECRET@h and rediss://u:SECRET@g", "a redis://***@h and rediss://u:***@g");
    row("redis://u:SECRET@h,redis://u:SECRET@g;redis://SECRET@f", "redis://u:***@h,redis://u:***@g;redis://***@f");
    row("['redis://:SECRET@h/0','redis://:SE/CRET@g/0']", "['redis://:***@h/0','redis://:***@g/0']");
    row("redis://h?ssh=ops@bastion,redis://u:SECRET@g", "redis://h?ssh=ops@bastion,redis://u:***@g");
    row("redis://@h,redis://u:SECRET@g", "redis://@h,redis://u:***@g");
    row("redis://u:SE://CRET@h", "redis://u:***@h");
    row("redis://h?db=1&password=SECRET&x=y", "redis://h?db=1&password=***&x=y");
    row("h:6380,password=SECRET=,ssl=True", "h:6380,password=***,ssl=True");
    row("redis-cli -h h -a SECRET -n 1", "redis-cli -h h -a *** -n 1");
    row("redis-cli --pass 'SEC RET'", "redis-cli --pass ***");
    row("redis-cli -a SEC\\ RET -n 1", "redis-cli -a *** -n 1");
    row("VALKEYCLI_AUTH=SECRET valkey-cli", "VALKEYCLI_AUTH=*** valkey-cli");
    row("REDISCLI_AUTH=SECRET redis-cli", "REDISCLI_AUTH=*** redis-cli");
    row("REDISCLI_AUTH='SEC RET' redis-cli", "REDISCLI_AUTH=*** redis-cli");
    row("REDISCLI_AUTH=\"SE\\\"C\"RET redis-cli", "REDISCLI_AUTH=*** redis-cli");
    row("redis://h?password=SE,C'RET&x=y", "redis://h?password=***&x=y");
    row("h:6380,password=SE&C'RET,ssl=True", "h:6380,password=***,ssl=True");
    row("REDIS_HOST=h\nREDIS_PASSWORD=SECRET", "REDIS_HOST=h\nREDIS_PASSWORD=***");
    row("spring.redis.password=SECRET", "spring.redis.password=***");
    row("redis:\n  host: h\n  password: SECRET", "redis:\n  host: h\n  password: ***");
    row("Redis(host='h', password='SEC RET')", "Redis(host='h', password=***)");
    row(R"({"host": "h", "password": "SECRET"})", R"({"host": "h", "password": ***})");
    row("the password: ask the team", "the password: ask the team");
    row("ask a@b, auth=ldap, take -a seat", "ask a@b, auth=ldap, take -a seat");
    row("lock:a@b", "lock:a@b");
}

void AddressSecretsTest::passwordsAreHidden()
{
    QFETCH(QString, text);
    QFETCH(QString, shown);
    QCOMPARE(withoutSecrets(text), shown);
    QCOMPARE(withoutSecrets(shown), shown);
}

void AddressSecretsTest::namesAreToldFromPasswords()
{
    for (const char* name : { "ops", "default", "orders-service", "team.a", "Admin", "reader-2" })
        QVERIFY2(looksLikeUserName(QString::fromLatin1(name)), name);
    for (const char* word : { "", "s3cret", "SECRET", "mypassword", "P4ssw0rd", "foobared", "hunter2", "pdeadbeef01",
             "Ab1", "a=b", "correcthorsebattery", "7c9e6679", "***" })
        QVERIFY2(!looksLikeUserName(QString::fromLatin1(word)), word);
    for (const char* name : { "app1", "OPS", "svc_orders2" })
        QVERIFY2(!looksLikePassword(QString::fromLatin1(name)), name);
    QCOMPARE(withoutSecrets(QStringLiteral("redis://ops@h redis://s3cret@h"), LoneWord::Judged),
        QStringLiteral("redis://ops@h redis://***@h"));
    QCOMPARE(withoutSecrets(QStringLiteral("redis://ops@h,redis://s3cret@h"), LoneWord::Judged),
        QStringLiteral("redis://ops@h,redis://***@h"));
}

void AddressSecretsTest::argumentsAreMaskedInPlace()
{
    std::array<QByteArray, 6> words { "lockscope-cli", "--uri=redis://SECRET@h/1", "redis://u:SECRET@g", "lock:\xff",
        "--", "redis://u:kept@h" };
    std::array<char*, 6> arguments {};
    for (size_t i = 0; i < words.size(); ++i)
        arguments[i] = words[i].data();
    maskUriPasswords(int(arguments.size()), arguments.data());
    QCOMPARE(QByteArray(arguments[1]), QByteArray("--uri=redis://***@h/1"));
    QCOMPARE(QByteArray(arguments[2]), QByteArray("redis://u:***@g"));
    QCOMPARE(QByteArray(arguments[3]), QByteArray("lock:\xff"));
    QCOMPARE(QByteArray(arguments[5]), QByteArray("redis://u:kept@h"));
    QVERIFY(!words[1].contains("SECRET") && !words[2].contains("SECRET") && !words[1].contains("RET"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::AddressSecretsTest)
#include "tst_addresssecrets.moc"
