// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/diagnosis.h"
#include "support/messagetexts.h"
#include "support/testsupport.h"

#include <QSet>

using namespace lockscope;

class DiagnosisTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyTroubleHasNameCauseAndNextStep();
    void wordsOfServersAreUnderstood_data();
    void wordsOfServersAreUnderstood();
    void whatMendsItIsInTheHint();
    void aMissingCommandTellsWhatGoesOnWithoutIt();
    void aRestartSaysHowManyLocksWereLost();
    void theServersOwnWordsStay();
    void anUnknownErrorKeepsItsKind();
};

void DiagnosisTest::everyTroubleHasNameCauseAndNextStep()
{
    QSet<QString> names;
    for (int i = 1; i < troubleCount; ++i) {
        Error error = makeTrouble(Trouble(i), {}, QStringLiteral("h:1"), QStringLiteral("there:2"));
        error.command = "GET";
        const Diagnosis diagnosis = diagnose(error);
        QCOMPARE(diagnosis.trouble, Trouble(i));
        QVERIFY(!diagnosis.what.isEmpty());
        QVERIFY(!diagnosis.next.isEmpty());
        // No placeholder is left over.
        QVERIFY2(!QString(diagnosis.what + diagnosis.works + diagnosis.next).contains(QLatin1Char('%')),
            qPrintable(diagnosis.next));
        names += QString(troubleName(Trouble(i)));
    }
    QCOMPARE(names.size(), troubleCount - 1);
    QVERIFY(!names.contains(QString()));
}

void DiagnosisTest::wordsOfServersAreUnderstood_data()
{
    QTest::addColumn<QByteArray>("reply");
    QTest::addColumn<Trouble>("trouble");
    const auto row = [](const char* reply, Trouble trouble) { QTest::newRow(reply) << QByteArray(reply) << trouble; };
    row("MOVED 3999 127.0.0.1:6381", Trouble::KeyElsewhere);
    row("READONLY You can't write against a read only replica.", Trouble::ReadOnlyReplica);
    row("MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk.",
        Trouble::SavingFails);
    row("MISCONF Errors writing to the AOF file: No space left on device", Trouble::AppendingFails);
    row("NOREPLICAS Not enough good replicas to write.", Trouble::TooFewReplicas);
    row("OOM command not allowed when used memory > 'maxmemory'.", Trouble::OutOfMemory);
    row("ERR max number of clients reached", Trouble::TooManyClients);
    row("DENIED Redis is running in protected mode", Trouble::ProtectedMode);
    row("TRYAGAIN Multiple keys request during rehashing of slot", Trouble::SlotMigrating);
    row("CLUSTERDOWN Hash slot not served", Trouble::ClusterDown);
    row("ERR syntax error", Trouble::None);
}

void DiagnosisTest::wordsOfServersAreUnderstood()
{
    QFETCH(QByteArray, reply);
    QFETCH(Trouble, trouble);
    QCOMPARE(troubleOf(errorFromReply(reply)), trouble);
}

void DiagnosisTest::whatMendsItIsInTheHint()
{
    const QString misconf = errorHint(errorFromReply("MISCONF Redis is configured to save RDB snapshots"));
    QVERIFY2(misconf.contains(QStringLiteral("CONFIG SET stop-writes-on-bgsave-error no")), qPrintable(misconf));
    const QString moved = errorHint(errorFromReply("MOVED 1 10.0.0.1:7000", QStringLiteral("10.0.0.2:7000")));
    QVERIFY2(moved.contains(QStringLiteral("redis-cluster://10.0.0.2:7000")), qPrintable(moved));
}

void DiagnosisTest::aMissingCommandTellsWhatGoesOnWithoutIt()
{
    Error error = errorFromReply("ERR unknown command 'SCAN', with args beginning with: '0'");
    QCOMPARE(troubleOf(error), Trouble::None); // a script may have called it
    error.command = "SCAN";
    QCOMPARE(troubleOf(error), Trouble::CommandMissing);
    QVERIFY(errorMessage(error).toUtf8().contains(textOfTrouble(Trouble::CommandMissing, "SCAN")));
    QVERIFY(errorHint(error).contains(QStringLiteral("show KEY")));
    // Proxies say it in other words.
    for (const char* reply : { "ERR unsupported command 'SCAN'", "unsupported command 'scan'" }) {
        error = errorFromReply(reply);
        QCOMPARE(troubleOf(error), Trouble::None);
        error.command = "SCAN";
        QCOMPARE(troubleOf(error), Trouble::CommandMissing);
    }
}

void DiagnosisTest::aRestartSaysHowManyLocksWereLost()
{
    const QString text = errorMessage(makeTrouble(Trouble::DataLost, QStringLiteral("2 locks"), QStringLiteral("h:1")));
    QVERIFY2(
        text.startsWith(u"the server restarted and lost 2 locks.") && text.count(u"2 locks") == 1, qPrintable(text));
}

void DiagnosisTest::theServersOwnWordsStay()
{
    const QString text
        = errorMessage(errorFromReply("NOREPLICAS Not enough good replicas to write.", QStringLiteral("h:1")));
    QVERIFY(text.contains(QStringLiteral("[h:1]")));
    QVERIFY(text.endsWith(QStringLiteral("NOREPLICAS Not enough good replicas to write.")));
}

void DiagnosisTest::anUnknownErrorKeepsItsKind()
{
    const Error error = errorFromReply("ERR something new");
    QVERIFY(diagnose(error).what.isEmpty());
    QVERIFY(errorMessage(error).startsWith(errorTitle(ErrorKind::Server)));
}

QTEST_GUILESS_MAIN(DiagnosisTest)
#include "tst_diagnosis.moc"
