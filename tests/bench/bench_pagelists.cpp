// SPDX-License-Identifier: GPL-3.0-or-later
// The lists of pages and dialogs with 200 and 2,000 rows: the longest time for which a step keeps the GUI thread busy,
// in CPU time of that thread. Usage: bench_pagelists [part of a list's name]
#include "activity/activitymodel.h"
#include "alerts/alertrulesdialog.h"
#include "alerts/silencesdialog.h"
#include "bench/benchreport.h"
#include "bench/recordedweek.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/settings.h"
#include "connections/connectionsdialog.h"
#include "connections/connectiontree.h"
#include "connections/importdialog.h"
#include "deployment/alertwatch.h"
#include "discovery/findlocksdialog.h"
#include "families/declared/familyfile.h"
#include "families/familypreview.h"
#include "locktable/locktablemodel.h"
#include "past/holdspanel.h"
#include "shell/overviewpage.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "stresslab/runview.h"
#include "support/fakedeployment.h"
#include "ui/memorysecretstore.h"

#include <QApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// One list with a number of rows, and the time of each step that was tried on it.
class ListTrial {
public:
    explicit ListTrial(int count)
        : rows(count)
    {
    }

    /// Runs the action, and then the event loop until `isDone`. Layout and painting follow an action as events.
    void step(const QString& name, const std::function<void()>& action, const std::function<bool()>& isDone = {})
    {
        constexpr int settlingRounds = 20;
        double longestMs = busyMs(action);
        const QDeadlineTimer limit(60'000);
        for (int settled = 0; settled < settlingRounds; settled += !isDone || isDone() ? 1 : 0) {
            if (limit.hasExpired())
                qFatal("The step \"%s\" did not finish.", qPrintable(name));
            QTest::qSleep(5);
            longestMs = std::max(longestMs, busyMs([] { QCoreApplication::processEvents(); }));
        }
        stepsMs.insert(name, std::round(longestMs));
        worstMs = std::max(worstMs, longestMs);
    }

    const int rows;
    const QTemporaryDir folder;
    QJsonObject stepsMs;
    double worstMs = 0;

private:
    static double busyMs(const std::function<void()>& action)
    {
        const double begun = bench::threadCpuSeconds();
        action();
        return (bench::threadCpuSeconds() - begun) * 1000;
    }
};

int rowsIn(const QWidget& widget) { return widget.findChild<QTreeView*>()->model()->rowCount(); }

void writeBook(const ListTrial& trial, const SavedConnectionsFile& file, const QString& host)
{
    (void)file.update([&](SavedConnections& book) {
        for (int i = 0; i < trial.rows; ++i) {
            SavedConnection& connection = book.connections.emplace_back();
            connection.id = newConnectionId();
            connection.name = u"orders-%1"_s.arg(i);
            connection.group = u"region-%1"_s.arg(i / 50);
            connection.passwordSource = PasswordSource::None;
            connection.specs = { *parseConnectionUri(u"redis://%1-%2.example.net"_s.arg(host).arg(i)) };
        }
    });
}

void tryConnections(ListTrial& trial)
{
    const SavedConnectionsFile file(trial.folder.filePath(u"connections.json"_s));
    writeBook(trial, file, u"cache"_s);
    MemorySecretStore secrets;
    std::optional<ConnectionsDialog> dialog;
    trial.step(
        u"open"_s, [&] { dialog.emplace(file, secrets).show(); },
        [&] { return dialog->tree()->shownCount() == trial.rows; });

    auto* search = dialog->findChild<QLineEdit*>();
    trial.step(u"search"_s, [&] { search->setText(u"orders-17"_s); });
    trial.step(u"clear search"_s, [&] { search->clear(); });
    trial.step(u"select all"_s, [&] { dialog->tree()->selectAll(); });
    trial.step(u"reload"_s, [&] { dialog->reload(); });
    trial.step(
        u"delete all"_s, [&] { QTest::keyClick(dialog->tree(), Qt::Key_Delete); },
        [&] { return dialog->tree()->shownCount() == 0; });
    trial.step(
        u"undo"_s, [&] { QTest::keyClick(dialog->tree(), Qt::Key_Z, Qt::ControlModifier); },
        [&] { return dialog->tree()->shownCount() == trial.rows; });
}

void tryImport(ListTrial& trial)
{
    const SavedConnectionsFile exported(trial.folder.filePath(u"export.json"_s));
    const SavedConnectionsFile own(trial.folder.filePath(u"connections.json"_s));
    writeBook(trial, exported, u"other"_s);
    writeBook(trial, own, u"cache"_s);
    const SavedConnections book = *own.load();
    MemorySecretStore secrets;
    std::optional<ImportDialog> dialog;
    trial.step(
        u"open"_s, [&] { dialog.emplace(exported.path(), book, secrets).show(); },
        [&] { return rowsIn(*dialog) == trial.rows; });

    trial.step(u"resize"_s, [&] { dialog->resize(dialog->size() + QSize(100, 0)); });
    trial.step(
        u"uncheck"_s, [&] { dialog->findChild<QTreeWidget*>()->topLevelItem(0)->setCheckState(0, Qt::Unchecked); });
}

void tryOverview(ListTrial& trial)
{
    const SavedConnectionsFile file(trial.folder.filePath(u"connections.json"_s));
    writeBook(trial, file, u"cache"_s);
    Settings settings = Settings::inMemory();
    QWidget shell;
    const ActionRegistry registry(&shell);
    OverviewPage page(registry, settings, file);
    page.resize(1280, 720);
    const auto* list = page.findChild<QTreeWidget*>(u"knownConnections"_s);
    trial.step(
        u"open"_s, [&] { page.show(); }, [&] { return list->topLevelItemCount() == trial.rows; });
    trial.step(u"reload"_s, [&] { page.reloadConnections(); });
    trial.step(u"resize"_s, [&] { page.resize(800, 700); });
}

void tryDiscovery(ListTrial& trial)
{
    DiscoveryReport report;
    for (int i = 0; i < trial.rows; ++i) {
        const QByteArray key = "lock:" + QByteArray::number(i);
        report.proposals.append({ .match = key + ":*", .confidence = 1, .count = 3, .examples = { key } });
        report.groupSightings.append({ key, "jobs" });
    }
    FakeDeployment fake({ .locks = 0 });
    fake.setDiscovery(report);
    Session session;
    session.setDeployment(&fake);
    std::optional<FindLocksDialog> dialog;
    trial.step(
        u"find locks"_s, [&] { dialog.emplace(&fake, session.trace().problems()).show(); },
        [&] { return rowsIn(*dialog) == trial.rows; });
    trial.step(
        u"uncheck"_s, [&] { dialog->findChild<QTreeWidget*>()->topLevelItem(0)->setCheckState(0, Qt::Unchecked); });

    FamilyPreview preview(session);
    preview.setVisible(true);
    const FamilyFileContents declared = parseFamilyFile("[group jobs]\nkey = lock:<name>\nrole = mutex\n", {});
    const auto registry = FamilyRegistry::instance().withDeclared(declared.families, declared.owners, declared.groups);
    trial.step(
        u"family preview"_s, [&] { preview.setRegistry(*registry); }, [&] { return rowsIn(preview) == trial.rows; });
}

void tryAlerts(ListTrial& trial)
{
    AlertWatch alerts(trial.folder.filePath(u"alerts.conf"_s));
    alerts.setServers({ *parseConnectionUri(u"redis://cache.example.net"_s) });
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    RecorderAlerts recorder;
    QList<Notice> notices;
    for (int i = 0; i < trial.rows; ++i) {
        recorder.silences.append({ u"lock:%1"_s.arg(i), nowMs, nowMs + 3'600'000, u"maintenance"_s, u"ops"_s });
        Notice& notice = notices.emplace_back();
        notice.cause = u"lock:%1 is held for too long"_s.arg(i);
        notice.locks.emplace_back().key = "lock:" + QByteArray::number(i);
    }
    trial.step(
        u"receive silences"_s, [&] { alerts.setRecorderAlerts(recorder); },
        [&] { return alerts.silences().size() == trial.rows; });
    std::optional<SilencesDialog> silences;
    trial.step(u"silences"_s, [&] { silences.emplace(alerts, nullptr).show(); });

    std::optional<AlertRulesDialog> rules;
    trial.step(u"rules"_s, [&] { rules.emplace(alerts).show(); });
    trial.step(u"rule preview"_s, [&] { Q_EMIT alerts.previewed(notices); });
}

void tryHistory(ListTrial& trial)
{
    const QString file = trial.folder.filePath(u"holds.lockrec"_s);
    const qint64 startMs = QDateTime::currentMSecsSinceEpoch() - 60'000;
    {
        TokenSource tokens;
        DeltaWriter writer(tokens);
        writer.writeTo(std::move(*SegmentWriter::open(file, {}, startMs)));
        QRandomGenerator random(1);
        std::vector<SharedLock> locks(size_t(trial.rows));
        for (const qint64 atMs : { startMs, startMs + 1000 }) {
            LockDelta delta;
            delta.status.link = LinkState::Ready;
            delta.status.completeness.complete = true;
            for (quint32 slot = 0; slot < locks.size(); ++slot)
                bench::toggle(delta, locks[slot], { slot, 1 }, atMs, random);
            writer.write(delta, pastTime(atMs), atMs);
            writer.flush();
        }
    }
    const Session session;
    const LockTableModel model;
    Settings settings = Settings::inMemory();
    StoryPage page(session, model, settings, trial.folder.filePath(u"audit.sqlite"_s), nullptr);
    page.resize(1280, 720);
    page.setRecording(file, true);
    page.showLocks({ {}, { "lock:orders:*" }, {}, {} }, {}, 0);
    trial.step(
        u"story"_s, [&] { page.show(); }, [&] { return !page.findChild<StoryView*>()->chronicle().story.isEmpty(); });
    trial.step(
        u"holds"_s, [&] { page.showHoldsOf({}); }, [&] { return page.holds()->model()->rowCount() == trial.rows; });
    trial.step(u"sort holds"_s, [&] { page.holds()->view()->sortByColumn(HistoryModel::Key, Qt::AscendingOrder); });
    trial.step(u"totals"_s, [&] { page.holds()->model()->setForm(HistoryModel::Form::ByLock); });
}

void tryActivity(ListTrial& trial)
{
    LockEvent event;
    event.key = "lock:job";
    ActivityModel model;
    model.setFilter({ event.key, 0 });
    QTableView view;
    view.setModel(&model);
    view.show();
    const auto events = std::make_shared<const std::vector<LockEvent>>(size_t(trial.rows), event);
    trial.step(
        u"append"_s, [&] { model.append(events); }, [&] { return model.rowCount() == trial.rows; });
}

void tryViolations(ListTrial& trial)
{
    StressProgress progress;
    for (int i = 0; i < trial.rows; ++i) {
        Violation& violation = progress.violations.emplace_back();
        violation.key = "lock:" + QByteArray::number(i);
        violation.from = violation.until = i * 1'000'000LL;
    }
    RunView view;
    view.resize(1280, 720);
    view.begin({});
    view.setVisible(true);
    trial.step(u"fill"_s, [&] { view.show(progress); });
    trial.step(u"open the last"_s, [&] { view.openViolation(trial.rows - 1); });
}

} // namespace

int main(int argc, char* argv[])
{
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", QFile::encodeName(home.path()));
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(home.path()));
    const QApplication application(argc, argv);
    const QString wanted = QCoreApplication::arguments().value(1);

    using Try = void (*)(ListTrial&);
    const std::initializer_list<std::pair<const char*, Try>> lists { { "connections", tryConnections },
        { "import", tryImport }, { "overview", tryOverview }, { "discovery", tryDiscovery }, { "alerts", tryAlerts },
        { "history", tryHistory }, { "activity", tryActivity }, { "violations", tryViolations } };
    bool isMet = true;
    for (const auto& [name, tryList] : lists) {
        if (!QLatin1StringView(name).contains(wanted))
            continue;

        ListTrial small(200);
        ListTrial large(2000);
        tryList(small);
        tryList(large);

        // Linear work takes 10 times as long, and quadratic work 100 times.
        const std::vector<bench::Goal> goals { { "longest block, 2,000 rows / 200 rows", large.worstMs / small.worstMs,
                                                   20 },
            { "longest block with 2,000 rows, ms of CPU time", large.worstMs, 100 } };
        const QJsonObject values { { u"ms_with_200"_s, small.stepsMs }, { u"ms_with_2000"_s, large.stepsMs } };
        isMet = bench::report(QByteArray("pagelists, "_ba + name).constData(), values, goals) && isMet;
    }
    return isMet ? 0 : 1;
}
