// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/version.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QImage>
#include <QProcess>
#include <QProcessEnvironment>
#include <QTemporaryDir>

namespace lockscope {

/// The program `lockscope` itself, from its command line to its exit status.
class ProgramTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void refusesWithAWord_data();
    void refusesWithAWord();
    void tellsItsVersion();
    void printsWithoutDisplay_data();
    void printsWithoutDisplay();
    void picturesTheSandbox();
    void takesTheUriFromTheEnvironment();
    void opensTheServerThatIsNamed();
    void enablesNotificationsOnlyOutsideProduction();
    void picturesARecording();
    void aMissingFileIsNoServer_data();
    void aMissingFileIsNoServer();
    void failsWhereNobodyListens();
    void failsWhereNothingCanBeTried();

private:
    struct Outcome {
        int status = -1;
        QByteArray output;
        QByteArray errors;
    };
    static Outcome run(const QStringList& arguments, const QList<std::pair<QString, QString>>& variables = {})
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
        environment.remove(QStringLiteral("LOCKSCOPE_URI"));
        for (const auto& [name, value] : variables)
            environment.insert(name, value);
        process.setProcessEnvironment(environment);
        process.start(guiPath(), arguments);
        if (!QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, 60000))
            process.kill();
        const int status = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
        return { status, process.readAllStandardOutput(), process.readAllStandardError() };
    }
};

void ProgramTest::refusesWithAWord_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("word");
    const auto add = [](const char* name, const QStringList& arguments, const QByteArray& word) {
        QTest::newRow(name) << arguments << word;
    };
    add("empty databases", { QStringLiteral("--db"), QString() }, "--db requires a value");
    add("bad databases", { QStringLiteral("--db"), QStringLiteral("x") }, "numbers and ranges");
    add("URI and sandbox", { QStringLiteral("--sandbox"), QStringLiteral("--uri"), QStringLiteral("redis://b") },
        "cannot be used together");
    add("bad link", { QStringLiteral("lockscope://open?uri=sandbox%3A&key=k") }, "no usable server");
    add("link and URI",
        { QStringLiteral("--uri"), QStringLiteral("redis://b"),
            QStringLiteral("lockscope://open?uri=redis%3A%2F%2Fa&key=k") },
        "--uri cannot be used with a link");
    add("recording and address", { QStringLiteral("night.lockrec"), QStringLiteral("127.0.0.1:1") }, "not both");
    add("address and sandbox", { QStringLiteral("redis://a"), QStringLiteral("--sandbox") }, "cannot be used together");
    add("bad address", { QStringLiteral("redis://a:b") }, "port");
    add("recording and server", { QStringLiteral("night.lockrec"), QStringLiteral("--sandbox") }, "not both");
    add("bad URI", { QStringLiteral("--uri"), QStringLiteral("http://a") }, "lockscope: ");
    add("bad theme", { QStringLiteral("--theme"), QStringLiteral("pink") }, "light, dark or system");
    add("bad pace", { QStringLiteral("--pace"), QStringLiteral("fast") }, "auto, gentle or full");
    add("bad way of listening", { QStringLiteral("--listen"), QStringLiteral("ears") },
        "notifications, tracking or poll");
    add("bad budget", { QStringLiteral("--budget"), QStringLiteral("0") }, "--budget");
    add("a consent that cannot count", { QStringLiteral("--read-only"), QStringLiteral("--enable-notifications") },
        "remove one of the two options");
    add("deployment and URI", { QStringLiteral("--deployment"), QStringLiteral("a"), QStringLiteral("redis://b") },
        "--deployment");
    add("deployment and connection", { QStringLiteral("--deployment=a"), QStringLiteral("--connection=b") },
        "--connection");
    add("unknown deployment", { QStringLiteral("--deployment"), QStringLiteral("nowhere") }, "saved connection");
    add("bad option", { QStringLiteral("--nonsense") }, "nonsense");
}

void ProgramTest::refusesWithAWord()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, word);
    const Outcome outcome = run(arguments);
    QCOMPARE(outcome.status, 2);
    QVERIFY2(outcome.errors.contains(word), outcome.errors.constData());
}

void ProgramTest::tellsItsVersion()
{
    const Outcome outcome = run({ QStringLiteral("--version") });
    QCOMPARE(outcome.status, 0);
    QCOMPARE(outcome.output, QByteArray("lockscope " + lockscope::productVersion().toLatin1() + '\n'));
}

void ProgramTest::printsWithoutDisplay_data()
{
    QTest::addColumn<QString>("option");
    for (const char* option : { "-h", "--help", "-v", "--version" })
        QTest::newRow(option) << QString::fromLatin1(option);
}

void ProgramTest::printsWithoutDisplay()
{
    QFETCH(QString, option);
    const Outcome withDisplay = run({ option });
    const Outcome without = run({ option },
        { { QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("xcb") }, { QStringLiteral("DISPLAY"), {} } });

    QVERIFY2(without.status == 0, without.errors.constData());
    QVERIFY(without.output.contains("lockscope"));
    QCOMPARE(without.output, withDisplay.output);
}

void ProgramTest::picturesTheSandbox()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("window.png"));
    const Outcome outcome = run({ QStringLiteral("--sandbox"), QStringLiteral("--theme"), QStringLiteral("dark"),
        QStringLiteral("--screenshot"), file });
    QVERIFY2(outcome.status == 0, outcome.errors.constData());
    const QImage picture(file);
    QCOMPARE(picture.size(), QSize(1280, 800));
    QVERIFY(picture.pixelColor(2, 2).lightness() < 128);
}

void ProgramTest::takesTheUriFromTheEnvironment()
{
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("window.png"));
    const Outcome outcome = run({ QStringLiteral("--screenshot"), file },
        { { QStringLiteral("LOCKSCOPE_URI"), (*server)->spec().redactedUri() } });
    QVERIFY2(outcome.status == 0, outcome.errors.constData());
    QVERIFY(!QImage(file).isNull());
}

void ProgramTest::opensTheServerThatIsNamed()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    const QTemporaryDir folder;
    const QString place = QStringLiteral("127.0.0.1:%1").arg((*server)->port());
    int number = 0;
    const QStringList addresses { QStringLiteral("redis://") + place, place, (*server)->socketPath() };
    for (const QString& address : addresses) {
        const QString file = folder.filePath(QStringLiteral("%1.png").arg(++number));
        const Outcome outcome = run({ address, QStringLiteral("--screenshot"), file });
        QVERIFY2(outcome.status == 0, qPrintable(address + QString::fromUtf8(outcome.errors)));
        QVERIFY(!QImage(file).isNull());
    }
}

void ProgramTest::enablesNotificationsOnlyOutsideProduction()
{
    using namespace Qt::StringLiterals;
    SandboxServer::Options options;
    options.tcp = true;
    const auto production = SandboxServer::start(options);
    VERIFY_RESULT(production);
    BlockingClient client((*production)->socketPath());
    const QList<QByteArray> reset { "CONFIG", "SET", "notify-keyspace-events", "" };
    const QList<QByteArray> read { "CONFIG", "GET", "notify-keyspace-events" };
    client.run(reset);

    CliFixture cli(cliPath());
    cli.ask(reset);
    const QString config = cli.path(u"config"_s);
    cli.setEnvironment(u"XDG_CONFIG_HOME"_s, config);
    const QString save = u"connections add orders --environment production --uri redis://127.0.0.1:%1"_s;
    QCOMPARE(cli.run(save.arg((*production)->port()).split(u' ')).status, 0);

    const QString enable = u"--enable-notifications"_s;
    const Outcome outcome = run({ (*production)->socketPath(), enable, u"--screenshot"_s, cli.path(u"window.png"_s) },
        { { u"XDG_CONFIG_HOME"_s, config } });
    QVERIFY2(outcome.status == 0, outcome.errors.constData());
    QCOMPARE(client.run(read).items.value(1).text, QByteArray());

    QProcess unrelated;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
    environment.insert(u"XDG_CONFIG_HOME"_s, config);
    unrelated.setProcessEnvironment(environment);
    unrelated.start(guiPath(), { u"--uri"_s, cli.uri(), enable });
    QTRY_VERIFY_WITH_TIMEOUT(cli.ask(read).trimmed() != "notify-keyspace-events", 60'000);
    unrelated.kill();
    QVERIFY(unrelated.waitForFinished());
}

void ProgramTest::picturesARecording()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("window.png"));
    const Outcome outcome = run({ sourceDir() + QStringLiteral("/tests/core/recording/samples/version1.lockrec"),
        QStringLiteral("--screenshot"), file });
    QVERIFY2(outcome.status == 0, outcome.errors.constData());
    QVERIFY(!QImage(file).isNull());
}

void ProgramTest::aMissingFileIsNoServer_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QByteArray>("name");
    QTest::newRow("recording") << QStringLiteral("night.lockrec") << QByteArray("night.lockrec");
    QTest::newRow("exported connections") << QStringLiteral("night.json") << QByteArray("night.json");
    QTest::newRow("families") << QStringLiteral("Night.CONF") << QByteArray("Night.CONF");
    QTest::newRow("in a folder") << QStringLiteral("nights/one.rec") << QByteArray("one.rec");
    QTest::newRow("in this folder") << QStringLiteral("./1") << QByteArray("1");
    QTest::newRow("in a folder named whole") << QStringLiteral("/nowhere/night.rec") << QByteArray("night.rec");
}

void ProgramTest::aMissingFileIsNoServer()
{
    QFETCH(QString, typed);
    QFETCH(QByteArray, name);
    const QTemporaryDir folder;
    const Outcome outcome = run({ typed, QStringLiteral("--screenshot"), folder.filePath(QStringLiteral("w.png")) });
    QCOMPARE(outcome.status, 3);
    QVERIFY2(outcome.errors.contains(QByteArray("there is no file " + name + " in /")), outcome.errors.constData());
}

void ProgramTest::failsWhereNobodyListens()
{
    const QTemporaryDir folder;
    const Outcome outcome = run({ QStringLiteral("--uri"), QStringLiteral("redis://ops:hunter2@127.0.0.1:1"),
        QStringLiteral("--screenshot"), folder.filePath(QStringLiteral("window.png")) });
    QCOMPARE(outcome.status, 3);
    QVERIFY2(outcome.errors.contains("127.0.0.1:1"), outcome.errors.constData());
    QVERIFY(!outcome.errors.contains("hunter2"));
}

void ProgramTest::failsWhereNothingCanBeTried()
{
    const QTemporaryDir folder;
    const Outcome outcome = run({ QStringLiteral("--uri"), QStringLiteral("redis-cluster://127.0.0.1:1"),
        QStringLiteral("--screenshot"), folder.filePath(QStringLiteral("window.png")) });
    QCOMPARE(outcome.status, 3);
    QVERIFY(outcome.errors.contains("lockscope:"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ProgramTest)
#include "tst_program.moc"
