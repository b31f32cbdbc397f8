// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"

#include <QTest>

using namespace lockscope;

/// Moving, selecting, releasing in batches and undoing in the terminal UI, against a real server.
class BoardSelectionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void releasesOnlyTheSelectedLocks();
    void releasesInBatchesAndUndoesFromTheTable();
    void skipsALockThatChangedHands();
    void productionNeedsTheFingerprint();
    void readOnlyReleasesNothing();
    void usesTheTermsOfTheWindow();
    void showsNonAsciiKeysUnderAnyLocale_data();
    void showsNonAsciiKeysUnderAnyLocale();

private:
    /// Creates the locks `lock:job:10` and so on, and opens the board sorted by key.
    [[nodiscard]] bool open(int locks, const QStringList& options = {});
    /// Types the keys and waits for the text.
    [[nodiscard]] bool press(const QByteArray& keys, const char* expected);
    /// Quits, and returns what the board prints on exit.
    [[nodiscard]] QByteArray exitSummary();
    [[nodiscard]] QByteArray lockCount() { return m_cli->ask({ "DBSIZE" }); }

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<PseudoTerminal> m_terminal;
    std::unique_ptr<QProcess> m_board;
};

void BoardSelectionTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    m_terminal = std::make_unique<PseudoTerminal>(140, 40);
}

void BoardSelectionTest::cleanup()
{
    if (QTest::currentTestFailed())
        qInfo().noquote() << m_terminal->picture().text();
    m_terminal->type("\x03");
    if (m_board)
        (void)CliFixture::finish(*m_board);
    m_board.reset();
}

bool BoardSelectionTest::open(int locks, const QStringList& options)
{
    for (int i = 10; i < 10 + locks; ++i)
        m_cli->ask({ "SET", "lock:job:" + QByteArray::number(i), "web-3:2231:" + QByteArray::number(i), "EX", "3600" });
    m_board = m_terminal->start(cliPath(),
        QStringList { QStringLiteral("watch"), QStringLiteral("--sort"), QStringLiteral("key") } + options,
        m_cli->environment());
    return m_terminal->waitForScreen(QStringLiteral(", complete"))
        && m_terminal->waitForScreen(QStringLiteral("lock:job:%1").arg(9 + locks));
}

bool BoardSelectionTest::press(const QByteArray& keys, const char* expected)
{
    m_terminal->type(keys);
    return m_terminal->waitForScreen(QString::fromUtf8(expected));
}

QByteArray BoardSelectionTest::exitSummary()
{
    m_terminal->type("q");
    (void)CliFixture::finish(*std::exchange(m_board, {}));
    const QByteArray endOfScreen = "\x1b[?1049l";
    if (!m_terminal->waitFor(endOfScreen))
        return {};
    return m_terminal->output().mid(m_terminal->output().lastIndexOf(endOfScreen));
}

void BoardSelectionTest::releasesOnlyTheSelectedLocks()
{
    QVERIFY(open(5));
    QVERIFY(press("jjkxjx", "release 2 selected"));
    QVERIFY(press("r", "Reason for the release"));
    QVERIFY(press("jack killed it\r", "2 locks."));
    QCOMPARE(lockCount(), QByteArray("5"));
    QVERIFY(press("yes\r", "Released 2 of 2"));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:job:10", "lock:job:12", "lock:job:14" }), QByteArray("3"));
    QCOMPARE(lockCount(), QByteArray("3"));
    QCOMPARE(exitSummary().count("lockscope-cli restore"), 2);
}

void BoardSelectionTest::releasesInBatchesAndUndoesFromTheTable()
{
    QVERIFY(open(13));
    QVERIFY(press("ar", "Reason for the release"));
    QVERIFY(m_terminal->waitForScreen(QStringLiteral("10 of the 13")));
    QVERIFY(press("web-3 crashed\ryes\r", "Released 10 of 10"));
    QCOMPARE(lockCount(), QByteArray("3"));
    QVERIFY(press("n", "> web-3 crashed"));
    QVERIFY(press("\ryes\r", "Released 3 of 3"));
    QCOMPARE(lockCount(), QByteArray("0"));
    QVERIFY(m_cli->run({ QStringLiteral("audit"), QStringLiteral("--json") }).out.count("web-3 crashed") == 13);
    QVERIFY(press("\x1b", "HOLDER"));
    QVERIFY(press("u", "Restore 13 locks"));
    m_terminal->type("yes\r");
    QTRY_COMPARE_WITH_TIMEOUT(lockCount(), QByteArray("13"), 30'000);
    QCOMPARE(m_cli->ask({ "GET", "lock:job:22" }), QByteArray("web-3:2231:22"));
    QVERIFY(m_terminal->waitForScreen(QStringLiteral("lock:job:22: restored")));
    const QByteArray summary = exitSummary();
    QCOMPARE(summary.count(": released"), 13);
    QVERIFY2(!summary.contains("lockscope-cli restore"), summary.constData());
}

void BoardSelectionTest::skipsALockThatChangedHands()
{
    QVERIFY(open(3));
    QVERIFY(press("ar", "Reason for the release"));
    m_cli->ask({ "SET", "lock:job:10", "web-9:7:1", "EX", "3600" });
    QVERIFY(m_terminal->waitForScreen(QStringLiteral("the holder has changed")));
    QVERIFY(press("crashed\ryes\r", "Released 2 of 3"));
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("lock:job:10"));
}

void BoardSelectionTest::productionNeedsTheFingerprint()
{
    QVERIFY(open(2, { QStringLiteral("--environment"), QStringLiteral("production") }));
    QVERIFY(press("ar", "Reason for the release"));
    QVERIFY(press("crashed\r", "Enable writes"));
    QVERIFY(press("yes\r", "fingerprint"));
    QVERIFY(press("yes\r", "Canceled"));
    QCOMPARE(lockCount(), QByteArray("2"));
}

void BoardSelectionTest::readOnlyReleasesNothing()
{
    QVERIFY(open(2, { QStringLiteral("--read-only") }));
    QVERIFY(press("ar", "This connection is read-only"));
    QCOMPARE(lockCount(), QByteArray("2"));
}

void BoardSelectionTest::usesTheTermsOfTheWindow()
{
    QVERIFY(open(2, { QStringLiteral("--listen"), QStringLiteral("poll") }));
    for (const char* title : { "HOLDER", "LIBRARY", "HELD FOR" })
        QVERIFY2(m_terminal->picture().line(3).contains(QLatin1StringView(title)), title);
    QVERIFY(m_cli->run({ QStringLiteral("list") }).out.contains("OWNER"));
    QTest::qWait(2100); // only a lock that was listed for two seconds keeps its row when it ends
    m_cli->ask({ "DEL", "lock:job:10" });
    QVERIFY(m_terminal->waitFor("ased?")); // the row soon disappears, and ncurses sends only the changed cells
    QVERIFY(press("?", "undo"));
    for (const char* key : { "\nj k ", "\nx a ", "\nn ", "\nu " })
        QVERIFY2(m_terminal->picture().text().contains(QLatin1StringView(key)), key);
}

void BoardSelectionTest::showsNonAsciiKeysUnderAnyLocale_data()
{
    QTest::addColumn<QString>("locale");
    QTest::newRow("C") << QStringLiteral("C");
    QTest::newRow("not installed") << QStringLiteral("xx_XX.UTF-8");
}

void BoardSelectionTest::showsNonAsciiKeysUnderAnyLocale()
{
    QFETCH(const QString, locale);
    m_cli->setEnvironment(QStringLiteral("LC_ALL"), locale);
    m_cli->ask({ "SET", "lock:订单", "web-3:2231:1", "EX", "3600" });
    QVERIFY(open(1));
    QVERIFY(m_terminal->waitForScreen(QStringLiteral("lock:订单")));
    QVERIFY(press("/订单", "1 matching"));
}

QTEST_GUILESS_MAIN(BoardSelectionTest)
#include "tst_boardselection.moc"
