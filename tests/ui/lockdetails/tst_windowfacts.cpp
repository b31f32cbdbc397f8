// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/cardview.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/formarea.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasedialog.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QScreen>
#include <QToolButton>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The fact sheet in the window, on a real server. With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class WindowFactsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void everyScreenHasTheLineThatTheCliPrints();
    void thePageOfAFreeLockSaysHowItsHoldEnded();
    void aTraceAddsTheClients();
    void aRefusedTraceIsNotAdvisedAgain();

private:
    static constexpr int patience = 30'000;
    static constexpr auto key = "lock:export";

    /// Of all cards that are on screen.
    [[nodiscard]] QString shownFacts() const;
    void keepPictures(const QString& name) const;

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<ShellFixture> m_window;
    DeploymentTab* m_tab = nullptr;
};

void WindowFactsTest::init()
{
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_window = std::make_unique<ShellFixture>();
    m_window->shell->resize(1280, 720);
    m_window->settings.setValue(Setting::OpenFolds, QStringList { u"evidence"_s, u"value"_s });
}

void WindowFactsTest::cleanup()
{
    Presentation::instance().setOn(false);
    m_window.reset();
    m_server.reset();
}

QString WindowFactsTest::shownFacts() const
{
    QStringList texts;
    for (const QList<CardView*> views = m_tab->findChildren<CardView*>(); const CardView* view : views) {
        if (view->isVisible())
            texts += visibleText(*view);
    }
    return texts.join(u'\n');
}

void WindowFactsTest::keepPictures(const QString& name) const
{
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        return;
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        for (const QSize size : { QSize(1920, 1080), QSize(1280, 720) }) {
            m_window->shell->resize(size);
            QTest::qWait(150);
            keepPicture(*m_window->shell, u"%1-%2-%3"_s.arg(name, themeModeName(mode)).arg(size.width()));
        }
    }
}

void WindowFactsTest::everyScreenHasTheLineThatTheCliPrints()
{
    // A lock without a TTL that nobody has accessed for two hours is a problem at once.
    BlockingClient& client = m_server->client;
    client.run({ "SET", key, ContendedLock::token });
    client.run({ "RESTORE", key, "0", client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*m_tab, key) && answerOf(*m_tab)->isVisible(), patience);
    clickLine(problemRowOf(*m_tab, key));

    const QString shown = QString::fromUtf8(m_server->cli.run({ u"show"_s, QString::fromLatin1(key) }).out);
    const QString stored = u"string, 32 bytes"_s;
    QVERIFY2(shown.section(u"\n  Stored "_s, 1).trimmed().startsWith(stored), qPrintable(shown));
    QTRY_VERIFY2_WITH_TIMEOUT(shownFacts().contains(stored), qPrintable(shownFacts()), patience);
    keepPictures(u"facts-details"_s);

    QVERIFY(m_window->clickView(ActionId::ShowIncidents));
    QTRY_VERIFY2_WITH_TIMEOUT(
        shownFacts().contains(stored) && shownFacts().contains(u"silent"), qPrintable(shownFacts()), patience);
    keepPictures(u"facts-problem"_s);

    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    const QWidget* page = m_window->visible("currentHold");
    QVERIFY(page);
    QTRY_VERIFY2_WITH_TIMEOUT(visibleText(*page).contains(stored), qPrintable(visibleText(*page)), patience);

    page->findChild<QAbstractButton*>(u"releaseLocks"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_tab->findChild<ForceReleaseDialog*>(), patience);
    auto* dialog = m_tab->findChild<ForceReleaseDialog*>();
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), patience);
    QVERIFY(!visibleText(*dialog).contains(u"string, 32 bytes"));
    auto* more = dialog->findChild<QAbstractButton*>(u"moreOptions"_s);
    QCoreApplication::processEvents(); // the dialog makes room for what it has read
    const QSize folded = dialog->size();
    const QRect screen = dialog->screen()->availableGeometry();
    dialog->move(screen.left(), screen.bottom() - dialog->frameGeometry().height());
    more->click();
    QTRY_VERIFY2_WITH_TIMEOUT(
        visibleText(*dialog).contains(u"string, 32 bytes"), qPrintable(visibleText(*dialog)), patience);

    // The opened facts need no scrolling on a screen of 720 lines, and the buttons stay on the screen.
    const auto* area = dialog->findChild<FormArea*>();
    QTRY_VERIFY_WITH_TIMEOUT(dialog->height() > folded.height(), patience);
    QTRY_VERIFY_WITH_TIMEOUT(area->widget()->heightForWidth(area->width()) <= area->height(), patience);
    QVERIFY2(dialog->height() <= 680, qPrintable(QString::number(dialog->height())));
    QVERIFY(dialog->geometry().bottom() <= screen.bottom());
    keepPicture(*dialog, u"facts-release"_s);

    const int openedHeight = dialog->height();
    more->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog->width() == folded.width() && dialog->height() < openedHeight, patience);
    dialog->reject();
}

void WindowFactsTest::thePageOfAFreeLockSaysHowItsHoldEnded()
{
    m_server->client.run({ "SET", key, ContendedLock::token, "PX", "600000" });
    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->totalCount(), 1, patience);
    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    QTRY_VERIFY2_WITH_TIMEOUT(shownFacts().contains(u"32 bytes"), qPrintable(shownFacts()), patience);

    m_server->client.run({ "DEL", key });
    QTRY_VERIFY2_WITH_TIMEOUT(
        allText(*m_window->visible("currentHold")).contains(u"Free") && shownFacts().contains(u"probably released"),
        qPrintable(shownFacts()), patience);
    QCOMPARE(m_server->monitorCalls(), 0);
}

void WindowFactsTest::aTraceAddsTheClients()
{
    const ContendedLock lock(m_server->server->port(), key, "export-1");
    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->totalCount(), 1, patience);
    TraceFlow& flow = m_tab->findChild<SessionTrace*>()->flow();
    flow.prepare(QByteArray(key), { 0 });
    QTRY_COMPARE_WITH_TIMEOUT(flow.step(), TraceFlow::Step::AwaitingConsent, patience);
    flow.start(true);

    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    QTRY_VERIFY2_WITH_TIMEOUT(shownFacts().contains(u"export-1") && shownFacts().contains(lock.waiter.address())
            && shownFacts().contains(u"SET refused"),
        qPrintable(shownFacts()), patience);
    QCOMPARE(visibleText(*m_window->visible("currentHold")).count(u"Holder"), 1);
    keepPictures(u"facts-page"_s);

    Presentation::instance().setOn(true);
    QVERIFY2(
        !shownFacts().contains(u"export-1") && !shownFacts().contains(u"127.0.0.1") && !shownFacts().contains(u'#'),
        qPrintable(shownFacts()));
}

void WindowFactsTest::aRefusedTraceIsNotAdvisedAgain()
{
    // A subscriber waits for a Redisson lock that nobody has accessed for two hours.
    BlockingClient& client = m_server->client;
    client.run({ "HSET", key, "3f2b8c1e-5d4a-4e6f-9a7b-1c2d3e4f5a6b:1", "1" });
    client.run({ "RESTORE", key, "0", client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
    client.run({ "ACL", "SETUSER", "default", "-monitor" });
    TracedApplication waiter(m_server->server->port());
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:export}" });

    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*m_tab, key) && answerOf(*m_tab)->isVisible(), patience);
    clickLine(problemRowOf(*m_tab, key));
    const auto advice = [this] { return visibleText(*m_tab->details()); };
    QTRY_VERIFY2_WITH_TIMEOUT(advice().contains(u"Diagnose the lock"), qPrintable(advice()), patience);

    TraceFlow& flow = m_tab->findChild<SessionTrace*>()->flow();
    flow.prepare(QByteArray(key), { 0 });
    QTRY_COMPARE_WITH_TIMEOUT(flow.step(), TraceFlow::Step::AwaitingConsent, patience);
    flow.start(true);
    QTRY_COMPARE_WITH_TIMEOUT(flow.step(), TraceFlow::Step::Idle, patience);
    QTRY_VERIFY2_WITH_TIMEOUT(!advice().contains(u"Diagnose the lock"), qPrintable(advice()), patience);
    QVERIFY2(advice().contains(u"Check whether the holder is still running"), qPrintable(advice()));

    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    QTRY_VERIFY2_WITH_TIMEOUT(
        visibleText(*m_tab).contains(u"Check whether the holder is still running") && m_window->visible("currentHold"),
        qPrintable(visibleText(*m_tab)), patience);
    QVERIFY2(!visibleText(*m_tab).contains(u"Diagnose the lock"), qPrintable(visibleText(*m_tab)));
}

QTEST_MAIN(WindowFactsTest)
#include "tst_windowfacts.moc"
