// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockactionbar.h"
#include "common/widgets/messagestrip.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/locktableview.h"
#include "past/holdspanel.h"
#include "past/pasttext.h"
#include "recording/recordingcut.h"
#include "story/storypage.h"
#include "support/buildpaths.h"
#include "ui/past/recordedwindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QTableView>

namespace lockscope {

using namespace std::chrono_literals;

/// The page that lists who held what, and the recording that is opened without a server.
class HoldsPanelTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void listsWhoHeldWhat();
    void aHoldLeadsToItsMoment();
    void aHolderHasTheNameOfItsLane();
    void statesWhatItCovers();
    void sumsUp();
    void saysWhatToDoWhereNothingIs();
    void aSavedPartIsOpenedWithoutAServer();
    void anOldRecordingTellsOfItsLastDay();
    void whatIsNoRecordingIsSaid();
};

namespace {

/// Two holds: the first was released.
HoldsPanel* pageOf(RecordedWindow& fixture)
{
    fixture.fake->put("lock:mine", "worker-1:77", 60s);
    if (!QTest::qWaitFor([&] { return fixture.hasRecorded(1); }, leastPatienceMs))
        return nullptr;
    fixture.fake->remove("lock:mine");
    fixture.fake->put("lock:other", "worker-2:78", 60s);
    if (!QTest::qWaitFor([&] { return fixture.hasRecorded(3); }, leastPatienceMs))
        return nullptr;
    sendLockRequest(*fixture.window.view(), LockRequest::Action::History, {});
    fixture.window.findChild<StoryPage*>()->showHoldsOf({});
    return fixture.window.findChild<HoldsPanel*>();
}

int rowOf(const HistoryModel* model, const QString& key)
{
    for (int row = 0; row < model->rowCount(); ++row) {
        if (model->index(row, HistoryModel::Key).data().toString() == key)
            return row;
    }
    return -1;
}

} // namespace

void HoldsPanelTest::listsWhoHeldWhat()
{
    RecordedWindow fixture;
    HoldsPanel* page = pageOf(fixture);
    QVERIFY(page);
    QTRY_VERIFY(rowOf(page->model(), QStringLiteral("lock:mine")) >= 0);
    const int mine = rowOf(page->model(), QStringLiteral("lock:mine"));
    const auto cell = [&](int column) { return page->model()->index(mine, column).data().toString(); };
    QVERIFY2(cell(HistoryModel::Ended).startsWith(QStringLiteral("released")), qPrintable(cell(HistoryModel::Ended)));
    QVERIFY2(cell(HistoryModel::Holder).startsWith(QStringLiteral("worker-1")), qPrintable(cell(HistoryModel::Holder)));
    fixture.action(ActionId::FocusTable)->trigger();
    fixture.window.view()->selectLock(fixture.row("lock:other")->id);
    fixture.action(ActionId::ShowLockHistory)->trigger();
    fixture.window.findChild<StoryPage*>()->showHoldsOf({});
    QTRY_COMPARE(page->model()->rowCount(), 1);
    QCOMPARE(rowOf(page->model(), QStringLiteral("lock:other")), 0);

    page->view()->selectRow(0);
    QCOMPARE(page->findChild<LockActionBar*>()->subject().locks.value(0).recordedToken, tokenPrintOf("worker-2:78"));
}

void HoldsPanelTest::aHolderHasTheNameOfItsLane()
{
    LockHistory history;
    history.locks.push_back({ .key = "lock:wallet", .family = {} });
    history.intervals.push_back({ .holder = 7, .fromMs = 1000, .untilMs = 2000 });
    history.owners.insert(7, { { "owner", QStringLiteral("api-1 (10.0.0.1:5321)") } });

    HistoryModel model(nullptr);
    model.setHistory(shareHistory(std::move(history)));
    QTRY_COMPARE(model.rowCount(), 1);
    const QModelIndex holder = model.index(0, HistoryModel::Holder);
    QCOMPARE(holder.data().toString(), QStringLiteral("api-1 (10.0.0.1)"));
    QVERIFY(holder.data(Qt::ToolTipRole).toString().contains(u"5321"));
}

void HoldsPanelTest::statesWhatItCovers()
{
    RecordedWindow fixture;
    HoldsPanel* page = pageOf(fixture);
    QVERIFY(page);
    QTRY_VERIFY(rowOf(page->model(), QStringLiteral("lock:mine")) >= 0);
    const auto* coverage = page->findChild<QLabel*>(QStringLiteral("historyCoverage"));
    QVERIFY(coverage->isVisible() && !coverage->text().isEmpty());

    Result<Recording> whole = Recording::open(fixture.fake->recording()->file);
    CutOptions options;
    options.wanted.key = "lock:other";
    const QString part = fixture.data.filePath(QStringLiteral("part.lockrec"));
    QVERIFY(whole && cutRecording(*whole, options, part));
    fixture.window.findChild<StoryPage*>()->setRecording(part, true);
    QTRY_VERIFY(coverage->text().contains(filterSentence({ options.wanted, true })));
}

void HoldsPanelTest::aHoldLeadsToItsMoment()
{
    RecordedWindow fixture;
    HoldsPanel* page = pageOf(fixture);
    QVERIFY(page);
    QTRY_VERIFY(rowOf(page->model(), QStringLiteral("lock:mine")) >= 0);
    Q_EMIT page->view()->activated(page->model()->index(rowOf(page->model(), QStringLiteral("lock:mine")), 0));
    QTRY_VERIFY(fixture.row("lock:mine"));
    QVERIFY(!fixture.row("lock:other"));
    QTRY_COMPARE(fixture.window.details()->lock()->key, QByteArray("lock:mine"));
}

void HoldsPanelTest::sumsUp()
{
    RecordedWindow fixture;
    HoldsPanel* page = pageOf(fixture);
    QVERIFY(page);
    page->model()->setForm(HistoryModel::Form::ByPrefix);
    QTRY_VERIFY(page->model()->rowCount() > 0 && page->model()->columnCount() == HistoryModel::sumColumnCount
        && page->model()->index(0, 0).data().toString().contains(QLatin1Char('*')));
}

void HoldsPanelTest::saysWhatToDoWhereNothingIs()
{
    HoldsPanel page({});
    page.setQuery({});
    page.show();
    const QList<QLabel*> labels = page.view()->findChildren<QLabel*>();
    QVERIFY(std::any_of(labels.begin(), labels.end(),
        [](const QLabel* label) { return label->text().startsWith(QStringLiteral("Connect to a server")); }));
}

void HoldsPanelTest::aSavedPartIsOpenedWithoutAServer()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("part.lockrec"));
    RecordedWindow fixture;
    HoldsPanel* page = pageOf(fixture);
    QVERIFY(page);
    QTRY_VERIFY(page->model()->rowCount() > 0);
    page->saveTo(file);
    QTRY_VERIFY(page->message()->isVisible());
    QCOMPARE(page->message()->tone(), Tone::Positive);

    Settings settings = Settings::inMemory();
    TabInShell host(
        [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> { return fail(ErrorKind::NotSupported); },
        settings, DeploymentTab::Options {});
    DeploymentTab& window = host.window;
    window.past()->openFile(file);
    QTRY_VERIFY(window.model()->totalCount() > 0); // as it was at the end
    QVERIFY(window.windowTitle().contains(QStringLiteral("part.lockrec")));
    QVERIFY(!window.registry().action(ActionId::Acquire)->isEnabled());
}

void HoldsPanelTest::anOldRecordingTellsOfItsLastDay()
{
    Settings settings = Settings::inMemory();
    TabInShell host(
        [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> { return fail(ErrorKind::NotSupported); },
        settings, DeploymentTab::Options {});
    DeploymentTab& window = host.window;
    window.past()->openFile(sourceDir() + QStringLiteral("/tests/core/recording/samples/version1.lockrec"));
    QTRY_VERIFY_WITH_TIMEOUT(window.past()->strip()->isVisible(), 30'000); // the file opens on the list
    sendLockRequest(*window.view(), LockRequest::Action::History, {});
    window.findChild<StoryPage*>()->showHoldsOf({});
    const HoldsPanel* page = window.findChild<HoldsPanel*>();
    QVERIFY(page);
    QTRY_VERIFY(page->model()->rowCount() > 0);
}

void HoldsPanelTest::whatIsNoRecordingIsSaid()
{
    Settings settings = Settings::inMemory();
    TabInShell host(
        [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> { return fail(ErrorKind::NotSupported); },
        settings, DeploymentTab::Options {});
    DeploymentTab& window = host.window;
    window.past()->openFile(QStringLiteral("/dev/null"));
    const auto namesTheFile = [](const MessageStrip* strip) {
        return strip->isVisible() && strip->tone() == Tone::Danger
            && strip->text().contains(u"/dev/null is not a recording");
    };
    QTRY_VERIFY(std::ranges::any_of(window.findChildren<MessageStrip*>(), namesTheFile));
}

} // namespace lockscope

QTEST_MAIN(lockscope::HoldsPanelTest)
#include "tst_holdspanel.moc"
