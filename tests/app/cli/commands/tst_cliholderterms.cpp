// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// A release by a host's name spares every other host.
class CliHolderTermsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void aReleaseMatchesWholeWords_data();
    void aReleaseMatchesWholeWords();
    void otherTermsMatchAnyPart();
    void yesRefusesSeveralHosts_data();
    void yesRefusesSeveralHosts();
    void yesRefusesOneUserOnSeveralHosts();
    void thePreviewNamesSeveralHosts();
    void onlyTheNamedReaderIsReleased();

private:
    /// Gives the locks `lock:0`, `lock:1` and so on these tokens.
    void hold(const QByteArrayList& tokens);
    CliResult release(const QString& filter)
    {
        return m_cli->run(u"force-release --reason x --yes --watch-after 0 --filter"_s.split(u' ') << filter);
    }
    /// The numbers of the locks that `list` shows for the filter.
    QString listed(const QString& filter = u"lock:*"_s);

    std::unique_ptr<CliFixture> m_cli;
};

void CliHolderTermsTest::hold(const QByteArrayList& tokens)
{
    for (qsizetype i = 0; i < tokens.size(); ++i)
        m_cli->ask({ "SET", "lock:" + QByteArray::number(i), tokens.at(i), "EX", "600" });
}

QString CliHolderTermsTest::listed(const QString& filter)
{
    const QJsonArray locks = m_cli->run({ u"list"_s, u"--json"_s, u"--filter"_s, filter }).json()[u"locks"].toArray();
    QStringList numbers;
    for (const auto& lock : locks)
        numbers += lock.toObject().value(u"key").toString().section(u':', 1);
    numbers.sort();
    return numbers.join(QString());
}

void CliHolderTermsTest::aReleaseMatchesWholeWords_data()
{
    QTest::addColumn<QString>("filter");
    for (const char* filter : { "holder:web-3", "host:WEB-3", "owner:\"web-3\" ttl>1s", "holder:=web-3" })
        QTest::newRow(filter) << QString::fromLatin1(filter);
}

void CliHolderTermsTest::aReleaseMatchesWholeWords()
{
    QFETCH(const QString, filter);
    hold({ "web-3:4242", "4243@web-3", R"({"host":"web-3","pid":7})", "web-31:977", "18@web-30", "myweb-3:5",
        "web-3a:6" });
    const CliResult result = release(filter);
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(listed(), u"3456"_s);
}

void CliHolderTermsTest::otherTermsMatchAnyPart()
{
    hold({ "web-3:4242", "web-31:977", "db-1:5f1c0a9e", "db-2:8" });
    QCOMPARE(listed(u"holder:web-3"_s), u"01"_s);
    QCOMPARE(release(u"token:5f1c"_s).status, 0);
    QCOMPARE(listed(), u"013"_s);
    QCOMPARE(release(u"lock:* !holder:web-3"_s).status, 0);
    QCOMPARE(listed(), u"01"_s);
}

void CliHolderTermsTest::yesRefusesSeveralHosts_data()
{
    QTest::addColumn<QByteArrayList>("tokens"); // the first two are those of web-3
    QTest::newRow("host and process") << QByteArrayList { "web-3:1", "web-3:2", "web-3-canary:3" };
    QTest::newRow("domains") << QByteArrayList { "11@web-3", "12@web-3", "13@web-3.eu" };
    QTest::newRow("JSON") << QByteArrayList { R"({"host":"web-3"})", "web-3:2", R"({"host":"old-web-3"})" };
    QTest::newRow("only names") << QByteArrayList { "web-3", "web-3", "web-3-canary" };
    QTest::newRow("names and IDs") << QByteArrayList { "web-3/ab", "web-3/cd", "web-3-canary/ef" };
    QTest::newRow("names and UUIDs") << QByteArrayList { "web-3-6f1c1b1e-3c1a-4a57-9a52-0f0f7b0b8a11",
        "web-3-0f8fad5b-d9cb-469f-a165-70867728950e", "web-3-canary-7f1c1b1e-3c1a-4a57-9a52-0f0f7b0b8a12" };
    QTest::newRow("a prefix and UUIDs") << QByteArrayList { "web-3-6f1c1b1e-3c1a-4a57-9a52-0f0f7b0b8a11",
        "web-3-0f8fad5b-d9cb-469f-a165-70867728950e", "eu-web-3-7f1c1b1e-3c1a-4a57-9a52-0f0f7b0b8a12" };
}

void CliHolderTermsTest::yesRefusesSeveralHosts()
{
    QFETCH(const QByteArrayList, tokens);
    hold(tokens);
    const CliResult refused = release(u"holder:web-3"_s);
    QVERIFY2(refused.status == 2 && refused.err.contains("2 hosts"), refused.err.constData());
    QCOMPARE(listed(), u"012"_s);

    static const QRegularExpression suggestion(uR"(holder:=\S+(?=\. ))"_s);
    QCOMPARE(release(suggestion.match(QString::fromUtf8(refused.err)).captured()).status, 0);
    QCOMPARE(listed(), u"2"_s);
}

void CliHolderTermsTest::yesRefusesOneUserOnSeveralHosts()
{
    hold({ "celery@web-3", "celery@web-31", "celery@web-4" });
    const CliResult refused = release(u"holder:celery"_s);
    QVERIFY2(refused.status == 2 && refused.err.contains("3 hosts"), refused.err.constData());
    QVERIFY2(refused.err.contains("holder:=celery@web-3. "), refused.err.constData());
    QCOMPARE(listed(), u"012"_s);

    QCOMPARE(release(u"holder:=celery@web-3"_s).status, 0);
    QCOMPARE(listed(), u"12"_s);
}

void CliHolderTermsTest::thePreviewNamesSeveralHosts()
{
    hold({ "web-3:1", "web-3-canary:3", "web-31:4" });
    const QByteArray hosts = "2 hosts: web-3, web-3-canary";
    const QStringList command = u"force-release --reason x --filter holder:web-3"_s.split(u' ');
    QVERIFY(m_cli->run(command + QStringList { u"--dry-run"_s }).err.contains(hosts));

    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(cliPath(), command, m_cli->environment());
    QVERIFY(terminal.waitFor(hosts) && terminal.waitFor("Type yes"));
    terminal.type("yes\n");
    QCOMPARE(CliFixture::finish(*process).status, 0);
    QCOMPARE(listed(), u"2"_s);
}

void CliHolderTermsTest::onlyTheNamedReaderIsReleased()
{
    const QByteArray other = "web-31_4711_0f8fad5bd9cb469fa16570867728950e";
    for (const QString& filter : { u"holder:web-3"_s, u"holder:=web-3"_s }) {
        m_cli->ask({ "SADD", "lock:report.readers", other, "web-3_4712_7c9e6679742540de944be07fc1f90ae7" });
        m_cli->ask({ "PEXPIRE", "lock:report.readers", "600000" });
        QCOMPARE(release(filter).status, 0);
        QCOMPARE(m_cli->ask({ "SMEMBERS", "lock:report.readers" }), other);
    }
}

QTEST_GUILESS_MAIN(CliHolderTermsTest)
#include "tst_cliholderterms.moc"
