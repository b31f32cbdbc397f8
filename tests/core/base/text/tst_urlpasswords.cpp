// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/urlpasswords.h"
#include "support/testseed.h"

#include <QTest>

namespace lockscope {

class UrlPasswordsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void masks_data();
    void masks();
    void maskingComesBeforeShortening();
    void anyBytesKeepTheirOffsets();
};

void UrlPasswordsTest::masks_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QByteArray>("shown");
    const auto row = [](const char* value, const char* shown) {
        QTest::newRow(value) << QByteArray(value) << QByteArray(shown ? shown : value);
    };
    row("redis://:s3cret@cache:6379/0", "redis://:***@cache:6379/0");
    row("job postgres://app:p@ss@db/x done", "job postgres://app:***@db/x done");
    row("redis://:q/Z3+a=@cache/0", "redis://:***@cache/0");
    row("smtp://me@corp.example:s3cret@mail", "smtp://me@corp.example:***@mail");
    row("amqp://a:one@h1,amqp://b:two@h2", "amqp://a:***@h1,amqp://b:***@h2");
    row(R"({"url":"mysql:\/\/root:s3cret@db","by":"a@b"})", R"({"url":"mysql:\/\/root:***@db","by":"a@b"})");
    row("jdbc:postgresql://db/x?user=a&Password=s3cret&ssl=1", "jdbc:postgresql://db/x?user=a&Password=***&ssl=1");
    row("https://ghp_0123456789abcdefghij@git.example/x", "https://***@git.example/x");
    for (const char* harmless :
        { "https://example.org:8443/users/a@b.example", "ssh://ops1@bastion:22", "worker:7@host", "redis://app:@cache",
            "http://[::1]:80/a@b", "gid://app/User/1:lock@x", "http://a:80 mail@b", "://" })
        row(harmless, nullptr);
}

void UrlPasswordsTest::masks()
{
    QFETCH(const QByteArray, value);
    QFETCH(const QByteArray, shown);
    QCOMPARE(displayText(value).toUtf8(), shown);
    QCOMPARE(unmaskedText(value).toUtf8(), value);
    QCOMPARE(tokenMeant(shown, { "another", value }).value_or(QByteArray()), value);
}

void UrlPasswordsTest::maskingComesBeforeShortening()
{
    const QByteArray value = "redis://:zzzzzzzzzzzzzzzzzzzzzzzz@cache.example.org:6379/0";
    for (int width = 1; width < value.size(); ++width)
        QVERIFY(!displayText(value, width).contains(u'z'));
    // Two tokens that differ only in the password cannot be told apart by what is shown.
    QVERIFY(!tokenMeant(displayText(value).toUtf8(), { value, QByteArray(value).replace('z', 'y') }));
}

void UrlPasswordsTest::anyBytesKeepTheirOffsets()
{
    const QByteArrayList pieces { "://", ":\\/\\/", ":", "@", "/", "?", "&", ";", "=", "password=", "a", "80", "[", ",",
        " ", "\"", "#", "\xff" };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 20'000; ++round) {
        QByteArray value;
        for (int count = random.bounded(12); count > 0; --count)
            value += pieces[random.bounded(int(pieces.size()))];
        const QByteArray masked = withMaskedUrls(value, MaskLength::Kept);
        QVERIFY2(
            std::ranges::equal(masked, value, [](char a, char b) { return a == b || a == '*'; }), value.constData());
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::UrlPasswordsTest)
#include "tst_urlpasswords.moc"
