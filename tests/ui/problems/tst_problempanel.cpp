// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/observation.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/translations.h"
#include "card/cardview.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "deployment/problemwatch.h"
#include "incidents/incidentitem.h"
#include "lockdetails/lockdetailspanel.h"
#include "locks/evidence/holdevidence.h"
#include "locktable/filterbar.h"
#include "locktable/locktableview.h"
#include "operations/armdialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/release/acttext.h"
#include "operations/releaselist.h"
#include "operations/typedconfirmation.h"
#include "past/holdspanel.h"
#include "problems/diagnosequestion.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/tracefixture.h"
#include "trace/tracefindingcard.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/problems/stagedincident.h"
#include "ui/problems/visiblenames.h"
#include "ui/shell/overlaps.h"
#include "ui/shell/shellfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QRadioButton>
#include <QRegularExpression>
#include <QTableView>
#include <QToolButton>
#include <QTreeWidget>
#include <QUuid>

#include <QComboBox>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int incidentPatience = 60'000;
constexpr int stagedChunks = StagedIncident::chunks;

QToolButton* actionIn(const QWidget* place, const char* name)
{
    return place->findChild<QToolButton*>(QString::fromLatin1(name));
}

} // namespace

/// One incident on a production server, from the diagnosis to the release. The functions build on each other.
class ProblemPanelTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanup();
    void cleanupTestCase();
    void diagnoseAsksBeforeItTraces();
    void diagnoseExplainsAllThreeProblems();
    void rowsAndDetailsHaveTheSameVerdict();
    void detailsAndNoteAgreeWithThePanel();
    void releaseNeedsWritesToBeEnabled();
    void theReleaseDialogIsShortAndStandsStill();
    void aDeadlockOffersBothLocks();
    void eachReleaseOpensByClickAndByKeyboard();
    void otherPagesHaveTheSameActions();
    void aProblemOpensItsEvidence();
    void historyNamesTheHolder();
    void commandsAreCopiedAndTheIncidentIsExported();
    void presentationModeHidesClients();
    void nothingOverlaps();
    void aBatchNeedsItsConfirmation();
    void theExportedTimelineHasReleasedLocks();
    void theFocusFollowsItsProblem();
    void anOldFindingSparesTheNextHolder();

private:
    [[nodiscard]] ProblemLine* row(ProblemKind kind) const { return problemRowOf(*m_tab, kind); }
    [[nodiscard]] Problem problem(ProblemKind kind) const { return row(kind) ? *row(kind)->row.problem : Problem(); }
    void select(ProblemKind kind) const { clickLine(row(kind)); }
    void release(ProblemKind kind) const { QVERIFY(triggerRowAction(*m_tab, row(kind), u"Force-release…"_s)); }
    [[nodiscard]] TraceFlow& flow() const { return *m_tab->findChild<TraceFlow*>(); }
    [[nodiscard]] ForceReleaseDialog* dialog() const
    {
        ForceReleaseDialog* shown = m_tab->forceRelease()->dialog();
        return shown && shown->isVisible() ? shown : nullptr;
    }
    /// The first key in the release dialog, which this closes; empty if none is open.
    [[nodiscard]] QByteArray takeDialogKey() const;
    /// Exports the incident as Markdown; empty if that fails.
    [[nodiscard]] QByteArray exportedIncident() const;

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<StagedIncident> m_incident;
    std::unique_ptr<ShellFixture> m_fixture;
    DeploymentTab* m_tab = nullptr;
};

void ProblemPanelTest::initTestCase()
{
    installTranslations(*qApp, QLocale(QLocale::English)); // for the plurals in the manual's pictures
    applyTheme(ThemeMode::Light);
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_incident = std::make_unique<StagedIncident>(*m_server);
    m_fixture = std::make_unique<ShellFixture>();
    m_tab = m_fixture->shell->openSaved(
        m_fixture->save(u"orders"_s, m_server->server->tcpSpec(), Environment::Production));
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->totalCount(), stagedChunks + 3, incidentPatience);
}

void ProblemPanelTest::cleanup()
{
    Presentation::instance().setOn(false);
    (void)takeDialogKey();
    m_tab->pages().open(ActionId::FocusTable);
}

void ProblemPanelTest::cleanupTestCase()
{
    m_fixture.reset();
    m_incident.reset();
    m_server.reset();
}

QByteArray ProblemPanelTest::takeDialogKey() const
{
    const QByteArray key = dialog() ? dialog()->review().at(0).seen.key : QByteArray();
    if (dialog())
        dialog()->reject();
    m_fixture->shell->activateWindow();
    return QTest::qWaitForWindowActive(m_fixture->shell.get()) ? key : QByteArray();
}

QByteArray ProblemPanelTest::exportedIncident() const
{
    QFile file(m_fixture->folder.filePath(u"incident.md"_s));
    file.remove();
    m_fixture->action(ActionId::ExportIncident)->trigger();
    auto* chooser = m_fixture->shell->findChildren<QFileDialog*>().constLast();
    Q_EMIT chooser->fileSelected(file.fileName());
    chooser->close();
    const bool isSaved = QTest::qWaitFor([&file] { return file.exists(); }, incidentPatience);
    return isSaved && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void ProblemPanelTest::diagnoseAsksBeforeItTraces()
{
    QTRY_VERIFY_WITH_TIMEOUT(row(ProblemKind::Abandoned), incidentPatience);
    QVERIFY(QTest::qWaitForWindowActive(m_fixture->shell.get()));
    QTest::keyClick(answerOf(*m_tab), Qt::Key_F7);
    QTRY_COMPARE_WITH_TIMEOUT(flow().step(), TraceFlow::Step::AwaitingConsent, incidentPatience);
    QCOMPARE(QApplication::focusWidget(), m_fixture->visible("startTrace"));
    keepPicture(*m_fixture->shell, u"problems-consent"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
    QCOMPARE(flow().step(), TraceFlow::Step::Idle);
    QTest::keyClick(answerOf(*m_tab), Qt::Key_F7);
    QTRY_COMPARE_WITH_TIMEOUT(flow().step(), TraceFlow::Step::AwaitingConsent, incidentPatience);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return); // Cancel
    QCOMPARE(flow().step(), TraceFlow::Step::Idle);
    QCOMPARE(m_server->monitorCalls(), 0);
}

void ProblemPanelTest::diagnoseExplainsAllThreeProblems()
{
    const auto offersDiagnose = [](const ProblemLine& line) { return line.cells().offersDiagnose; };
    QTRY_VERIFY_WITH_TIMEOUT(findLine(*m_tab, offersDiagnose), incidentPatience);
    keepPicture(*m_fixture->shell, u"problems-offer"_s);
    QCOMPARE(m_server->monitorCalls(), 0);
    const auto whileTracing = std::make_shared<QStringList>();
    const QObject observer;
    connect(&flow(), &TraceFlow::changed, &observer, [this, whileTracing] {
        if (flow().step() == TraceFlow::Step::Running)
            *whileTracing += namesIn(*answerOf(*m_tab)) + spokenProblems(*m_tab);
    });
    QVERIFY(m_fixture->click("diagnoseTool"));
    QTRY_COMPARE_WITH_TIMEOUT(flow().step(), TraceFlow::Step::AwaitingConsent, incidentPatience);
    QVERIFY(m_fixture->click("startTrace"));
    QTRY_VERIFY_WITH_TIMEOUT(
        flow().report() && flow().report()->isFinal, interactiveDiagnosisDuration.count() + incidentPatience);
    QCOMPARE(m_server->monitorCalls(), 1);
    QVERIFY(!whileTracing->isEmpty() && whileTracing->filter(u"MONITOR was not used"_s).isEmpty());
    QTRY_VERIFY_WITH_TIMEOUT(
        row(ProblemKind::Deadlock) && row(ProblemKind::Blocking) && row(ProblemKind::Abandoned), incidentPatience);
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->summary().tally.problems, 3, incidentPatience); // for the Overview

    // The rows can appear before the window has assessed the final report.
    const auto says = [this](ProblemKind kind, QStringView text) { return spokenText(row(kind)).contains(text); };
    for (const QStringView text : { u"transfer-a", u"transfer-b", u"2 clients wait for each other" })
        QTRY_VERIFY2(says(ProblemKind::Deadlock, text), qPrintable(spokenProblems(*m_tab)));
    for (const QStringView text : { u"billing-worker-1", u"5 clients waiting" })
        QTRY_VERIFY2(says(ProblemKind::Blocking, text), qPrintable(spokenProblems(*m_tab)));
    QCOMPARE(problem(ProblemKind::Blocking).waiters, 5);
    QCOMPARE(row(ProblemKind::Blocking)->tone(), Tone::Danger);
    QVERIFY(!row(ProblemKind::Blocking)->cells().offersDiagnose);
    QCOMPARE(problem(ProblemKind::Abandoned).keys.size(), stagedChunks);
    QTRY_COMPARE_WITH_TIMEOUT(problemsOf(*m_tab)->line(2), row(ProblemKind::Abandoned), incidentPatience);
    const auto isLead = [](const ProblemLine& line) { return line.rank == AnswerRank::Lead; };
    QTRY_VERIFY_WITH_TIMEOUT(!findLine(*m_tab, isLead), incidentPatience); // no lead repeats a problem
}

void ProblemPanelTest::rowsAndDetailsHaveTheSameVerdict()
{
    const auto cell
        = [this](int line, LockColumn column) { return m_tab->model()->index(line, int(column)).data().toString(); };
    QTRY_COMPARE(cell(2, LockColumn::State), u"blocking"_s);
    QTRY_COMPARE(cell(0, LockColumn::State), u"deadlock"_s);
    QTRY_COMPARE(cell(3, LockColumn::State), u"abandoned"_s);
    QTRY_VERIFY(cell(2, LockColumn::Owner).startsWith(u"billing-worker-1"));
    QVERIFY(m_tab->view()->isColumnHidden(int(LockColumn::Family)));
    select(ProblemKind::Abandoned);
    QCOMPARE(m_tab->view()->selectedLocks().size(), stagedChunks);
    select(ProblemKind::Blocking);
    QCOMPARE(m_tab->details()->lock()->key, "lock:billing:run");
    const CardView* details = m_tab->details()->findChild<CardView*>();
    QTRY_COMPARE(details->card().verdict, u"Blocking"_s);
    QCOMPARE(details->card().fact(CardFact::Waiters).text, u"5"_s);
    QTRY_VERIFY(details->card().fact(CardFact::Holder).note.startsWith(u"alive"));
    QTRY_COMPARE(m_tab->view()->selectedLocks().size(), 1);
    keepPicture(*m_fixture->shell, u"problems-diagnosed"_s);
}

void ProblemPanelTest::detailsAndNoteAgreeWithThePanel()
{
    QTest::failOnWarning(QRegularExpression(u"QPainter"_s));
    select(ProblemKind::Blocking);
    actionIn(m_tab, "evidenceFold")->setChecked(true);
    actionIn(m_tab, "valueFold")->setChecked(true);
    QString details;
    const auto isReadAndAlive = [this, &details] {
        details = visibleText(*m_tab->details());
        return details.contains(u"32 bytes") && details.contains(u"alive");
    };
    QTRY_VERIFY2_WITH_TIMEOUT(isReadAndAlive(), qPrintable(details), incidentPatience);
    actionIn(m_tab, "evidenceFold")->setChecked(false);
    actionIn(m_tab, "valueFold")->setChecked(false);
    QSet<QString> renewalAges;
    for (const auto& age :
        QRegularExpression(uR"(renewed[^.\n]*? ((?:less than )?[\d.]+ s) ago)"_s).globalMatch(details))
        renewalAges += age.captured(1);
    QVERIFY2(renewalAges.size() == 1 && !details.contains(u"most recently"), qPrintable(details));
    QVERIFY2(
        !details.contains(u"Waiters:") && !details.contains(u"does not identify a connection"), qPrintable(details));

    QGuiApplication::clipboard()->clear();
    m_fixture->action(ActionId::CopyNote)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(!QGuiApplication::clipboard()->text().isEmpty(), incidentPatience);
    const QString note = QGuiApplication::clipboard()->text();
    for (const QStringView part : { u"**Connection:** `orders`", u"**Environment:** production",
             u"**Held by:** `billing-worker-1", u"**Alive?**", u"**Waiting:** `5" })
        QVERIFY2(note.contains(part), qPrintable(note));
    QVERIFY2(!note.contains(u"does not identify"), qPrintable(note));
}

void ProblemPanelTest::releaseNeedsWritesToBeEnabled()
{
    release(ProblemKind::Blocking);
    auto* question = m_tab->findChild<ArmDialog*>();
    QVERIFY(question && !dialog());
    question->findChild<QLineEdit*>()->setText(u"INC-1"_s);
    auto* duration = question->findChild<QComboBox*>();
    duration->setCurrentIndex(duration->count() - 1); // the later functions can outlast the default of two minutes
    buttonIn(*question, u"Enable writes"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), incidentPatience);
    QTRY_VERIFY2(visibleText(*dialog()).contains(u"is alive"), qPrintable(visibleText(*dialog())));
    const QString preview = visibleText(*dialog());
    QVERIFY2(preview.contains(u"billing-worker-1") && preview.count(u"is alive") == 1, qPrintable(preview));
    QCOMPARE(dialog()->entries().order.reason, u"INC-1"_s);
    keepPicture(*dialog(), u"problems-release"_s);
    QCOMPARE(takeDialogKey(), "lock:billing:run");
}

void ProblemPanelTest::theReleaseDialogIsShortAndStandsStill()
{
    // After a renewal, the holder counts as alive for longest.
    const int earlierRenewals = m_incident->renewals();
    QTRY_VERIFY(m_incident->renewals() > earlierRenewals);
    const auto noRenewals = m_incident->postponeRenewals();
    QVERIFY(ShellFixture::settle(m_tab));

    for (const auto& [kind, advice] : { std::pair(ProblemKind::Blocking, u"restart the holder"_s),
             std::pair(ProblemKind::Deadlock, u"break the cycle"_s) }) {
        release(kind);
        const QPushButton* button = buttonIn(*dialog(), u"Force-release"_s);
        const QRect place = button->geometry();
        QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().allLooked(), incidentPatience);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(*dialog()).contains(advice), incidentPatience);
        dialog()->findChild<QLineEdit*>()->setText(u"INC-1"_s);
        dialog()->findChild<TypedConfirmation*>()->setText(distinctiveKeyPart(dialog()->review().at(0).seen.key));

        // The dialog measures its content in a zero timer, and timers fire in the order in which they started.
        bool isMeasured = false;
        QTimer::singleShot(0, this, [&isMeasured] { isMeasured = true; });
        QTRY_VERIFY(isMeasured);
        QCoreApplication::processEvents();

        QString text = visibleText(*dialog());
        for (const QRadioButton* choice : dialog()->findChildren<QRadioButton*>())
            text += u' ' + choice->text();
        keepPicture(*dialog(), u"release-"_s + problemKindName(kind));
        QVERIFY2(text.simplified().split(u' ').size() <= 70, qPrintable(text));
        QCOMPARE(button->geometry(), place);
        QVERIFY(!takeDialogKey().isEmpty());
    }
}

void ProblemPanelTest::aDeadlockOffersBothLocks()
{
    const auto noRenewals = m_incident->postponeRenewals();
    release(ProblemKind::Deadlock);
    dialog()->findChild<QLineEdit*>()->setText(u"INC-2"_s);
    const auto choice = [this](qsizetype index) { return dialog()->findChildren<QRadioButton*>().value(index); };
    QVERIFY(choice(0) && choice(1));
    QCOMPARE(choice(0)->text(), u"lock:account:alice: transfer-a loses it, and transfer-b continues"_s);
    QCOMPARE(choice(1)->text(), u"lock:account:bob: transfer-b loses it, and transfer-a continues"_s);
    for (const qsizetype index : { 1, 0 }) {
        choice(index)->click();
        QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().allLooked(), incidentPatience);
        QVERIFY(choice(index)->isChecked());
        QCOMPARE(dialog()->review().targets().size(), 1);
        QCOMPARE(dialog()->review().targets().constFirst().key, index == 0 ? "lock:account:alice" : "lock:account:bob");
        QCOMPARE(dialog()->entries().order.reason, u"INC-2"_s);
    }
}

void ProblemPanelTest::eachReleaseOpensByClickAndByKeyboard()
{
    for (const ProblemKind kind : { ProblemKind::Deadlock, ProblemKind::Blocking, ProblemKind::Abandoned }) {
        const QByteArrayList keys = problem(kind).keys;
        release(kind);
        QVERIFY(keys.contains(takeDialogKey()));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_F7, Qt::ShiftModifier);
        QWidget* focused = QApplication::focusWidget();
        if (problemsOf(*m_tab)->selectedLine() != row(kind)) {
            QTest::keyClick(focused, Qt::Key_Down);
            auto* timeline = m_fixture->visible<QTreeWidget>("incidents");
            QVERIFY(timeline);
            const auto isReached = [timeline, kind] {
                const auto finding = static_cast<IncidentItem*>(timeline->currentItem())->entry().finding;
                return finding && finding->problem && finding->problem->kind == kind;
            };
            for (const Qt::Key key : { Qt::Key_Up, Qt::Key_Down }) {
                for (int steps = 0; steps < timeline->topLevelItemCount() && !isReached(); ++steps)
                    QTest::keyClick(timeline, key);
            }
            focused = timeline;
        }
        QTest::keyClick(focused, Qt::Key_Delete);
        QVERIFY(keys.contains(takeDialogKey()));
        m_tab->pages().open(ActionId::FocusTable);
    }
}

static StoryPage* openTrace(const DeploymentTab& tab)
{
    sendLockRequest(*tab.view(), LockRequest::Action::History, {});
    tab.registry().action(ActionId::Trace)->trigger();
    tab.findChild<TraceFlow*>()->cancel(); // declines another trace
    return tab.findChild<StoryPage*>();
}

void ProblemPanelTest::aProblemOpensItsEvidence()
{
    for (const ProblemKind kind : { ProblemKind::Blocking, ProblemKind::Deadlock }) {
        const QByteArray key = problem(kind).locks.front()->key;
        QVERIFY(triggerRowAction(*m_tab, row(kind), u"History"_s));
        QCOMPARE(m_tab->pages().current(), ActionId::ShowHistory);
        QCOMPARE(flow().step(), TraceFlow::Step::Idle); // the diagnosis already has the evidence
        QVERIFY(m_tab->findChild<TraceFindingCard*>()->accessibleName().startsWith(problemKindTitle(kind)));
        const qint64 endMs = flow().reportStart().toMSecsSinceEpoch() + flow().report()->durationMs;
        QTRY_VERIFY(m_tab->findChild<TraceFindingCard*>()->accessibleName().endsWith(wallSecondText(endMs)));
        const LockChronicle& shown = m_tab->findChild<StoryView*>()->chronicle();
        QTRY_VERIFY2(shown.sentence.startsWith(problemKindTitle(kind)), qPrintable(shown.sentence));
        QVERIFY(std::ranges::any_of(shown.story,
            [&key](const StoryEvent& event) { return event.key == key && event.step == StoryStep::Refused; }));
        keepPicture(*m_fixture->shell, u"story-"_s + problemKindName(kind));
        QVERIFY(m_fixture->click("leaveStory") && answerOf(*m_tab)->isVisible());
    }
    const QString page = visibleText(*openTrace(*m_tab));
    QVERIFY2(page.contains(u"transfer-a (127.0.0.1:"), qPrintable(page));
    // The trace names only a sample of the abandoned chunks, but that is the same problem as in the panel.
    QVERIFY2(page.contains(u"3 problems found.") && !page.contains(u"The Locks page lists"), qPrintable(page));
}

void ProblemPanelTest::otherPagesHaveTheSameActions()
{
    const QWidget* trace = openTrace(*m_tab);
    keepPicture(*m_fixture->shell, u"problems-trace"_s);
    actionIn(trace->findChild<TraceFindingCard*>(), "releaseLocks")->click();
    QVERIFY(takeDialogKey().startsWith("lock:"));

    const QWidget* doctor = m_tab->pages().open(ActionId::ShowServer);
    QTRY_VERIFY_WITH_TIMEOUT(actionIn(doctor, "showLocks"), incidentPatience);
    QVERIFY(!m_fixture->visible("releaseLocks")); // the finding names no locks
    actionIn(doctor, "showLocks")->click();
    QCOMPARE(m_tab->view()->selectedLocks().size(), stagedChunks);
    QVERIFY(m_tab->details()->lock()->key.startsWith("lock:import:chunk:"));

    const QWidget* alerts = m_tab->pages().open(ActionId::ShowIncidents);
    keepPicture(*m_fixture->shell, u"problems-alerts"_s);
    QVERIFY(!namesIn(*alerts).contains(u"lockscope-cli"));
    auto* notices = alerts->findChild<QTreeWidget*>(u"incidents"_s);
    const auto select = [notices](const QString& cause) {
        notices->setCurrentItem(notices->findItems(cause, Qt::MatchContains, 1).value(0));
        return notices->currentItem() != nullptr;
    };
    QTRY_VERIFY_WITH_TIMEOUT(select(u"Deadlock"_s), incidentPatience);
    QTest::keyClick(notices, Qt::Key_Delete);
    QVERIFY(dialog() && dialog()->review().count() == 1); // as in the panel
    QVERIFY(takeDialogKey().startsWith("lock:account:"));
    QTRY_VERIFY_WITH_TIMEOUT(select(u"Abandoned"_s) && buttonIn(*alerts, u"Force-release 30…"_s), incidentPatience);
    QVERIFY(m_fixture->click("showLocks"));
    QVERIFY(m_tab->view()->isVisible());
    QCOMPARE(m_tab->view()->selectedLocks().size(), stagedChunks);
}

void ProblemPanelTest::historyNamesTheHolder()
{
    auto* story = qobject_cast<StoryPage*>(m_tab->pages().open(ActionId::ShowHistory));
    story->showHoldsOf(u"billing-worker-1"_s);
    const HoldsPanel* page = story->holds();
    QTRY_COMPARE_WITH_TIMEOUT(page->model()->rowCount(), 1, incidentPatience);
    QVERIFY(page->model()->index(0, HistoryModel::Holder).data().toString().startsWith(u"billing-worker-1"));
    page->view()->setCurrentIndex(page->model()->index(0, 0));
    keepPicture(*m_fixture->shell, u"problems-history"_s);
    QTest::keyClick(page->view(), Qt::Key_Delete);
    QCOMPARE(takeDialogKey(), "lock:billing:run");
}

void ProblemPanelTest::commandsAreCopiedAndTheIncidentIsExported()
{
    QVERIFY(triggerRowAction(*m_tab, row(ProblemKind::Abandoned), u"Copy suggested commands"_s));
    QCOMPARE(QGuiApplication::clipboard()->text().count(u"lockscope-cli force-release"), 3);

    const QByteArray text = exportedIncident();
    QVERIFY2(
        text.contains("transfer-a") && text.contains("billing-worker-1") && text.contains("INC-1"), text.constData());
}

void ProblemPanelTest::presentationModeHidesClients()
{
    select(ProblemKind::Deadlock);
    actionIn(m_tab, "evidenceFold")->setChecked(true);
    Presentation::instance().setOn(true);
    QVERIFY(row(ProblemKind::Deadlock));
    QString shown = namesIn(*m_tab);
    shown += spokenProblems(*m_tab);
    for (int i = 0; const ProblemLine* line = problemsOf(*m_tab)->line(i); ++i)
        shown += u'\n' + line->cells().sentence;
    actionIn(m_tab, "evidenceFold")->setChecked(false);
    const QStringList leaks
        = shown.split(u'\n').filter(QRegularExpression(uR"(transfer-|billing-worker|127\.0\.0\.1)"_s));
    QVERIFY2(leaks.isEmpty(), qPrintable(leaks.join(u'\n')));
}

void ProblemPanelTest::nothingOverlaps()
{
    ShellWindow& shell = *m_fixture->shell;
    select(ProblemKind::Blocking);
    m_fixture->action(ActionId::CopyLink)->trigger();
    for (const QSize size : { QSize(720, 640), QSize(960, 500), QSize(1280, 800) }) {
        shell.resize(size);
        for (const bool isAsking : { false, true }) {
            if (isAsking)
                m_fixture->action(ActionId::Diagnose)->trigger();
            QTRY_COMPARE_WITH_TIMEOUT(
                flow().step(), isAsking ? TraceFlow::Step::AwaitingConsent : TraceFlow::Step::Idle, incidentPatience);
            QCoreApplication::processEvents();
            QTRY_VERIFY2(overlapsIn(shell).isEmpty(), qPrintable(overlapsIn(shell).join(u'\n')));
            keepPicture(shell, u"problems-%1-%2"_s.arg(size.width()).arg(int(isAsking)));
            QCOMPARE(shell.size(), size);
            const QRect rows = m_tab->view()->viewport()->visibleRegion().boundingRect();
            QVERIFY(isAsking || rows.height() >= 2 * m_tab->view()->rowHeight(0));
        }
        flow().cancel();
    }
}

void ProblemPanelTest::aBatchNeedsItsConfirmation()
{
    release(ProblemKind::Abandoned);
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), incidentPatience);
    QCOMPARE(dialog()->review().count(), stagedChunks);
    QTRY_VERIFY_WITH_TIMEOUT(
        visibleText(*dialog()).contains(u"Recommendation: release only the locks whose holders have stopped."),
        incidentPatience);
    auto* reason = dialog()->findChild<QLineEdit*>();
    reason->selectAll();
    QTest::keyClicks(reason, u"importer crashed"_s);
    QTest::keyClick(reason, Qt::Key_Return);
    QVERIFY(dialog() && reason->text() == u"importer crashed");
    QVERIFY(!buttonIn(*dialog(), u"Force-release"_s)->isEnabled());
    QCOMPARE(m_server->client.run({ "DBSIZE" }).number, stagedChunks + 3);
    const auto* list = dialog()->findChild<ReleaseList*>();
    // A slow machine gets here after the trace's count has become too old.
    const HoldEvidence* evidence = dialog()->review().at(0).seen.extras->evidence.get();
    QVERIFY(evidence);
    QVERIFY(list->locks().indexOfLock(0, ReleaseListModel::Waiting).data() == u"0"_s
        || steadyNow() - evidence->waitersSeenAt > threshold::freshWaiters);
    QTest::keyClick(reason, Qt::Key_Escape);
    QVERIFY(!dialog());
    release(ProblemKind::Abandoned);
    QCOMPARE(dialog()->entries().order.reason, u"importer crashed"_s);
}

void ProblemPanelTest::theExportedTimelineHasReleasedLocks()
{
    QVERIFY(ShellFixture::select(m_tab, "lock:import:chunk:7"));
    m_fixture->action(ActionId::ForceRelease)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), incidentPatience);
    dialog()->findChild<QLineEdit*>()->setText(u"importer crashed"_s);
    dialog()->findChild<TypedConfirmation*>()->setText(distinctiveKeyPart(dialog()->review().at(0).seen.key));
    buttonIn(*dialog(), u"Force-release"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_tab->forceRelease()->dialog()->review().finished(), incidentPatience);
    QCOMPARE(m_tab->forceRelease()->dialog()->review().at(0).seen.key, "lock:import:chunk:7");
    (void)takeDialogKey(); // a note about counters keeps it open
    QTRY_COMPARE_WITH_TIMEOUT(problem(ProblemKind::Abandoned).keys.size(), stagedChunks - 1, incidentPatience);
    const QString text = QString::fromUtf8(exportedIncident());
    QVERIFY2(text.section(u"## Timeline"_s, 1).section(u"## Actions"_s, 0, 0).contains(u"lock:import:chunk:7"),
        qPrintable(text));
}

void ProblemPanelTest::theFocusFollowsItsProblem()
{
    select(ProblemKind::Abandoned);
    m_incident.reset();
    m_server->client.run({ "DEL", "lock:billing:run" });
    QTRY_VERIFY_WITH_TIMEOUT(!row(ProblemKind::Blocking), incidentPatience);
    QCOMPARE(problemsOf(*m_tab)->selectedLine(), row(ProblemKind::Abandoned));
}

void ProblemPanelTest::anOldFindingSparesTheNextHolder()
{
    const QByteArray token = QUuid::createUuid().toByteArray(QUuid::Id128);
    m_server->client.run({ "SET", "lock:billing:run", token, "PX", "600000" });
    const auto isNextHolderListed = [&] {
        return ShellFixture::select(m_tab, "lock:billing:run")
            && m_tab->view()->selectedLocks().value(0).token == token;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isNextHolderListed(), incidentPatience);

    const QList<TraceFindingCard*> cards = openTrace(*m_tab)->findChildren<TraceFindingCard*>();
    const auto card
        = std::ranges::find_if(cards, [](const QWidget* one) { return one->accessibleName().startsWith(u"Blocking"); });
    QVERIFY(card != cards.end());
    actionIn(*card, "releaseLocks")->click();
    QVERIFY(!dialog());
    QVERIFY(visibleText(*m_tab).contains(u"The holder has changed since the trace."));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ProblemPanelTest)
#include "tst_problempanel.moc"
