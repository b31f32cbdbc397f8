// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/randomtoken.h"
#include "common/widgets/formarea.h"
#include "common/widgets/messagestrip.h"
#include "connections/locklink.h"
#include "deployment/livedeployment.h"
#include "locktable/filterbar.h"
#include "operations/cautionbox.h"
#include "operations/forcereleasecontroller.h"
#include "operations/typedconfirmation.h"
#include "support/briefholder.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testseed.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QToolButton>

#include <atomic>
#include <set>
#include <thread>

namespace lockscope {

/// The CLI, the terminal UI and the window apply one release policy.
class FrontEndsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void allReleaseTheSameHolds_data();
    void allReleaseTheSameHolds();
    void allDescribeALockAlike_data();
    void allDescribeALockAlike();
    void windowExplainsAnUnprovenAge();
    void windowKeepsANewHoldWithTheSameToken_data();
    void windowKeepsANewHoldWithTheSameToken();
    void windowReleasesAMultiKeyLockOnlyWithoutAFilter();
    void restoreOfferEndsWithTheNextHolder();
    void windowNamesCountersAndBriefHolders_data();
    void windowNamesCountersAndBriefHolders();
    void windowPointsToSimilarKeys();

private:
    using Holds = std::set<QByteArray>; ///< `KEY TOKEN`
    struct Hold {
        QByteArray key;
        QByteArray token;
        bool isOld = false;
        QByteArray type = "string"; ///< or `redisson`, `readers`, `semaphore`
        bool hasTtl = false;
    };
    struct LiveWindow;
    class BusyClients;

    static QList<Hold> randomHolds(QRandomGenerator& random);
    static void create(CliFixture& cli, const QList<Hold>& holds);
    static void createBlockingLock(CliFixture& cli);
    static QString terminalText(CliFixture& cli, const QString& line, const char* last);
    static Holds holdsOn(CliFixture& cli);
    static void releaseByCli(CliFixture& cli, const QString& filter);
    static void releaseByTerminal(CliFixture& cli, const QString& filter);
    static void releaseByWindow(CliFixture& cli, const QString& filter);

    static constexpr int patienceMs = leastPatienceMs;
    static constexpr const char* processToken = "BU_GXELn3N46hOOiih9ECQ";
};

/// A window on the fixture's server.
struct FrontEndsTest::LiveWindow {
    explicit LiveWindow(CliFixture& cli)
        : host(
            [&cli](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
                DeploymentOptions options;
                options.specs = { choice.spec };
                options.auditFile = cli.auditFile();
                return LiveDeployment::create(options).transform(
                    [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
            },
            settings)
    {
        tab.connectTo({ cli.server().spec(), false, {} });
    }
    /// Selects all rows, or only `key`, and opens the dialog. Null if that fails.
    ForceReleaseDialog* open(const QString& filter, const QByteArray& key = {})
    {
        tab.filterBar()->setText(filter);
        const auto isShown = [this, &filter] {
            const LockFilter wanted = LockFilter::parse(filter);
            for (int row = 0; row < tab.model()->rowCount(); ++row) {
                if (const LockRecord* lock = tab.model()->recordAt(row); !lock || !wanted.accepts(*lock, steadyNow()))
                    return false;
            }
            // The table inserts rows at intervals, so the last locks of a complete scan may not be rows yet.
            return tab.model()->rowCount() > 0 && tab.status().completeness.complete
                && tab.model()->heldBackCount() == 0;
        };
        if (!QTest::qWaitFor(isShown, patienceMs))
            return nullptr;
        tab.view()->selectAll();
        for (int row = 0; row < tab.model()->rowCount(); ++row) {
            if (tab.model()->recordAt(row)->key == key)
                tab.view()->selectLock(tab.model()->recordAt(row)->id);
        }
        tab.registry().action(ActionId::ForceRelease)->trigger();
        ForceReleaseDialog* dialog = tab.forceRelease()->dialog();
        return dialog && QTest::qWaitFor([dialog] { return dialog->review().allLooked(); }, patienceMs) ? dialog
                                                                                                        : nullptr;
    }
    /// Whether the dialog has sent the release and received the results.
    static bool confirm(ForceReleaseDialog& dialog)
    {
        dialog.findChild<QLineEdit*>()->setText(QStringLiteral("worker crashed"));
        for (CautionBox* caution : dialog.findChildren<CautionBox*>())
            caution->findChild<QCheckBox*>()->setChecked(true);
        QPushButton* button = buttonIn(dialog, QStringLiteral("Force-release"));
        if (!button->isEnabled())
            return false;
        button->click();
        // The dialog first reads a lock again if its last read is old. Until the reply, that lock is not a target.
        const ReleaseReview& review = dialog.review();
        return QTest::qWaitFor(
            [&review] { return review.finished() || (review.allLooked() && review.targetCount() == 0); }, patienceMs);
    }

    Settings settings = Settings::inMemory();
    TabInShell host;
    DeploymentTab& tab = host.window;
};

/// Acquires and releases locks that no filter of the test selects, and counts those that it finds taken away.
class FrontEndsTest::BusyClients {
public:
    explicit BusyClients(const QString& socket)
        : m_thread([this, socket] { work(socket); })
    {
    }
    ~BusyClients() { (void)stop(); }
    Q_DISABLE_COPY_MOVE(BusyClients)
    [[nodiscard]] int stop()
    {
        if (!m_isStopping.exchange(true))
            m_thread.join();
        return m_lost;
    }

private:
    void work(const QString& socket)
    {
        BlockingClient client(socket);
        const QByteArrayList tokens { processToken, "1", "web-9:77", randomToken() };
        while (!m_isStopping) {
            for (qsizetype i = 0; i < tokens.size(); ++i)
                client.run({ "SET", "lock:busy:" + QByteArray::number(i), tokens.at(i), "NX", "EX", "600" });
            std::this_thread::sleep_for(std::chrono::milliseconds(20)); // the hold time
            for (qsizetype i = 0; i < tokens.size(); ++i)
                m_lost += client.run({ "DEL", "lock:busy:" + QByteArray::number(i) }).number == 1 ? 0 : 1;
        }
    }

    std::atomic<bool> m_isStopping = false;
    std::atomic<int> m_lost = 0;
    std::thread m_thread;
};

QList<FrontEndsTest::Hold> FrontEndsTest::randomHolds(QRandomGenerator& random)
{
    // Every filter selects the first hold, and its age stays proven because the key is a hash.
    QList<Hold> holds { { "SEMAPHORE:orders:GRABBED", "web-3:1", true, "semaphore" } };
    for (int i = 0; i < 8; ++i) {
        const auto flip = [&random] { return random.bounded(2) == 0; };
        const QByteArray number = QByteArray::number(100 + i);
        const QByteArray name = (flip() ? "orders:" : "mail:") + number;
        const QByteArray host = flip() ? "web-3" : "web-4";
        const Hold common { "lock:" + name, {}, flip(), "string", flip() };
        const auto add = [&](const QByteArray& token, const char* type) -> Hold& {
            holds.append({ common.key, token, common.isOld, type, common.hasTtl });
            return holds.last();
        };
        switch (random.bounded(5)) {
        case 0:
            add(host + ':' + number, "string");
            break;
        case 1:
            add(processToken, "string");
            break;
        case 2:
            add("8743c9c0-0795-4907-87fd-6c719a6b4586:" + number, "redisson");
            break;
        case 3:
            add(number + '@' + host, "readers");
            add(number + "0@web-4", "readers");
            break;
        default:
            for (const char* permit : { ":7", ":8" })
                holds.append(
                    { "SEMAPHORE:" + name + ":GRABBED", (flip() ? host : "web-4") + permit, flip(), "semaphore" });
        }
    }
    return holds;
}

void FrontEndsTest::create(CliFixture& cli, const QList<Hold>& holds)
{
    BlockingClient client(cli.server().socketPath());
    for (const Hold& hold : holds) {
        const QByteArray taken
            = QByteArray::number(QDateTime::currentSecsSinceEpoch() - (hold.isOld ? 7200 : 2)) + ".25";
        if (hold.type == "string" || hold.type == "readers")
            client.run({ hold.type == "string" ? "SET" : "SADD", hold.key, hold.token });
        else
            client.run({ "HSET", hold.key, hold.token, hold.type == "semaphore" ? taken : QByteArray("1") });
        const QByteArray idle = hold.isOld && hold.type != "semaphore" ? "7200" : "0";
        client.run({ "RESTORE", hold.key, hold.hasTtl ? "600000" : "0", client.run({ "DUMP", hold.key }).text,
            "REPLACE", "IDLETIME", idle });
    }
}

FrontEndsTest::Holds FrontEndsTest::holdsOn(CliFixture& cli)
{
    Holds holds;
    for (const QByteArray& key : cli.ask({ "KEYS", "*" }).split(' ')) {
        const QByteArray type = cli.ask({ "TYPE", key });
        if (type == "list" || type == "none")
            continue; // a semaphore's list of free permits
        for (const QByteArray& token : cli.ask({ type == "string"      ? "GET"
                                                       : type == "set" ? "SMEMBERS"
                                                                       : "HKEYS",
                                                   key })
                                           .split(' '))
            holds.insert(key + ' ' + token);
    }
    return holds;
}

void FrontEndsTest::releaseByCli(CliFixture& cli, const QString& filter)
{
    const CliResult result
        = cli.run(QStringLiteral("force-release --yes --reason test --watch-after 0 --filter").split(u' ') << filter);
    QVERIFY2(result.status == 0 || result.err.contains("unproven"), QByteArray(result.out + result.err).constData());
}

void FrontEndsTest::releaseByTerminal(CliFixture& cli, const QString& filter)
{
    cli.setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(160, 60);
    const auto board
        = terminal.start(cliPath(), { QStringLiteral("watch"), QStringLiteral("--filter"), filter }, cli.environment());
    const auto press = [&terminal](const QByteArray& keys, const char* expected) {
        terminal.type(keys);
        return terminal.waitForScreen(QString::fromLatin1(expected));
    };
    const bool isDone = press({}, ", complete") && press({}, "SEMAPHORE:orders:GRABBED")
        && press("ar", "Reason for the release") && press("test\r", "not notified") && press({}, "cannot be undone")
        && press("yes\r", "Released ");
    const QString screen = terminal.picture().text();
    terminal.type("\x03");
    (void)CliFixture::finish(*board);
    QVERIFY2(isDone, qPrintable(screen));
}

void FrontEndsTest::releaseByWindow(CliFixture& cli, const QString& filter)
{
    LiveWindow window(cli);
    ForceReleaseDialog* dialog = window.open(filter);
    QVERIFY(dialog);
    keepPicture(*dialog, QStringLiteral("release-selection"));
    QVERIFY2(LiveWindow::confirm(*dialog), qPrintable(visibleText(*dialog)));
}

void FrontEndsTest::allReleaseTheSameHolds_data()
{
    QTest::addColumn<QString>("filter");
    QTest::addColumn<bool>("hasRunScript");
    for (const char* filter : { "held>1h", "holder:web-3", "key:orders", "held>1h holder:web-3", "held>1h key:orders" })
        QTest::newRow(filter) << QString::fromLatin1(filter) << false;
    QTest::newRow("held>1h after a script") << QStringLiteral("held>1h") << true;
}

void FrontEndsTest::allReleaseTheSameHolds()
{
    QFETCH(const QString, filter);
    QFETCH(const bool, hasRunScript);
    QRandomGenerator random(testSeed() + quint32(qHash(QByteArrayView(QTest::currentDataTag()), 0)));
    const QList<Hold> holds = randomHolds(random);
    for (const auto release : { &releaseByCli, &releaseByTerminal, &releaseByWindow }) {
        CliFixture cli(cliPath());
        const bool doubtsStrings = hasRunScript && cli.ask({ "EVAL", "return 1", "0" }) == "1"
            && cli.ask({ "INFO", "server" }).contains("redis_version:7.0.");
        Holds expected;
        for (const Hold& hold : holds) {
            const bool isProvenOld = hold.isOld && !(doubtsStrings && hold.type == "string");
            if ((filter.contains(u"held") && !isProvenOld)
                || (filter.contains(u"holder") && !hold.token.contains("web-3"))
                || (filter.contains(u"key") && !hold.key.contains("orders")))
                expected.insert(hold.key + ' ' + hold.token);
        }
        create(cli, holds);
        BusyClients busy(cli.server().socketPath());
        release(cli, filter);
        QCOMPARE(busy.stop(), 0);
        const Holds left = holdsOn(cli);
        QCOMPARE(QByteArrayList(left.begin(), left.end()).join('\n'),
            QByteArrayList(expected.begin(), expected.end()).join('\n'));
    }
}

/// A fair lock without a TTL, which has been held for two and a half hours while two clients are in its queue.
void FrontEndsTest::createBlockingLock(CliFixture& cli)
{
    const QByteArray waiter = "3f2b8c1e-5d4a-4e6f-9a7b-1c2d3e4f5a6b";
    BlockingClient client(cli.server().socketPath());
    client.run({ "HSET", "lock:payout", "8743c9c0-0795-4907-87fd-6c719a6b4586:57", "1" });
    client.run(
        { "RESTORE", "lock:payout", "0", client.run({ "DUMP", "lock:payout" }).text, "REPLACE", "IDLETIME", "9000" });
    client.run({ "RPUSH", "redisson_lock_queue:{lock:payout}", waiter + ":2", waiter + ":3" });
}

/// The screen once it shows `last`. The terminal UI is asked for the page of its first lock.
QString FrontEndsTest::terminalText(CliFixture& cli, const QString& line, const char* last)
{
    cli.setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(160, 60);
    const auto process = terminal.start(cliPath(), line.split(u' '), cli.environment());
    if (line == u"watch" && terminal.waitForScreen(QStringLiteral(", complete")))
        terminal.type("\r");

    const bool isShown = terminal.waitForScreen(QString::fromLatin1(last));
    const QString screen = terminal.picture().text();
    if (line == u"watch")
        terminal.type("\x03");
    (void)CliFixture::finish(*process);
    return isShown ? screen : QString(u"incomplete: " + screen.simplified());
}

void FrontEndsTest::allDescribeALockAlike_data()
{
    QTest::addColumn<bool>("hasTimeInToken");
    QTest::addColumn<QString>("expected");
    QTest::newRow("idle fair lock") << false << QStringLiteral(R"(^Blocking.*\|8743c9c0.*\|2\|2 h 30 m$)");
    QTest::newRow("time in the token") << true << QStringLiteral(R"(\|web-3.*\|unknown.*\|≤ 2 h 30 m$)");
}

void FrontEndsTest::allDescribeALockAlike()
{
    QFETCH(const bool, hasTimeInToken);
    QFETCH(const QString, expected);
    const QByteArray token = "web-3:2231:" + QByteArray::number(QDateTime::currentMSecsSinceEpoch() - 9'000'000);

    // A read of a hash resets its idle time, and the CLI remembers the age that it read. Each view therefore gets its
    // own server and files.
    const auto createLock = [&](CliFixture& cli) {
        if (hasTimeInToken)
            cli.ask({ "SET", "lock:payout", token, "EX", "600" });
        else
            createBlockingLock(cli);
    };
    const auto comparableAge = [hasTimeInToken](const QString& age) { return hasTimeInToken ? age : age.mid(2); };

    QStringList facts;
    {
        CliFixture cli(cliPath());
        createLock(cli);
        LiveWindow window(cli);
        ForceReleaseDialog* dialog = window.open({}, "lock:payout");
        QVERIFY(dialog);
        keepPicture(*dialog, QStringLiteral("release-card"));
        dialog->findChild<QToolButton*>(QStringLiteral("moreOptions"))->click();
        for (const char* row : { "verdict", "holder", "waiters", "heldFor" })
            facts += dialog->findChild<QLabel*>(QLatin1StringView(row))->text();

        const auto* area = dialog->findChild<FormArea*>();
        const auto fits = [area] { return area->widget()->heightForWidth(area->width()) <= area->height(); };
        const bool needsNoScrolling = QTest::qWaitFor(fits, leastPatienceMs);
        keepPicture(*dialog, QStringLiteral("release-card-open"));
        QVERIFY2(needsNoScrolling && dialog->height() <= 680, qPrintable(QString::number(dialog->height())));
    }
    facts.last() = comparableAge(facts.last());
    QRegularExpression expectedFacts;
    expectedFacts.setPattern(expected);
    QVERIFY2(facts.join(u'|').contains(expectedFacts), qPrintable(facts.join(u'|')));
    const QString verdict = facts.takeFirst().section(u':', 0, 0);

    for (const auto& [line, last] : { std::pair("show lock:payout --verbose", "Fingerprint"),
             std::pair("force-release lock:payout --any-token --dry-run", "Recommendation"),
             std::pair("watch", "Afterwards") }) {
        CliFixture cli(cliPath());
        createLock(cli);
        const QString screen = terminalText(cli, QString::fromLatin1(line), last);
        const auto valueOf = [&screen](const char* label) {
            QRegularExpression labeled;
            labeled.setPattern(QStringLiteral(R"((?m)^ *%1  +(.*?) *$)").arg(QLatin1StringView(label)));
            return labeled.match(screen).captured(1);
        };
        const QStringList shown { valueOf("Holder"), valueOf("Waiters"), comparableAge(valueOf("Held for")) };
        QVERIFY2(shown == facts, qPrintable(facts.join(u'|') + u'\n' + screen));
        // The idle time of `show` is another fact, even if it is equally long.
        const qsizetype ages = screen.count(u"2 h 30 m") - valueOf("Idle").count(u"2 h 30 m");
        QVERIFY2(screen.count(QRegularExpression(verdict + u"(?! for)")) == 1 && ages == 1, qPrintable(screen));
    }
}

void FrontEndsTest::windowExplainsAnUnprovenAge()
{
    CliFixture cli(cliPath());
    create(cli, { { "lock:a", "11@web-1", true, "readers" } });
    cli.ask({ "BGSAVE" });
    LiveWindow window(cli);
    ForceReleaseDialog* dialog = window.open(QStringLiteral("held>1h"));
    QVERIFY(dialog && !LiveWindow::confirm(*dialog));
    keepPicture(*dialog, QStringLiteral("release-unproven"));
    QVERIFY2(visibleText(*dialog).contains(u"background save"), qPrintable(visibleText(*dialog)));
    dialog->reject();
    dialog = window.open({});
    QVERIFY(dialog && LiveWindow::confirm(*dialog));
    QCOMPARE(cli.ask({ "DBSIZE" }), "0");
}

void FrontEndsTest::windowKeepsANewHoldWithTheSameToken_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QString>("filter");
    QTest::newRow("shared token") << QByteArray("1") << QString();
    QTest::newRow("age condition") << QByteArray("web-1:4711") << QStringLiteral("held>1h");
}

void FrontEndsTest::windowKeepsANewHoldWithTheSameToken()
{
    QFETCH(const QByteArray, token);
    QFETCH(const QString, filter);
    CliFixture cli(cliPath());
    create(cli, { { "lock:a", token, true } });
    LiveWindow window(cli);
    ForceReleaseDialog* dialog = window.open(filter);
    QVERIFY(dialog);
    QCOMPARE(visibleText(*dialog).contains(u"same token"), filter.isEmpty());
    keepPicture(*dialog, QStringLiteral("release-token-") + QString::number(token.size()));
    cli.ask({ "DEL", "lock:a" });
    cli.ask({ "SET", "lock:a", token });
    (void)LiveWindow::confirm(*dialog);
    QCOMPARE(dialog->review().outcomes().constFirst().outcome, ReleaseOutcome::HolderChanged);
    QCOMPARE(cli.ask({ "DBSIZE" }), "1");
}

void FrontEndsTest::windowReleasesAMultiKeyLockOnlyWithoutAFilter()
{
    for (const bool isFiltered : { true, false }) {
        CliFixture cli(cliPath());
        create(cli,
            { { "lock:a", processToken, false, "string", true }, { "lock:b", processToken, false, "string", true } });
        LiveWindow window(cli);
        ForceReleaseDialog* dialog = window.open(isFiltered ? QStringLiteral("key==lock:a") : QString(), "lock:a");
        QVERIFY(dialog);
        QCOMPARE(visibleText(*dialog).contains(u"lock:b"), !isFiltered);
        keepPicture(*dialog, QStringLiteral("release-multi-key"));
        QVERIFY(LiveWindow::confirm(*dialog));
        QCOMPARE(cli.ask({ "DBSIZE" }), isFiltered ? "1" : "0");
    }
}

void FrontEndsTest::restoreOfferEndsWithTheNextHolder()
{
    CliFixture cli(cliPath());
    create(cli, { { "lock:a", "web-1:4711" } });
    LiveWindow window(cli);
    ForceReleaseDialog* dialog = window.open({});
    QVERIFY(dialog && LiveWindow::confirm(*dialog));
    const auto* offer = window.tab.findChild<MessageStrip*>(QStringLiteral("undoOffer"));
    QTRY_VERIFY(offer->isVisible() && buttonIn(*offer, QStringLiteral("Restore")));
    cli.ask({ "SET", "lock:a", "web-2:815" });
    QTRY_VERIFY_WITH_TIMEOUT(!buttonIn(*offer, QStringLiteral("Restore")), patienceMs);
}

void FrontEndsTest::windowNamesCountersAndBriefHolders_data()
{
    QTest::addColumn<int>("count");
    QTest::newRow("one") << 1;
    QTest::newRow("batch") << 200;
}

void FrontEndsTest::windowNamesCountersAndBriefHolders()
{
    QFETCH(int, count);
    CliFixture cli(cliPath());
    QByteArrayList keys;
    for (int i = 0; i < count; ++i) {
        keys += "lock:shelf:" + QByteArray::number(i);
        cli.ask({ "MSET", keys.constLast(), "web-1:4711", QByteArray("readers:shelf:" + QByteArray::number(i)), "2" });
    }
    LiveWindow window(cli);
    ForceReleaseDialog* dialog = window.open({});
    QVERIFY(dialog);

    const auto* counters = dialog->findChild<MessageStrip*>(QStringLiteral("counters"));
    QTRY_VERIFY_WITH_TIMEOUT(counters->isVisible(), patienceMs);
    QVERIFY2(counters->text().contains(u"readers:shelf:") && counters->tone() == Tone::Warning,
        qPrintable(counters->text()));
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QTest::qWait(0);
        keepPicture(*dialog, QStringLiteral("release-counters-%1-%2").arg(count).arg(themeModeName(mode)));
    }

    const BriefHolder waiter(cli.server().socketPath(), keys);
    dialog->findChild<TypedConfirmation*>()->setText(QString::number(count));
    QVERIFY(LiveWindow::confirm(*dialog));
    const auto isAcquired = [](const ForceReleaseResult& result) { return result.next && result.next->isAcquired(); };
    QTRY_COMPARE_WITH_TIMEOUT(int(std::ranges::count_if(dialog->review().results(), isAcquired)), count, patienceMs);
    QVERIFY(counters->isVisible());
    keepPicture(*dialog, QStringLiteral("release-brief-holder-%1").arg(count));
}

void FrontEndsTest::windowPointsToSimilarKeys()
{
    CliFixture cli(cliPath());
    create(cli, { { "shop:lock:payout", "web-1:4711" } });
    LiveWindow window(cli);
    window.tab.openLink(lockLink({ cli.server().spec() }, 0, "lock:payout"));
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(window.tab).contains(u"similar name: shop:lock:payout"), patienceMs);
    keepPicture(window.tab, QStringLiteral("similar-keys"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::FrontEndsTest)
#include "tst_frontends.moc"
