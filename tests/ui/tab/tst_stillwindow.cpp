// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/cardview.h"
#include "card/factrows.h"
#include "common/sessiontrace.h"
#include "common/style/theme.h"
#include "demo/demoworkload.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "tab/lockspage.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/renewedrelease.h"
#include "ui/shell/shellfixture.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSplitter>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int stillPatience = 60'000;

enum class StillPart : quint8 { Line, Buttons, Columns, Dividers, Rows };

/// Samples the Locks page each time that its window is painted, and describes what has moved.
class MovementLog final : public QObject {
public:
    explicit MovementLog(const DeploymentTab& tab)
        : m_tab(tab)
        , m_page(*tab.findChild<LocksPage*>())
    {
        tab.window()->installEventFilter(this);
    }

    /// Accepts what `drag` moves. From then on, the dividers have to stay.
    void whileUserDrags(const std::function<void()>& drag)
    {
        m_tab.window()->removeEventFilter(this);
        drag();
        QCoreApplication::processEvents();
        forgetCard();
        m_widths.clear();
        m_followsDividers = true;
        m_tab.window()->installEventFilter(this);
    }
    void setPointed(bool isPointed)
    {
        sample();
        m_isPointed = isPointed;
    }

    [[nodiscard]] QString moves(StillPart part) const { return m_moves.value(part).mid(0, 10).join(u'\n'); }
    [[nodiscard]] bool hasSeen(const QString& button) const { return m_seen.contains(button); }
    [[nodiscard]] int samples() const { return m_samples; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        // Layouts are up to date when a window is about to be painted.
        if (event->type() == QEvent::UpdateRequest)
            sample();
        return QObject::eventFilter(watched, event);
    }

private:
    void forgetCard()
    {
        const QWidget* panel = m_tab.details()->parentWidget();
        m_places.removeIf([panel](const auto& place) { return panel->isAncestorOf(place.key()); });
    }

    void sample()
    {
        ++m_samples;
        // Only a selection or its end opens or closes the card, and the user thereby resizes the tables.
        if (const bool hasCard = m_tab.details()->isVisible(); std::exchange(m_hasCard, hasCard) != hasCard) {
            m_widths.clear();
            m_dividers.clear();
            forgetCard();
        }

        // The card of a lock that the user has chosen instead is another card.
        const QByteArray key = m_tab.details()->findChild<CardView*>()->target().locks.value(0).key;
        if (const QByteArray group = key.split(':').value(1); std::exchange(m_cardGroup, group) != group)
            forgetCard();

        for (const QList<QAbstractButton*> all = m_page.findChildren<QAbstractButton*>(); const auto* button : all)
            sampleButton(*button);
        sampleColumns(*m_tab.view(), int(LockColumn::Key));
        sampleDividers();
        sampleRows();
    }

    void sampleButton(const QAbstractButton& button)
    {
        // The button that copies the token is a part of that row.
        const bool followsOtherPart = qobject_cast<const FactRows*>(button.parentWidget()) != nullptr;
        if (!button.isVisible() || button.window() != m_tab.window() || followsOtherPart)
            return;

        const QRect now(button.mapTo(m_tab.window(), QPoint()), button.size());
        const QRect before = m_places.value(&button, now);
        if (!m_places.contains(&button))
            connect(&button, &QObject::destroyed, this, [this, gone = &button] { m_places.remove(gone); });
        m_places.insert(&button, now);
        m_seen.insert(button.objectName());

        // A fold has to make way for a card that says more.
        const bool isFold = m_tab.details()->isAncestorOf(&button) && button.objectName().endsWith(u"Fold");
        const bool keepsRow = now.top() == before.top() || (isFold && now.top() > before.top());
        if (keepsRow && (now.left() == before.left() || now.right() == before.right()))
            return;

        const StillPart part = answerOf(m_tab)->isAncestorOf(&button) ? StillPart::Line : StillPart::Buttons;
        m_moves[part] += u"%1 \"%2\": %3 to %4"_s.arg(
            button.objectName(), button.text(), QDebug::toString(before), QDebug::toString(now));
    }

    void sampleColumns(const QTableView& table, int elastic)
    {
        const bool isPointed = m_isPointed && &table == m_tab.view();
        for (int column = 0; table.isVisible() && column < table.model()->columnCount(); ++column) {
            const int now = table.columnWidth(column);
            const int before = m_widths.value({ &table, column }, now);
            m_widths.insert({ &table, column }, now);
            if (isPointed ? now != before : now < before && column != elastic) {
                const QString title = table.model()->headerData(column, Qt::Horizontal).toString();
                m_moves[StillPart::Columns] += u"%1: %2 to %3 pixels"_s.arg(title).arg(before).arg(now);
            }
        }
    }

    void sampleDividers()
    {
        for (const QList<QSplitter*> all = m_page.findChildren<QSplitter*>(); const QSplitter* splitter : all) {
            const QPoint now = splitter->handle(1)->pos();
            if (!m_followsDividers || !splitter->handle(1)->isVisible())
                continue;
            if (const QPoint before = m_dividers.value(splitter, now); before != now)
                m_moves[StillPart::Dividers] += QDebug::toString(before) + u" to " + QDebug::toString(now);
            m_dividers.insert(splitter, now);
        }
    }

    /// The tenants' locks were acquired together, and nothing happens to them until the restart.
    void sampleRows()
    {
        QByteArrayList tenants;
        for (int row = 0; row < m_tab.model()->rowCount(); ++row) {
            if (const LockRecord* lock = m_tab.model()->recordAt(row); lock && lock->key.startsWith("lock:tenant:"))
                tenants += lock->key;
        }

        const QByteArrayList before = std::exchange(m_tenants, tenants);
        if (tenants != before && std::ranges::is_permutation(tenants, before) && m_tab.status().completeness.complete)
            m_moves[StillPart::Rows] += QString::fromLatin1(before.join(' ') + " to " + tenants.join(' '));
    }

    const DeploymentTab& m_tab;
    const LocksPage& m_page;
    QHash<const QWidget*, QRect> m_places; // also of buttons that are hidden by now
    QMap<std::pair<const QTableView*, int>, int> m_widths;
    QHash<const QSplitter*, QPoint> m_dividers;
    QByteArrayList m_tenants;
    QByteArray m_cardGroup; // the second part of the card's key
    QMap<StillPart, QStringList> m_moves;
    QSet<QString> m_seen;
    int m_samples = 0;
    bool m_hasCard = false;
    bool m_followsDividers = false;
    bool m_isPointed = false;
};

void dragDivider(QSplitter& splitter, const QPoint& by)
{
    QSplitterHandle* handle = splitter.handle(1);
    const QPoint grip = handle->rect().center();
    QTest::mousePress(handle, Qt::LeftButton, {}, grip);
    QTest::mouseMove(handle, grip + by);
    QTest::mouseRelease(handle, Qt::LeftButton, {}, grip);
}

} // namespace

/// Plays an incident of the demo once, and then checks what has moved. With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class StillWindowTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void buttonsKeepTheirPlaces() { check(StillPart::Buttons); }
    void theAnswerLinesButtonsKeepTheirPlaces() { check(StillPart::Line); }
    void noColumnShrinksOrChangesUnderThePointer() { check(StillPart::Columns); }
    void draggedDividersStay() { check(StillPart::Dividers); }
    void unchangedRowsKeepTheirOrder() { check(StillPart::Rows); }
    void cleanupTestCase();

private:
    void connectToDemo();
    void traceDeadlock();
    void showDeadlock();
    void releaseOneLock();
    void restartServer();
    void check(StillPart part) const { QVERIFY2(m_log->moves(part).isEmpty(), qPrintable(m_log->moves(part))); }
    [[nodiscard]] TraceFlow& flow() const { return m_tab->findChild<SessionTrace*>()->flow(); }
    [[nodiscard]] bool hasTracedFor(Milliseconds time) const
    {
        return flow().step() == TraceFlow::Step::Idle
            || (flow().report() && flow().report()->durationMs >= time.count());
    }

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<DemoWorkload> m_demo;
    std::unique_ptr<ShellFixture> m_fixture;
    std::unique_ptr<MovementLog> m_log;
    DeploymentTab* m_tab = nullptr;
};

void StillWindowTest::initTestCase()
{
    applyTheme(ThemeMode::Light);
    for (const auto step : { &StillWindowTest::connectToDemo, &StillWindowTest::traceDeadlock,
             &StillWindowTest::showDeadlock, &StillWindowTest::releaseOneLock, &StillWindowTest::restartServer }) {
        (this->*step)();
        if (QTest::currentTestFailed())
            return;
        keepPicture(*m_fixture->shell, u"still-%1"_s.arg(m_log->samples(), 5, 10, QLatin1Char('0')));
    }

    for (const QString& name : { u"releaseCardLocks"_s, u"cardHistory"_s, u"showAnswer"_s, u"stopTrace"_s })
        QVERIFY2(m_log->hasSeen(name), qPrintable(name));
}

void StillWindowTest::cleanupTestCase()
{
    m_log.reset();
    m_fixture.reset();
    m_demo.reset();
    m_server.reset();
}

// The demo's own server cannot be restarted, so its clients work on a server of the test.
void StillWindowTest::connectToDemo()
{
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start({ .tcp = true, .arguments = {} });
    QVERIFY(server);
    m_server = std::move(*server);
    m_demo = std::make_unique<DemoWorkload>(QList { m_server->tcpSpec() });
    const QSignalSpy started(m_demo.get(), &DemoWorkload::inFullSwing);
    m_demo->start();
    QTRY_VERIFY_WITH_TIMEOUT(!started.isEmpty(), stillPatience);

    m_fixture = std::make_unique<ShellFixture>();
    m_fixture->shell->resize(1280, 720);
    m_tab = m_fixture->shell->openSaved(m_fixture->save(u"shop"_s, m_server->spec()));
    QVERIFY(QTest::qWaitFor([this] { return m_tab->status().completeness.complete; }, stillPatience));
    m_log = std::make_unique<MovementLog>(*m_tab);
}

void StillWindowTest::traceDeadlock()
{
    m_fixture->action(ActionId::Diagnose)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(flow().step() >= TraceFlow::Step::AwaitingConsent, stillPatience);
    if (flow().step() == TraceFlow::Step::AwaitingConsent)
        flow().start(true);

    // The trace brings waiters and long names of holders, first under the pointer.
    pointAt(*m_tab->view(), cellCenter(*m_tab->view(), 3));
    m_log->setPointed(true);
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*m_tab, ProblemKind::Deadlock) && hasTracedFor(3s), stillPatience);
    m_log->setPointed(false);
    pointAway(*m_tab->view());
    QTRY_VERIFY_WITH_TIMEOUT(!m_tab->view()->isColumnHidden(int(LockColumn::Waiters)), stillPatience);
    QTRY_VERIFY_WITH_TIMEOUT(hasTracedFor(8s), stillPatience);
}

void StillWindowTest::showDeadlock()
{
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*m_tab, ProblemKind::Deadlock), stillPatience);
    clickLine(problemRowOf(*m_tab, ProblemKind::Deadlock));

    const auto* card = m_tab->details()->findChild<CardView*>();
    QTRY_VERIFY_WITH_TIMEOUT(!card->visibleRegion().isEmpty() && card->target().locks.size() == 2, stillPatience);
    m_log->whileUserDrags([&] {
        dragDivider(*m_tab->findChild<LocksPage*>()->findChild<QSplitter*>(), { -7, 0 });
        card->findChild<QToolButton*>(u"evidenceFold"_s)->click();
    });

    // The ages in the card change with each renewal, and again when the trace has ended.
    const auto awaitCards = [card](int count) {
        const QSignalSpy shown(card, &CardView::cardShown);
        return QTest::qWaitFor([&] { return shown.size() >= count; }, stillPatience);
    };
    QVERIFY(awaitCards(40));
    flow().cancel();
    QTRY_COMPARE_WITH_TIMEOUT(flow().step(), TraceFlow::Step::Idle, stillPatience);
    QVERIFY(awaitCards(20));
}

void StillWindowTest::releaseOneLock()
{
    QVERIFY(m_fixture->click("releaseCardLocks"));
    const QPointer<ForceReleaseDialog> dialog = m_tab->forceRelease()->dialog();
    QVERIFY(dialog);
    dialog->findChild<QLineEdit*>()->setText(u"break the deadlock"_s);
    QVERIFY(releaseRenewedHold(dialog, stillPatience));
    if (dialog)
        dialog->close();

    const auto isListed = [this](const QString& key) { return listRowOf(*m_tab->model(), key) >= 0; };
    QTRY_VERIFY_WITH_TIMEOUT(!isListed(u"lock:account:alice"_s) && !isListed(u"lock:account:bob"_s), stillPatience);
}

void StillWindowTest::restartServer()
{
    QVERIFY(ShellFixture::select(m_tab, "lock:tenant:31:migration"));

    m_server->kill();
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->status().link, LinkState::Lost, stillPatience);
    QVERIFY(m_server->restart());
    BlockingClient(m_server->socketPath()).run({ "SET", "lock:after:restart", "web-1:4711:0badcafe", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(
        m_tab->status().completeness.complete && listRowOf(*m_tab->model(), u"lock:after:restart"_s) >= 0,
        stillPatience);

    const int samples = m_log->samples();
    QTRY_VERIFY_WITH_TIMEOUT(m_log->samples() > samples + 20, stillPatience);
}

} // namespace lockscope

QTEST_MAIN(lockscope::StillWindowTest)
#include "tst_stillwindow.moc"
