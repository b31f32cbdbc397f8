// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QTest>

using namespace lockscope;

namespace {

constexpr const char* shownTokenText = "0b9a1c5e-7d3f-4e0a-9c11-5a2b6d7e8f90";

QByteArray phpSerialized(const QByteArray& text)
{
    return "s:" + QByteArray::number(text.size()) + ":\"" + text + "\";";
}

} // namespace

/// Durations without a unit, and tokens as the window shows them.
class CliTypedTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void aBareNumberNamesItsUnit_data();
    void aBareNumberNamesItsUnit();
    void theTextOfASerializedTokenWorks_data();
    void theTextOfASerializedTokenWorks();
    void aTextOfTwoTokensReleasesNothing();
    void aWrongTokenIsNoChangedHolder();

private:
    CliResult run(const QByteArray& line) { return m_cli->run(QString::fromUtf8(line).split(u' ')); }

    std::unique_ptr<CliFixture> m_cli;
};

void CliTypedTest::aBareNumberNamesItsUnit_data()
{
    QTest::addColumn<bool>("isNamed");
    QTest::newRow("acquire a --wait 3000") << true;
    QTest::newRow("acquire a --wait 4000") << false;
    QTest::newRow("acquire a --ttl 3600ms") << false;
    QTest::newRow("acquire a --wait 1") << true;
    QTest::newRow("acquire a --wait 0") << false;
    QTest::newRow("ask a --wait 60") << true;
    QTest::newRow("stress --duration 100ms --clients 1 --ttl 3600") << true;
}

void CliTypedTest::aBareNumberNamesItsUnit()
{
    QFETCH(const bool, isNamed);
    const QByteArray line = QTest::currentDataTag();
    const QByteArray remark = " means " + line.split(' ').constLast() + " milliseconds";

    QCOMPARE(run(line).err.count(remark), isNamed ? 1 : 0);
    QCOMPARE(run(line + " --quiet").err.count(remark), 0);
    QCOMPARE(run(line + " --json").err.count(remark), 0);
}

void CliTypedTest::theTextOfASerializedTokenWorks_data()
{
    QTest::addColumn<QByteArray>("command");
    QTest::addColumn<QByteArray>("exists");
    QTest::newRow("force-release") << QByteArray("force-release lock:a --reason stuck --yes --expect-token ")
                                   << QByteArray("0");
    QTest::newRow("release") << QByteArray("release lock:a --token ") << QByteArray("0");
    QTest::newRow("extend") << QByteArray("extend lock:a --ttl 1h --token ") << QByteArray("1");
}

void CliTypedTest::theTextOfASerializedTokenWorks()
{
    QFETCH(const QByteArray, command);
    QFETCH(const QByteArray, exists);
    const QByteArray text = shownTokenText;
    for (const QByteArray& value : { phpSerialized(text), QByteArray("\x80\x04\x8c\x24" + text + "\x94.") }) {
        for (const QByteArray& typed : { text, QByteArray(text.first(8) + "…" + text.last(6)) }) {
            m_cli->ask({ "SET", "lock:a", value, "EX", "600" });
            QCOMPARE(run(command + 'f' + typed.sliced(1)).status, 1);
            QCOMPARE(run(command + typed).status, 0);
            QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), exists);
        }
    }
}

void CliTypedTest::aTextOfTwoTokensReleasesNothing()
{
    const QByteArray text = shownTokenText;
    QCOMPARE(run("families --mark readers lock").status, 0);
    m_cli->ask({ "SADD", "readers", phpSerialized(text), '"' + text + '"' });
    const QByteArray release = "force-release readers --reason stuck --yes --expect-token " + text;
    QCOMPARE(run(release).status, 1);

    m_cli->ask({ "SREM", "readers", phpSerialized(text) });
    QCOMPARE(run(release).status, 0);
}

void CliTypedTest::aWrongTokenIsNoChangedHolder()
{
    m_cli->ask({ "SET", "lock:a", "web-1:11", "EX", "600" });
    const QByteArray release = "force-release lock:a --expect-token web-2:22 --reason stuck";
    for (const char* option : { " --yes", " --dry-run" }) {
        const CliResult result = run(release + option);
        QCOMPARE(result.status, 1);
        QVERIFY2(result.out.contains("the token does not match"), result.out.constData());
        QVERIFY(!QByteArray(result.out + result.err).contains("has changed"));
    }
    QVERIFY(run(release + " --yes --json").out.contains("holder_changed"));
}

QTEST_GUILESS_MAIN(CliTypedTest)
#include "tst_clityped.moc"
