// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentioncause.h"
#include "assessment/advice/contentiontext.h"
#include "base/durationtext.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "deployment/problemwatch.h"
#include "deployment/traceflow.h"
#include "locktable/locktableview.h"
#include "past/holdspanel.h"
#include "past/recordingkeeper.h"
#include "reports/diagnosis/lockclients.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/chronicletext.h"
#include "support/tracefixture.h"
#include "tab/pastcontrol.h"
#include "trace/deadlockgraph.h"
#include "trace/tracefindingcard.h"
#include "trace/tracepanel.h"
#include "trends/activitylog.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>
#include <QTreeWidget>
#include <QUuid>

#include <array>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int clientsPatience = leastPatienceMs;

/// Three workers that take turns at one lock, and poll while they wait. Each has two connections, and the last is slow.
class WalletWorkers {
public:
    WalletWorkers(quint16 port, const QByteArray& key, bool namesHolders)
        : m_key(key)
        , m_namesHolders(namesHolders)
    {
        for (int i = 0; i < 6; ++i) {
            m_connections.push_back(std::make_unique<TracedApplication>(port));
            m_connections.back()->run({ "CLIENT", "SETNAME", "api-" + QByteArray::number(1 + i % 3) });
        }
        for (size_t worker = 0; worker < 3; ++worker)
            renewToken(worker);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { step(); });
        m_timer.start(10);
    }

    void stop() { m_timer.stop(); }
    [[nodiscard]] int holds() const { return m_holds; }

private:
    [[nodiscard]] TracedApplication& connectionOf(size_t worker) const
    {
        return *m_connections[worker + (m_holds % 2 == 0 ? 0 : 3)];
    }

    void renewToken(size_t worker)
    {
        const QByteArray process = "web-" + QByteArray::number(worker + 1) + ":20" + QByteArray::number(worker) + ':';
        m_tokens[worker] = (m_namesHolders ? process : QByteArray()) + QUuid::createUuid().toByteArray(QUuid::Id128);
    }

    void step()
    {
        if (--m_stepsLeft <= 0) {
            connectionOf(m_holder).run(
                { "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", "1",
                    m_key, m_tokens[m_holder] });
            renewToken(m_holder);
            m_holder = size_t(++m_holds % 3);
            m_stepsLeft = m_holder == 2 ? 24 : 1;
            connectionOf(m_holder).tryLock(m_key, m_tokens[m_holder]);
        }

        for (size_t worker = 0; worker < 3 && m_stepsLeft % 4 == 0; ++worker) {
            if (worker != m_holder)
                connectionOf(worker).tryLock(m_key, m_tokens[worker]);
        }
    }

    const QByteArray m_key;
    const bool m_namesHolders;
    std::vector<std::unique_ptr<TracedApplication>> m_connections;
    std::array<QByteArray, 3> m_tokens;
    size_t m_holder = 0;
    int m_holds = 0;
    int m_stepsLeft = 0;
    QTimer m_timer;
};

QStringList itemTextsOf(const QComboBox& box)
{
    QStringList texts;
    for (int i = 0; i < box.count(); ++i)
        texts += box.itemText(i);
    return texts;
}

} // namespace

/// The Clients tab of a lock's or group's page, on a real server. With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class ClientsPageTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void tableLanesAndSentenceNameTheSameClients_data();
    void tableLanesAndSentenceNameTheSameClients();
    void theTabsStayAndAFixedCauseIsPast_data();
    void theTabsStayAndAFixedCauseIsPast();
    void aGroupShowsItsWaitChains();
    void aKeyShowsItsPeriodAndNoOtherProblem();
    void withoutMonitorTheTokensNameTheHolders();
    void aTraceWithoutHoldsKeepsTheRecordedTable();
    void aSlowdownIsOnTheCardOfItsLocks();
    void thePageHasFewControls();
    void thePageNamesWhoShortenedATtl_data();
    void thePageNamesWhoShortenedATtl();
    void anExportSaysWhatThePageSays();
    void anOldTableIsDated();
    void aHolderIsNoCulpritAndHasOneVerdict();

private:
    void open(const QByteArray& key, const QByteArray& pattern = {}) const;
    [[nodiscard]] bool startTrace() const;
    [[nodiscard]] bool finishTrace() const;
    [[nodiscard]] TraceFlow& flow() const { return *m_tab->findChild<TraceFlow*>(); }
    [[nodiscard]] StoryPage& page() const { return *m_tab->findChild<StoryPage*>(); }
    [[nodiscard]] StoryView& lanes() const { return *page().findChild<StoryView*>(); }
    [[nodiscard]] QString tabText() const { return visibleText(*page().findChild<TracePanel*>()); }
    [[nodiscard]] QString sentence() const;
    /// The number of holds by client.
    [[nodiscard]] QMap<QString, qint64> tableHolds() const;
    [[nodiscard]] QMap<QString, qint64> laneHolds() const;
    void keepPictures(const QString& name) const;

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<ShellFixture> m_window;
    DeploymentTab* m_tab = nullptr;
};

void ClientsPageTest::init()
{
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_window = std::make_unique<ShellFixture>();
    m_window->shell->resize(1280, 720);
    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->summary().health, TabHealth::Live, clientsPatience);
}

void ClientsPageTest::cleanup()
{
    Presentation::instance().setOn(false);
    m_window.reset();
    m_server.reset();
}

void ClientsPageTest::open(const QByteArray& key, const QByteArray& pattern) const
{
    sendLockRequest(*m_tab->view(), LockRequest::Action::History,
        { .locks = { { key, 0 } }, .pattern = pattern, .periodMs = 120'000 });
}

bool ClientsPageTest::startTrace() const
{
    flow().setDuration(std::chrono::seconds(120));
    return m_window->click("findClients")
        && QTest::qWaitFor([this] { return flow().step() == TraceFlow::Step::AwaitingConsent; }, clientsPatience)
        && m_server->monitorCalls() == 0 && m_window->click("startTrace");
}

bool ClientsPageTest::finishTrace() const
{
    flow().finishEarly();
    return QTest::qWaitFor([this] { return flow().step() == TraceFlow::Step::Idle; }, clientsPatience);
}

QString ClientsPageTest::sentence() const
{
    const auto* strip = m_window->visible<MessageStrip>("clientSentence");
    return strip ? strip->text() : QString();
}

QMap<QString, qint64> ClientsPageTest::tableHolds() const
{
    QMap<QString, qint64> holds;
    const auto* table = m_window->visible<QTreeWidget>("clientRows");
    for (int row = 0; table && row < table->topLevelItemCount(); ++row)
        holds.insert(table->topLevelItem(row)->text(0), table->topLevelItem(row)->text(1).toLongLong());
    return holds;
}

QMap<QString, qint64> ClientsPageTest::laneHolds() const
{
    QMap<QString, qint64> holds;
    const HoldPicture& picture = lanes().picture();
    for (qsizetype lane = 0; picture.chart && lane < picture.chart->lanes.size(); ++lane) {
        if (picture.chart->lanes[lane].kind == StoryParty::Kind::Client)
            holds.insert(lanes().laneNames().value(lane), picture.figures.byLane[lane].holds);
    }
    return holds;
}

void ClientsPageTest::keepPictures(const QString& name) const
{
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        return;

    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        for (const QSize size : { QSize(1920, 1080), QSize(1280, 720) }) {
            m_window->shell->resize(size);
            QTest::qWait(300);
            keepPicture(*m_window->shell, u"%1-%2-%3"_s.arg(name, themeModeName(mode)).arg(size.width()));
        }
    }
}

void ClientsPageTest::tableLanesAndSentenceNameTheSameClients_data()
{
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<int>("earlierHolds");
    QTest::newRow("key") << QByteArray() << 60;
    QTest::newRow("group") << "lock:wallet:*"_ba << 60;
    QTest::newRow("few") << "lock:wallet:*"_ba << 3;
}

void ClientsPageTest::tableLanesAndSentenceNameTheSameClients()
{
    QFETCH(QByteArray, pattern);
    QFETCH(int, earlierHolds);
    const QString row = QString::fromLatin1(QTest::currentDataTag());
    WalletWorkers workers(m_server->server->port(), "lock:wallet:7", false);
    QTRY_VERIFY_WITH_TIMEOUT(workers.holds() >= earlierHolds, clientsPatience);

    open("lock:wallet:7", pattern);
    QTRY_VERIFY_WITH_TIMEOUT(tabText().contains(u"The tokens do not name their holders"), clientsPatience);
    QCOMPARE(flow().step(), TraceFlow::Step::Idle);
    keepPictures(u"clients-before-"_s + row);

    QVERIFY(startTrace() && m_server->waitUntilMonitored());
    QCOMPARE(flow().request().scope.key.has_value(), pattern.isEmpty());
    const int enough = workers.holds() + 30; // five slow holds of one client could be chance
    QTRY_VERIFY_WITH_TIMEOUT(workers.holds() >= enough, clientsPatience);
    QVERIFY(finishTrace());

    // A lane also has the holds that began before the trace, if their client is known.
    const auto agrees = [this] {
        const QMap<QString, qint64> table = tableHolds();
        const QMap<QString, qint64> drawn = laneHolds();
        const auto hasAllHolds = [&](const QString& name) { return drawn[name] >= table[name] && table[name] > 3; };
        return table.size() == drawn.size() && std::all_of(table.keyBegin(), table.keyEnd(), hasAllHolds);
    };
    QCOMPARE(tableHolds().keys().join(u", "), u"api-1 (127.0.0.1), api-2 (127.0.0.1), api-3 (127.0.0.1)"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(agrees(), qPrintable(QDebug::toString(laneHolds())), clientsPatience);
    QVERIFY2(sentence().startsWith(u"api-3 (127.0.0.1) "), qPrintable(sentence()));
    QVERIFY(lanes().accessibleDescription().contains(u"Holds of api-3"));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->visible("periodCard"), clientsPatience);
    QVERIFY(visibleText(*m_window->visible("periodCard")).contains(u"Waited"));
    keepPictures(u"clients-"_s + row); // the manual's picture

    // Below a table, the totals of the whole trace are folded.
    QVERIFY2(!tabText().contains(u"All locks: "), qPrintable(tabText()));
    m_tab->findChild<QToolButton*>(u"traceSummaryFold"_s)->setChecked(true);
    QVERIFY2(tabText().contains(u"All locks: "), qPrintable(tabText()));

    // The sentence is not about a period before the trace.
    const qint64 startedMs = flow().report()->startedMs;
    lanes().select({ startedMs - 3000, startedMs - 100 });
    QTRY_VERIFY_WITH_TIMEOUT(sentence().isEmpty(), clientsPatience);
    keepPictures(u"holds-"_s + row); // the manual's picture
    lanes().select({});
    page().showTrace();

    Presentation::instance().setOn(true);
    QVERIFY(!allText(page()).contains(u"api-") && !lanes().accessibleDescription().contains(u"api-"));
    QTRY_VERIFY2_WITH_TIMEOUT(
        agrees() && laneHolds().size() == 3, qPrintable(QDebug::toString(laneHolds())), clientsPatience);
    QVERIFY2(sentence().startsWith(u"client 3 "), qPrintable(sentence()));
    const QString all = allText(page()) + lanes().accessibleDescription() + tableHolds().keys().join(u' ');
    QVERIFY2(!all.contains(u"api-") && !all.contains(u"127.0.0.1"), qPrintable(all));
    keepPictures(u"clients-presented-"_s + row);
}

void ClientsPageTest::theTabsStayAndAFixedCauseIsPast_data()
{
    QTest::addColumn<QSize>("size");
    QTest::newRow("small") << QSize(800, 600);
    QTest::newRow("wide") << QSize(1280, 720);
}

void ClientsPageTest::theTabsStayAndAFixedCauseIsPast()
{
    QFETCH(QSize, size);
    m_window->shell->resize(size);
    WalletWorkers workers(m_server->server->port(), "lock:wallet:7", false);
    QTRY_VERIFY_WITH_TIMEOUT(workers.holds() >= 60, clientsPatience);

    open("lock:wallet:7");
    const auto* tabs = page().findChild<QTabWidget*>();
    // On a narrow page, the card is above the chart, and grows by the trace's sentence.
    const bool isNarrow = size.width() < 900;
    const auto top = [&] { return tabs->y() - (isNarrow ? lanes().y() : 0); };
    QTRY_VERIFY_WITH_TIMEOUT(m_window->visible("periodCard") && ShellFixture::settle(m_tab), clientsPatience);
    const int before = top();
    keepPicture(*m_window->shell, u"tabs-before-%1"_s.arg(size.width()));

    QVERIFY(startTrace());
    QTRY_VERIFY_WITH_TIMEOUT(laneHolds().size() == 3 && sentence().contains(u"far longer"), clientsPatience);
    const int enough = workers.holds() + 30;
    QTRY_VERIFY_WITH_TIMEOUT(workers.holds() >= enough, clientsPatience);
    QVERIFY(finishTrace());
    keepPicture(*m_window->shell, u"tabs-after-%1"_s.arg(size.width()));
    // If the final report adds a line to the card, the scroll area enlarges the page in a later layout pass.
    QTRY_COMPARE_WITH_TIMEOUT(top(), before, clientsPatience);

    // The page follows the answer line, whose own tests show when a cause is over.
    auto* trace = m_tab->findChild<SessionTrace*>();
    TracedCause over { TracedCause::State::Over, explainedContention(*flow().report(), {}).groups.constFirst() };
    over.endMs = flow().report()->startedMs + flow().report()->durationMs;
    trace->noteCauses({ { TracedCause::State::Live, over.group, 0, over.endMs } });
    trace->noteCauses({ over });
    QCOMPARE(sentence(), pastContentionHeadline(over.group, wallSecondText(over.endMs)));
    QCOMPARE(m_window->visible<MessageStrip>("clientSentence")->detail(), QString());
}

void ClientsPageTest::aGroupShowsItsWaitChains()
{
    // A refund waits for an order, which waits for a deadlocked transfer. The report has nothing to do with them.
    struct Client {
        QByteArray name;
        QByteArray holds;
        QByteArray wants;
    };
    const std::array<Client, 5> roles { Client { "refund", "lock:refund:1", "lock:order:1" },
        Client { "checkout", "lock:order:1", "lock:account:alice" },
        Client { "transfer-a", "lock:account:alice", "lock:account:bob" },
        Client { "transfer-b", "lock:account:bob", "lock:account:alice" },
        Client { "reporter", "lock:report:1", "lock:account:none" } };
    open("lock:order:1", "lock:order:*");
    QVERIFY(startTrace() && m_server->waitUntilMonitored());

    // A member that names its thread proves that the holder of one lock is the waiter for another.
    const auto ask = [](TracedApplication& client, const Client& role, const QByteArray& key) {
        const QByteArray member = QUuid::createUuidV3({}, role.name).toByteArray(QUuid::WithoutBraces) + ":41";
        const QByteArray script
            = "if redis.call('hexists', KEYS[1], ARGV[1]) == 0 and redis.call('exists', KEYS[1]) == 1 then "
              "return redis.call('pttl', KEYS[1]) end "
              "redis.call('hset', KEYS[1], ARGV[1], 1) redis.call('pexpire', KEYS[1], 300000)";
        client.run({ "EVAL", script, "1", key, member });
    };
    std::vector<std::unique_ptr<TracedApplication>> clients;
    for (const Client& role : roles) {
        clients.push_back(std::make_unique<TracedApplication>(m_server->server->port()));
        clients.back()->run({ "CLIENT", "SETNAME", role.name });
        ask(*clients.back(), role, role.holds);
    }
    QTimer polling;
    connect(&polling, &QTimer::timeout, this, [&] {
        for (size_t i = 0; i < 4; ++i)
            ask(*clients[i], roles[i], roles[i].wants);
    });
    polling.start(50);

    const auto showsGraph = [this] {
        const auto* graph = page().findChild<DeadlockGraph*>();
        return graph && graph->isVisible();
    };
    QTRY_VERIFY2_WITH_TIMEOUT(showsGraph(), qPrintable(tabText()), clientsPatience);
    QVERIFY(finishTrace());
    QVERIFY2(tabText().contains(u" holds lock:order:1 and waits for lock:account:alice."), qPrintable(tabText()));
    QVERIFY(tableHolds().size() == 2 && tableHolds().firstKey().startsWith(u"checkout")
        && tableHolds().lastKey().startsWith(u"refund"));
    QVERIFY2(sentence().endsWith(u"and waits for lock:account:alice."), qPrintable(sentence()));
    QVERIFY(!tabText().contains(u"reporter"));
    keepPictures(u"clients-chain"_s);
}

void ClientsPageTest::aKeyShowsItsPeriodAndNoOtherProblem()
{
    // Every second hold of another lock expires. The lock stays free after a release, because client tracking cannot
    // tell an immediate handover from an overwritten value.
    const auto hasOtherProblem = [this] {
        return std::ranges::any_of(m_tab->findChild<ProblemWatch*>()->diagnosis().problems,
            [](const Problem& problem) { return problem.keys.contains("lock:report"); });
    };
    int step = 0;
    QTimer reports;
    connect(&reports, &QTimer::timeout, this, [&] {
        const QByteArray token = QUuid::createUuid().toByteArray(QUuid::Id128);
        if (++step % 7 == 2)
            m_server->client.run({ "DEL", "lock:report" });
        if (step % 7 == 1 || step % 7 == 3)
            m_server->client.run({ "SET", "lock:report", token, "NX", "PX", "1000" });
    });
    reports.start(400);
    QTRY_VERIFY_WITH_TIMEOUT(hasOtherProblem(), 2 * clientsPatience);

    TracedApplication(m_server->server->port()).tryLock("lock:job", "7f9c2ba4e88f827d616045507605853e");
    QVERIFY(ShellFixture::settle(m_tab));
    open("lock:job");
    QTRY_VERIFY_WITH_TIMEOUT(lanes().picture().chart, clientsPatience);
    QTRY_COMPARE_WITH_TIMEOUT(lanes().axis().from(), lanes().picture().chart->known.fromMs, clientsPatience);

    QVERIFY(startTrace() && m_server->waitUntilMonitored() && finishTrace());
    QVERIFY(hasOtherProblem() && tabText().contains(u"lock:job and its wait chain were traced"));
    QVERIFY2(tabText().contains(u"All locks: "), qPrintable(tabText()));
    QVERIFY2(!tabText().contains(u"lock:report") && !tabText().contains(u"not shown"), qPrintable(tabText()));
}

void ClientsPageTest::withoutMonitorTheTokensNameTheHolders()
{
    m_server->client.run({ "ACL", "SETUSER", "default", "-monitor" });
    const WalletWorkers workers(m_server->server->port(), "lock:wallet", true);
    open("lock:wallet");
    const QStringList named { u"web-1 · pid 200"_s, u"web-2 · pid 201"_s, u"web-3 · pid 202"_s };
    QTRY_COMPARE_WITH_TIMEOUT(tableHolds().keys(), named, clientsPatience);
    QVERIFY(tabText().contains(u"Tokens or earlier traces name these holders"));

    QVERIFY(startTrace());
    QTRY_VERIFY_WITH_TIMEOUT(flow().report() && flow().report()->isFinal, clientsPatience);
    QCOMPARE(flow().report()->stop, TraceStop::MonitorRefused);
    QVERIFY2(tabText().contains(flow().report()->stopDetail), qPrintable(tabText()));
    QCOMPARE(tableHolds().keys(), named);
    QVERIFY(m_window->visible<QTreeWidget>("clientRows")->isColumnHidden(ClientRow::Waited));
    QVERIFY(sentence().isEmpty());
    keepPictures(u"clients-no-monitor"_s);
}

void ClientsPageTest::aTraceWithoutHoldsKeepsTheRecordedTable()
{
    WalletWorkers workers(m_server->server->port(), "lock:wallet", true);
    open("lock:wallet");
    const QStringList named { u"web-1 · pid 200"_s, u"web-2 · pid 201"_s, u"web-3 · pid 202"_s };
    QTRY_COMPARE_WITH_TIMEOUT(tableHolds().keys(), named, clientsPatience);
    workers.stop();
    m_server->client.run({ "DEL", "lock:wallet" });
    QVERIFY(ShellFixture::settle(m_tab));

    QVERIFY(startTrace() && m_server->waitUntilMonitored() && finishTrace());
    QCOMPARE(tableHolds().keys(), named);
    QVERIFY2(tabText().contains(u"The table shows the recorded holds, and not this trace."), qPrintable(tabText()));
    keepPictures(u"clients-idle-trace"_s);
}

void ClientsPageTest::aSlowdownIsOnTheCardOfItsLocks()
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    ActivityGroup group { .place = { 0, "lock:wallet:*" }, .firstKey = "lock:wallet:7", .hasOtherKeys = true };
    group.slowdowns += Slowdown { .fromMs = nowMs - 9000, .untilMs = nowMs, .usualMs = 4, .slowMs = 300 };
    ActivityLog log;
    log.moveTo(nowMs);
    log.add(group, log.lastBar(), {});

    const auto sentenceOf = [&](const LockSelection& locks, qint64 untilMs) {
        return slowdownNoteOf(log, locks, { nowMs - 60'000, untilMs }).sentence;
    };
    const LockSelection wallets { {}, { "lock:wallet:*" }, {}, 0 };
    QVERIFY(sentenceOf(wallets, nowMs).contains(u"300 ms instead of 4 ms"));
    QVERIFY(sentenceOf(wallets, nowMs - 10'000).isEmpty());
    QVERIFY(sentenceOf({ {}, { "lock:order:*" }, {}, 0 }, nowMs).isEmpty());
    QVERIFY(sentenceOf(selectionOfKeys({ "lock:wallet:7" }, 0), nowMs).isEmpty());
}

void ClientsPageTest::thePageHasFewControls()
{
    m_server->client.run({ "SET", "lock:wallet:7", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    QVERIFY(ShellFixture::settle(m_tab));
    const auto tabs = [this] {
        QStringList texts;
        const auto* widget = page().findChild<QTabWidget*>();
        for (int i = 0; i < widget->count(); ++i) {
            if (widget->isTabVisible(i))
                texts += widget->tabText(i);
        }
        return texts.join(u' ');
    };
    open("lock:wallet:7", "lock:wallet:*");
    QCOMPARE(tabs(), u"Clients Holds");

    auto* pane = m_tab->findChild<QComboBox*>(u"activityPeriod"_s);
    const auto* periods = page().findChild<QComboBox*>(u"storyPeriod"_s);
    pane->setCurrentIndex(2);
    sendLockRequest(*m_tab->view(), LockRequest::Action::History, { { { "lock:wallet:7", 0 } } });
    QCOMPARE(tabs(), u"Clients Holds Commands");
    QCOMPARE(itemTextsOf(*periods), itemTextsOf(*pane));
    QCOMPARE(periods->currentText(), pane->currentText());

    QStringList exports;
    for (const QList<QAction*> actions = page().findChild<QMenu*>(u"storyExport"_s)->actions();
         const QAction* action : actions)
        exports += action->text().remove(u'&');
    QVERIFY(exports.contains(u"Recording…") && exports.contains(u"Anonymized recording…"));
    QVERIFY(!page().holds()->findChild<QCheckBox*>() && !allText(*page().holds()).contains(u"Save recording"));
}

void ClientsPageTest::thePageNamesWhoShortenedATtl_data()
{
    QTest::addColumn<bool>("isRecorded");
    QTest::addColumn<bool>("isTraced");
    QTest::newRow("recorded") << true << false;
    QTest::newRow("unrecorded") << false << false;
    QTest::newRow("traced") << true << true;
}

void ClientsPageTest::thePageNamesWhoShortenedATtl()
{
    QFETCH(bool, isRecorded);
    QFETCH(bool, isTraced);
    m_tab->past()->keeper().setWantedHere(isRecorded);
    open("lock:job");
    QVERIFY(!isTraced || (startTrace() && m_server->waitUntilMonitored()));
    TracedApplication(m_server->server->port()).tryLock("lock:job", "7f9c2ba4e88f827d616045507605853e");
    QVERIFY(ShellFixture::settle(m_tab));

    m_server->cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, m_window->folder.filePath(u"audit.sqlite"_s));
    const QString action = u"force-release lock:job --any-token --yes --reason stuck --act shorten --ttl 300ms"_s;
    const std::unique_ptr<QProcess> cli = m_server->cli.start(action.split(u' '));
    QTRY_COMPARE_WITH_TIMEOUT(cli->state(), QProcess::NotRunning, clientsPatience);
    QVERIFY2(cli->exitCode() == 0, cli->readAllStandardError().constData());

    page().findChild<QTabWidget*>()->setCurrentWidget(page().holds());
    const auto ending = [this] { return page().holds()->model()->index(0, HistoryModel::Ended).data().toString(); };
    QTRY_VERIFY2_WITH_TIMEOUT(ending().contains(u"shortened the TTL"), qPrintable(ending()), clientsPatience);
    QVERIFY(finishTrace());
    const auto story = [this] { return chronicleText(lanes().chronicle()); };
    QTRY_VERIFY2_WITH_TIMEOUT(story().contains("shortened the TTL"), story().constData(), clientsPatience);
}

void ClientsPageTest::anExportSaysWhatThePageSays()
{
    const QByteArray session = "9dfc716376e14f5da83243783ca6a9af5b1e07c2";
    const QByteArray key = "lock:wallet:" + session;
    WalletWorkers workers(m_server->server->port(), key, false);
    open(key);
    QVERIFY(startTrace() && m_server->waitUntilMonitored());
    const int enough = workers.holds() + 30;
    QTRY_VERIFY_WITH_TIMEOUT(workers.holds() >= enough, clientsPatience);
    QVERIFY(finishTrace());
    QTRY_VERIFY2_WITH_TIMEOUT(sentence().startsWith(u"api-3 (127.0.0.1) "), qPrintable(sentence()), clientsPatience);

    QVERIFY(m_window->click("copyPage"));
    const QString copied = QGuiApplication::clipboard()->text();
    QVERIFY2(copied.section(u'\n', 2, 2).startsWith(u"api-3 (127.0.0.1) "), qPrintable(copied));

    QFile file(m_server->cli.path(u"page.html"_s));
    page().exportTo(file.fileName());
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QString html = QString::fromUtf8(file.readAll()).remove(QRegularExpression(u"base64,[^\"]*"_s));
    QVERIFY2(html.indexOf(u"api-3 (127.0.0.1) ") < html.indexOf(u"<img"), qPrintable(html));

    // Neither the random part of the key nor a token leaves the window.
    for (const QString& text : { copied, html }) {
        QVERIFY2(text.contains(u"api-1 (127.0.0.1)") && text.contains(u"lock:wallet:"), qPrintable(text));
        QVERIFY2(!text.contains(QRegularExpression(u"[0-9a-f]{32}"_s)), qPrintable(text));
    }
    keepPictures(u"copied"_s);
}

void ClientsPageTest::anOldTableIsDated()
{
    QCOMPARE(oldClientsNote(1'000'000, 1'030'000, false), QString());
    const QString note = oldClientsNote(1'000'000, 1'370'000, false);
    QVERIFY2(note.contains(u"6 minutes old") && note.contains(u"Diagnose"), qPrintable(note));
    QCOMPARE(oldClientsNote(1'000'000, 1'130'000, true), u"This table is 2 minutes old."_s);
}

void ClientsPageTest::aHolderIsNoCulpritAndHasOneVerdict()
{
    TraceReport report;
    report.locks.emplace_back().key = "leader";
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::Contention;
    finding.keys = { "leader" };
    finding.clients.emplace_back().address = "10.0.0.1:1";
    finding.victims.emplace_back().address = "10.0.0.2:1";

    TraceFindingCard card(nullptr);
    card.show();
    card.showFinding(finding, report, nullptr, 0);
    QVERIFY(visibleText(card).contains(u"Holder") && visibleText(card).contains(u"Waiters"));
    QVERIFY(!visibleText(card).contains(u"Culprit") && !visibleText(card).contains(u"Victim"));

    card.setPageKey("leader"_ba, u"Blocking"_s);
    QCOMPARE(card.section().heading, u"Seen by the trace"_s);

    finding.kind = TraceFinding::Kind::SilentHolder;
    QVERIFY(!traceFindingFix(finding).contains(u"longer trace"));
    finding.kind = TraceFinding::Kind::Blocking;
    finding.fix = traceFindingFix(finding);
    QVERIFY2(finding.fix.startsWith(u"No action is needed"), qPrintable(finding.fix));
    card.showFinding(finding, report, nullptr, 0);
    QVERIFY(visibleText(card).contains(finding.fix));
    card.setPageKey("leader"_ba, u"Held"_s);
    QVERIFY(!visibleText(card).contains(finding.fix) && card.section().lines.filter(finding.fix).isEmpty());

    finding.kind = TraceFinding::Kind::ForeignRelease;
    card.showFinding(finding, report, nullptr, 0);
    card.setPageKey("leader"_ba, u"Blocking"_s);
    QVERIFY(visibleText(card).contains(u"Culprit") && card.section().heading != u"Seen by the trace");
}

QTEST_MAIN(ClientsPageTest)
#include "tst_clientspage.moc"
