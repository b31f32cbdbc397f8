// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commandline.h"
#include "cli/run.h"
#include "support/testsupport.h"

#include <QBuffer>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

#include <unistd.h>

using namespace lockscope;
using namespace lockscope::cli;

/// What the command line means, before any server is asked.
class CommandLineTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aloneItSaysWhatItIs();
    void anEmptyFilterIsNotAll();
    void jsonIsNoTable();
    void durationsAreTakenAsPeopleWriteThem_data();
    void durationsAreTakenAsPeopleWriteThem();
    void theNearestWordIsNamed_data();
    void theNearestWordIsNamed();
    void aNumberBeyondItsLimitNamesIt_data();
    void aNumberBeyondItsLimitNamesIt();
    void wrongUsageIsStatusTwo_data();
    void wrongUsageIsStatusTwo();
    void helpAndVersionAreNoErrors_data();
    void helpAndVersionAreNoErrors();
    void optionsReachTheirPlaces();
    void optionsMayStandBeforeTheCommand();
    void whatFollowsTheDashesBelongsToTheChild();
    void passwordsComeFromWhereTheManualSays();
    void aPasswordOfStandardInputIsForAllMasters();
};

struct Said {
    int status = -1;
    QByteArray out;
    QByteArray err;
};

static Said say(const QStringList& arguments)
{
    QBuffer out;
    QBuffer err;
    out.open(QIODevice::WriteOnly);
    err.open(QIODevice::WriteOnly);
    const int status = run(arguments, { &out, &err, false });
    return { status, out.data(), err.data() };
}

void CommandLineTest::aloneItSaysWhatItIs()
{
    const Said said = say({});
    QCOMPARE(said.status, 2);
    QCOMPARE(said.out, QByteArray());
    for (const char* text : { "distributed lock", "lockscope-cli list\n", "lockscope-cli help\n" })
        QVERIFY2(said.err.contains(text), said.err.constData());
}

void CommandLineTest::anEmptyFilterIsNotAll()
{
    for (const char* filter : { "", "  " }) {
        const Said said = say({ QStringLiteral("force-release"), QStringLiteral("--filter"),
            QString::fromLatin1(filter), QStringLiteral("--reason"), QStringLiteral("r"), QStringLiteral("--yes") });
        QCOMPARE(said.status, 2);
        QVERIFY2(said.err.contains("--filter: "), said.err.constData());
    }
}

void CommandLineTest::jsonIsNoTable()
{
    for (const char* line : { "list --json --columns key", "watch --json --sort key", "watch --json --columns key" })
        QCOMPARE(say(QString::fromLatin1(line).split(QLatin1Char(' '))).status, 2);
}

void CommandLineTest::durationsAreTakenAsPeopleWriteThem_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<Milliseconds>("timeout");
    QTest::newRow("a bare number counts milliseconds") << QStringLiteral("700") << Milliseconds(700);
    QTest::newRow("ms") << QStringLiteral("250ms") << Milliseconds(250);
    QTest::newRow("s") << QStringLiteral("90s") << Milliseconds(90'000);
    QTest::newRow("m") << QStringLiteral("1.5m") << Milliseconds(90'000);
    QTest::newRow("h") << QStringLiteral("2H") << Milliseconds(7'200'000);
}

void CommandLineTest::durationsAreTakenAsPeopleWriteThem()
{
    QFETCH(QString, typed);
    QFETCH(Milliseconds, timeout);
    const auto parsed = parseCommandLine({ QStringLiteral("list"), QStringLiteral("--timeout"), typed });
    VERIFY_RESULT(parsed);
    QCOMPARE(parsed->command->invocation().deployment.timeout, timeout);
}

void CommandLineTest::theNearestWordIsNamed_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QByteArray>("meant");
    const auto row = [](const char* typed, const char* meant) {
        QTest::newRow(typed) << QString::fromLatin1(typed) << QByteArray(meant);
    };
    row("lst", "did you mean list?");
    row("relaese k", "did you mean release?");
    row("force k", "did you mean force-release?");
    row("hlep", "did you mean help?");
    row("list --jsn", "did you mean --json?");
    row("list -json", "did you mean --json?");
    row("list --fitler x", "did you mean --filter?");
    row("show k --vrebose", "did you mean --verbose?");
    row("list --pace gentel", "did you mean gentle?");
    row("list --family redison", "did you mean redisson?");
    row("list --sort -heldd", "did you mean held?");
    row("force-release k --any-token --reason r --act shortn", "did you mean shorten?");
    row("stress --strategy redisonn", "did you mean redisson?");
    row("list --environment prod", "did you mean production?");
    row("audit --action resore", "did you mean restore?");
}

void CommandLineTest::theNearestWordIsNamed()
{
    QFETCH(QString, typed);
    QFETCH(QByteArray, meant);
    const Said said = say(typed.split(QLatin1Char(' ')));
    QCOMPARE(said.status, 2);
    QVERIFY2(said.err.contains(meant), said.err.constData());
}

void CommandLineTest::aNumberBeyondItsLimitNamesIt_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QByteArray>("limit");
    const auto row = [](const char* typed, const char* limit) {
        QTest::newRow(typed) << QString::fromLatin1(typed) << QByteArray(limit);
    };
    row("watch --duration 1e12", "up to 365 d 00 h");
    row("watch --duration 400d", "up to 365 d 00 h");
    row("audit --limit 99999999999999", "1 to 2147483647");
    row("force-release --match g --any-token --reason r --rate 1e18", "at most 1000000");
    row("stress --rate 1e18", "at most 1000000");
    row("stress --hold 1s..2d", "up to 1 d 00 h");
    row("stress --retry 5m", "up to 1 m 00 s");
    row("stress --duration 0", " 1 ms ");
    row("stress --threads 1000000", " 64 ");
    row("stress --connections 1000000", " 10000 ");
}

void CommandLineTest::aNumberBeyondItsLimitNamesIt()
{
    QFETCH(QString, typed);
    QFETCH(QByteArray, limit);
    const Said said = say(typed.split(QLatin1Char(' ')));
    QCOMPARE(said.status, 2);
    QVERIFY2(said.err.contains(limit), said.err.constData());
}

void CommandLineTest::wrongUsageIsStatusTwo_data()
{
    QTest::addColumn<QStringList>("arguments");
    const auto row = [](const char* arguments) {
        QTest::newRow(arguments) << QString::fromLatin1(arguments).split(QLatin1Char(' '), Qt::SkipEmptyParts);
    };
    row("--quiet");
    row("bogus");
    row("discover extra");
    row("discover --ttl 5");
    row("doctor extra");
    row("doctor --ttl 5");
    row("record k");
    row("history k l");
    row("list --bogus");
    row("list pattern extra");
    row("list --ttl 5");
    row("list --pace fast");
    row("list --listen auto");
    row("watch --listen ears");
    row("watch --listen tracking --enable-notifications");
    row("watch --budget 0");
    row("watch --budget many");
    row("acquire k --budget 100");
    row("list --family nosuch");
    row("list --timeout zero");
    row("list --timeout 0");
    row("list --uri ftp://x");
    row("list --uri redis://a --uri redis://a");
    row("list --uri redis://a --uri redis-cluster://b");
    row("list --db 3-1");
    row("show k --db 0,1");
    row("show k --db all");
    row("acquire k --db 1-2");
    row("force-release k --any-token --dry-run --db 0,1");
    row("restore 1 --yes --db all");
    row("audit --db 1");
    row("list --read-only --enable-notifications");
    row("watch --enable-notifications --read-only");
    row("watch --environment production --enable-notifications");
    row("bogus --help");
    row("--help bogus");
    row("watch --duration soon");
    row("watch --duration -1");
    row("show");
    row("show a b");
    row("acquire");
    row("acquire k --ttl 0");
    row("acquire k --ttl x");
    row("acquire k --wait -1");
    row("acquire k --");
    row("extend k --token t");
    row("extend k --ttl 5s");
    row("release k");
    row("release k --token t --token-file f");
    row("force-release");
    row("force-release k --reason r");
    row("force-release k --any-token");
    row("force-release k --any-token --expect-token t --reason r");
    row("force-release k --match g --any-token --reason r");
    row("force-release --match g --expect-token t --reason r");
    row("force-release k --any-token --reason r");
    row("force-release k --filter holder:x --any-token --reason r --yes");
    row("list --sort age");
    row("list --columns key,colour");
    row("wait");
    row("wait k --for ever");
    row("list --timeout 5x");
    row("help bogus");
}

void CommandLineTest::wrongUsageIsStatusTwo()
{
    QFETCH(QStringList, arguments);
    for (const bool json : { false, true }) {
        QBuffer out;
        QBuffer err;
        out.open(QIODevice::WriteOnly);
        err.open(QIODevice::WriteOnly);
        QCOMPARE(
            run(json ? QStringList { QStringLiteral("--json") } + arguments : arguments, { &out, &err, false }), 2);
        QCOMPARE(out.data(), QByteArray());
        if (!json) {
            QVERIFY2(err.data().startsWith("lockscope-cli: "), err.data().constData());
            const bool explainsItself = err.data().startsWith("lockscope-cli: refused: ");
            QVERIFY2(explainsItself || err.data().endsWith(")\n"), err.data().constData());
            continue;
        }
        const QJsonObject error
            = QJsonDocument::fromJson(err.data()).object().value(QLatin1StringView("error")).toObject();
        QVERIFY2(!error.value(QLatin1StringView("code")).toString().isEmpty(), err.data().constData());
        QVERIFY(!error.value(QLatin1StringView("message")).toString().isEmpty());
        QVERIFY(!error.value(QLatin1StringView("hint")).toString().isEmpty());
    }
}

void CommandLineTest::helpAndVersionAreNoErrors_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("all") << QStringList { QStringLiteral("--help") } << QByteArray("force-release");
    QTest::newRow("one") << QStringList { QStringLiteral("acquire"), QStringLiteral("--help") }
                         << QByteArray("--wait TIME");
    QTest::newRow("short") << QStringList { QStringLiteral("-h") } << QByteArray("Usage: ");
    QTest::newRow("version") << QStringList { QStringLiteral("--version") } << QByteArray("lockscope-cli ");
}

void CommandLineTest::helpAndVersionAreNoErrors()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, text);
    QBuffer out;
    QBuffer err;
    out.open(QIODevice::WriteOnly);
    err.open(QIODevice::WriteOnly);
    QCOMPARE(run(arguments, { &out, &err, false }), 0);
    QVERIFY2(out.data().contains(text), out.data().constData());
    QCOMPARE(err.data(), QByteArray());
}

void CommandLineTest::optionsReachTheirPlaces()
{
    const auto parsed
        = parseCommandLine(QStringLiteral("list --uri redis://u:p@h:7000/3 --match a* --match b* --family plain "
                                          "--timeout 700 --pace full --json --quiet --enable-notifications")
                               .split(QLatin1Char(' ')));
    VERIFY_RESULT(parsed);
    const Invocation& invocation = parsed->command->invocation();
    const DeploymentOptions& deployment = invocation.deployment;
    QCOMPARE(deployment.specs.size(), 1);
    QCOMPARE(deployment.specs.first().endpoint().text(), QStringLiteral("h:7000"));
    QCOMPARE(deployment.specs.first().database, 3);
    QCOMPARE(deployment.watch.matches, (QList<QByteArray> { "a*", "b*" }));
    QCOMPARE(deployment.watch.families.size(), 1);
    QCOMPARE(deployment.watch.pace, Pace::Full);
    QVERIFY(deployment.watch.enableNotifications);
    QCOMPARE(deployment.watch.verifyRate, defaultVerifyRate);
    const auto watch
        = parseCommandLine(QStringLiteral("watch --listen tracking --budget 250 --read-only").split(QLatin1Char(' ')));
    VERIFY_RESULT(watch);
    QCOMPARE(watch->command->invocation().deployment.watch.listen, ListenChoice::Tracking);
    QCOMPARE(watch->command->invocation().deployment.watch.verifyRate, 250);
    QCOMPARE(deployment.timeout, Milliseconds(700));
    QVERIFY(!deployment.readOnly);
    QVERIFY(watch->command->invocation().deployment.readOnly);
    const auto show = parseCommandLine(QStringLiteral("show key --db 5 --uri redis://h/3").split(QLatin1Char(' ')));
    VERIFY_RESULT(show);
    QCOMPARE(show->command->invocation().deployment.specs.first().database, 5);
    QVERIFY(invocation.json);
    QVERIFY(invocation.quiet);
}

void CommandLineTest::optionsMayStandBeforeTheCommand()
{
    const auto parsed
        = parseCommandLine(QStringLiteral("--timeout 9 acquire --ttl 5s key --wait 7").split(QLatin1Char(' ')));
    VERIFY_RESULT(parsed);
    QCOMPARE(parsed->command->invocation().command, QStringLiteral("acquire"));
    QCOMPARE(parsed->command->invocation().key(), QByteArray("key"));
    QCOMPARE(parsed->command->invocation().deployment.timeout, Milliseconds(9));
}

void CommandLineTest::whatFollowsTheDashesBelongsToTheChild()
{
    const auto parsed = parseCommandLine(QStringLiteral("acquire k -- run --json -- x").split(QLatin1Char(' ')));
    VERIFY_RESULT(parsed);
    QCOMPARE(parsed->command->invocation().arguments, QStringList { QStringLiteral("k") });
    QVERIFY(!parsed->command->invocation().json);
    const auto odd = parseCommandLine(QStringLiteral("show -- --odd").split(QLatin1Char(' ')));
    VERIFY_RESULT(odd);
    QCOMPARE(odd->command->invocation().key(), QByteArray("--odd"));
}

void CommandLineTest::passwordsComeFromWhereTheManualSays()
{
    const auto password = [](const QString& uri) {
        const auto parsed = parseCommandLine({ QStringLiteral("list"), QStringLiteral("--uri"), uri });
        return parsed ? parsed->command->invocation().deployment.specs.first().password.reveal() : QByteArray("error");
    };
    qputenv("REDISCLI_AUTH", "from environment");
    QCOMPARE(password(QStringLiteral("redis://h")), QByteArray("from environment"));
    QCOMPARE(password(QStringLiteral("redis://:from-uri@h")), QByteArray("from-uri"));
    qunsetenv("REDISCLI_AUTH");
    QCOMPARE(password(QStringLiteral("redis://h")), QByteArray());
    QCOMPARE(
        parseCommandLine({ QStringLiteral("list"), QStringLiteral("--password-file"), QStringLiteral("/nonexistent") })
            .error()
            .kind,
        ErrorKind::Unreadable);
}

void CommandLineTest::aPasswordOfStandardInputIsForAllMasters()
{
    std::array<int, 2> ends {};
    QCOMPARE(::pipe(ends.data()), 0);
    QCOMPARE(::write(ends[1], "pw\n", 3), 3);
    ::close(ends[1]);
    QCOMPARE(::dup2(ends[0], STDIN_FILENO), STDIN_FILENO);
    const auto parsed = parseCommandLine({ QStringLiteral("list"), QStringLiteral("--uri"), QStringLiteral("redis://a"),
        QStringLiteral("--uri"), QStringLiteral("redis://b"), QStringLiteral("--uri"), QStringLiteral("redis://:own@c"),
        QStringLiteral("--password-file"), QStringLiteral("-") });
    VERIFY_RESULT(parsed);
    QByteArrayList passwords;
    for (const ConnectionSpec& spec : parsed->command->invocation().deployment.specs)
        passwords += spec.password.reveal();
    QCOMPARE(passwords, (QByteArrayList { "pw", "pw", "own" }));
}

QTEST_GUILESS_MAIN(CommandLineTest)
#include "tst_commandline.moc"
