// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testsupport.h"

#include <QRegularExpression>

#include <algorithm>
#include <csignal>

using namespace lockscope;

/// `watch` on a terminal, as somebody works with it who reads the screen and presses keys.
class WatchBoardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void whatIsLeftOutIsNamed();
    void whatIsWrongStandsOnTop();
    void severalDatabasesAreToldApart();
    void itIsFilteredWhileOneTypes();
    void itIsSortedGroupedAndNarrowed();
    void activityShowsTheGroupsOfADiagnosis();
    void theMouseChoosesAndOpens();
    void itStandsStillWhenAsked();
    void oneLockAnswersTheFourQuestions();
    void tooFewMastersAreNoHolder();
    void aKeyThatIsNotListedIsAskedOfTheServer();
    void aLockIsEndedAndPutBack();
    void selectedHoldersAreReleased();
    void noOtherAnswerEndsIt();
    void productionIsOpenedFirst();
    void readOnlyEndsNothing();
    void anotherHolderIsAnotherCase();
    void itFitsEveryWindow();
    void wideCharactersKeepTheColumns();
    void coloursAreLeftOut_data();
    void coloursAreLeftOut();
    void aTerminalWithoutAScreenGetsLines();
    void onlyWhatChangedIsSent();
    void itStopsAndGoesOn();
    void aSilentServerIsNotLive();
    void thePastIsToldAgain();
    void whatRanOutUnseenHasNoTimeLeft(); // the last: it kills the server

private:
    struct Board {
        explicit Board(QSize size)
            : terminal(size.width(), size.height())
        {
        }
        PseudoTerminal terminal;
        std::unique_ptr<QProcess> process;
    };
    std::unique_ptr<Board> open(const QStringList& options = {}, QSize size = { 80, 24 });
    /// Ends it with q, and answers what is left on the terminal.
    static QByteArray leave(Board& board);
    /// Returns the lowest age on the screen as soon as it is at least `seconds`, or -1.
    static int waitForAge(Board& board, int seconds);
    QString onlyEntry(); ///< the reason of the audit log's first entry

    std::unique_ptr<CliFixture> m_cli;
};

void WatchBoardTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
}

void WatchBoardTest::init()
{
    m_cli->clearEnvironment(QStringLiteral("NO_COLOR"));
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    for (const char* end : { "", "-wal", "-shm", ".head" })
        QFile::remove(m_cli->auditFile() + QLatin1StringView(end));
    m_cli->ask({ "FLUSHALL" });
    m_cli->ask({ "SET", "lock:orders:42", "web-3:2231:1", "PX", "3600000" });
    m_cli->ask({ "SET", "lock:orders:43", "web-7:99:1", "PX", "1800000" });
    m_cli->ask({ "SET", "lock:forever", "web-7:99:2" });
}

std::unique_ptr<WatchBoardTest::Board> WatchBoardTest::open(const QStringList& options, QSize size)
{
    auto board = std::make_unique<Board>(size);
    board->process
        = board->terminal.start(cliPath(), QStringList { QStringLiteral("watch") } + options, m_cli->environment());
    return board;
}

QByteArray WatchBoardTest::leave(Board& board)
{
    board.terminal.type("q");
    const int status = CliFixture::finish(*board.process).status;
    const bool isBack = board.terminal.waitFor("\x1b[?1049l");
    const QByteArray& output = board.terminal.output();
    return status == 0 && isBack ? output.mid(output.lastIndexOf("\x1b[?1049l")) : QByteArray("did not end well");
}

// A late redraw skips a second, so no particular age is certain to appear.
int WatchBoardTest::waitForAge(Board& board, int seconds)
{
    static const QRegularExpression age(QStringLiteral("\u2265 (\\d+) s"));
    int lowest = -1;
    const auto isReached = [&] {
        (void)board.terminal.waitForScreen(QString()); // only reads the pending output
        QList<int> ages;
        for (auto matches = age.globalMatch(board.terminal.picture().text()); matches.hasNext();)
            ages += matches.next().captured(1).toInt();
        lowest = ages.isEmpty() ? -1 : *std::min_element(ages.cbegin(), ages.cend());
        return lowest >= seconds;
    };
    return QTest::qWaitFor(isReached, leastPatienceMs) ? lowest : -1;
}

QString WatchBoardTest::onlyEntry()
{
    const QList<QJsonObject> entries = m_cli->run({ QStringLiteral("audit"), QStringLiteral("--json") }).lines();
    return entries.isEmpty() ? QString() : entries.first().value(QLatin1StringView("reason")).toString();
}

void WatchBoardTest::whatIsLeftOutIsNamed()
{
    m_cli->ask({ "SET", "row:lock", "web-1:4711", "EX", "600" });
    m_cli->ask({ "HSET", "row:1", "status", "1" });
    m_cli->ask({ "HSET", "row:2", "status", "1" });
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "page", "text" });
    m_cli->ask({ "SELECT", "0" });

    const auto board = open({ QStringLiteral("--match"), QStringLiteral("row:*") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("3 (1 key). To include them, add --db all")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("2 matching keys are not locks")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("row:lock")));

    m_cli->ask({ "DEL", "row:2" });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("1 matching key")));
    leave(*board);
}

void WatchBoardTest::whatIsWrongStandsOnTop()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("1 possibly stuck (!) - 3 locks, complete")));
    const TerminalPicture& picture = board->terminal.picture();
    QVERIFY2(picture.line(4).startsWith(QStringLiteral("stuck?          no TTL")), qPrintable(picture.text()));
    QVERIFY(picture.line(4).contains(QStringLiteral("lock:forever")));
    QVERIFY(picture.line(23).endsWith(QStringLiteral("q quit")));
    board->terminal.type("?");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("force-release this lock")));
    board->terminal.type("x");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    leave(*board);
}

void WatchBoardTest::severalDatabasesAreToldApart()
{
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "lock:third", "t", "PX", "60000" });
    m_cli->ask({ "SELECT", "0" });
    const auto board
        = open({ QStringLiteral("--db"), QStringLiteral("0,3"), QStringLiteral("--filter"), QStringLiteral("third") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:third")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral(" DB")));
    QVERIFY2(board->terminal.picture().line(4).endsWith(QStringLiteral(" 3")),
        qPrintable(board->terminal.picture().line(4)));
    leave(*board);
}

void WatchBoardTest::itIsFilteredWhileOneTypes()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    board->terminal.type("/holder:web-3");
    QVERIFY(board->terminal.waitUntilGone(QStringLiteral("lock:orders:43")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("1 matching (total: 3 locks")));
    QVERIFY(board->terminal.picture().text().contains(QStringLiteral("lock:orders:42")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("[holder:web-3] Esc all")));
    board->terminal.type("\x1b");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    leave(*board);
}

void WatchBoardTest::itIsSortedGroupedAndNarrowed()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    board->terminal.type("s");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Sort by")));
    board->terminal.type("\x1b[B\r"); // the next: by key
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("KEY\u2191")));
    const TerminalPicture& picture = board->terminal.picture();
    QVERIFY(picture.line(4).contains(QStringLiteral("lock:forever")));
    QVERIFY(picture.line(5).contains(QStringLiteral("lock:orders:42")));
    board->terminal.type("s\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("KEY\u2193")));
    QVERIFY(picture.line(4).contains(QStringLiteral("lock:orders:43")));
    board->terminal.type("!");
    QVERIFY(board->terminal.waitUntilGone(QStringLiteral("lock:orders:43")));
    QVERIFY(picture.line(4).contains(QStringLiteral("lock:forever")));
    board->terminal.type("!g");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("LOCKS    NO TTL  HOLDER")));
    board->terminal.type("\t");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("LOCKS    NO TTL  NAMES")));
    board->terminal.type("\x1bOB\r"); // below lock: the orders
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("[key==lock:orders:*]")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("2 matching (total:")));
    leave(*board);
}

void WatchBoardTest::activityShowsTheGroupsOfADiagnosis()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    m_cli->ask({ "SET", "lock:orders:44", "web-7:99:3", "PX", "1800000" });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:44")));
    board->terminal.type("g");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("NO TTL  HOLDER")));
    board->terminal.type("\t");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("NO TTL  NAMES")));
    board->terminal.type("\t");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:*  mutex  3     1")));
    QVERIFY(board->terminal.picture().line(0).contains(u"HELD  ACQUIRED  USUAL"));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("3 matching (total:")));
    leave(*board);
}

void WatchBoardTest::theMouseChoosesAndOpens()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    const TerminalPicture& picture = board->terminal.picture();
    const QString third = picture.line(6);
    board->terminal.type("\x1b[<0;40;7M\x1b[<0;40;7m");
    board->terminal.type("\x1b[<0;40;7M\x1b[<0;40;7m");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Held for")));
    QVERIFY2(third.contains(picture.line(0).section(QLatin1Char(' '), 0, 0)), qPrintable(picture.text()));
    leave(*board);
}

void WatchBoardTest::itStandsStillWhenAsked()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:43")));
    board->terminal.type(" ");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("PAUSED")));
    m_cli->ask({ "SET", "lock:new", "t", "PX", "60000" });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("PAUSED, 1 change pending")));
    QVERIFY(!board->terminal.picture().text().contains(QStringLiteral("lock:new")));
    board->terminal.type(" ");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:new")));
    leave(*board);
}

void WatchBoardTest::oneLockAnswersTheFourQuestions()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    board->terminal.type("\r");
    for (const char* answer :
        { "Verdict", "Holder       web-7", "Waiters", "Held for", "TTL          none", "never expires", "Afterwards" })
        QVERIFY2(board->terminal.waitForScreen(QLatin1StringView(answer)), answer);
    m_cli->ask({ "DEL", "lock:forever" });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("the lock is not held")));
    leave(*board);
}

void WatchBoardTest::tooFewMastersAreNoHolder()
{
    CliFixture second(cliPath());
    CliFixture third(cliPath());
    const auto board = open({ QStringLiteral("--uri"), m_cli->uri(), QStringLiteral("--uri"), second.uri(),
        QStringLiteral("--uri"), third.uri(), QStringLiteral("--filter"), QStringLiteral("orders:42") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("no quorum 1/3")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Too few masters report this holder")));
    leave(*board);
}

void WatchBoardTest::aKeyThatIsNotListedIsAskedOfTheServer()
{
    m_cli->ask({ "SET", "odd", "somebody", "PX", "60000" });
    const auto board = open({ QStringLiteral("--match"), QStringLiteral("lock:*") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    board->terminal.type("/odd");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Press Enter to look up the key 'odd'")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Token        somebody")));
    leave(*board);
}

void WatchBoardTest::aLockIsEndedAndPutBack()
{
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("orders:42") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:42")));
    board->terminal.type("r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Reason for the release")));
    board->terminal.type("web-3 has died\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Type yes:")));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:orders:42" }), QByteArray("1"));
    board->terminal.type("yes\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:42: released")));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:orders:42" }), QByteArray("0"));
    QCOMPARE(onlyEntry(), QStringLiteral("web-3 has died"));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lockscope-cli restore 1")));
    board->terminal.type("u");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Restore the lock")));
    board->terminal.type("yes\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("restored;")));
    QCOMPARE(m_cli->ask({ "GET", "lock:orders:42" }), QByteArray("web-3:2231:1"));
    const QByteArray left = leave(*board);
    QVERIFY2(left.contains("lock:orders:42: released") && left.contains("restored;"), left.constData());
    QVERIFY2(!left.contains("lockscope-cli restore"), left.constData());
}

void WatchBoardTest::selectedHoldersAreReleased()
{
    const QByteArray key = "huey.results.shop";
    m_cli->ask({ "HSET", key, "shop.lock.a", "1", "shop.lock.b", "1", "shop.lock.c", "1", "result", "1" });
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("holder:=shop.lock.b") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("huey.results.shop")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("[x] shop.lock.b")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("[ ] shop.lock.a")));
    board->terminal.type("\t ");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("[x] shop.lock.c")));
    board->terminal.type("r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("press Esc to change the selection")));
    board->terminal.type("the worker died\ryes\r");
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "HKEYS", key }), QByteArray("shop.lock.a result"), 30'000);
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("released")));
    board->terminal.type("uyes\r");
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "HLEN", key }), QByteArray("4"), 30'000);
    leave(*board);
}

void WatchBoardTest::noOtherAnswerEndsIt()
{
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("orders:42") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:42")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Afterwards")));
    board->terminal.type("rreason\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Type yes:")));
    board->terminal.type("y\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("you did not type yes")));
    board->terminal.type("rreason\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Type yes:")));
    board->terminal.type("\x1b");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Canceled. Nothing was changed.")));
    leave(*board);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:orders:42" }), QByteArray("1"));
    QCOMPARE(onlyEntry(), QString());
}

void WatchBoardTest::productionIsOpenedFirst()
{
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("orders:42"), QStringLiteral("--environment"),
        QStringLiteral("production") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:42")));
    QVERIFY(board->terminal.picture().line(0).startsWith(QStringLiteral("PRODUCTION: ")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Afterwards")));
    board->terminal.type("rreason\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("PRODUCTION is read-only. Enable writes")));
    board->terminal.type("yes\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("of the fingerprint")));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:orders:42" }), QByteArray("1"));
    const QString screen = board->terminal.picture().text().simplified();
    const QString fingerprint = screen.section(QStringLiteral("fingerprint "), 1).section(QLatin1Char(':'), 0, 0);
    board->terminal.type(fingerprint.right(4).toLatin1() + '\r');
    QVERIFY2(board->terminal.waitForScreen(QStringLiteral("lock:orders:42: released")), qPrintable(screen));
    leave(*board);
}

void WatchBoardTest::readOnlyEndsNothing()
{
    const auto board = open({ QStringLiteral("--read-only") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Afterwards")));
    board->terminal.type("r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("This connection is read-only")));
    leave(*board);
}

void WatchBoardTest::anotherHolderIsAnotherCase()
{
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("orders:42") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:orders:42")));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Afterwards")));
    board->terminal.type("rreason\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Type yes:")));
    m_cli->ask({ "SET", "lock:orders:42", "web-9:7:1", "PX", "60000" });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("The holder has changed")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Holder       web-9")));
    leave(*board);
    QCOMPARE(m_cli->ask({ "GET", "lock:orders:42" }), QByteArray("web-9:7:1"));
}

void WatchBoardTest::itFitsEveryWindow()
{
    for (int i = 0; i < 40; ++i)
        m_cli->ask({ "SET", "lock:job:" + QByteArray::number(i), "t", "PX", "600000" });
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("1-19/43")));
    board->terminal.type("\x1b[6~");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("/43")));
    board->terminal.type("\x1b[F");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("25-43/43")));
    board->terminal.resize(50, 12);
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("37-43/43")));
    QVERIFY(board->terminal.picture().line(3).startsWith(QStringLiteral("STATE")));
    board->terminal.resize(140, 60);
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("RENEWALS")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    leave(*board);
}

void WatchBoardTest::wideCharactersKeepTheColumns()
{
    m_cli->ask({ "SET", "lock:\u8ba2\u5355:\u9501", "worker-9", "PX", "60000" });
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("\u8ba2\u5355")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("worker-9")));
    const QStringList lines = board->terminal.picture().text().split(QLatin1Char('\n'));
    const QString wide = lines.filter(QStringLiteral("worker-9")).value(0);
    // Three characters take two cells each.
    QCOMPARE(wide.indexOf(QStringLiteral("worker-9")) + 3, lines.at(3).indexOf(QStringLiteral("HOLDER")));
    leave(*board);
}

void WatchBoardTest::coloursAreLeftOut_data()
{
    QTest::addColumn<QString>("terminal");
    QTest::addColumn<bool>("isRefused");
    QTest::addColumn<bool>("hasColours");
    QTest::newRow("xterm") << QStringLiteral("xterm-256color") << false << true;
    QTest::newRow("NO_COLOR") << QStringLiteral("xterm-256color") << true << false;
    QTest::newRow("vt100") << QStringLiteral("vt100") << false << false;
}

void WatchBoardTest::coloursAreLeftOut()
{
    QFETCH(const QString, terminal);
    QFETCH(const bool, isRefused);
    QFETCH(const bool, hasColours);
    m_cli->setEnvironment(QStringLiteral("TERM"), terminal);
    if (isRefused)
        m_cli->setEnvironment(QStringLiteral("NO_COLOR"), QStringLiteral("1"));
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("stuck?")));
    board->terminal.type("\x1b[B"); // the chosen row has no colour of its own
    QVERIFY(waitForAge(*board, 2) > 0 || !hasColours);
    QCOMPARE(board->terminal.output().contains("\x1b[33m") || board->terminal.output().contains(";33m"), hasColours);
    board->terminal.type("q");
    QCOMPARE(CliFixture::finish(*board->process).status, 0);
}

void WatchBoardTest::aTerminalWithoutAScreenGetsLines()
{
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("dumb"));
    const auto board = open();
    QVERIFY(board->terminal.waitFor("\"event\":\"found\",\"key\":\"lock:forever\""));
    QVERIFY(!board->terminal.output().contains('\x1b'));
    board->terminal.type("\x03");
    QCOMPARE(CliFixture::finish(*board->process).status, 130);
}

void WatchBoardTest::onlyWhatChangedIsSent()
{
    for (int i = 0; i < 40; ++i)
        m_cli->ask({ "SET", "lock:job:" + QByteArray::number(i), "t", "PX", "600000" });
    const auto board = open();
    const int firstAge = waitForAge(*board, 2);
    QVERIFY(firstAge > 0);
    const qsizetype before = board->terminal.output().size();
    const int lastAge = waitForAge(*board, firstAge + 5);
    QVERIFY(lastAge > 0);
    const qsizetype aSecond = (board->terminal.output().size() - before) / (lastAge - firstAge);
    QVERIFY2(aSecond < 600, qPrintable(QString::number(aSecond))); // the whole screen is 2 000 bytes
    leave(*board);
}

void WatchBoardTest::itStopsAndGoesOn()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:forever")));
    const auto isLineMode
        = [&] { return (board->terminal.settings().c_lflag & (ICANON | ECHO)) == tcflag_t(ICANON | ECHO); };
    QVERIFY(!isLineMode());
    board->terminal.type("\x1a");
    QTRY_VERIFY_WITH_TIMEOUT(isLineMode(), 20000);
    const auto isStopped = [&] {
        QFile status(QStringLiteral("/proc/%1/stat").arg(board->process->processId()));
        return status.open(QIODevice::ReadOnly) && status.readAll().contains(") T ");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isStopped(), 20000);
    QVERIFY(board->terminal.waitFor("\x1b[?1049l"));
    const auto subscribers = [this] { return m_cli->ask({ "CLIENT", "LIST", "TYPE", "pubsub" }); };
    QTRY_COMPARE_WITH_TIMEOUT(subscribers(), "", 20000);
    ::kill(pid_t(board->process->processId()), SIGCONT);
    QTRY_VERIFY_WITH_TIMEOUT(subscribers().contains("lockscope-events"), 20000);
    QTRY_VERIFY_WITH_TIMEOUT(!isLineMode(), 20000);
    board->terminal.type("!");
    QVERIFY(board->terminal.waitUntilGone(QStringLiteral("lock:orders:42")));
    QVERIFY(board->terminal.picture().isAlternate());
    leave(*board);
    QVERIFY(isLineMode());
}

void WatchBoardTest::aSilentServerIsNotLive()
{
    const auto board = open();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("3 locks, complete")));
    QVERIFY(board->terminal.picture().line(1).startsWith(QStringLiteral("live")));
    m_cli->server().suspend();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("NO REPLY: the data is")));
    m_cli->server().resume();
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("live")));
    leave(*board);
}

void WatchBoardTest::whatRanOutUnseenHasNoTimeLeft()
{
    m_cli->ask({ "SET", "lock:short", "web-3:2231:2", "PX", "3000" });
    const auto board = open({ QStringLiteral("--filter"), QStringLiteral("short") });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:short")));
    m_cli->server().kill();
    const bool isTold = board->terminal.waitForScreen(QStringLiteral("unconfirmed          -  "));
    const QString seen = board->terminal.picture().line(4);
    QVERIFY2(isTold, qPrintable(seen));
    QVERIFY2(seen.contains(u'\u2265') || seen.contains(u"unknown"), qPrintable(seen));
    leave(*board);
}

void WatchBoardTest::thePastIsToldAgain()
{
    const QString file = m_cli->path(QStringLiteral("past.lockrec"));
    const auto recorder = m_cli->start({ QStringLiteral("record"), QStringLiteral("--out"), file });
    QByteArray said;
    QTRY_VERIFY_WITH_TIMEOUT((said += recorder->readAllStandardError()).contains("recording to"), 20000);
    const auto isKnown = [&](const QString& key) {
        const CliResult then
            = m_cli->run({ QStringLiteral("history"), key, QStringLiteral("--in"), file, QStringLiteral("--json") });
        return then.status == 0 && !then.lines().isEmpty();
    };
    QTRY_VERIFY_WITH_TIMEOUT(isKnown(QStringLiteral("lock:forever")), 20000);
    m_cli->ask({ "SET", "lock:late", "web-1:1:1", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(isKnown(QStringLiteral("lock:late")), 20000);
    recorder->terminate();
    (void)CliFixture::finish(*recorder);

    const auto board = open({ QStringLiteral("--in"), file });
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("HISTORY")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("lock:late")));
    board->terminal.type(" <"); // pause, and a minute back
    QVERIFY(board->terminal.waitUntilGone(QStringLiteral("lock:late")));
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("paused")));
    for (int i = 0; i < 20 && !board->terminal.picture().text().contains(QStringLiteral("lock:late")); ++i) {
        const QString before = board->terminal.picture().line(1);
        board->terminal.type(".");
        if (!board->terminal.waitUntilGone(before))
            break;
    }
    QVERIFY2(board->terminal.waitForScreen(QStringLiteral("lock:late")), qPrintable(board->terminal.picture().text()));
    board->terminal.type("\r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("Held for")));
    board->terminal.type("r");
    QVERIFY(board->terminal.waitForScreen(QStringLiteral("History is read-only: locks cannot be released here.")));
    leave(*board);
}

QTEST_GUILESS_MAIN(WatchBoardTest)
#include "tst_watchboard.moc"
