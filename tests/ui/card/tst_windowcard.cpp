// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditappender.h"
#include "base/text/translations.h"
#include "card/cardview.h"
#include "card/factrows.h"
#include "card/holdstepview.h"
#include "card/stepbox.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "incidents/incidentspage.h"
#include "incidents/timelineview.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "problems/incidentfile.h"
#include "story/storypage.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QAccessible>
#include <QLayout>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeWidget>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr int patience = LiveWindow::patienceMs;

QByteArray stuckKey(int number) { return "lock:export:" + QByteArray::number(1000 + number); }

QByteArray stuckToken(int number)
{
    return "zebra-7:4711:7f9c2ba4e88f827d61604550760585" + QByteArray::number(10 + number);
}

/// Locks without a TTL that nobody has accessed for two hours are a problem at once.
std::unique_ptr<LiveWindow> windowWithStuckLocks(int count)
{
    auto live = std::make_unique<LiveWindow>(cliPath());

    // The window already watches database 0, where its reads would reset the idle times.
    ConnectionSpec spec = live->cli.server().spec();
    spec.database = 1;
    BlockingClient client(live->cli.server().socketPath());
    client.run({ "SELECT", "1" });
    live->cli.ask({ "SELECT", "1" });
    for (int i = 0; i < count; ++i) {
        client.run({ "SET", stuckKey(i), stuckToken(i) });
        client.run(
            { "RESTORE", stuckKey(i), "0", client.run({ "DUMP", stuckKey(i) }).text, "REPLACE", "IDLETIME", "7200" });
    }
    live->window->connectTo({ spec, false, {} });
    live->host->shell.resize(1280, 720);
    return live;
}

CardView* visibleCard(const QWidget& window)
{
    const QList<CardView*> cards = window.findChildren<CardView*>();
    const auto found = std::ranges::find_if(cards, &QWidget::isVisible);
    return found == cards.end() ? nullptr : *found;
}

bool offersRelease(const QWidget& window)
{
    const CardView* card = visibleCard(window);
    return card && buttonIn(*card, u"Force-release"_s);
}

QByteArrayList takeReleasedKeys(const DeploymentTab& tab)
{
    const std::unique_ptr<ForceReleaseDialog> dialog(tab.forceRelease()->dialog());
    QByteArrayList keys;
    for (qsizetype i = 0; dialog && i < dialog->review().count(); ++i)
        keys += dialog->review().at(i).seen.key;
    std::ranges::sort(keys);
    return keys;
}

QStringList cutLabelsIn(const CardView& card)
{
    QStringList cut;
    for (const QList<QLabel*> labels = card.findChildren<QLabel*>(); const QLabel* label : labels) {
        const bool fits = label->wordWrap() ? label->height() >= label->heightForWidth(label->width())
                                            : label->width() >= label->sizeHint().width();
        if (label->isVisible() && (!fits || label->visibleRegion() != QRegion(label->rect())))
            cut += label->text();
    }
    return cut;
}

void keepCardPictures(QWidget& shell, const QString& name)
{
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        return;
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QTest::qWait(400);
        keepPicture(shell, name + u'-' + themeModeName(mode));
    }
}

} // namespace

/// The card in Details, in Incidents and on the lock page. With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class WindowCardTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { Presentation::instance().setOn(false); }
    void everyPageShowsTheSameShortCard();
    void aSelectedSecretIsNeitherShownNorCounted();
    void aScreenReaderReadsTheFactsOnTheWayToTheButton();
    void aScreenReaderReadsWarningsAndAStepWithoutAButton();
    void theButtonTargetsWhatTheCardDescribes();
    void eachStepButtonOpensItsPage();
    void aTracedProblemShowsItsSteps();
    void buttonsKeepTheirPlacesWhileTheCardChanges();
    void aFoldStaysUnderThePointer();
    void aWarningIsNeverFolded();
    void valuesHaveRoomWhicheverFactsAreShown();
    void evidenceLeavesRoomForTheNextStep();
    void aFoldRemembersBeingOpened();
    void ownControlsReplaceTheNextStep();
    void aLargeSelectionIsNotDescribedOnEveryFrame();
    void anIncidentsWidgetsDoNotGrowWithItsBatch();
    void noLabelIsCut_data();
    void noLabelIsCut(); // last, because its translations stay installed
};

void WindowCardTest::everyPageShowsTheSameShortCard()
{
    const auto live = windowWithStuckLocks(1);
    DeploymentTab& tab = *live->window;
    QTRY_COMPARE_WITH_TIMEOUT(tab.summary().tally.problems, 1, patience);
    tab.view()->selectRow(0);

    for (const ActionId page : { ActionId::FocusTable, ActionId::ShowIncidents, ActionId::ShowLockHistory }) {
        live->action(page)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(visibleCard(tab) && visibleCard(tab)->card().releaseCount == 1, patience);
        const CardView* view = visibleCard(tab);
        QCOMPARE(view->card().verdict, u"Abandoned"_s);
        QCOMPARE(view->card().fact(CardFact::Token).text, QString::fromLatin1(stuckToken(0)));
        QTRY_COMPARE_WITH_TIMEOUT(view->verticalScrollBar()->maximum(), 0, patience);
        const QString text = visibleText(*view);
        QVERIFY2(text.simplified().count(u' ') < 60, qPrintable(text));
        keepCardPictures(live->host->shell, u"card-%1"_s.arg(live->action(page)->objectName()));

        // A lock's page has one button, which stays in its header whatever the card advises.
        const bool isLockPage = page == ActionId::ShowLockHistory;
        QAbstractButton* release = buttonIn(*view, u"Force-release"_s);
        QCOMPARE(release == nullptr, isLockPage);
        if (isLockPage)
            release = view->parentWidget()->findChild<QToolButton*>(u"releaseLocks"_s);
        QVERIFY(release->isVisible());
        release->click();
        QCOMPARE(takeReleasedKeys(tab), QByteArrayList { stuckKey(0) });

        view->findChild<QToolButton*>(u"evidenceFold"_s)->setChecked(true);
        view->findChild<QToolButton*>(u"valueFold"_s)->setChecked(true);
        view->findChild<QLabel*>(u"token"_s)->setSelection(0, 5);
        keepCardPictures(live->host->shell, u"card-open-%1"_s.arg(live->action(page)->objectName()));
        Presentation::instance().setOn(true);
        QVERIFY2(!allText(*view).contains(u"zebra"), qPrintable(allText(*view)));
        Presentation::instance().setOn(false);
    }
}

void WindowCardTest::aSelectedSecretIsNeitherShownNorCounted()
{
    LiveWindow live(cliPath());
    live.cli.ask({ "SET", "shop:password", "zebra" });
    DeploymentTab& tab = *live.window;
    tab.connectTo({ live.cli.server().spec(), false, { "shop:*" } });
    QTRY_COMPARE_WITH_TIMEOUT(tab.model()->rowCount(), 1, patience);
    QTRY_COMPARE_WITH_TIMEOUT(tab.summary().locks, std::optional<qsizetype>(0), patience);

    tab.view()->selectRow(0);
    QTRY_VERIFY_WITH_TIMEOUT(visibleCard(tab) && visibleCard(tab)->card().subject.contains(u"shop:password"), patience);
    const CardView* view = visibleCard(tab);
    QCOMPARE(view->card().fact(CardFact::Token).text, u"hidden"_s);
    QVERIFY2(!allText(*view).contains(u"zebra"), qPrintable(allText(*view)));
}

void WindowCardTest::aScreenReaderReadsTheFactsOnTheWayToTheButton()
{
    const auto live = windowWithStuckLocks(1);
    DeploymentTab& tab = *live->window;
    QTRY_COMPARE_WITH_TIMEOUT(tab.summary().tally.problems, 1, patience);
    tab.view()->selectRow(0);
    QTRY_VERIFY_WITH_TIMEOUT(offersRelease(tab), patience);
    QVERIFY(QTest::qWaitForWindowActive(&live->host->shell));

    CardView* view = visibleCard(tab);
    view->setFocus();
    QStringList names;
    QMap<QString, QString> values;
    for (int stop = 0; stop < 20 && !names.contains(u"Force-release…"); ++stop) {
        if (stop > 0)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        const QAccessibleInterface* focused = QAccessible::queryAccessibleInterface(QApplication::focusWidget());
        names += focused->text(QAccessible::Name);
        values.insert(names.last(), focused->text(QAccessible::Value));
    }

    const QString key = QString::fromLatin1(stuckKey(0));
    QCOMPARE(names.mid(0, 7),
        QStringList({ u"Abandoned: "_s + key, key, u"Holder"_s, u"Waiters"_s, u"Held for"_s, u"TTL"_s, u"Token"_s }));
    QVERIFY2(values[u"Holder"_s].contains(u"zebra-7"), qPrintable(values[u"Holder"_s]));
    QCOMPARE(values[u"TTL"_s], view->card().fact(CardFact::Ttl).line());
    QCOMPARE(values[u"Token"_s], QString::fromLatin1(stuckToken(0)));
    QCOMPARE(QAccessible::queryAccessibleInterface(QApplication::focusWidget())->text(QAccessible::Description),
        view->card().next.text);

    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
    QCOMPARE(takeReleasedKeys(tab), QByteArrayList { stuckKey(0) });
}

void WindowCardTest::aScreenReaderReadsWarningsAndAStepWithoutAButton()
{
    Settings settings = Settings::inMemory();
    CardView view(settings, nullptr);
    LockCard card { .verdict = u"Blocking"_s, .warnings = { u"Taken over."_s } };
    card.reason = u"the lock does not change hands"_s;
    card.next.text = u"Check the holder's log."_s;
    view.showCard(card, {});

    QCOMPARE(QAccessible::queryAccessibleInterface(&view)->text(QAccessible::Description),
        u"The lock does not change hands\nTaken over.\nCheck the holder's log."_s);
}

void WindowCardTest::theButtonTargetsWhatTheCardDescribes()
{
    const auto live = windowWithStuckLocks(30);
    DeploymentTab& tab = *live->window;
    const auto problems = [&tab] { return tab.findChild<SessionTrace*>()->problems().diagnosis().problems; };
    QTRY_VERIFY_WITH_TIMEOUT(!problems().empty() && problems().front().locks.size() == 30, patience);
    QVERIFY(live->settle());
    const auto title = [&tab] { return visibleCard(tab) ? visibleCard(tab)->card().title() : QString(); };
    const auto released = [&tab] {
        if (offersRelease(tab))
            buttonIn(*visibleCard(tab), u"Force-release"_s)->click();
        return takeReleasedKeys(tab);
    };
    const auto click = [&tab](int row, Qt::KeyboardModifiers modifiers) {
        const QRect cell = tab.view()->visualRect(tab.model()->index(row, int(LockColumn::Key)));
        QTest::mouseClick(tab.view()->viewport(), Qt::LeftButton, modifiers, cell.center());
        return tab.model()->recordAt(row)->key;
    };

    const QByteArray first = click(0, {});
    const QByteArray second = click(2, Qt::ControlModifier);
    QTRY_VERIFY2_WITH_TIMEOUT(title().startsWith(u"2 locks"), qPrintable(title()), patience);
    QCOMPARE(released(), QByteArrayList({ std::min(first, second), std::max(first, second) }));

    // The deselected row remains the current one.
    click(2, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(title(), QString::fromLatin1(first), patience);
    QCOMPARE(released(), QByteArrayList { first });

    tab.view()->selectAll();
    QTRY_VERIFY2_WITH_TIMEOUT(title().startsWith(u"30 locks"), qPrintable(title()), patience);
    QTRY_VERIFY2_WITH_TIMEOUT(
        buttonIn(*visibleCard(tab), u"Force-release 30…"_s), qPrintable(allText(*visibleCard(tab))), patience);
    keepCardPictures(live->host->shell, u"card-selection"_s);
    QCOMPARE(released().size(), 30);

    Presentation::instance().setOn(true);
    QVERIFY(!allText(*visibleCard(tab)).contains(u"zebra"));
}

void WindowCardTest::noLabelIsCut_data()
{
    QTest::addColumn<QLocale>("language");
    QTest::addColumn<QSize>("size");
    QTest::newRow("English") << QLocale(QLocale::English) << QSize(1920, 1080);
    QTest::newRow("Chinese") << QLocale(QLocale::Chinese, QLocale::China) << QSize(1280, 720);
}

// The cards differ in their rows, and in whether a remark fits beside its value.
void WindowCardTest::noLabelIsCut()
{
    QFETCH(QLocale, language);
    QFETCH(QSize, size);
    installTranslations(*qApp, language);
    const auto live = windowWithStuckLocks(2);
    DeploymentTab& tab = *live->window;
    live->host->shell.resize(size);
    live->window->model()->foldBrief(false);
    live->hold("lock:" + QByteArray(70, 'k'), "7f9c2ba4e88f827d616045507605853e");
    QTRY_VERIFY_WITH_TIMEOUT(tab.model()->liveRowCount() == 3 && tab.summary().tally.problems == 1, patience);

    const auto check = [&](const QString& name) {
        QVERIFY(live->settle() && visibleCard(tab));
        QTRY_COMPARE_WITH_TIMEOUT(cutLabelsIn(*visibleCard(tab)), QStringList(), patience);
        keepCardPictures(live->host->shell, u"cut-%1-%2"_s.arg(name, language.name()));
    };
    tab.view()->selectRow(0);
    check(u"0"_s);
    for (const int row : { 2, 1 }) {
        tab.view()->selectRow(row);
        QCOMPARE(cutLabelsIn(*visibleCard(tab)), QStringList()); // before any event, such as painting
        check(QString::number(row));
    }
    tab.view()->selectAll();
    check(u"all"_s);
    live->action(ActionId::ShowIncidents)->trigger();
    check(u"incident"_s);
}

void WindowCardTest::valuesHaveRoomWhicheverFactsAreShown()
{
    constexpr int factCount = 3;
    FactRows facts(nullptr);
    facts.setRows(QList<FactRows::Row>(factCount));
    facts.addButton(factCount - 1, new QToolButton);
    facts.setFixedSize(300, 200);
    facts.show();

    for (int shown = 1; shown < 1 << factCount; ++shown) {
        QList<FactRows::Row> rows;
        for (int i = 0; i < factCount; ++i)
            rows.append({ u"Holder"_s, { .text = (shown >> i) % 2 != 0 ? u"worker-7"_s : QString() } });
        facts.setRows(rows);
        facts.layout()->activate();

        for (int i = 0; i < factCount; ++i)
            QVERIFY2(facts.valueLabel(i)->isHidden() || facts.valueLabel(i)->width() > 100,
                QByteArray::number(shown).constData());
    }
}

void WindowCardTest::eachStepButtonOpensItsPage()
{
    const auto live = windowWithStuckLocks(1);
    DeploymentTab& tab = *live->window;
    QTRY_COMPARE_WITH_TIMEOUT(tab.summary().tally.problems, 1, patience);

    // The tab's own cards would replace the step with that of their lock.
    CardView view(live->settings, &tab);
    const auto click = [&view](StepAction action, const QString& text) {
        LockCard card;
        card.next.action = action;
        view.showCard(card, { .locks = { { stuckKey(0), 1 } } });
        QPushButton* button = buttonIn(view, text);
        if (button)
            button->click();
        return button != nullptr;
    };

    QVERIFY(click(StepAction::CheckServer, u"Check the server"_s));
    QCOMPARE(tab.pages().current(), ActionId::ShowServer);

    QVERIFY(click(StepAction::Diagnose, u"Diagnose…"_s));
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(tab, u"Start"_s), patience);
    QTRY_VERIFY_WITH_TIMEOUT(allText(*live->part<StoryPage>()).contains(QString::fromLatin1(stuckKey(0))), patience);

    QVERIFY(click(StepAction::TestLock, u"Test this lock"_s));
    QTRY_COMPARE_WITH_TIMEOUT(tab.pages().current(), ActionId::ShowStressLab, patience);
}

void WindowCardTest::aTracedProblemShowsItsSteps()
{
    LiveWindow live(cliPath());
    DeploymentTab& tab = *live.window;
    live.host->shell.resize(1280, 720);
    QVERIFY(live.waitForScan());

    TraceFlow& flow = tab.findChild<SessionTrace*>()->flow();
    live.action(ActionId::Diagnose)->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(flow.step(), TraceFlow::Step::AwaitingConsent, patience);
    flow.start(true);
    QTRY_VERIFY_WITH_TIMEOUT(flow.report() && flow.report()->commands > 0, patience);

    // The second client acquires the lock when it expires, and the first one releases it too late.
    BlockingClient client(live.cli.server().socketPath());
    const QByteArray key = "lock:chat:7";
    const QByteArray release = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
    const auto acquires = [&](int number, const char* ttlMs) {
        return client.run({ "SET", key, stuckToken(number), "NX", "PX", ttlMs }).text == "OK";
    };
    QVERIFY(acquires(0, "60000"));
    client.run({ "EVAL", release, "1", key, stuckToken(0) });
    QVERIFY(acquires(1, "1000"));
    bool isTaken = false;
    QVERIFY(QTest::qWaitFor([&] { return isTaken = isTaken || acquires(2, "600000"); }, patience));
    QTRY_VERIFY_WITH_TIMEOUT(client.run({ "PTTL", key }).number < 599'800, patience);
    client.run({ "EVAL", release, "1", key, stuckToken(1) });

    const auto steps = [&tab] {
        const CardView* card = visibleCard(tab);
        const auto* view = card ? card->findChild<HoldStepView*>() : nullptr;
        return view && view->isVisible() ? visibleText(*view).simplified() : QString();
    };
    live.action(ActionId::ShowIncidents)->trigger();
    QTRY_VERIFY2_WITH_TIMEOUT(steps().contains(u"had no effect"), qPrintable(visibleText(tab)), patience);
    for (const QString& cell :
        { u"SET NX A"_s, u"SET NX B"_s, u"expired"_s, u"EVAL A"_s, u"Usual: "_s, u"stand for tokens"_s })
        QVERIFY2(steps().contains(cell), qPrintable(steps()));
    QVERIFY2(!steps().contains(u"zebra") && !steps().contains(u"TTL"), qPrintable(steps()));
    keepCardPictures(live.host->shell, u"card-steps"_s);

    Presentation::instance().setOn(true);
    QTRY_VERIFY_WITH_TIMEOUT(steps().isEmpty(), patience);
}

void WindowCardTest::buttonsKeepTheirPlacesWhileTheCardChanges()
{
    Settings settings = Settings::inMemory();
    CardView view(settings, nullptr);
    view.stepBox()->addButton(u"History"_s);
    view.resize(320, 600);
    view.show();

    LockSubject target { .locks = { { stuckKey(0) }, { stuckKey(1) } } };
    LockCard card { .verdict = u"Unverified"_s, .subject = u"lock:export:*"_s, .evidence = { { u"Job"_s, u"x"_s } } };
    QHash<const QWidget*, QRect> places;
    const auto movedButtons = [&] {
        view.showCard(card, target);
        QCoreApplication::processEvents();
        QStringList moved;
        for (const QList<QAbstractButton*> all = view.findChildren<QAbstractButton*>(); const auto* button : all) {
            if (!button->isVisible())
                continue;
            const QRect now(button->mapTo(&view, QPoint()), button->size());
            const auto overlaps = [&now](const QRect& other) { return other.intersects(now); };
            if (places.contains(button) ? places.value(button) != now : std::ranges::any_of(places, overlaps))
                moved += button->text();
            places.insert(button, now);
        }
        return moved;
    };

    card.next = { .text = u"Find out who holds the locks."_s, .action = StepAction::Diagnose };
    card.fact(CardFact::Holder).text = u"2 holders"_s;
    for (int length = 0; length < 60; ++length) {
        card.fact(CardFact::Holder).note = u"alive; "_s + QString(length % 20, u'0');
        QCOMPARE(movedButtons(), QStringList());
    }

    // Only the folds have to make way for much more text, and they stay when it is gone.
    const auto mayMove = [](const QString& text) { return text == u"Evidence"; };
    card.reason = u"the holders wait for each other. "_s.repeated(6);
    card.next = { .text = u"Release one of the locks."_s, .action = StepAction::ForceRelease };
    card.releaseCount = 1;
    view.hide(); // the trace runs on the lock's page
    view.showCard(card, target);
    view.show();
    QVERIFY(std::ranges::all_of(movedButtons(), mayMove));
    QVERIFY(view.stepBox()->offersRelease());
    card.releaseCount = 2;
    card.reason.clear();
    QCOMPARE(movedButtons(), QStringList());
    target.locks.removeFirst();
    QCOMPARE(movedButtons(), QStringList());

    // The card of another lock has no gaps.
    view.showCard(card, { .locks = { { stuckKey(2) } } });
    QTRY_VERIFY(buttonIn(view, u"Force-release"_s)->y() == 0
        && buttonIn(view, u"Force-release"_s)->x() < buttonIn(view, u"History"_s)->width() + 10);
}

void WindowCardTest::aFoldStaysUnderThePointer()
{
    Settings settings = Settings::inMemory();
    CardView view(settings, nullptr);
    view.resize(320, 480);
    view.show();

    LockCard card { .verdict = u"Deadlock"_s, .evidence = { { u"Job"_s, u"some evidence "_s.repeated(15) } } };
    card.reason = u"the holders wait for each other. "_s.repeated(22);
    view.showCard(card, {});
    card.reason.clear();
    view.showCard(card, {});
    QCoreApplication::processEvents();

    auto* fold = view.findChild<QToolButton*>(u"evidenceFold"_s);
    const auto top = [&] { return fold->mapTo(&view, QPoint()).y(); };
    const int before = top();
    view.resize(view.width(), before + 3 * fold->height());
    fold->click();
    QTRY_VERIFY(view.verticalScrollBar()->maximum() > 0);
    QCOMPARE(top(), before);

    // It also stays when the user closes it after scrolling.
    view.verticalScrollBar()->setValue(view.verticalScrollBar()->maximum());
    const int scrolled = top();
    fold->click();
    view.showCard(card, {});
    QCoreApplication::processEvents();
    QCOMPARE(top(), scrolled);
}

void WindowCardTest::aWarningIsNeverFolded()
{
    Settings settings = Settings::inMemory();
    CardView view(settings, nullptr);
    LockCard card {
        .verdict = u"Held"_s, .warnings = { u"<b>taken over</b>"_s }, .evidence = { { u"Job"_s, u"export"_s } }
    };
    card.fact(CardFact::Holder).text = u"worker-7"_s;
    view.showCard(card, {});
    QVERIFY(visibleText(view).contains(card.warnings.first()));
    QCOMPARE(view.findChild<QLabel*>(u"warnings"_s)->textFormat(), Qt::PlainText);
    QVERIFY(!visibleText(view).contains(u"export"));
}

void WindowCardTest::evidenceLeavesRoomForTheNextStep()
{
    Settings settings = Settings::inMemory();
    CardView view(settings, nullptr);
    LockCard card { .verdict = u"Lease too short"_s,
        .evidence = { { u"Evidence"_s, u"The holders overlapped. "_s, true }, { u"Clients"_s, u"report-a"_s, true } } };
    view.showCard(card, {});
    QVERIFY(visibleText(view).contains(u"report-a"));

    card.next.text = u"Raise the TTL."_s;
    view.showCard(card, {});
    QVERIFY(visibleText(view).contains(u"overlapped") && !visibleText(view).contains(u"report-a"));

    card.evidence.first().text = card.evidence.first().text.repeated(15);
    view.showCard(card, {});
    QVERIFY(!visibleText(view).contains(u"overlapped"));
    view.findChild<QToolButton*>(u"evidenceFold"_s)->setChecked(true);
    QVERIFY(visibleText(view).contains(u"overlapped") && visibleText(view).contains(u"report-a"));
}

void WindowCardTest::aFoldRemembersBeingOpened()
{
    const QTemporaryDir folder;
    const auto openFoldsAfterClicking = [&folder](const QString& name) {
        Settings settings = Settings::inFile(folder.filePath(u"settings.conf"_s));
        CardView view(settings, nullptr);
        view.show();
        QStringList open;
        for (const QList<QToolButton*> folds = view.findChildren<QToolButton*>(); QToolButton * fold : folds) {
            if (fold->objectName() == name)
                fold->click();
            if (fold->isChecked())
                open += fold->objectName();
        }
        return open.join(u' ');
    };
    QCOMPARE(openFoldsAfterClicking({}), QString());
    QCOMPARE(openFoldsAfterClicking(u"evidenceFold"_s), u"evidenceFold"_s);
    QCOMPARE(openFoldsAfterClicking(u"valueFold"_s), u"evidenceFold valueFold"_s);
    QCOMPARE(openFoldsAfterClicking(u"evidenceFold"_s), u"valueFold"_s);
    QCOMPARE(openFoldsAfterClicking({}), u"valueFold"_s);
}

void WindowCardTest::ownControlsReplaceTheNextStep()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "token", 600s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    QVERIFY(fixture.settle());
    LockDetailsPanel* details = fixture.window.details();
    details->setOwnControls(new QPushButton(u"Control of the test"_s));
    const CardView* view = details->findChild<CardView*>();

    for (const bool isOwn : { true, false }) {
        details->showOwnControls(isOwn);
        QCOMPARE(view->card().verdict, isOwn ? u"Yours"_s : u"Held"_s);
        QCOMPARE(view->card().fact(CardFact::Holder).text == u"you", isOwn);
        QCOMPARE(buttonIn(*view, u"Control of the test"_s) != nullptr, isOwn);
        QCOMPARE(buttonIn(*view, u"History"_s) != nullptr, !isOwn);
    }
}

void WindowCardTest::aLargeSelectionIsNotDescribedOnEveryFrame()
{
    WindowFixture fixture({ .locks = 0 });
    constexpr int locks = 500;
    for (int i = 0; i < locks; ++i)
        fixture.fake->put(stuckKey(i), stuckToken(i), 1h);
    fixture.window.model()->foldBrief(false);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.window.model()->liveRowCount() == locks && fixture.select(stuckKey(0)), patience);
    fixture.window.view()->selectAll();
    const CardView* view = fixture.window.details()->findChild<CardView*>();
    QTRY_COMPARE_WITH_TIMEOUT(view->target().locks.size(), locks, patience);

    const QSignalSpy cards(view, &CardView::cardShown);
    QElapsedTimer timer;
    timer.start();
    for (int frame = 0; frame < 40; ++frame) {
        QSignalSpy shown(&fixture.window, &DeploymentTab::statusShown);
        fixture.fake->remove(stuckKey(locks - 1 - frame));
        QVERIFY(shown.wait(patience));
    }
    QVERIFY2(cards.size() <= 2 + timer.elapsed() / 200, qPrintable(QString::number(cards.size())));
    QTRY_COMPARE_WITH_TIMEOUT(view->card().count, u"460 locks"_s, patience);
}

void WindowCardTest::anIncidentsWidgetsDoNotGrowWithItsBatch()
{
    LiveWindow live(cliPath());
    QVERIFY(live.waitForScan());
    live.action(ActionId::ShowIncidents)->trigger();
    auto* page = live.part<IncidentsPage>();

    QList<qsizetype> widgets;
    for (const int count : { 3, 300 }) {
        RecordedIncident incident;
        incident.kind = ProblemKind::Abandoned;
        incident.keyCount = count;
        incident.startedMs = QDateTime::currentMSecsSinceEpoch() - 60'000;
        incident.lastSeenMs = incident.endedMs = incident.startedMs + 120'000;
        QList<AuditIntent> intents(count);
        for (int i = 0; i < count; ++i) {
            intents[i].key = stuckKey(count + i);
            incident.keys += intents[i].key;
        }
        for (const char* action : { auditaction::forceRelease, auditaction::restore }) {
            const qint64 batch = newAuditBatch();
            for (AuditIntent& intent : intents) {
                intent.action = action;
                intent.batch = batch;
            }
            QVERIFY(AuditAppender(live.cli.auditFile()).appendIntents(intents));
        }

        incident.keys = incident.keys.mid(0, RecordedIncident::mostNamed);
        const QString recording = live.cli.path(u"%1.lockrec"_s.arg(count));
        QVERIFY(saveIncidents(incidentFileOf(recording), { incident }, mostIncidentFileBytes));
        page->setRecording(recording, true);
        // The actions have entries of their own, which are newer than the incident.
        const auto timeline = [page] {
            auto* list = page->findChild<QTreeWidget*>(u"incidents"_s);
            for (int column = 0; column < list->columnCount(); ++column) {
                if (QTreeWidgetItem* item = list->findItems(u"Abandoned"_s, Qt::MatchStartsWith, column).value(0))
                    list->setCurrentItem(item);
            }
            return visibleText(*page->findChild<TimelineView*>());
        };
        QTRY_VERIFY2_WITH_TIMEOUT(
            timeline().contains(u"Restore of %1 locks"_s.arg(count)), qPrintable(timeline()), patience);
        QCOMPARE(timeline().count(u"Force-release"), 1);
        widgets += page->findChildren<QWidget*>().size();
    }
    QCOMPARE(widgets.last(), widgets.first());
    keepCardPictures(live.host->shell, u"card-ended"_s);
}

QTEST_MAIN(WindowCardTest)
#include "tst_windowcard.moc"
