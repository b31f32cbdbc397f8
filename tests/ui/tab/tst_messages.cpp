// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/undooffer.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "errors/diagnosis.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasecontroller.h"
#include "story/currenthold.h"
#include "tab/bannerarea.h"
#include "tab/pagelist.h"
#include "tab/statusitem.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QLineEdit>
#include <QSignalSpy>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int messagePatience = leastPatienceMs;
constexpr std::chrono::milliseconds briefLifetime = 20ms;

/// A tab with the locks `lock:a` and `lock:b`.
struct MessageWindow : WindowFixture {
    MessageWindow()
        : WindowFixture({ .locks = 0 })
    {
        fake->put("lock:a", "7f9c2ba4e88f827d616045507605853e", 1h);
        fake->put("lock:b", "102cab08058211f28a596a5aa19bf6b0", 1h);
    }

    [[nodiscard]] MessageStrip& strip(const QString& name) const { return *window.findChild<MessageStrip*>(name); }
    [[nodiscard]] MessageStrip& release() const { return strip(u"undoOffer"_s); }
    [[nodiscard]] MessageStrip& connection() const { return strip(u"connectionMessage"_s); }
    [[nodiscard]] bool canUndo() const { return window.findChild<UndoOffer*>()->hasLocks(); }

    /// Reports a release of `lock:a` as the dialog does, without changing the server.
    ForceReleaseResult reportRelease(bool canRestore) const
    {
        ForceReleaseResult result;
        result.target.key = "lock:a";
        result.target.place.database = 0;
        result.outcome = ReleaseOutcome::Released;
        result.auditId = 7;
        result.canRestore = canRestore;
        Q_EMIT window.forceRelease()->finished({ result });
        Q_EMIT window.forceRelease()->closedAfterRelease(result);
        return result;
    }

    /// Releases the selection through the dialog.
    [[nodiscard]] bool confirmRelease() const
    {
        action(ActionId::ForceRelease)->trigger();
        const ForceReleaseDialog* dialog = window.forceRelease()->dialog();
        if (!dialog)
            return false;

        dialog->findChild<QLineEdit*>()->setText(u"stuck"_s);
        QPushButton* button = buttonIn(*dialog, u"Force-release"_s);
        if (!QTest::qWaitFor([button] { return button->isEnabled(); }, messagePatience))
            return false;

        QSignalSpy results(window.forceRelease(), &ForceReleaseController::finished);
        button->click();
        return !results.isEmpty() || results.wait(messagePatience);
    }

    /// Gives the key a holder that has had it for hours without a TTL, and waits for that problem.
    [[nodiscard]] bool abandon(const QByteArray& key, const QByteArray& token) const
    {
        LockRecord lock;
        lock.key = key;
        lock.token = token;
        lock.firstSeen = lock.acquiredAt = steadyNow() - 5h;
        fake->remove(key);
        const LockId id = fake->putRecord(lock);

        const auto isOfHold = [id](const Problem& problem) {
            return std::ranges::any_of(problem.locks, [id](const SharedLock& held) { return held->id == id; });
        };
        const ProblemWatch* watch = window.findChild<ProblemWatch*>();
        return QTest::qWaitFor(
            [&] { return std::ranges::any_of(watch->diagnosis().problems, isOfHold); }, messagePatience);
    }
};

QToolButton* closeButtonOf(const MessageStrip& strip) { return strip.findChild<QToolButton*>(); }

QString timeOf(const MessageStrip& strip)
{
    const auto* label = strip.findChild<QLabel*>(u"messageTime"_s);
    return label->isVisibleTo(&strip) ? label->text() : QString();
}

void outlastLifetime() { QTest::qWait(int(5 * briefLifetime.count())); }

} // namespace

/// How the messages over a page end, and what a release leaves selected.
class MessagesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { Presentation::instance().setOn(false); }
    void onlyQuestionsLackACloseButton();
    void aClosedTroubleReturnsOnlyWithAnotherCause();
    void aClosedOutageReturnsWithTheNextOutage();
    void aClosedMessageReturnsWhenAnotherMasterFails();
    void aSuccessShowsTheTimeOfItsAction();
    void anOfferToRestoreOutlastsItsMessage();
    void onlyVisibleTimeCounts();
    void aNewProblemEndsTheSuccessButNotTheUndo();
    void aNewProblemEndsTheNoticeOfAnAcquisition();
    void theOldHolderIsReportedAfterTheMessageHasLeft();
    void aReleasedLockIsDeselected_data();
    void aReleasedLockIsDeselected();
    void onlyTheReleasedLocksAreDeselected();
    void theLockPageDoesNotReleaseTheNextHolder();
    void aDoubleClickThatOpensTheLockPageReleasesNothing();
    void theCardDoesNotDenyThatTheOldHolderIsBack();
    void anotherMessageDoesNotMoveTheCloseButton();
    void aRestartKeepsItsTime();
    void aClosedStateReturnsOnlyWhenItChanges();
    void theStatesOfPagesCanBeClosed();
    void aShortStatusIsNeverElided();
};

void MessagesTest::onlyQuestionsLackACloseButton()
{
    const MessageWindow ui;
    const QList<MessageStrip*> strips = ui.window.findChild<BannerArea*>()->findChildren<MessageStrip*>();
    QVERIFY(strips.contains(&ui.connection()));

    for (const MessageStrip* strip : strips) {
        const bool isQuestion = strip->objectName() == u"linkQuestion"
            || strip->parent()->inherits("lockscope::NotificationQuestion")
            || strip->parent()->inherits("lockscope::TraceConsent");
        QCOMPARE(closeButtonOf(*strip)->isHidden(), isQuestion);
    }
}

void MessagesTest::aClosedTroubleReturnsOnlyWithAnotherCause()
{
    const MessageWindow ui;
    const auto report = [&ui](const QList<Error>& troubles) {
        ui.fake->changeStatus([&troubles](WatchStatus& status) { status.troubles = troubles; });
        return QTest::qWaitFor([&] { return ui.window.status().troubles == troubles; }, messagePatience);
    };
    const auto restart = [](const QString& locks) { return makeTrouble(Trouble::DataLost, locks, u"cache-1:6379"_s); };
    const Error paused = makeTrouble(Trouble::WritesPaused, {}, {});

    QVERIFY(report({ restart(u"2 locks"_s) }) && ui.connection().isVisible());
    closeButtonOf(ui.connection())->click();
    QVERIFY(report({ restart(u"3 locks"_s) }) && ui.connection().isHidden());
    Presentation::instance().setOn(true);
    QVERIFY(ui.connection().isHidden());
    Presentation::instance().setOn(false);

    QVERIFY(report({ restart(u"3 locks"_s), paused }) && ui.connection().isVisible());
    closeButtonOf(ui.connection())->click();
    QVERIFY(report({ paused }) && ui.connection().isHidden());
    QVERIFY(report({}) && report({ paused }) && ui.connection().isVisible());
}

void MessagesTest::aClosedOutageReturnsWithTheNextOutage()
{
    const MessageWindow ui;
    const auto lose = [&ui](ErrorKind kind) {
        ui.fake->lose(makeError(kind));
        return QTest::qWaitFor([&] { return ui.window.status().error == makeError(kind); }, messagePatience);
    };

    QVERIFY(lose(ErrorKind::ConnectionLost) && ui.connection().isVisible());
    closeButtonOf(ui.connection())->click();
    QVERIFY(lose(ErrorKind::Connect) && ui.connection().isHidden());

    ui.fake->changeStatus([](WatchStatus& status) {
        status.link = LinkState::Ready;
        status.gapOpen = false;
        status.error.reset();
    });
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.status().link, LinkState::Ready, messagePatience);
    QVERIFY(lose(ErrorKind::Connect) && ui.connection().isVisible());

    closeButtonOf(ui.connection())->click();
    QVERIFY(lose(ErrorKind::Server) && ui.connection().isVisible());
}

void MessagesTest::aClosedMessageReturnsWhenAnotherMasterFails()
{
    const WindowFixture ui({ .locks = 0 });
    ui.fake->changeStatus([](WatchStatus& status) {
        status.nodes = QList<NodeStatus>(5);
        for (NodeStatus& node : status.nodes) {
            node.isMember = true;
            node.link = LinkState::Ready;
        }
    });
    const auto* message = ui.window.findChild<MessageStrip*>(u"connectionMessage"_s);
    const auto setLink = [&ui](int master, LinkState link) {
        ui.fake->changeStatus([=](WatchStatus& status) { status.nodes[master].link = link; });
        return QTest::qWaitFor([&] { return ui.window.status().nodes.value(master).link == link; }, messagePatience);
    };

    QVERIFY(setLink(1, LinkState::Lost) && message->isVisible());
    closeButtonOf(*message)->click();
    QVERIFY(setLink(3, LinkState::Lost) && message->isVisible());
    closeButtonOf(*message)->click();
    QVERIFY(setLink(3, LinkState::Ready) && message->isHidden());
}

void MessagesTest::aSuccessShowsTheTimeOfItsAction()
{
    const MessageWindow ui;
    const auto now = [] { return wallSecondText(QDateTime::currentMSecsSinceEpoch()); };
    QTRY_VERIFY_WITH_TIMEOUT(ui.window.model()->rowCount() == 2, messagePatience);
    const qint64 firstSecond = QDateTime::currentSecsSinceEpoch();
    ForceReleaseResult result = ui.reportRelease(false);
    const qint64 lastSecond = QDateTime::currentSecsSinceEpoch();
    QStringList duringRelease;
    for (qint64 second = firstSecond; second <= lastSecond; ++second)
        duringRelease += wallSecondText(second * 1000);
    const QString releasedAt = timeOf(ui.release());
    QVERIFY2(duringRelease.contains(releasedAt), qPrintable(releasedAt));

    QTRY_VERIFY(now() != releasedAt);
    result.next.emplace().kind = NextHolder::Kind::Other;
    Q_EMIT ui.window.forceRelease()->followed(result);
    QCOMPARE(timeOf(ui.release()), releasedAt);

    ui.release().showMessage(Tone::Warning, u"No success"_s);
    QCOMPARE(timeOf(ui.release()), QString());
}

void MessagesTest::anOfferToRestoreOutlastsItsMessage()
{
    const MessageWindow ui;
    ui.release().setLifetime(briefLifetime);
    ForceReleaseResult result = ui.reportRelease(true);
    QVERIFY(ui.release().isVisible() && buttonIn(ui.release(), u"Restore"_s));
    QTRY_VERIFY_WITH_TIMEOUT(ui.release().isHidden(), messagePatience);
    QVERIFY(ui.window.findChild<UndoOffer*>()->hasLocks());
    ui.window.findChild<UndoOffer*>()->withdraw();

    // Neither the next holder nor an action that changes nothing brings it back.
    result.next.emplace().kind = NextHolder::Kind::Other;
    Q_EMIT ui.window.forceRelease()->followed(result);
    QVERIFY(ui.release().isHidden());
    result.outcome = ReleaseOutcome::HolderChanged;
    result.canRestore = false;
    Q_EMIT ui.window.forceRelease()->finished({ result });
    QVERIFY(ui.release().isHidden());

    ui.reportRelease(false);
    QVERIFY(ui.release().isVisible());
}

void MessagesTest::onlyVisibleTimeCounts()
{
    const MessageWindow ui;
    MessageStrip& warning = ui.strip(u"announcements"_s);
    for (MessageStrip* strip : { &warning, &ui.release() })
        strip->setLifetime(briefLifetime);
    warning.showMessage(Tone::Warning, u"A warning"_s);
    ui.reportRelease(false);
    outlastLifetime();
    QVERIFY(warning.isVisible() && !ui.release().isVisible());

    closeButtonOf(warning)->click();
    QVERIFY(ui.release().isVisible());
    ui.release().setAttribute(Qt::WA_UnderMouse);
    outlastLifetime();
    QVERIFY(ui.release().isVisible());

    ui.release().setAttribute(Qt::WA_UnderMouse, false);
    QTRY_VERIFY_WITH_TIMEOUT(ui.release().isHidden(), messagePatience);
}

void MessagesTest::aNewProblemEndsTheSuccessButNotTheUndo()
{
    const MessageWindow ui;
    QVERIFY(ui.abandon("lock:a", "worker-1:7f9c2ba4e88f827d"));
    ui.reportRelease(true);

    // The released hold's own problem is still listed, and another lock is none of the message's business.
    QVERIFY(ui.abandon("lock:b", "worker-2:102cab08058211f2"));
    QVERIFY(ui.release().isVisible());

    QVERIFY(ui.abandon("lock:a", "worker-3:0b1d6c3f5a8e47d2"));
    QVERIFY(ui.release().isHidden());
    QVERIFY(ui.canUndo());

    const QSignalSpy restores(ui.window.findChild<UndoOffer*>(), &UndoOffer::taken);
    ui.action(ActionId::Undo)->trigger();
    QCOMPARE(restores.size(), 1);
}

void MessagesTest::aNewProblemEndsTheNoticeOfAnAcquisition()
{
    const MessageWindow ui;
    const auto* banners = ui.window.findChild<BannerArea*>();
    for (const QList<MessageStrip*> strips = banners->findChildren<MessageStrip*>(); MessageStrip * strip : strips)
        strip->setLifetime(1h);
    QVERIFY(ui.settle());
    const QWidget* dialog = ui.window.pages().open(ActionId::Acquire);
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"lock:mine"_s);
    buttonIn(*dialog, u"Acquire"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*banners).contains(u"Acquired lock:mine."), messagePatience);

    QVERIFY(ui.abandon("lock:mine", "worker-3:0b1d6c3f5a8e47d2"));
    QVERIFY(!visibleText(*banners).contains(u"Acquired lock:mine."));
}

void MessagesTest::theOldHolderIsReportedAfterTheMessageHasLeft()
{
    const MessageWindow ui;
    ui.release().setLifetime(briefLifetime);
    ForceReleaseResult result = ui.reportRelease(false);
    QTRY_VERIFY_WITH_TIMEOUT(ui.release().isHidden(), messagePatience);

    result.next.emplace().kind = NextHolder::Kind::SameAgain;
    Q_EMIT ui.window.forceRelease()->followed(result);
    outlastLifetime();
    QVERIFY(ui.release().isVisible());
    QCOMPARE(ui.release().text(), u"The old holder of lock:a is back.");
}

void MessagesTest::aReleasedLockIsDeselected_data()
{
    QTest::addColumn<bool>("isNextHolderFirst");
    QTest::newRow("the reply comes first") << false;
    QTest::newRow("the next holder comes first") << true;
}

void MessagesTest::aReleasedLockIsDeselected()
{
    QFETCH(const bool, isNextHolderFirst);
    MessageWindow ui;
    QTRY_VERIFY_WITH_TIMEOUT(ui.select("lock:a"), messagePatience);
    const auto handOver = [&ui] {
        ui.fake->remove("lock:a");
        const LockId next = ui.fake->put("lock:a", "0b1d6c3f5a8e47d2b9c4f6a1e3d58702", 1h);
        return QTest::qWaitFor([&] { return ui.window.model()->rowOf(next) >= 0; }, messagePatience) && ui.settle();
    };

    if (isNextHolderFirst) {
        QVERIFY(handOver() && ui.action(ActionId::ForceRelease)->isEnabled());
        ui.reportRelease(false);
    } else {
        QVERIFY(ui.confirmRelease() && handOver());
    }
    QVERIFY(!ui.window.view()->selectionModel()->hasSelection());
    QVERIFY(!ui.action(ActionId::ForceRelease)->isEnabled());

    QVERIFY(ui.select("lock:a") && ui.action(ActionId::ForceRelease)->isEnabled());
}

void MessagesTest::onlyTheReleasedLocksAreDeselected()
{
    const MessageWindow ui;
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.model()->rowCount(), 2, messagePatience);
    for (const QByteArrayList& keys :
        { QByteArrayList { "lock:a", "lock:b" }, QByteArrayList { "lock:b", "lock:a" } }) {
        ui.window.view()->selectHolds({ *ui.fake->lock(keys.at(0)), *ui.fake->lock(keys.at(1)) });
        ui.reportRelease(false);
        QCOMPARE(ui.window.view()->selectedLocks().size(), 1);
        QCOMPARE(ui.window.view()->selectedLocks().constFirst().key, "lock:b");
    }
}

void MessagesTest::theLockPageDoesNotReleaseTheNextHolder()
{
    MessageWindow ui;
    QTRY_VERIFY_WITH_TIMEOUT(ui.select("lock:a"), messagePatience);
    ui.action(ActionId::ShowLockHistory)->trigger();
    const auto* card = ui.window.findChild<CurrentHold*>();
    QTRY_VERIFY_WITH_TIMEOUT(ui.action(ActionId::ForceRelease)->isEnabled(), messagePatience);
    QVERIFY(ui.confirmRelease());

    ui.fake->put("lock:a", "0b1d6c3f5a8e47d2b9c4f6a1e3d58702", 1h);
    QTRY_VERIFY_WITH_TIMEOUT(allText(*card).contains(u"0b1d6c3f"), messagePatience);
    QVERIFY(visibleText(*card).contains(u"You have released this lock."));
    QVERIFY(!ui.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(!card->findChild<QToolButton*>(u"releaseLocks"_s)->isEnabled());

    ui.window.pages().open(ActionId::FocusTable);
    QVERIFY(!ui.action(ActionId::ForceRelease)->isEnabled());
    QTRY_VERIFY_WITH_TIMEOUT(
        ui.select("lock:a"), messagePatience); // the list adds the row later than the card shows it
    ui.action(ActionId::ShowLockHistory)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(card->findChild<QToolButton*>(u"releaseLocks"_s)->isEnabled(), messagePatience);
}

void MessagesTest::aDoubleClickThatOpensTheLockPageReleasesNothing()
{
    MessageWindow ui;
    ui.shell.resize(1280, 720);
    QVERIFY(ui.abandon("lock:a", "worker-1:7f9c2ba4e88f827d") && ui.settle());
    const auto placeOf = [&ui](const QWidget* part) { return QRect(part->mapTo(&ui.shell, QPoint()), part->size()); };
    const auto* showButton = ui.window.findChild<QWidget*>(u"showAnswer"_s);
    QTRY_VERIFY_WITH_TIMEOUT(showButton->isVisible() && ui.select("lock:a"), messagePatience);
    const QRect show = placeOf(showButton);

    ui.action(ActionId::ShowLockHistory)->trigger();
    auto* release = ui.window.findChild<CurrentHold*>()->findChild<QToolButton*>(u"releaseLocks"_s);
    QTRY_VERIFY_WITH_TIMEOUT(release->isVisible() && release->isEnabled() && ui.settle(), messagePatience);
    keepPicture(ui.shell, u"page-release"_s);
    QVERIFY(!placeOf(release).intersects(show));

    // Wherever the first click was, the button gets only these two events.
    const QPointF center = release->rect().center();
    QMouseEvent second(
        QEvent::MouseButtonDblClick, center, release->mapToGlobal(center), Qt::LeftButton, Qt::LeftButton, {});
    QCoreApplication::sendEvent(release, &second);
    QTest::mouseRelease(release, Qt::LeftButton);
    QVERIFY(!ui.window.forceRelease()->dialog());

    QTest::mouseClick(release, Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(ui.window.forceRelease()->dialog(), messagePatience);
}

void MessagesTest::theCardDoesNotDenyThatTheOldHolderIsBack()
{
    MessageWindow ui;
    QTRY_VERIFY_WITH_TIMEOUT(ui.select("lock:a"), messagePatience);
    QVERIFY(ui.confirmRelease() && ui.settle());
    ui.fake->put("lock:a", "7f9c2ba4e88f827d616045507605853e", 1h);

    const auto text = [&ui] { return visibleText(*ui.window.details()); };
    QTRY_VERIFY2_WITH_TIMEOUT(text().contains(u"acquired again"), qPrintable(text()), messagePatience);
    QVERIFY2(text().contains(u"This hold has ended") && !text().contains(u"no longer holds"), qPrintable(text()));
}

void MessagesTest::anotherMessageDoesNotMoveTheCloseButton()
{
    MessageWindow ui;
    MessageStrip& warning = ui.strip(u"announcements"_s);
    warning.showMessage(Tone::Warning, u"A warning"_s);
    QVERIFY(ui.settle());
    const auto place = [&] { return closeButtonOf(warning)->mapTo(&ui.window, QPoint()); };
    const QPoint before = place();

    ui.reportRelease(false);
    QVERIFY(ui.settle() && warning.isVisible() && ui.window.findChild<QWidget*>(u"nextBanner"_s)->isVisible());
    keepPicture(ui.shell, u"two-messages"_s);
    QCOMPARE(place(), before);
}

void MessagesTest::aClosedStateReturnsOnlyWhenItChanges()
{
    QWidget page;
    MessageStrip strip(&page);
    strip.setDismissible(true);
    const auto isShown = [&strip](const QString& detail) {
        strip.showMessage(Tone::Warning, u"The file has errors."_s, detail);
        return !strip.isHidden();
    };

    QVERIFY(isShown(u"line 1"_s));
    closeButtonOf(strip)->click();
    QVERIFY(!isShown(u"line 1"_s) && isShown(u"line 2"_s) && isShown(u"line 1"_s));
    closeButtonOf(strip)->click();
    strip.clear();
    QVERIFY(isShown(u"line 1"_s));
}

void MessagesTest::theStatesOfPagesCanBeClosed()
{
    const MessageWindow ui;
    for (const ActionId id : { ActionId::ShowIncidents, ActionId::ShowServer })
        ui.window.pages().open(id);

    QSet<QByteArray> owners;
    for (const QList<MessageStrip*> strips = ui.window.findChildren<MessageStrip*>(); const auto* strip : strips) {
        if (!closeButtonOf(*strip)->isHidden())
            owners += strip->parent()->metaObject()->className();
    }
    for (const char* owner : { "lockscope::IncidentsPage", "lockscope::AlertBar", "lockscope::ServerPage" })
        QVERIFY2(owners.contains(owner), owner);
}

void MessagesTest::aRestartKeepsItsTime()
{
    const MessageWindow ui;
    const auto report = [&ui](const QString& locks) {
        const QList<Error> troubles { makeTrouble(Trouble::DataLost, locks, u"cache-1:6379"_s) };
        ui.fake->changeStatus([&troubles](WatchStatus& status) { status.troubles = troubles; });
        return QTest::qWaitFor([&] { return ui.window.status().troubles == troubles; }, messagePatience);
    };

    QVERIFY(report(u"2 locks"_s));
    const QString time = timeOf(ui.connection());
    QVERIFY(!time.isEmpty());
    QCoreApplication::processEvents();
    keepPicture(ui.window, u"restart"_s);
    const QList<QLabel*> labels = ui.connection().findChildren<QLabel*>();
    const QLabel* headline = *std::ranges::find(labels, ui.connection().text(), &QLabel::text);
    const int gap = ui.connection().findChild<QLabel*>(u"messageTime"_s)->x() - headline->geometry().right();
    QVERIFY(gap > headline->fontMetrics().horizontalAdvance(u"  "_s));
    QTRY_VERIFY(wallSecondText(QDateTime::currentMSecsSinceEpoch()) != time);
    QVERIFY(report(u"3 locks"_s));
    QCOMPARE(timeOf(ui.connection()), time);
}

void MessagesTest::aShortStatusIsNeverElided()
{
    MessageWindow ui;
    auto* item = ui.window.findChild<StatusItem*>();
    item->setText(u"Live"_s);
    QCOMPARE(item->minimumSizeHint(), item->sizeHint());
    item->setText(u"Incomplete: the replica is not synchronized"_s);
    QVERIFY(item->minimumSizeHint().width() < item->sizeHint().width());
}

} // namespace lockscope

QTEST_MAIN(lockscope::MessagesTest)
#include "tst_messages.moc"
