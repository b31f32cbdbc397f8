// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "cli/commandline.h"
#include "cli/tui/boardtexts.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/pseudoterminal.h"
#include "support/testauthority.h"
#include "support/testsupport.h"
#include "table/lockfilter.h"

#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>

using namespace lockscope;

/// What users of redis-cli and kubectl type from habit, and what `list` shows on a terminal.
class CliHabitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void clientOptionsNameTheServer_data();
    void clientOptionsNameTheServer();
    void misuseIsExplained_data();
    void misuseIsExplained();
    void dashHWithoutHostIsHelp();
    void dashHWithHostReachesTheServer();
    void ownOptionsKeepTheirMeaning();
    void passwordOptionWarnsAndStaysSecret();
    void askpassAsksBeforeConnecting();
    void oneErrorNamesEverythingThatIsMissing();
    void valkeyVariableAndEmptyPasswordWork();
    void tlsOptionsConnect();
    void listTakesPatternAndOutputFormat();
    void removalWordsNeverAct();
    void onlyLikelyTyposGetSuggestions();
    void filterHelpShowsValidTerms();
    void connectionsAreAddedAndRemoved();
    void aProductionConnectionCanBeWritable();
    void foreignUriOptionsAreNoted();
    void aStuckLockHasOneAgeOnATerminal();
    void listFitsTheTerminal_data();
    void listFitsTheTerminal();
    void problemsComeFirstInColor();
    void pipedListIsPlain();
    void waitingShowsProgress_data();
    void waitingShowsProgress();
    void showPrintsAUsableFingerprint();
    void showAndTheQuickStartPointToDiagnose();
    void terminalUiHelpFitsEightyColumns();

private:
    static QStringList words(const QString& line) { return line.split(u' '); }
    CliResult run(const QString& line, const QByteArray& input = {}) { return m_cli->run(words(line), input); }
    /// Everything that a successful command writes to a terminal, up to its summary.
    QString listOnTerminal(const QString& line, int columns);
    void startTcpServer(const QStringList& arguments = {});

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<SandboxServer> m_tcp;
    static constexpr const char* token = "7f3a9c1e5b2d4f608a7b9c0d1e2f3a4b";
};

void CliHabitsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm"));
    m_cli->setEnvironment(QStringLiteral("LC_ALL"), QStringLiteral("C.UTF-8"));
    m_cli->clearEnvironment(QStringLiteral("NO_COLOR"));
    m_cli->ask({ "SET", "lock:a", token, "EX", "600" });
}

QString CliHabitsTest::listOnTerminal(const QString& line, int columns)
{
    PseudoTerminal terminal(columns, 50);
    const auto process = terminal.start(cliPath(), words(line), m_cli->environment());
    if (!terminal.waitFor("scanned") || CliFixture::finish(*process).status != 0)
        return {};
    const QString all = QString::fromUtf8(terminal.output()).section(QStringLiteral("lockscope-cli: "), 0, 0);
    return all.section(QStringLiteral("\r\x1b[K"), -1).remove(u'\r');
}

void CliHabitsTest::startTcpServer(const QStringList& arguments)
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = arguments;
    auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    m_tcp = std::move(*server);
}

void CliHabitsTest::clientOptionsNameTheServer_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("uri");
    const auto row = [](const char* line, const char* uri) {
        QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(uri);
    };
    row("-h db-1 list", "redis://db-1");
    row("list -h db-1 -p 6380 -n 2 -c", "redis://db-1:6380/2");
    row("list -p6380 -n3", "redis://127.0.0.1:6380/3");
    row("list --host=::1 --port 7", "redis://[::1]:7");
    row("-h trace wait k", "redis://trace");
    row("wait k -h list", "redis://list");
    row("list -h a:1,b:2", "redis-cluster://a:1,b:2");
    row("list -u redis://h/1 -n 4", "redis://h/4");
    row("list -s /run/r.sock -h ignored -n 1", "unix:///run/r.sock?db=1");
    row("list -h h --user ops -a -p", "redis://ops:-p@h");
    row("list -h h --pass=a=b", "redis://:a%3Db@h");
    row("list -h h --tls --cacert /ca --sni name", "rediss://h?cacert=/ca&sni=name");
    row("show -h h --tls --key /k --cert /c lock", "rediss://h?cert=/c&key=/k");
    row("list -u rediss://h --insecure", "rediss://h?insecure=true");
}

void CliHabitsTest::clientOptionsNameTheServer()
{
    QFETCH(const QString, line);
    QFETCH(const QString, uri);
    const auto parsed = cli::parseCommandLine(words(line));
    VERIFY_RESULT(parsed);
    QCOMPARE(parsed->kind, cli::ParsedCommandLine::Kind::Run);
    const QList<ConnectionSpec>& specs = parsed->command->invocation().deployment.specs;
    QCOMPARE(specs.size(), 1);
    QCOMPARE(specs.first().redactedUri(), parseConnectionUri(uri)->redactedUri());
    QVERIFY(specs.first() == *parseConnectionUri(uri));
}

void CliHabitsTest::misuseIsExplained_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("text");
    const auto row = [](const char* line, const char* text) {
        QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(text);
    };
    row("list -p", "-p requires a value");
    row("wait k -h ", "-h requires a value");
    row("wait k -hdb-1", "unknown option -h");
    row("list -p 70000", "1 to 65535");
    row("list -n 1.5", "-n: expected a whole number");
    row("list -n prod", "--kube NAMESPACE/TARGET");
    row("list --context admin", "--kube CONTEXT/NAMESPACE/TARGET");
    row("list --namespace=shop", "--kube CONTEXT/NAMESPACE/TARGET");
    row("list --kubeconfig f", "KUBECONFIG");
    row("list -h a --uri redis://b", "cannot be used together");
    row("list -h redis://:SECRET@a", "pass a URI with -u");
    row("list -h a --cacert /ca", "require --tls");
    row("list -h a --tls --cert /c", "requires --key");
    row("list --tls=no", "does not take a value");
    row("list --connection c -n 1", "saved connection");
    row("list -a SECRET --password-file f", "cannot be used together");
    row("list -aSECRET", "unknown option -a");
    row("list -o yaml", "json, wide");
    row("list redis://:SECRET@h", "pass the address with --uri");
    row("wait k -h -p 6379", "-h requires a value");
    row("acquire k --tls -h", "-h requires a value");
    row("extend k -h -p 6379 --token t --ttl 1m", "-h requires a value");
    row("release k -h -p 6379 --token t", "-h requires a value");
    for (const char* line : { "-h wait k", "wait k -h", "wait -h --for 1s k", "-h acquire k -- true", "-h list --json",
             "list -h -p 6379", "-h diagnose --fail-on-findings", "-h alerts silence k --for 1h" })
        row(line, "-h requires a value");
    for (const char* line : { "wait k --db ", "wait k --database=\t", "force-release k --db  --any-token",
             "acquire k --db=", "extend k --db=", "release k --token t --db=", "restore 1 --db=", "ask k --db=",
             "families --mark k lock --db=" })
        row(line, "--db requires a value");
    row("watch --in a --snapshot-at-end b", "cannot be used with --in");
    row("ask k -h -p 6379", "-h requires a value");
    row("restore 3 -h -p 6379", "-h requires a value");
    row("list -A", "--db all");
    row("list -w", "lockscope-cli watch");
    row("get locks", "use list");
    row("expire k 30", "add-ttl");
    row("force-release k --token abc", "--expect-token");
    row("ls", "did you mean list?");
    row("describe k", "did you mean show?");
    row("connections add c", "--uri URI");
    row("connections remove", "remove NAME");
}

void CliHabitsTest::misuseIsExplained()
{
    QFETCH(const QString, line);
    QFETCH(const QString, text);
    const auto parsed = cli::parseCommandLine(words(line));
    QVERIFY(!parsed);
    QCOMPARE(parsed.error().kind, ErrorKind::Usage);
    const QString& detail = parsed.error().detail;
    QVERIFY2(detail.contains(text) && !detail.contains(u"SECRET"), qPrintable(detail));
}

void CliHabitsTest::dashHWithoutHostIsHelp()
{
    const QByteArray help = run(QStringLiteral("help wait")).out;
    for (const char* line : { "wait -h", "-h wait", "wait k -h --help", "--uri sandbox: wait -h", "-h --json wait" }) {
        const CliResult result = run(QString::fromLatin1(line));
        QVERIFY2(result.status == 0 && result.out == help, line);
    }
    QCOMPARE(run(QStringLiteral("alerts silence -h")).out, run(QStringLiteral("help alerts")).out);
    QCOMPARE(run(QStringLiteral("help unlock")).out, run(QStringLiteral("help force-release")).out);
}

void CliHabitsTest::dashHWithHostReachesTheServer()
{
    startTcpServer();
    const QString address = QStringLiteral(" -h 127.0.0.1 -p %1 -n 3 -c").arg(m_tcp->port());
    QCOMPARE(run(u"acquire lock:migration --ttl 10m" + address).status, 0);
    QCOMPARE(run(u"acquire lock:migration" + address).status, 1);
    QCOMPARE(run(u"wait lock:migration --for 100ms" + address).status, 1);
    QCOMPARE(run(u"wait lock:migration --for 100ms" + address + u" -n 0").status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:migration" }), QByteArray("0"));
    const CliResult several = run(QStringLiteral("list -u 127.0.0.1:%1,localhost:%1").arg(m_tcp->port()));
    QVERIFY2(several.status == 3 && several.err.contains("not part of a cluster"), several.err.constData());
}

void CliHabitsTest::ownOptionsKeepTheirMeaning()
{
    QCOMPARE(run(QStringLiteral("force-release lock:a --any-token --yes --reason -h")).status, 0);
    QVERIFY(run(QStringLiteral("audit --json")).out.contains("\"-h\""));
    const CliResult others = run(QStringLiteral("--user nobody-else audit --json"));
    QVERIFY2(others.status == 0 && !others.out.contains("lock:a"), others.out.constData());
    QCOMPARE(run(QStringLiteral("acquire k -- echo -h x -a y -o json")).out, QByteArray("-h x -a y -o json\n"));
}

void CliHabitsTest::passwordOptionWarnsAndStaysSecret()
{
    m_cli->ask({ "ACL", "SETUSER", "ops", "on", ">Zebra77", "~*", "&*", "+@all" });
    m_cli->setEnvironment(QStringLiteral("REDISCLI_AUTH"), QStringLiteral("outdated"));
    const CliResult listed = run(QStringLiteral("list --user ops -a Zebra77 --verbose"));
    QVERIFY2(listed.status == 0 && listed.out.contains("lock:a"), listed.err.constData());
    QCOMPARE(listed.err.count("warning: a password given with -a"), 1);
    QVERIFY(!listed.err.contains("Zebra"));
    QVERIFY(!run(QStringLiteral("list --user ops -a Zebra77 --no-auth-warning")).err.contains("warning"));
    for (const char* line : { "list --user ops -a Zebra78", "lst -a Zebra77", "list -a Zebra77 --bogus",
             "force-release lock:a --dry-run --user ops -a Zebra77", "show lock:a --note --user ops --pass Zebra77" }) {
        const CliResult result = run(QString::fromLatin1(line));
        QVERIFY2(!QByteArray(result.out + result.err).contains("Zebra"), line);
    }
    QCOMPARE(run(QStringLiteral("list --user ops -a Zebra78")).status, 3);
    const CliResult seen = m_cli->run(words(QStringLiteral("acquire k --user ops --pass=Zebra77 -a Zebra77 -- sh -c"))
        << QStringLiteral("cat /proc/$PPID/cmdline"));
    QVERIFY2(seen.out.contains("--pass=***") && !seen.out.contains("Zebra"), seen.out.toPercentEncoding().constData());
}

void CliHabitsTest::askpassAsksBeforeConnecting()
{
    m_cli->ask({ "ACL", "SETUSER", "ops", "on", ">Zebra77", "~*", "&*", "+@all" });
    m_cli->setEnvironment(QStringLiteral("REDISCLI_AUTH"), QStringLiteral("outdated"));
    const QString line = QStringLiteral("list --user ops --askpass");
    QVERIFY(run(line, "Zebra77\n").out.contains("lock:a"));
    PseudoTerminal terminal(80, 24);
    const auto process = terminal.start(cliPath(), words(line), m_cli->environment());
    QVERIFY(terminal.waitFor("Password for"));
    terminal.type("Zebra77\n");
    QVERIFY(terminal.waitFor("lock:a"));
    QCOMPARE(CliFixture::finish(*process).status, 0);
    QVERIFY(!terminal.output().contains("Zebra"));
    QCOMPARE(m_cli->ask({ "ACL", "LOG" }), QByteArray());
}

void CliHabitsTest::tlsOptionsConnect()
{
    const TestAuthority authority;
    authority.issue(QStringLiteral("server"), QStringLiteral("IP:127.0.0.1"));
    const quint16 port = freeLoopbackPort();
    startTcpServer(authority.serverArguments(port, QStringLiteral("server")));
    const QString line = QStringLiteral("list -h 127.0.0.1 -p %1 --tls").arg(port);
    QCOMPARE(run(line).status, 3);
    const CliResult trusted = run(line + u" --cacert " + authority.caFile());
    QVERIFY2(trusted.status == 0, trusted.err.constData());
}

void CliHabitsTest::listTakesPatternAndOutputFormat()
{
    m_cli->ask({ "SET", "lock:orders:1", token, "EX", "600" });
    for (const char* line : { "list lock:orders:* -o json", "-ojson list lock:orders:*", "list --output=json *:1" }) {
        const QJsonArray locks = run(QString::fromLatin1(line)).json().value(u"locks").toArray();
        QVERIFY2(locks.size() == 1 && locks[0][u"key"].toString() == u"lock:orders:1", line);
    }
    // An unset variable must not make every lock disappear.
    QVERIFY(m_cli->run({ QStringLiteral("list"), QStringLiteral("--match"), QString() }).out.contains("lock:a"));
    QVERIFY(run(QStringLiteral("list orders")).err.contains("'*orders*'"));
    QCOMPARE(run(QStringLiteral("list --bogus -o json")).error().value(u"code").toString(), u"usage");
}

void CliHabitsTest::removalWordsNeverAct()
{
    const auto connections = [this] {
        static const QRegularExpression count(QStringLiteral("total_connections_received:\\d+"));
        return count.match(QString::fromUtf8(m_cli->ask({ "INFO", "stats" }))).captured();
    };
    const QString before = connections();
    QVERIFY(!before.isEmpty());
    for (const char* command : { "unlock", "del", "DEL", "delete", "release", "rm" }) {
        for (const char* options : { "", " --force", " -f", " --any-token --yes --reason r" }) {
            const CliResult result = run(QString::fromLatin1(command + QByteArray(" lock:a") + options));
            QCOMPARE(result.status, 2);
            QVERIFY2(result.err.contains("(see lockscope-cli help force-release)"), result.err.constData());
        }
    }
    QCOMPARE(run(QStringLiteral("unlock lock:a --token ") + QLatin1StringView(token)).status, 2);
    QCOMPARE(connections(), before);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray(token));
}

void CliHabitsTest::onlyLikelyTyposGetSuggestions()
{
    for (const char* line : { "list -i", "list -d", "list -A", "list --all", "list --raw", "list --scan", "list --fort",
             "list --namespace x", "list --ttl 5", "hello", "run" }) {
        const auto parsed = cli::parseCommandLine(words(QString::fromLatin1(line)));
        QVERIFY2(!parsed && !parsed.error().detail.contains(u"did you mean"), line);
    }
    QVERIFY(cli::parseCommandLine(words(QStringLiteral("list --tsl"))).error().detail.contains(u"mean --tls?"));
}

void CliHabitsTest::filterHelpShowsValidTerms()
{
    const CliResult help = run(QStringLiteral("help filter"));
    QCOMPARE(help.status, 0);
    static const QRegularExpression term(QStringLiteral("\n  (\\S+(?: \\S+)?)  +\\w"));
    int terms = 0;
    for (auto found = term.globalMatch(QString::fromUtf8(help.out)); found.hasNext(); ++terms)
        QCOMPARE(LockFilter::parse(found.next().captured(1)).errors(), QStringList());
    QVERIFY2(terms >= 10, help.out.constData());
}

void CliHabitsTest::connectionsAreAddedAndRemoved()
{
    m_cli->ask({ "ACL", "SETUSER", "ops", "on", ">Zebra77", "~*", "&*", "+@all" });
    const QString add = QStringLiteral("connections add shop/orders --read-only --user ops -a Zebra77 -s ")
        + m_cli->server().socketPath();
    const CliResult added = run(add);
    QVERIFY2(added.status == 0 && added.err.contains("password was not saved"), added.err.constData());
    QFile file(m_cli->path(QStringLiteral("config/lockscope/connections.json")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray saved = file.readAll();
    QVERIFY2(saved.contains("ops") && !saved.contains("Zebra"), saved.constData());
    QCOMPARE(run(add).status, 2);
    QVERIFY(run(QStringLiteral("list --connection orders -a Zebra77")).out.contains("lock:a"));
    QVERIFY(run(QStringLiteral("acquire k --connection orders -a Zebra77")).err.contains("read-only"));
    QCOMPARE(run(QStringLiteral("connections add other --uri redis://h --environment production")).status, 0);
    const QJsonArray both = run(QStringLiteral("connections --json")).json().value(u"connections").toArray();
    QVERIFY(both.size() == 2 && both[0][u"read_only"].toBool() && both[1][u"read_only"].toBool());
    QCOMPARE(run(QStringLiteral("connections remove order")).status, 2);
    QCOMPARE(run(QStringLiteral("connections remove shop/orders")).status, 0);
    const QByteArray left = run(QStringLiteral("connections")).out;
    QVERIFY2(left.contains("other  production") && !left.contains("orders"), left.constData());
}

void CliHabitsTest::foreignUriOptionsAreNoted()
{
    const QString line
        = u"list --uri unix://" + m_cli->server().socketPath() + u"?idle_timeout_seconds=30&db=0&pool_size=5";
    const CliResult result = run(line);
    QVERIFY(result.out.contains("lock:a"));
    QVERIFY2(result.err.contains("other clients: idle_timeout_seconds, pool_size\n"), result.err.constData());
    QCOMPARE(run(line + u" --quiet").err, QByteArray());
}

void CliHabitsTest::aStuckLockHasOneAgeOnATerminal()
{
    m_cli->ask({ "SET", "lock:z", token });
    const QString text = listOnTerminal(QStringLiteral("list --stuck"), 132);
    QVERIFY2(text.contains(u"TTL: none") && text.contains(u"HELD FOR"), qPrintable(text));
    QVERIFY2(text.count(u"held for", Qt::CaseInsensitive) == 1, qPrintable(text));
}

void CliHabitsTest::listFitsTheTerminal_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<int>("columns");
    for (const char* line : { "list --possible", "list --stuck", "list --columns key,token" }) {
        for (const int columns : { 40, 80, 132 })
            QTest::addRow("%s, %d", line, columns) << QString::fromLatin1(line) << columns;
    }
}

void CliHabitsTest::listFitsTheTerminal()
{
    QFETCH(const QString, line);
    QFETCH(const int, columns);
    m_cli->setEnvironment(QStringLiteral("NO_COLOR"), QStringLiteral("1"));
    const QByteArray key = "lock:long:" + QByteArray(150, 'x') + ":42";
    m_cli->ask({ "SET", key, "worker-17.eu-central-1.example.org:2231:1763841600123" });
    const QString text = listOnTerminal(line, columns);
    QVERIFY2(text.contains(u"KEY") && !text.contains(u'\x1b'), qPrintable(text));
    for (const QString& shown : text.split(u'\n'))
        QVERIFY2(shown.size() <= columns, qPrintable(text));
    static const QRegularExpression shortened(QStringLiteral("lock:long\\S+"));
    const CliResult shown = run(u"show --json " + shortened.match(text).captured());
    QCOMPARE(shown.json().value(u"key").toString().toUtf8(), key);
}

void CliHabitsTest::problemsComeFirstInColor()
{
    m_cli->ask({ "SET", "lock:z", token });
    const QStringList lines = listOnTerminal(QStringLiteral("list"), 80).split(u'\n');
    QVERIFY2(lines.value(1).startsWith(u"\x1b[3") && lines.value(1).contains(u"lock:z"), qPrintable(lines.join(u'\n')));
    QVERIFY(lines.value(2).contains(u"lock:a") && !lines.value(2).contains(u'\x1b'));
    QVERIFY(listOnTerminal(QStringLiteral("list --sort key"), 80).section(u'\n', 1, 1).contains(u"lock:a"));
    QVERIFY(!listOnTerminal(QStringLiteral("list"), 60).contains(QLatin1StringView(token)));
    QVERIFY(listOnTerminal(QStringLiteral("list -o wide"), 60).contains(QLatin1StringView(token)));
    m_cli->ask({ "SET", "lock:" + QByteArray(60, 'x'), token });
    const QString narrow = listOnTerminal(QStringLiteral("list"), 80);
    QVERIFY2(narrow.contains(u"TOKEN") && !narrow.contains(u"HOLDER"), qPrintable(narrow));

    m_cli->ask({ "SET", "lock:y", "worker-7:4242", "EX", "600" });
    const QString withOwner = listOnTerminal(QStringLiteral("list"), 80);
    QVERIFY2(withOwner.contains(u"TOKEN") && !withOwner.contains(u"HOLDER"), qPrintable(withOwner));
}

void CliHabitsTest::pipedListIsPlain()
{
    const QByteArray longToken = QByteArray(token) + token;
    m_cli->ask({ "SET", "lock:b", longToken, "EX", "600" });
    QCOMPARE(run(QStringLiteral("list")).err.count('\n'), 1);
    m_cli->ask({ "DEL", "lock:b" });
    m_cli->ask({ "SET", "lock:z", token });
    m_cli->setEnvironment(QStringLiteral("COLUMNS"), QStringLiteral("40"));
    const QString table = QString::fromUtf8(run(QStringLiteral("list")).out);
    static const QRegularExpression expected(
        QStringLiteral("^STATE   KEY     FAMILY +TOKEN {29}OWNER  REMAINING +HELD\n"
                       "held    lock:a  \\S+ +%1 .*\nno_ttl  lock:z  \\S+ +%1 .*\n$")
            .arg(QLatin1StringView(token)));
    QVERIFY2(table.contains(expected), qPrintable(table));
    const CliResult stuck = run(QStringLiteral("list --stuck"));
    static const QRegularExpression suspect(QStringLiteral("^SCORE +KEY .*\n *\\d+ +lock:z  .*\n(     .*\n)+$"));
    QVERIFY2(QString::fromUtf8(stuck.out).contains(suspect), stuck.out.constData());
    QVERIFY2(stuck.err.startsWith("lockscope-cli: 1 possibly stuck (total: 2 locks, complete"), stuck.err.constData());
}

void CliHabitsTest::waitingShowsProgress_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("status");
    QTest::newRow("list") << QStringLiteral("list --stuck --duration 5m") << QStringLiteral("Watching locks (");
    QTest::newRow("wait") << QStringLiteral("wait lock:a") << QStringLiteral("Waiting for lock:a (");
    QTest::newRow("ask") << QStringLiteral("ask lock:a --reason r --wait 5m") << QStringLiteral("Waiting for lock:a (");
    QTest::newRow("acquire") << QStringLiteral("acquire lock:a --wait 5m") << QStringLiteral("Waiting for lock:a (");
}

void CliHabitsTest::waitingShowsProgress()
{
    QFETCH(const QString, line);
    QFETCH(const QString, status);
    const auto piped = m_cli->start(words(line));
    PseudoTerminal terminal(80, 24);
    const auto process = terminal.start(cliPath(), words(line), m_cli->environment());
    QVERIFY(terminal.waitForScreen(status));
    terminal.type("\x03");
    QVERIFY(terminal.waitUntilGone(status));
    QCOMPARE(CliFixture::finish(*process).status, 130);
    piped->terminate();
    QVERIFY(!CliFixture::finish(*piped).err.contains(status.toUtf8()));
}

void CliHabitsTest::showPrintsAUsableFingerprint()
{
    const QString fingerprint = u'#' + tokenFingerprint(token);
    QVERIFY(
        run(QStringLiteral("show lock:a")).out.contains(QByteArray("\n  Fingerprint  " + fingerprint.toUtf8() + '\n')));
    QCOMPARE(run(u"force-release lock:a --yes --reason r --expect-token " + fingerprint).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliHabitsTest::terminalUiHelpFitsEightyColumns()
{
    PseudoTerminal terminal(80, 24);
    const auto process = terminal.start(cliPath(), { QStringLiteral("watch") }, m_cli->environment());
    QVERIFY(terminal.waitForScreen(QStringLiteral("lock:a")));
    terminal.type("?");
    QVERIFY2(terminal.waitForScreen(QStringLiteral("how the hold ended")), qPrintable(terminal.picture().text()));
    for (const QString& line : cli::helpLines(false))
        QVERIFY2(terminal.waitForScreen(line.trimmed()), qPrintable(line));
    process->terminate();
    QCOMPARE(CliFixture::finish(*process).status, 130);
}

void CliHabitsTest::valkeyVariableAndEmptyPasswordWork()
{
    m_cli->ask({ "ACL", "SETUSER", "ops", "on", ">Zebra77", "~*", "&*", "+@all" });
    m_cli->setEnvironment(QStringLiteral("VALKEYCLI_AUTH"), QStringLiteral("Zebra77"));
    QVERIFY(run(QStringLiteral("list --user ops")).out.contains("lock:a"));
    const CliResult empty = m_cli->run({ QStringLiteral("list"), QStringLiteral("-a"), QString() });
    QVERIFY2(empty.out.contains("lock:a") && !empty.err.contains("warning"), empty.err.constData());
}

void CliHabitsTest::oneErrorNamesEverythingThatIsMissing()
{
    const std::pair<const char*, const char*> rows[] = {
        { "force-release lock:a --act shorten --environment production", "--any-token --ttl --reason --arm --yes" },
        { "force-release", "--match --reason --yes" },
        { "force-release lock:a --any-token --reason r --environment production", "--arm --yes" },
        { "extend", "KEY --token --ttl" },
        { "release", "KEY --token" },
        { "restore", "AUDIT_ID --yes" },
        { "alerts silence", "MATCH --for --reason" },
    };
    for (const auto& [line, names] : rows) {
        const CliResult result = run(QString::fromLatin1(line));
        QVERIFY(result.status != 0);
        for (const QByteArray& name : QByteArray(names).split(' '))
            QVERIFY2(result.err.contains(name), result.err.constData());
    }
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray(token));
}

void CliHabitsTest::aProductionConnectionCanBeWritable()
{
    const QString add = u"connections add shop --environment production --writable -s " + m_cli->server().socketPath();
    QCOMPARE(run(add + u" --read-only").status, 2);
    QCOMPARE(run(add).status, 0);
    const QString release = QStringLiteral("force-release lock:a --connection shop --any-token --reason r --yes");
    QVERIFY(run(release).err.contains("--arm"));
    QCOMPARE(run(release + u" --arm").status, 0);
}

void CliHabitsTest::showAndTheQuickStartPointToDiagnose()
{
    QVERIFY(m_cli->run({}).err.contains("lockscope-cli diagnose"));
    QVERIFY(run(QStringLiteral("show lock:a")).out.contains("  lockscope-cli diagnose lock:a --uri "));
    PseudoTerminal terminal(70, 24);
    const auto process = terminal.start(cliPath(), words(QStringLiteral("show lock:a")), m_cli->environment());
    QVERIFY(terminal.waitFor("\nlockscope-cli diagnose lock:a --uri "));
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

QTEST_GUILESS_MAIN(CliHabitsTest)
#include "tst_clihabits.moc"
