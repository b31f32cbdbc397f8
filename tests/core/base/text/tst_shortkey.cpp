// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/shortkey.h"

#include "base/text/bytetext.h"
#include "base/text/shellword.h"
#include "support/testseed.h"

#include <QRandomGenerator>
#include <QTest>

namespace lockscope {

using namespace Qt::StringLiterals;

class ShortKeyTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void randomTextIsShortened();
    void ordinaryKeysStayWhole();
    void generatedTokensAreFound();
    void textsHaveTheShortForm();
    void serversAndHostsStay();
    void pagesKeepTheirMarkup();
};

static QByteArray firstJobKey() { return "lock:job:01936c5e-7d3f-7e0a-9c11-5a2b6d7e8f90"; }
static QByteArray secondJobKey() { return "lock:job:01936c5e-7d40-7b21-8e57-c3d41f0a66b2"; }

void ShortKeyTest::randomTextIsShortened()
{
    const QList<std::pair<QByteArray, QString>> forms {
        { "PHPREDIS_SESSION:k7q2m9x4c1v8b5n3z6l0p2r4t7_LOCK", u"PHPREDIS_SESSION:k7q2m9…_LOCK"_s },
        { "PHPREDIS_SESSION:FZ1wUVl4nuYV,d8fNYvvDbzDZS_LOCK", u"PHPREDIS_SESSION:FZ1wUV…_LOCK"_s },
        { "sess_9f86d081884c7d659a2feaa0c55ad015", u"sess_9f86d0…"_s },
        { firstJobKey(), u"lock:job:01936c…"_s },
        { "{user:V1StGXR8_Z5jdHi6B-myT}:lock", u"{user:V1StG…}:lock"_s },
        { "lock:card:4111111111111111", u"lock:card:4111…"_s },
        { "lock:https://example.org/a?api_key=Qm9n+dXNT/ZXNzaW9uS2V5MTIz",
            u"lock:https://example.org/a?api_key=Qm9n+d…"_s },
        { "lock:" + QByteArray::fromHex("9f86d0ff884c7d959a2feaa0c5dad015"), u"lock:…"_s },
    };
    for (const auto& [key, form] : forms) {
        const QString text = shortKeyText(key);
        QCOMPARE(text.section(u'~', 0, -2), form);
        QVERIFY(isShortKeyOf(text.toUtf8(), key));
        QVERIFY(!isShortKeyOf(text.toUtf8(), QByteArray(key + 'x')));
        QCOMPARE(shortKeyText(text.toUtf8()), text);
        QCOMPARE(withShortKeys(text, { key }), text);
    }
    QVERIFY(!isShortKeyOf(shortKeyText(firstJobKey()).toUtf8(), secondJobKey()));
}

void ShortKeyTest::ordinaryKeysStayWhole()
{
    for (const QByteArrayView key :
        { "lock:orders:42", "lock:InventoryReconciliationJob", "lock:yanzhengma:13800138000",
            "laravel_database_laravel_cache_framework/schedule", "redisson_lock_queue:{billing-eu-west-1}",
            "lock:report:2026-12-23T14-38-05Z", "k8s-prod-us-east-1-db-migration-v2", "lock:nightlyreportbackupjob",
            "lock:batch_20261223_000417", "lock:1767225600000", "lock:seats:a1f,b2g,c3h,d4j,e5k,f6m,g7n",
            "lock:kkkkkkkkkkkkkkkkkkkk", "锁:订单:42", "\xac\xed\x01\x05t\x01\x0block:orders" }) {
        QCOMPARE(shortKeyText(key), displayText(key));
        QVERIFY(!isShortKey(key));
    }
}

/// A few of the shortest random texts read like words by chance.
void ShortKeyTest::generatedTokensAreFound()
{
    QRandomGenerator random(testSeed());
    const QByteArray lower = "abcdefghijklmnopqrstuvwxyz";
    const QByteArray base62 = "0123456789" + lower + lower.toUpper();
    for (const QByteArray& alphabet : QByteArrayList {
             "0123456789", "0123456789abcdef", lower, base62.left(36), base62, base62 + "-_", base62 + "+/" }) {
        const auto missedOf1000 = [&](qsizetype size) {
            int missed = 0;
            for (int i = 0; i < 1000; ++i) {
                QByteArray token;
                while (token.size() < size)
                    token += alphabet[random.bounded(alphabet.size())];
                const QString text = shortKeyText(QByteArray("session_" + token + "_LOCK"));
                missed += text.contains(QLatin1StringView(token.right(size / 2))) ? 1 : 0;
            }
            return missed;
        };

        QCOMPARE_LE(missedOf1000(20), 20);
        QCOMPARE_LE(missedOf1000(32), 4);
    }
}

void ShortKeyTest::textsHaveTheShortForm()
{
    const QByteArrayList keys { firstJobKey(), secondJobKey(), "it's:9f86d081884c7d659a2feaa0c55ad015" };
    const auto shortened = [&keys](const QString& text) { return withShortKeys(text, keys); };
    for (const QByteArray& key : keys) {
        const QString form = shortKeyText(key);
        QCOMPARE(shortened(displayText(key) + u" is held."), QString(form + u" is held."));
        QCOMPARE(shortened(displayText(key, 30) + u" is held."), QString(form + u" is held."));
        QCOMPARE(shortened(form), form);
    }
    QCOMPARE(shortened(shellWord(keys.last())), shellWord(shortKeyText(keys.last()).toUtf8()));
    QCOMPARE(shortened(u"job 01936c5e-7d3f-7e0a-9c11-5a2b6d7e8f90"_s), u"job 01936c…"_s);
    QCOMPARE(shortened(u"waits for lock:k7q2m9x4c1v8b5n3z6l0"_s), u"waits for lock:k7q2m…"_s);
    QCOMPARE(shortened(u"list --match 'k7q2m9x4c1v8b5n3z6l0:*'"_s), u"list --match 'k7q2m*:*'"_s);

    const QString row = displayText(firstJobKey()) + u"  3 s";
    QCOMPARE(shortened(row).size(), row.size());
}

void ShortKeyTest::serversAndHostsStay()
{
    const QString text = u"api-7d9c5b6f4d-x2kqp on k7q2m9x4c1v8b5n3.example.org: show --uri "
                         "redis://z6l0p2r4t7k7q2m9.example.org --password-file '/run/x4c1v8b5n3z6l0p2r4 t7'"_s;
    QCOMPARE(withShortKeys(text, { firstJobKey() }, { u"k7q2m9x4c1v8b5n3.example.org"_s }), text);
}

void ShortKeyTest::pagesKeepTheirMarkup()
{
    const QByteArray key = "<a&b>:k7q2m9x4c1v8b5n3z6l0";
    const QString page = u"<img src=\"data:image/png;base64,iVBORw0KGgoAAAANSUhEUg\"><p>%1</p>"_s;
    QCOMPARE(htmlWithShortKeys(page.arg(displayText(key).toHtmlEscaped()), { key }),
        page.arg(shortKeyText(key).toHtmlEscaped()));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ShortKeyTest)
#include "tst_shortkey.moc"
