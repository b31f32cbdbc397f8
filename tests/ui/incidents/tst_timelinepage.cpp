// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrulesdialog.h"
#include "alerts/silencesdialog.h"
#include "card/cardview.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "deployment/traceflow.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "ui/listrows.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/timelinerows.h"

#include <QClipboard>
#include <QElapsedTimer>
#include <QGuiApplication>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopeGuard>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int timelinePatience = LiveWindow::patienceMs;
constexpr char timelineToken[] = "7f9c2ba4e88f827d616045507605853e";

QTreeWidget* openTimeline(const LiveWindow& live)
{
    live.action(ActionId::ShowIncidents)->trigger();
    return live.part<QTreeWidget>("incidents");
}

bool hasRailMark(const LiveWindow& live)
{
    return live.part<QWidget>("showIncidentsButton")->accessibleDescription().contains(u"New entries");
}

QString timelineText(const QTreeWidget* list)
{
    QStringList lines;
    for (const QList<IncidentItem*> rows = timelineRowsWith(list, {}); const IncidentItem* row : rows)
        lines += timelineRowText(row);
    return lines.join(u'\n');
}

} // namespace

class TimelinePageTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void whatHappenedSinceTheLastVisitIsMarked();
    void aRestartAndAnActionSurviveTheWindow();
    void aDiagnosisEndsWithItsResult();
    void aLaterProblemEndsTheMessageButNotTheResult();
    void theLineLinksToAllItsEntries();
    void theCardAndTheToolsMenuHaveTheActions();
};

void TimelinePageTest::whatHappenedSinceTheLastVisitIsMarked()
{
    LiveWindow live(cliPath());
    QVERIFY(live.settle());
    QVERIFY(!hasRailMark(live));

    live.cli.ask({ "SET", "lock:export", timelineToken, "PX", "2000" });
    QElapsedTimer sinceSet;
    sinceSet.start();
    QTRY_VERIFY_WITH_TIMEOUT(hasRailMark(live), timelinePatience);
    const QTreeWidget* list = openTimeline(live);
    QVERIFY(!hasRailMark(live));
    QVERIFY2(timelineRowText(list->currentItem()).startsWith(u"Expired: lock:export"), qPrintable(timelineText(list)));
    QVERIFY(timelineRowsWith(list, u"lock:export"_s).constFirst()->entry().isNew);

    live.action(ActionId::FocusTable)->trigger();
    live.cli.ask({ "CLIENT", "PAUSE", "4000", "ALL" });
    QTRY_VERIFY_WITH_TIMEOUT(hasRailMark(live), timelinePatience);
    openTimeline(live);
    QVERIFY2(timelineRowText(list->currentItem()).startsWith(u"No reply: "), qPrintable(timelineText(list)));
    static const QRegularExpression ended(u"[^s] sent no reply for (\\d+) s"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(timelineText(list).contains(ended), qPrintable(timelineText(list)), timelinePatience);
    // The silence counts from the last reply, which precedes the pause but follows the expiry.
    const int seconds = ended.match(timelineText(list)).captured(1).toInt();
    QVERIFY2(seconds >= 3 && seconds * 1000 < sinceSet.elapsed(), qPrintable(timelineText(list)));
    QVERIFY(!timelineRowsWith(list, u"lock:export"_s).constFirst()->entry().isNew);
    keepPicture(live.host->shell, u"timeline"_s);
}

void TimelinePageTest::aRestartAndAnActionSurviveTheWindow()
{
    LiveWindow live(cliPath());
    live.hold("lock:export", timelineToken);
    QVERIFY(live.settle());
    QCOMPARE(
        live.cli.run({ u"force-release"_s, u"lock:export"_s, u"--any-token"_s, u"--yes"_s, u"--reason"_s, u"INC-7"_s })
            .status,
        0);
    live.cli.server().kill();
    QVERIFY(live.cli.server().restart());

    const QTreeWidget* list = openTimeline(live);
    const auto listsBothOnce = [list] {
        return timelineRowsWith(list, u"Restart: "_s).size() == 1 && timelineRowsWith(list, u"INC-7"_s).size() == 1;
    };
    QTRY_VERIFY2_WITH_TIMEOUT(listsBothOnce(), qPrintable(timelineText(list)), timelinePatience);
    QVERIFY(live.settle());

    ConnectionChoice choice;
    choice.spec = live.cli.server().spec();
    live.window->connectTo(choice);
    QVERIFY(live.settle());
    QTRY_VERIFY2_WITH_TIMEOUT(listsBothOnce(), qPrintable(timelineText(list)), timelinePatience);

    live.part<QPushButton>("copyTimeline")->click();
    const QString copied = QGuiApplication::clipboard()->text();
    QVERIFY2(copied.contains(u"INC-7") && copied.contains(u"was restarted"), qPrintable(copied));

    const auto leave = qScopeGuard([] { Presentation::instance().setOn(false); });
    Presentation::instance().setOn(true);
    const QString shown = timelineText(list);
    QVERIFY2(shown.contains(u"The server was restarted") && !shown.contains(u"INC-7"), qPrintable(shown));
}

void TimelinePageTest::aDiagnosisEndsWithItsResult()
{
    LiveWindow live(cliPath());
    live.cli.ask({ "SET", "lock:mail", timelineToken, "PX", "2000" });
    live.hold("lock:export", timelineToken);
    QTRY_VERIFY_WITH_TIMEOUT(spokenProblems(*live.window).contains(u"1 of 1 hold"), timelinePatience);
    const auto advisesDiagnosis
        = [&live] { return spokenProblems(*live.window).contains(u"diagnos", Qt::CaseInsensitive); };
    QVERIFY(advisesDiagnosis());

    live.action(ActionId::Diagnose)->trigger();
    auto* flow = live.part<TraceFlow>();
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::AwaitingConsent, timelinePatience);
    flow->start(true);
    QTRY_VERIFY_WITH_TIMEOUT(flow->report() && flow->report()->durationMs > 1000, timelinePatience);
    flow->finishEarly();

    const auto* message = live.part<MessageStrip>("diagnosisResult");
    QTRY_VERIFY_WITH_TIMEOUT(message->isVisible(), 8000); // sooner than without the final report
    QVERIFY2(message->text().startsWith(u"No problem was proven, but 1 of 2 lock group"), qPrintable(message->text()));
    QVERIFY2(message->text().endsWith(u"could not be verified.") && message->detail().isEmpty(),
        qPrintable(message->text()));
    QVERIFY(message->findChild<QLabel*>(u"messageTime"_s)->isVisible());
    QTRY_VERIFY2(!advisesDiagnosis(), qPrintable(spokenProblems(*live.window)));
    keepPicture(live.host->shell, u"diagnosis-result"_s);

    const QString headline = message->text();
    live.part<QPushButton>("showDiagnosis")->click();
    const auto* list = live.part<QTreeWidget>("incidents");
    QVERIFY(list->isVisible() && message->isHidden());
    QVERIFY(timelineRowText(list->currentItem()).startsWith(QString(u"Diagnosis: " + headline)));
    QVERIFY(timelineRowText(list->currentItem()).endsWith(u"with MONITOR."));
    const LockCard card = live.part<QWidget>("incidentsPage")->findChild<CardView*>()->card();
    QCOMPARE(std::ranges::count(card.evidence, u"Lead"_s, &CardEvidence::label), 1);
    QVERIFY(card.evidence.first().text.startsWith(u"lock:mail – 1 of 1 hold"));
    QCOMPARE(timelineRowsWith(list, u"Expired: lock:mail"_s).size(), 1);
    keepPicture(live.host->shell, u"diagnosis-entry"_s);
}

void TimelinePageTest::aLaterProblemEndsTheMessageButNotTheResult()
{
    LiveWindow live(cliPath());
    live.hold("lock:export", timelineToken);
    QVERIFY(live.settle());
    live.action(ActionId::Diagnose)->trigger();
    auto* flow = live.part<TraceFlow>();
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::AwaitingConsent, timelinePatience);
    flow->start(true);
    QTRY_VERIFY_WITH_TIMEOUT(flow->report() && flow->report()->durationMs > 1000, timelinePatience);
    flow->finishEarly();

    const auto* message = live.part<MessageStrip>("diagnosisResult");
    QTRY_VERIFY_WITH_TIMEOUT(message->isVisible(), timelinePatience);
    const auto* trace = live.part<SessionTrace>();
    const SteadyTime settledAt = steadyNow() + std::chrono::seconds(3);
    QTRY_VERIFY_WITH_TIMEOUT(trace->problems().diagnosis().takenAt > settledAt, timelinePatience);

    live.cli.ask({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    QTRY_COMPARE_WITH_TIMEOUT(trace->tally().problems, 1, timelinePatience);
    QCOMPARE(trace->tracedTally().problems, 0);
    QVERIFY(message->isHidden());
}

void TimelinePageTest::theLineLinksToAllItsEntries()
{
    LiveWindow live(cliPath());
    QVERIFY(live.settle());
    for (const char* name : { "mail", "export", "import", "billing", "search", "report", "backup" })
        live.cli.ask({ "SET", "lock:" + QByteArray(name), timelineToken, "PX", "2000" });
    const ProblemList* entries = problemsOf(*live.window);
    QTRY_COMPARE_WITH_TIMEOUT(entries->count(), 7, timelinePatience);

    auto* more = live.part<QAbstractButton>("moreAnswers");
    QCOMPARE(more->text(), u"6 more"_s);
    more->click();
    QCOMPARE(live.window->pages().current(), ActionId::ShowIncidents);
    QCOMPARE(timelineRowsWith(live.part<QTreeWidget>("incidents"), u"Expired: "_s).size(), 7);
}

void TimelinePageTest::theCardAndTheToolsMenuHaveTheActions()
{
    LiveWindow live(cliPath(), "[rule all]\nfilter = lock:*\n");
    live.hold("lock:export", timelineToken);
    const QTreeWidget* list = openTimeline(live);
    QTRY_VERIFY_WITH_TIMEOUT(!findingRows(list).isEmpty(), timelinePatience);

    const auto* page = live.part<QWidget>("incidentsPage");
    const auto* card = page->findChild<CardView*>();
    for (const QString& name : { u"showLocks"_s, u"historyOfLocks"_s })
        QVERIFY(card->findChild<QWidget*>(name)->isVisible());
    QVERIFY(!card->isAncestorOf(buttonIn(*page, u"Copy"_s)) && !card->isAncestorOf(buttonIn(*page, u"Export"_s)));
    QVERIFY(!buttonIn(*page, u"Silences"_s) && !buttonIn(*page, u"Rules"_s));

    const QList<QMenu*> menus = live.window->menus();
    const QMenu* tools = *std::ranges::find(menus, u"&Tools"_s, &QMenu::title);
    for (const ActionId id : { ActionId::AlertRules, ActionId::Silences }) {
        QVERIFY(tools->actions().contains(live.action(id)));
        live.action(id)->trigger();
    }
    QVERIFY(live.part<AlertRulesDialog>()->isVisible() && live.part<SilencesDialog>()->isVisible());
}

} // namespace lockscope

QTEST_MAIN(lockscope::TimelinePageTest)
#include "tst_timelinepage.moc"
