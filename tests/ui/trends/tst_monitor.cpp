// SPDX-License-Identifier: GPL-3.0-or-later
#include "board/boardfigure.h"
#include "common/widgets/badge.h"
#include "common/widgets/messagestrip.h"
#include "families/familyfilewatcher.h"
#include "incidents/timelineview.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "problems/groupdeclarer.h"
#include "problems/normalgroupdialog.h"
#include "shell/deploymenttabbar.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "trends/activitytext.h"
#include "trends/groupmetricsmodel.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"
#include "ui/timelinerows.h"

#include <QElapsedTimer>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QToolButton>
#include <QTreeWidget>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

/// A holder that hangs. If a watchdog renews its lock, that is slow enough for a watch to notice a waiter in between.
class HungHolder {
public:
    HungHolder(quint16 port, QByteArray key, bool hasWatchdog)
        : m_key(std::move(key))
        , m_holder(port)
        , m_waiter(port)
    {
        m_holder.tryLock(m_key, m_token);
        QObject::connect(&m_renewals, &QTimer::timeout, &m_renewals, [this] { m_holder.renew(m_key, m_token); });
        QObject::connect(&m_attempts, &QTimer::timeout, &m_attempts,
            [this] { m_waiter.tryLock(m_key, ContendedLock::waiterToken); });
        if (hasWatchdog)
            m_renewals.start(std::chrono::seconds(8));
    }
    void startWaiter() { m_attempts.start(std::chrono::milliseconds(100)); }
    void stopWaiter() { m_attempts.stop(); }
    [[nodiscard]] const QByteArray& token() const { return m_token; }

private:
    const QByteArray m_key;
    const QByteArray m_token = QUuid::createUuid().toByteArray(QUuid::Id128);
    TracedApplication m_holder;
    TracedApplication m_waiter;
    QTimer m_renewals;
    QTimer m_attempts;
};

} // namespace

/// An operator watches one real server. The functions build on each other.
class MonitorTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void groupsShowTheirActivity();
    void aProblemIsNamedWhileTheRowsHoldStill();
    void aLeaderIsDeclaredAndTheDeclarationIsUndone();
    void everyViewHasTheSameCount();
    void stoppedWorkersAreObvious();
    void anIncidentTellsWhoReleasedItAndWhy();

private:
    static constexpr int patience = 60'000;

    [[nodiscard]] QString status(const QString& group) const
    {
        return m_tab->model()->index(listRowOf(*m_tab->model(), group), int(LockColumn::State)).data().toString();
    }
    [[nodiscard]] ProblemLine* rowOf(const QByteArray& key) const { return problemRowOf(*m_tab, key); }
    [[nodiscard]] ProblemLine* standbyLead() const
    {
        return findLine(*m_tab,
            [](const ProblemLine& line) { return line.row.lead && line.row.lead->lead.cause == LeadCause::Standbys; });
    }

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<HungHolder> m_poller;
    std::unique_ptr<HungHolder> m_importer;
    std::unique_ptr<ShellFixture> m_fixture;
    std::unique_ptr<FamilyFileWatcher> m_families;
    DeploymentTab* m_tab = nullptr;
    QTimer m_orders;
    int m_order = 0;
};

void MonitorTest::initTestCase()
{
    applyTheme(ThemeMode::Light);
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_poller = std::make_unique<HungHolder>(m_server->server->port(), "lock:poller", true);
    m_importer = std::make_unique<HungHolder>(m_server->server->port(), "lock:import", false);
    connect(&m_orders, &QTimer::timeout, this, [this] {
        m_server->client.run({ "DEL", "lock:order:" + QByteArray::number(m_order) });
        m_server->client.run({ "SET", "lock:order:" + QByteArray::number(++m_order),
            QUuid::createUuid().toByteArray(QUuid::Id128), "NX", "PX", "600000" });
    });
    m_orders.start(300);
    m_fixture = std::make_unique<ShellFixture>();
    m_families = std::make_unique<FamilyFileWatcher>(m_fixture->folder.filePath(u"families.conf"_s));
    m_fixture->shell->setFamilyFile(*m_families);
    m_tab = m_fixture->shell->openSaved(m_fixture->save(u"orders"_s, m_server->server->tcpSpec()));
}

void MonitorTest::cleanupTestCase()
{
    m_orders.stop();
    m_fixture.reset();
    m_families.reset();
    m_poller.reset();
    m_importer.reset();
    m_server.reset();
}

void MonitorTest::groupsShowTheirActivity()
{
    groupList(*m_tab, ListGrouping::LockGroup);
    const auto spoken = [model = m_tab->model()] {
        return model->index(listRowOf(*model, u"lock:order:*"_s), 0).data(Qt::AccessibleTextRole).toString();
    };
    QTRY_VERIFY2_WITH_TIMEOUT(spoken().endsWith(u"/s"), qPrintable(spoken()), patience);
    QTRY_COMPARE_WITH_TIMEOUT(status(u"lock:poller"_s), u"held"_s, patience); // a single lock is a plain row
}

void MonitorTest::aProblemIsNamedWhileTheRowsHoldStill()
{
    pointAt(*m_tab->view(), cellCenter(*m_tab->view(), 0));
    m_poller->startWaiter();
    m_importer->startWaiter();
    const AnswerLine* answer = answerOf(*m_tab);
    QTRY_VERIFY_WITH_TIMEOUT(
        answer->tone() != Tone::Neutral && answer->accessibleName().contains(u"lock:import"), patience);
    pointAway(*m_tab->view());
}

void MonitorTest::aLeaderIsDeclaredAndTheDeclarationIsUndone()
{
    QTRY_VERIFY_WITH_TIMEOUT(standbyLead(), patience);
    QCOMPARE(standbyLead()->tone(), Tone::Neutral);
    clickLine(standbyLead());
    QVERIFY(m_fixture->click("normalButton"));
    auto* dialog = m_tab->findChild<NormalGroupDialog*>();
    QVERIFY(dialog && visibleText(*dialog).contains(u"[group lock-poller]\nkey = lock:poller\nrole = leader"));
    QVERIFY(!QFile::exists(m_families->path()));
    keepPicture(*dialog, u"monitor-normal"_s);
    buttonIn(*dialog, u"Declare"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(!standbyLead(), patience);
    QTRY_VERIFY_WITH_TIMEOUT(!status(u"lock:poller"_s).contains(u"blocking"), patience);
    groupList(*m_tab, ListGrouping::None);
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->recordAt(0)->key, "lock:import", patience);
    keepPicture(*m_fixture->shell, u"monitor-declared"_s);
    QVERIFY(m_fixture->click("undoDeclaration"));
    QTRY_VERIFY_WITH_TIMEOUT(standbyLead(), patience);
    QCOMPARE(QFileInfo(m_families->path()).size(), 0);

    // The orders are released all the time, which no leader does.
    m_tab->findChild<GroupDeclarer*>()->ask("lock:order:1", LockRole::Leader);
    dialog = m_tab->findChildren<NormalGroupDialog*>().constLast();
    QVERIFY2(visibleText(*dialog).contains(u"behaves like a mutex"), qPrintable(visibleText(*dialog)));
    QVERIFY(!buttonIn(*dialog, u"Declare"_s)->isEnabled());
    keepPicture(*dialog, u"monitor-not-normal"_s);
    dialog->reject();
    m_orders.stop();
}

void MonitorTest::everyViewHasTheSameCount()
{
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->summary().tally.problems, 1, patience);
    m_fixture->action(ActionId::WallBoard)->trigger();
    auto* board = m_tab->findChild<QWidget*>(u"wallBoard"_s);
    QCOMPARE(board->findChild<BoardFigure*>(u"boardProblems"_s)->value(), u"1"_s);
    QVERIFY(board->findChild<BoardFigure*>(u"boardProblems"_s)->accessibleName().contains(u"locking: lock:import"));
    // The lock is possibly blocking until its holder counts as silent.
    QVERIFY(m_tab->summary().tally.worst >= Urgency::Warning);
    QVERIFY(m_tab->model()->index(0, int(LockColumn::State)).data().toString().endsWith(u"blocking"));
    QCOMPARE(m_fixture->visible<Badge>("tabAlerts")->text(), u"1"_s);
    QVERIFY(!rowOf("lock:poller") && rowOf("lock:import"));
    keepPicture(*board, u"monitor-board"_s);
    board->close();
    m_fixture->shell->setCurrentTab(nullptr);
    QCOMPARE(m_fixture->visible<QTreeWidget>("openDeployments")->topLevelItem(0)->text(4), u"1 so far"_s);
    keepPicture(*m_fixture->shell, u"monitor-overview"_s);
    m_fixture->shell->setCurrentTab(m_tab);
}

void MonitorTest::stoppedWorkersAreObvious()
{
    const GroupMetricsModel* pane = m_tab->findChild<GroupMetricsModel*>();
    const auto isQuiet = [pane](const ActivityRow& row) {
        const ActivityRowText text(pane->table(), row);
        return text.name() == u"lock:order:*" && text.note().startsWith(u"Quiet since ");
    };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(pane->rows(), isQuiet), patience);
    QTRY_VERIFY_WITH_TIMEOUT(spokenProblems(*m_tab).contains(u"No lock has been acquired since "), patience);
    ProblemTally calm = m_tab->summary().tally;
    calm.problems = 0;
    QVERIFY(!tallySentence(calm).contains(u"No problems"));
    keepPicture(*m_fixture->shell, u"monitor-quiet"_s);

    m_fixture->action(ActionId::WallBoard)->trigger();
    auto* board = m_tab->findChildren<QWidget*>(u"wallBoard"_s).constLast();
    QTRY_VERIFY_WITH_TIMEOUT(
        board->findChild<BoardFigure*>(u"boardHeld"_s)->accessibleName().contains(u"quiet since "), patience);
    board->close();
    TabSummary summary;
    summary.tally = calm;
    DeploymentTabBar bar;
    bar.setSummary(bar.addDeployment(), summary);
    QCOMPARE(bar.findChild<Badge*>(u"tabAlerts"_s)->text(), u"Quiet"_s);
    summary.alerts = 3;
    bar.setSummary(1, summary);
    QCOMPARE(bar.findChild<Badge*>(u"tabAlerts"_s)->text(), u"Alert"_s);
    summary.tally.problems = 2;
    bar.setSummary(1, summary);
    QCOMPARE(bar.findChild<Badge*>(u"tabAlerts"_s)->text(), u"2"_s);
}

void MonitorTest::anIncidentTellsWhoReleasedItAndWhy()
{
    QVERIFY(m_fixture->clickView(ActionId::ShowIncidents));
    QTRY_VERIFY_WITH_TIMEOUT(m_fixture->visible("alertSummary"), patience);
    const auto countOnPage = [this] { return m_fixture->visible<QLabel>("alertSummary")->text().section(u' ', 0, 0); };
    QTRY_COMPARE_WITH_TIMEOUT(countOnPage(), m_fixture->visible<Badge>("tabAlerts")->text(), patience);
    QVERIFY(m_fixture->clickView(ActionId::FocusTable));

    QVERIFY(triggerRowAction(*m_tab, rowOf("lock:import"), u"Force-release…"_s));
    const QPointer<ForceReleaseDialog> dialog = m_tab->forceRelease()->dialog();
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), patience);
    m_importer->stopWaiter();
    dialog->findChild<QLineEdit*>()->setText(u"<b>import</b> hung"_s);
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*dialog, u"Force-release"_s)->isEnabled(), patience);
    buttonIn(*dialog, u"Force-release"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(!dialog || dialog->review().finished(), patience);
    if (dialog)
        dialog->reject();

    QVERIFY(m_fixture->clickView(ActionId::ShowIncidents));
    QTRY_VERIFY_WITH_TIMEOUT(m_fixture->visible("incidents"), patience);
    auto* list = m_fixture->visible<QTreeWidget>("incidents");
    const auto released = [list] { return timelineRowsWith(list, u"The hold was force-released."_s).value(0); };
    QTRY_VERIFY_WITH_TIMEOUT(released(), patience);
    QCOMPARE(released()->foreground(1).color(), currentColors().text);
    QCOMPARE(list->topLevelItem(0)->text(IncidentTime), u"Now"_s);
    const IncidentItem* current = timelineRowsWith(list, u"Worth checking: lock:poller "_s).value(0);
    QVERIFY(current && current->entry().isCurrent());

    // The watch reports the end of the incident before the page has read the action from the audit log.
    list->setCurrentItem(released());
    const auto story = [this] { return allText(*m_tab->findChild<TimelineView*>()); };
    QTRY_VERIFY2_WITH_TIMEOUT(story().contains(u"lock:import") && story().contains(u"Reason: <b>import</b> hung"),
        qPrintable(story()), patience);
    keepPicture(*m_fixture->shell, u"incidents"_s);

    QFile file(m_fixture->folder.filePath(u"incident.json"_s));
    Q_EMIT m_tab->findChild<QMenu*>(u"timelineExport"_s)->aboutToShow();
    m_tab->findChild<QAction*>(u"exportRecordedIncident"_s)->trigger();
    auto* chooser = m_fixture->shell->findChildren<QFileDialog*>().constLast();
    Q_EMIT chooser->fileSelected(file.fileName());
    chooser->close();
    QTRY_VERIFY_WITH_TIMEOUT(file.exists(), patience);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    QVERIFY2(text.contains("lock:import") && text.contains(" hung") && !text.contains(m_importer->token()),
        text.constData());
}

} // namespace lockscope

QTEST_MAIN(lockscope::MonitorTest)
#include "shell/deploymenttabbar.h"
#include "tst_monitor.moc"
