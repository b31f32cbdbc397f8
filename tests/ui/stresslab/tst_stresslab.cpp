// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storyview.h"
#include "stresslab/stresslabwindow.h"

#include "common/widgets/badge.h"
#include "common/widgets/messagestrip.h"
#include "lab/report/stresswording.h"
#include "lockdetails/lockdetailspanel.h"
#include "redis/sandboxserver.h"
#include "stresslab/comparepage.h"
#include "stresslab/compareplot.h"
#include "stresslab/faultbuttons.h"
#include "stresslab/faulteditor.h"
#include "stresslab/labfigures.h"
#include "stresslab/labplot.h"
#include "stresslab/lanesview.h"
#include "stresslab/runview.h"
#include "stresslab/violationdetails.h"
#include "stresslab/violationmodel.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"
#include "tab/pastcontrol.h"
#include "ui/exporting.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableView>
#include <QTemporaryDir>
#include <QToolButton>

namespace lockscope {

static constexpr int patience = 60'000;

/// The lab's window with real runs on real servers.
class StressLabTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void opensFromTheMainWindow();
    void aBrokenStrategyIsShown();
    void aSoundStrategyHolds();
    void theVerdictGivesCauseAndFix();
    void theServerIsBesideStart();
    void startAndStopLeaveNothing();
    void whatIsWrongIsSaid();
    void productionIsRefused();
    void refusedConnectionsAreSaid();
    void withoutServerProgram();
    void settingsAreRemembered();
    void settingsOfEarlierReleasesAreRead();
    void theDemonstrationIsFilledIn();
    void faultsAreEdited();
    void faultsByButton();
    void exportsTheReport();
    void lanesStandStillAndZoom();
    void strategiesAreCompared();
    void screens_data();
    void screens();
    void cleanupTestCase() { applyTheme(ThemeMode::Light); }
    void theFormAndTheVerdictStayCompact();
};

namespace {

struct Lab {
    Settings settings = Settings::inMemory();
    StressLabWindow window { settings };

    Lab()
    {
        window.resize(1360, 900);
        window.show();
        strategy("set-nx");
        window.setup()->setRunsChecks(false); // tst_labchecks covers them
        set("Clients", 8);
        set("Keys", 2);
        set("Maximum hold time", 5);
        set("Minimum retry delay", 2);
        set("Maximum retry delay", 10);
        set("Stop after", 60);
    }
    template <typename Widget> Widget* named(const char* name)
    {
        for (Widget* widget : window.findChildren<Widget*>()) {
            if (widget->accessibleName() == QLatin1StringView(name))
                return widget;
        }
        return nullptr;
    }
    void set(const char* name, int value)
    {
        auto* box = named<QSpinBox>(name);
        QVERIFY2(box, name);
        box->setValue(value);
    }
    void strategy(const char* name) { window.setup()->setStrategy(name); }
    bool begin()
    {
        QTest::mouseClick(window.startButton(), Qt::LeftButton);
        return window.isRunning();
    }
    bool sections(quint64 least)
    {
        return QTest::qWaitFor(
            [&] {
                return window.view()->figures()->value(LabFigures::Sections).remove(QLatin1Char(',')).toULongLong()
                    >= least;
            },
            patience);
    }
    bool end()
    {
        QSignalSpy ended(&window, &StressLabWindow::runEnded);
        QTest::mouseClick(window.stopButton(), Qt::LeftButton);
        return ended.count() > 0 || ended.wait(patience);
    }
};

bool violationsListed(Lab& lab, int least = 1)
{
    return QTest::qWaitFor([&] { return lab.window.view()->violations()->rowCount() >= least; }, patience);
}

} // namespace

void StressLabTest::opensFromTheMainWindow()
{
    WindowFixture fixture;
    QVERIFY(!fixture.window.findChild<StressLabWindow*>());
    fixture.action(ActionId::ShowStressLab)->trigger();
    StressLabWindow* lab = fixture.window.findChild<StressLabWindow*>();
    QVERIFY(lab && lab->isVisible());
    QCOMPARE(lab->setup()->subject(), LabSubject::Program);
    lab->setup()->setStrategy("set-nx");
    QVERIFY(lab->startButton()->isEnabled());
    QVERIFY(!lab->stopButton()->isEnabled());
    // The connection is offered, without its password.
    const QComboBox* server = nullptr;
    for (const QComboBox* box : lab->findChildren<QComboBox*>())
        server = box->accessibleName() == QStringLiteral("Server") ? box : server;
    QVERIFY(server);
    QVERIFY(server->itemText(server->count() - 1).contains(fixture.fake->title()));
    QVERIFY(!server->itemText(server->count() - 1).contains(QStringLiteral("hunter2")));
}

void StressLabTest::aBrokenStrategyIsShown()
{
    Lab lab;
    lab.strategy("unsafe-ignore-reply");
    QVERIFY(lab.begin());
    QVERIFY(violationsListed(lab, 5));
    RunView* view = lab.window.view();
    QCOMPARE(int(view->verdict()->tone()), int(Tone::Danger));
    QVERIFY(lab.end());
    QVERIFY(lab.window.report());
    QCOMPARE(view->verdict()->tone(), Tone::Danger);
    QVERIFY(view->verdict()->text().endsWith(stressHeadline(*lab.window.report())));
    QCOMPARE(lab.window.report()->keysLeft, qint64(0));

    // Enter on a row opens it on the lanes, at that instant, with both clients on top.
    int row = 0;
    while (view->violations()->at(row)->kind != ViolationKind::Overlap)
        ++row;
    view->violationTable()->setFocus();
    view->violationTable()->setCurrentIndex(view->violations()->index(row, 0));
    QTest::keyClick(view->violationTable(), Qt::Key_Return);
    const Violation violation = *view->violations()->at(row);
    LanesView* lanes = view->lanes();
    QVERIFY(!lanes->isFollowing());
    QVERIFY(lanes->lanes().marked());
    QCOMPARE(lanes->lanes().marked()->from, violation.from);
    QVERIFY(lanes->shown().from <= violation.from && violation.from <= lanes->shown().until);
    QCOMPARE(lanes->lanes().clients().at(0), violation.first.client);
    QCOMPARE(lanes->lanes().clients().at(1), violation.second.client);
    QVERIFY(violation.first.client != violation.second.client);
    for (const ViolationParty& party : { violation.first, violation.second }) {
        std::vector<LaneSpan> spans;
        lanes->lanes().eachSpan(lanes->shown(), [&](const LaneSpan& span) {
            if (span.client == party.client)
                spans.push_back(span);
        });
        QVERIFY(std::any_of(spans.begin(), spans.end(), [&](const LaneSpan& span) {
            return span.kind == LaneSpan::Kind::Holding && span.from <= violation.from && span.until >= violation.from;
        }));
        QVERIFY(visibleText(*view->details()).contains(QString::fromLatin1(party.token.right(12))));
    }
    QVERIFY(visibleText(*view->details()).contains(QStringLiteral("server refused the lock")));
    QVERIFY(view->violations()->scene(row));
    QVERIFY(!view->violations()->scene(row)->empty());

    // The history finds it by itself.
    QSignalSpy wanted(&lab.window, &StressLabWindow::recordingWanted);
    QVERIFY(lab.window.timelineButton()->isVisible());
    QTest::mouseClick(lab.window.timelineButton(), Qt::LeftButton);
    QCOMPARE(wanted.count(), 1);
    WindowFixture fixture({}, false);
    PastControl* past = fixture.window.past();
    past->openFile(wanted.first().first().toString());
    QTRY_COMPARE_WITH_TIMEOUT(int(past->strip()->tone()), int(Tone::Danger), patience);
    QVERIFY2(past->strip()->detail().contains(QStringLiteral("client")), qPrintable(past->strip()->detail()));
    const QString first = past->strip()->detail();
    const auto* drawn = fixture.window.findChild<StoryView*>();
    QTRY_VERIFY_WITH_TIMEOUT(drawn && drawn->isVisible(), patience);
    const LockStory& story = drawn->chronicle().story;
    QVERIFY(std::ranges::any_of(story, [drawn](const StoryEvent& event) {
        return event.overlapMs > 0 && event.atMs >= drawn->axis().from() && event.atMs <= drawn->axis().until();
    }));
    QVERIFY(drawn->axis().length() < story.last().atMs - story.first().atMs);
    keepPicture(fixture.shell, QStringLiteral("story-violation"));

    std::optional<LockName> reached;
    const QObject receiver;
    connect(past, &PastControl::overlapReached, &receiver, [&reached](const LockName& lock) { reached = lock; });
    past->goToOverlap(true);
    QTRY_VERIFY_WITH_TIMEOUT(reached, patience);
    QVERIFY(past->strip()->detail() != first);
    QVERIFY(past->strip()->text().contains(QString::fromLatin1(reached->key)));
    QCOMPARE(int(past->strip()->tone()), int(Tone::Danger));

    // A lock that was released within the overlap's first millisecond has no row. tst_timetravel covers both cases.
    for (int listed = 0; listed < fixture.window.model()->rowCount(); ++listed) {
        if (fixture.window.model()->recordAt(listed)->key != reached->key)
            continue;
        const std::optional<LockRecord>& selected = fixture.window.details()->lock();
        QVERIFY(selected);
        QCOMPARE(selected->key, reached->key);
    }
}

void StressLabTest::aSoundStrategyHolds()
{
    Lab lab;
    lab.strategy("set-nx");
    lab.named<QComboBox>("Run length unit (seconds or sections)")->setCurrentIndex(1);
    lab.set("Stop after", 300);
    QSignalSpy ended(&lab.window, &StressLabWindow::runEnded);
    QVERIFY(lab.begin());
    QVERIFY(!lab.window.setup()->isEnabled());
    QVERIFY(ended.wait(patience));
    RunView* view = lab.window.view();
    QCOMPARE(int(view->verdict()->tone()), int(Tone::Positive));
    QCOMPARE(view->figures()->value(LabFigures::Sections), QStringLiteral("300"));
    QCOMPARE(view->violations()->rowCount(), 0);
    for (const QList<QToolButton*> folds = view->findChildren<QToolButton*>(); QToolButton * fold : folds) {
        if (fold->arrowType() == Qt::DownArrow)
            fold->setChecked(false);
    }
    QVERIFY(view->figures()->isVisibleTo(view)); // the throughput is in no fold
    QVERIFY(view->figures()->value(LabFigures::Acquire).contains(QStringLiteral(" / ")));
    QVERIFY(lab.window.setup()->isEnabled());
    // Again, from a clean page.
    QVERIFY(lab.begin());
    QVERIFY(ended.wait(patience));
    QCOMPARE(view->figures()->value(LabFigures::Sections), QStringLiteral("300"));
}

void StressLabTest::theVerdictGivesCauseAndFix()
{
    Lab lab;
    lab.strategy("set-nx");
    lab.window.setup()->useDemonstration();
    QVERIFY(lab.begin());
    QVERIFY(violationsListed(lab));
    QVERIFY(lab.end());
    QVERIFY(!lab.window.setup()->findChild<Badge*>()->isVisibleTo(lab.window.setup())); // it would be a second verdict
    StressReport report = *lab.window.report();
    QVERIFY(lab.window.view()->verdict()->text().endsWith(stressHeadline(report)));
    // On a loaded machine, a client may outlive its lease before the first pause.
    report.violations.resize(1);
    report.violations.front().cause = ViolationCause::ClientPaused;
    report.violations.front().from = 1;
    report.faults = { { "pause-client", report.config.faults.first().text() } };
    const QString paused = stressHeadline(report);
    QVERIFY2(
        paused.contains(u"800 ms") && paused.contains(u"300 ms") && paused.contains(u"fencing"), qPrintable(paused));
    QSet<QString> sentences { stressHeadline(StressReport()) };
    for (int cause = 0; cause <= int(ViolationCause::GrantedTwice); ++cause) {
        report.violations.front().cause = ViolationCause(cause);
        sentences.insert(stressHeadline(report));
    }
    QCOMPARE(sentences.size(), int(ViolationCause::GrantedTwice) + 2);
    lab.window.view()->show(StressReport());
    QCOMPARE(lab.window.view()->verdict()->tone(), Tone::Warning);
}

void StressLabTest::theServerIsBesideStart()
{
    Lab lab;
    for (const QSize size : { QSize(600, 520), QSize(1360, 900) }) {
        lab.window.resize(size);
        const auto* server = lab.named<QComboBox>("Server");
        QVERIFY(server->isVisible() && lab.window.setup()->isVisible());
        QCOMPARE(server->parentWidget()->parentWidget(), lab.window.startButton()->parentWidget());
    }
}

void StressLabTest::startAndStopLeaveNothing()
{
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    Lab lab;
    LabConnection connection;
    connection.servers = { (*server)->spec() };
    connection.title = QStringLiteral("test");
    lab.window.setConnection(connection);
    auto* choice = lab.named<QComboBox>("Server");
    choice->setCurrentIndex(choice->count() - 1);
    for (const int sections : { 0, 20 }) {
        QVERIFY(lab.begin());
        if (sections > 0)
            QVERIFY(lab.sections(quint64(sections)));
        QVERIFY(lab.end());
        QVERIFY(!lab.window.isRunning());
        BlockingClient client((*server)->socketPath());
        QCOMPARE(client.run({ "DBSIZE" }).number, qint64(0));
    }
    QVERIFY(lab.window.report());
    QCOMPARE(lab.window.report()->keysLeft, qint64(0));
}

void StressLabTest::whatIsWrongIsSaid()
{
    Lab lab;
    QVERIFY(lab.window.startButton()->isEnabled());
    QVERIFY(lab.window.message()->text().isEmpty());
    lab.set("Minimum hold time", 50);
    QVERIFY(!lab.window.startButton()->isEnabled());
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("hold"), Qt::CaseInsensitive));
    lab.set("Minimum hold time", 1);
    QVERIFY(lab.window.startButton()->isEnabled());
    lab.set("Clients", 500'000);
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("100000")));
    lab.set("Clients", 8);
    auto* seed = lab.named<QLineEdit>("Seed");
    QTest::keyClicks(seed, QStringLiteral("abc"));
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("seed"), Qt::CaseInsensitive));
    seed->clear();
    // Several masters are for a quorum.
    lab.strategy("lua");
    lab.named<QComboBox>("Server")->setCurrentIndex(1);
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("redlock")));
    lab.strategy("redlock");
    QVERIFY(lab.window.startButton()->isEnabled());
    auto* server = lab.named<QComboBox>("Server");
    server->setCurrentIndex(server->count() - 1);
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("connect"), Qt::CaseInsensitive));
    QVERIFY(!lab.window.startButton()->isEnabled());
}

void StressLabTest::productionIsRefused()
{
    Lab lab;
    LabConnection connection;
    connection.servers = { parseConnectionUri(QStringLiteral("redis://127.0.0.1:1/0")).value() };
    connection.production = true;
    lab.window.setConnection(connection);
    auto* server = lab.named<QComboBox>("Server");
    server->setCurrentIndex(server->count() - 1);
    QVERIFY(!lab.window.startButton()->isEnabled());
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("production")));
    connection.production = false;
    connection.readOnly = true;
    lab.window.setConnection(connection);
    QVERIFY(!lab.window.startButton()->isEnabled());
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("read-only"), Qt::CaseInsensitive));
    // Not even by the keyboard.
    QTest::keyClick(&lab.window, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(!lab.window.isRunning());
    // Faults of servers are for sandboxes.
    connection.readOnly = false;
    lab.window.setConnection(connection);
    QVERIFY(lab.window.startButton()->isEnabled());
    lab.window.findChild<FaultEditor*>()->setFaults({ parseFault("kill-master").value() });
    QVERIFY(!lab.window.startButton()->isEnabled());
    QVERIFY(lab.window.message()->text().contains(QStringLiteral("sandbox")));
}

void StressLabTest::refusedConnectionsAreSaid()
{
    Lab lab;
    LabConnection connection;
    connection.servers = { parseConnectionUri(QStringLiteral("unix:///nonexistent/redis.sock")).value() };
    lab.window.setConnection(connection);
    auto* server = lab.named<QComboBox>("Server");
    server->setCurrentIndex(server->count() - 1);
    QSignalSpy ended(&lab.window, &StressLabWindow::runEnded);
    QVERIFY(lab.begin());
    QVERIFY(ended.count() > 0 || ended.wait(patience));
    QVERIFY(!lab.window.report());
    QCOMPARE(int(lab.window.view()->verdict()->tone()), int(Tone::Danger));
    QVERIFY(lab.window.view()->verdict()->text().contains(QStringLiteral("nonexistent")));
    QVERIFY(lab.window.startButton()->isEnabled());
}

void StressLabTest::withoutServerProgram()
{
    const QByteArray path = qgetenv("PATH");
    const QTemporaryDir empty;
    qputenv("PATH", empty.path().toUtf8());
    Lab lab;
    QSignalSpy ended(&lab.window, &StressLabWindow::runEnded);
    const bool began = lab.begin();
    const bool isOver = ended.count() > 0 || ended.wait(patience);
    qputenv("PATH", path);
    QVERIFY(began && isOver);
    QVERIFY(lab.window.view()->verdict()->text().contains(QStringLiteral("redis-server")));
}

void StressLabTest::settingsAreRemembered()
{
    Settings settings = Settings::inMemory();
    {
        StressLabWindow window(settings);
        window.setup()->setStrategy("redlock");
        window.findChild<FaultEditor*>()->setFaults({ parseFault("pause-client:at=2s,for=300ms,clients=2").value() });
        for (QSpinBox* box : window.findChildren<QSpinBox*>()) {
            if (box->accessibleName() == QStringLiteral("Clients"))
                box->setValue(77);
        }
    }
    QVERIFY(!settings.bytes(Setting::StressLab).isEmpty());
    StressLabWindow again(settings);
    const StressConfig config = again.setup()->config();
    QCOMPARE(config.strategy, QByteArray("redlock"));
    QCOMPARE(config.clients, 77);
    QCOMPARE(config.faults.size(), 1);
    QCOMPARE(config.faults.first().text(), QByteArray("pause-client:at=2000ms,for=300ms,clients=2"));
    // Rubbish in the settings is no obstacle.
    settings.setValue(Setting::StressLab, QByteArray("{\"clients\":\"x\",\"strategy\":7,\"faults\":[\"nonsense\"]"));
    StressLabWindow third(settings);
    QVERIFY(checkConfig(third.setup()->config()));
}

void StressLabTest::settingsOfEarlierReleasesAreRead()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("lockscope.ini"));
    QVERIFY(QFile::copy(sourceDir("/tests/ui/stresslab/release-0.7.0.ini"), file));
    Settings settings = Settings::inFile(file);
    QCOMPARE(settings.value(Setting::OpenFolds).toStringList(), QStringList { QStringLiteral("evidence") });
    {
        // The sample also names a strategy, which must not replace the chosen subject.
        StressLabWindow window(settings);
        QCOMPARE(window.setup()->subject(), LabSubject::Program);
    }

    // Version 0.6.0 had no subjects, and listed the adapter among the strategies.
    settings.setValue(Setting::StressLab, QByteArray(R"({"adapter":"./adapter","clients":77,"strategy":"adapter"})"));
    StressLabWindow window(settings);
    QCOMPARE(window.setup()->subject(), LabSubject::Adapter);
    QCOMPARE(window.setup()->config().adapter, QStringList { QStringLiteral("./adapter") });
    QCOMPARE(window.setup()->config().clients, 77);
}

void StressLabTest::theDemonstrationIsFilledIn()
{
    Lab lab;
    for (const StressChoice& choice : stressStrategies()) {
        if (choice.demonstration.isEmpty())
            continue;
        lab.window.setup()->setStrategy(choice.name);
        lab.window.setup()->useDemonstration();
        const Status usable = lab.window.setup()->check();
        QVERIFY2(usable, choice.name.constData());
        const StressConfig config = lab.window.setup()->config();
        QCOMPARE(config.strategy, choice.name);
        const QByteArray clients = "--clients " + QByteArray::number(config.clients) + ' ';
        QVERIFY2(
            !choice.demonstration.contains("--clients") || QByteArray(choice.demonstration + ' ').contains(clients),
            choice.name.constData());
        QCOMPARE(config.faults.size(), choice.demonstration.count("--fault"));
    }
}

void StressLabTest::faultsAreEdited()
{
    Lab lab;
    auto* editor = lab.window.findChild<FaultEditor*>();
    QVERIFY(!editor->isVisible()); // a first run needs none
    lab.window.findChild<QToolButton*>(QStringLiteral("moreSettings"))->click();
    auto* list = editor->findChild<QListWidget*>();
    auto* at = lab.named<QLineEdit>("Start time");
    lab.named<QComboBox>("Fault")->setCurrentText(QStringLiteral("latency"));
    QTest::keyClicks(at, QStringLiteral("soon"));
    QTest::keyClick(at, Qt::Key_Return);
    auto* error = editor->findChild<QLabel*>(QStringLiteral("faultError"));
    QVERIFY(error->isVisible() && error->text().contains(QStringLiteral("soon")));
    QCOMPARE(list->count(), 0);
    at->clear();
    QTest::keyClicks(at, QStringLiteral("500ms"));
    QTest::keyClicks(lab.named<QLineEdit>("Additional parameters"), QStringLiteral("add=5ms"));
    QTest::keyClick(at, Qt::Key_Return);
    QVERIFY(!error->isVisible());
    QCOMPARE(editor->faults().size(), 1);
    QCOMPARE(editor->faults().first().text(), QByteArray("latency:at=500ms,add=5ms"));
    list->setFocus();
    QTest::keyClick(list, Qt::Key_Delete);
    QCOMPARE(list->count(), 0);
}

void StressLabTest::faultsByButton()
{
    Lab lab;
    FaultButtons* buttons = lab.window.view()->faultButtons();
    QVERIFY(!buttons->button("pause-client")->isEnabled());
    QVERIFY(lab.begin());
    QVERIFY(buttons->button("pause-client")->isEnabled());
    QVERIFY2(!buttons->button("latency")->isEnabled(), "no proxy stands there");
    QVERIFY(lab.sections(20));
    buttons->button("clock-jump")->click();
    QTRY_VERIFY_WITH_TIMEOUT(buttons->button("clock-jump")->isChecked(), patience);
    const QList<LabPlot*> plots = lab.window.view()->findChildren<LabPlot*>();
    QCOMPARE(plots.size(), 3);
    for (const LabPlot* plot : plots)
        QVERIFY(plot->shownBands() >= 1);
    buttons->button("clock-jump")->click(); // ends it
    QTRY_VERIFY_WITH_TIMEOUT(!buttons->button("clock-jump")->isChecked(), patience);
    QVERIFY(lab.end());
    QCOMPARE(lab.window.report()->faults.size(), size_t(1));
    QVERIFY(lab.window.report()->faults.front().until >= 0);
    QVERIFY(!buttons->button("pause-client")->isEnabled());

    for (QCheckBox* box : lab.window.findChildren<QCheckBox*>())
        box->setChecked(box->text().contains(QStringLiteral("network faults")));
    QVERIFY(lab.begin());
    QVERIFY(buttons->button("latency")->isEnabled());
    QVERIFY(lab.sections(20));
    buttons->button("latency")->click();
    QTRY_VERIFY_WITH_TIMEOUT(buttons->button("latency")->isChecked(), patience);
    QVERIFY(lab.end());
    QVERIFY(lab.window.report()->faults.front().until >= 0);
    QCOMPARE(lab.window.report()->keysLeft, qint64(0));
}

void StressLabTest::exportsTheReport()
{
    Lab lab;
    lab.strategy("unsafe-ignore-reply");
    QVERIFY(lab.begin());
    QVERIFY(violationsListed(lab));
    QVERIFY(lab.end());
    const QTemporaryDir folder;
    const auto read = [&](const char* name) {
        lab.window.exportTo(folder.filePath(QString::fromLatin1(name)));
        QFile file(folder.filePath(QString::fromLatin1(name)));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QVERIFY(read("r.html").contains("<svg"));
    QCOMPARE(int(lab.window.message()->tone()), int(Tone::Positive));
    const QJsonObject json = QJsonDocument::fromJson(read("r.json")).object();
    QVERIFY(json.value(QStringLiteral("violation_count")).toInt() > 0);
    QVERIFY(json.value(QStringLiteral("samples")).isArray());
    VERIFY_SAVES_SAFELY(QStringLiteral("r.json"), "before", exporting(lab.window, *lab.window.message()));
}

void StressLabTest::lanesStandStillAndZoom()
{
    Lab lab;
    QVERIFY(lab.begin());
    QVERIFY(lab.sections(50));
    LanesView* lanes = lab.window.view()->lanes();
    QVERIFY(lanes->isFollowing());
    QTRY_COMPARE_WITH_TIMEOUT(lanes->lanes().clients().size(), size_t(8), patience);
    QTest::keyClick(lanes, Qt::Key_Left);
    QVERIFY(!lanes->isFollowing());
    const LaneStretch still = lanes->shown();
    const quint64 sections
        = lab.window.view()->figures()->value(LabFigures::Sections).remove(QLatin1Char(',')).toULongLong();
    QVERIFY(lab.sections(sections + 50));
    QCOMPARE(lanes->shown().from, still.from);
    QTest::keyClick(lanes, Qt::Key_Plus);
    QVERIFY(lanes->shown().until - lanes->shown().from < still.until - still.from);
    QVERIFY(lanes->shown().from >= still.from && lanes->shown().until <= still.until);
    QTest::keyClick(lanes, Qt::Key_Home);
    QVERIFY(lanes->isFollowing());
    QVERIFY(lab.end());
}

void StressLabTest::strategiesAreCompared()
{
    Lab lab;
    lab.named<QComboBox>("Run length unit (seconds or sections)")->setCurrentIndex(1);
    lab.set("Stop after", 40);
    QSignalSpy ended(&lab.window, &StressLabWindow::runEnded);
    QVERIFY(lab.begin());
    QVERIFY(ended.wait(patience));
    ComparePage* page = lab.window.comparison();
    QCOMPARE(page->model()->rowCount(), 1); // the single run
    page->choose({ "set-nx" }, 2);
    QVERIFY(!page->startButton()->isEnabled());
    page->choose({ "set-nx", "unsafe-ignore-reply" }, 2);
    lab.window.showPage(StressLabWindow::Page::Comparison);
    QSignalSpy changed(page, &ComparePage::runningChanged);
    QTest::mouseClick(page->startButton(), Qt::LeftButton);
    QVERIFY(page->isRunning());
    QVERIFY(!lab.window.startButton()->isEnabled());
    QTRY_COMPARE_WITH_TIMEOUT(changed.count(), 2, patience);
    QVERIFY(!page->isRunning());
    QVERIFY(lab.window.startButton()->isEnabled());
    QCOMPARE(page->model()->rowCount(), 3);
    QCOMPARE(page->model()->comparedRows(), 2);
    const auto text
        = [&](int row, CompareColumn column) { return page->model()->index(row, int(column)).data().toString(); };
    QCOMPARE(text(0, CompareColumn::Strategy), QStringLiteral("set-nx"));
    QVERIFY(text(0, CompareColumn::Throughput).contains(QStringLiteral("±")));
    QVERIFY(text(0, CompareColumn::Verdict).startsWith(u"Passed"));
    QVERIFY(text(1, CompareColumn::Verdict).startsWith(u"Failed"));
    QVERIFY(text(1, CompareColumn::Verdict).contains(QStringLiteral("2 of 2")));
    QVERIFY(!text(2, CompareColumn::Throughput).contains(QStringLiteral("±")));
    QCOMPARE(page->plot()->points(), 3);
    page->table()->selectRow(1);
    QCOMPARE(page->plot()->points(), 1);
    const QTemporaryDir folder;
    page->exportTo(folder.filePath(QStringLiteral("c.json")));
    QFile file(folder.filePath(QStringLiteral("c.json")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(QJsonDocument::fromJson(file.readAll()).object().contains(QStringLiteral("comparison")));
    VERIFY_SAVES_SAFELY(QStringLiteral("c.json"), "before", exporting(*page, *page->findChild<MessageStrip*>()));
    // Stopped in its midst: what was done counts.
    page->choose({ "set-nx", "lua" }, 50);
    page->start();
    QTRY_VERIFY_WITH_TIMEOUT(page->model()->row(0).figures.runs.size() >= 2, patience);
    page->stop();
    QTRY_VERIFY_WITH_TIMEOUT(!page->isRunning(), patience);
    QVERIFY(page->message()->text().contains(QStringLiteral("Stopped")));
    QVERIFY(page->model()->row(0).figures.runs.size() < 50);
}

void StressLabTest::screens_data()
{
    QTest::addColumn<ThemeMode>("mode");
    QTest::newRow("light") << ThemeMode::Light;
    QTest::newRow("dark") << ThemeMode::Dark;
}

// With $LOCKSCOPE_SCREENS_DIR set, pictures to look at.
void StressLabTest::screens()
{
    QFETCH(ThemeMode, mode);
    applyTheme(mode);
    Lab lab;
    const auto save = [&](const char* name) {
        const QString folder = qEnvironmentVariable("LOCKSCOPE_SCREENS_DIR");
        QCoreApplication::processEvents();
        const QPixmap picture = lab.window.grab();
        QCOMPARE(picture.size(), lab.window.size());
        if (!folder.isEmpty())
            QVERIFY(picture.save(QDir(folder).filePath(
                QStringLiteral("lab-%1-%2.png").arg(QString::fromLatin1(name), themeModeName(mode)))));
    };
    save("empty");
    lab.set("Clients", 12);
    lab.set("Minimum hold time", 5);
    lab.set("Maximum hold time", 20);
    lab.set("TTL", 300);
    lab.window.findChild<FaultEditor*>()->setFaults({ parseFault("pause-client:at=300ms,every=900ms,for=700ms").value(),
        parseFault("server-pause:at=2s,for=400ms").value() });
    QVERIFY(lab.begin());
    QTRY_VERIFY_WITH_TIMEOUT(lab.window.view()->findChild<LabPlot*>()->shownBands() >= 3, patience);
    QVERIFY(violationsListed(lab));
    save("running");
    QVERIFY(lab.end());
    lab.window.view()->openViolation(0);
    save("violation");
    QCOMPARE(lab.window.size(), QSize(1360, 900));
    lab.set("Minimum hold time", 5000);
    save("invalid");
    lab.set("Minimum hold time", 5);
    lab.named<QComboBox>("Run length unit (seconds or sections)")->setCurrentIndex(1);
    lab.set("Stop after", 60);
    lab.window.findChild<FaultEditor*>()->setFaults({});
    ComparePage* page = lab.window.comparison();
    page->choose({ "set-nx", "redisson", "fair", "unsafe-ignore-reply" }, 3);
    lab.window.showPage(StressLabWindow::Page::Comparison);
    page->start();
    QTRY_VERIFY_WITH_TIMEOUT(!page->isRunning(), patience);
    save("compared");
}

void StressLabTest::theFormAndTheVerdictStayCompact()
{
    Lab lab;
    lab.window.resize(1200, 700);
    lab.window.setup()->setOptionsShown(true);
    QTRY_VERIFY(lab.named<QSpinBox>("Clients")->width() < lab.window.setup()->width() / 2);
    QVERIFY(!lab.named<QLineEdit>("Adapter command")->toolTip().contains(u"/usr/share")); // not installed
    StressReport report;
    report.linearizability.kind = LinearizabilityVerdict::Kind::Violated;
    report.linearizability.counterExample += QStringLiteral("acquire with a-long-token");
    lab.window.view()->show(report);
    QVERIFY(!lab.window.view()->verdict()->accessibleName().contains(u"a-long-token"));
    QVERIFY(lab.window.view()->verdict()->toolTip().contains(u"a-long-token"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::StressLabTest)
#include "tst_stresslab.moc"
