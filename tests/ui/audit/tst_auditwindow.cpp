// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditappender.h"
#include "audit/auditlog.h"
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/restoredialog.h"
#include "common/session.h"
#include "common/widgets/messagestrip.h"
#include "connections/armstrip.h"
#include "deployment/livedeployment.h"
#include "operations/armdialog.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/fakedeployment.h"
#include "support/testsupport.h"

#include <QCheckBox>
#include <QComboBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTableView>
#include <QTemporaryDir>

#include <algorithm>

namespace lockscope {

using namespace std::chrono_literals;

/// The audit page through its real window, on real files.
class AuditWindowTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void anEmptyLogSaysSo();
    void entriesAreShownNewestFirst();
    void keyAndReasonGetTheRoomOfAWidePage();
    void filtersNarrow();
    void anEntryTellsEverything();
    void theVerdictIsClear();
    void aBrokenChainIsNamed();
    void exportWritesAFile();
    void restoreAsksAndActs();
    void anEntryOfAnotherServerComesHereOnlyIfWanted();
    void enterNeverRestores();
    void controlEnterRestores();
    void aSilentServerIsAskedUntilItAnswers();
    void whatCannotComeBackIsGrey();
    void aReadOnlyConnectionRefuses();
    void aHundredThousandEntriesDoNotStutter();

private:
    [[nodiscard]] QString file() const { return m_folder->filePath(QStringLiteral("audit.sqlite")); }
    void fill(int count = 3);
    void select(AuditWindow& window, int row) { window.view()->selectRow(row); }
    template <typename T> static T* named(QWidget& parent, const QString& text)
    {
        for (T* widget : parent.findChildren<T*>()) {
            if (widget->accessibleName() == text || widget->property("text").toString() == text)
                return widget;
        }
        return nullptr;
    }
    static bool says(QWidget& parent, const QString& text)
    {
        for (const QLabel* label : parent.findChildren<QLabel*>()) {
            if (label->isVisible() && label->text().contains(text))
                return true;
        }
        return false;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void AuditWindowTest::init() { m_folder = std::make_unique<QTemporaryDir>(); }

void AuditWindowTest::fill(int count)
{
    const AuditLog log(file());
    QList<AuditIntent> intents;
    for (int i = 0; i < count; ++i) {
        AuditIntent intent;
        intent.redisUser = QStringLiteral("default");
        intent.server = QStringLiteral("cache-1:6379");
        intent.action = i == 0 ? auditaction::writeArmed : auditaction::forceRelease;
        intent.key = i == 0 ? QByteArray() : "lock:" + QByteArray::number(i);
        intent.reason = QStringLiteral("reason %1").arg(i);
        intent.ticket = QStringLiteral("INC-%1").arg(i);
        intent.tokenFingerprint = QStringLiteral("0011aabb");
        intent.oldValueState = OldValueState::Kept;
        intent.oldValue = "payload";
        intent.ttlMs = 60000;
        intents += intent;
    }
    const auto ids = AuditAppender(log.file()).appendIntents(intents);
    VERIFY_RESULT(ids);
    AuditOutcome outcome;
    outcome.intentId = ids->last();
    outcome.outcome = "released";
    outcome.nodes = { { QStringLiteral("node-b:1"), "refused", QStringLiteral("NOPERM") } };
    outcome.aftermath = AuditAftermath { 0, QStringLiteral("99ff00aa"), 40, 10000 };
    VERIFY_RESULT(AuditAppender(log.file()).appendOutcomes({ outcome }));
}

void AuditWindowTest::anEmptyLogSaysSo()
{
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_VERIFY(says(window, QStringLiteral("The audit log is empty")));
    QVERIFY(!named<QPushButton>(window, QStringLiteral("&Restore…"))->isEnabled());
    QVERIFY(!named<QPushButton>(window, QStringLiteral("&Export…"))->isEnabled());
    QVERIFY(!QFile::exists(file()));
}

void AuditWindowTest::entriesAreShownNewestFirst()
{
    fill();
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    QCOMPARE(window.model()->entryAt(0)->key, QByteArray("lock:2"));
    QCOMPARE(window.model()->index(0, int(AuditColumn::Outcome)).data().toString(), QStringLiteral("released"));
    QCOMPARE(window.model()->index(2, int(AuditColumn::Action)).data().toString(), QStringLiteral("Writes enabled"));
    QTRY_VERIFY(says(window, QStringLiteral("3 entries")) || says(window, QStringLiteral("3 entry")));
}

void AuditWindowTest::keyAndReasonGetTheRoomOfAWidePage()
{
    const Session session;
    AuditWindow window(session, file());
    const auto width = [&window](AuditColumn column) { return window.view()->columnWidth(int(column)); };
    const int usual = width(AuditColumn::Key);

    window.show();
    window.resize(2000, 700);
    QTRY_VERIFY(width(AuditColumn::Key) > usual && width(AuditColumn::Reason) > usual);

    window.resize(900, 700);
    QTRY_COMPARE(width(AuditColumn::Key), usual);
}

void AuditWindowTest::filtersNarrow()
{
    fill();
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    QTest::keyClicks(window.findChild<QLineEdit*>(), QStringLiteral("INC-1"));
    QTRY_COMPARE(window.model()->rowCount(), 1);
    QCOMPARE(window.model()->entryAt(0)->key, QByteArray("lock:1"));
    QTest::keyClicks(window.findChild<QLineEdit*>(), QStringLiteral("9"));
    QTRY_VERIFY(says(window, QStringLiteral("No entries match the filters")));
    window.findChild<QLineEdit*>()->clear();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    auto* acts = named<QComboBox>(window, QStringLiteral("Action"));
    QVERIFY(acts);
    acts->setCurrentIndex(acts->findData(QStringLiteral("write_armed")));
    QTRY_COMPARE(window.model()->rowCount(), 1);
    acts->setCurrentIndex(0);
    auto* outcomes = named<QComboBox>(window, QStringLiteral("Outcome"));
    outcomes->setCurrentIndex(outcomes->findData(QStringLiteral("unfinished")));
    QTRY_COMPARE(window.model()->rowCount(), 2);
}

void AuditWindowTest::anEntryTellsEverything()
{
    fill();
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    select(window, 0);
    for (const char* text : { "reason 2", "INC-2", "node-b:1", "NOPERM", "99ff00aa after 40 ms", "saved for restore",
             "cache-1:6379, db 0" })
        QVERIFY2(says(window, QString::fromLatin1(text)), text);
}

void AuditWindowTest::theVerdictIsClear()
{
    fill();
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("Verif&y the chain")), Qt::LeftButton);
    QTRY_VERIFY(window.message()->tone() == Tone::Positive);
    QVERIFY2(
        window.message()->text().contains(QStringLiteral("intact (3 entries)")), qPrintable(window.message()->text()));
}

void AuditWindowTest::aBrokenChainIsNamed()
{
    fill();
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("raw"));
        database.setDatabaseName(file());
        QVERIFY(database.open());
        QVERIFY(QSqlQuery(database).exec(QStringLiteral("DROP TRIGGER entries_are_never_changed")));
        QVERIFY(QSqlQuery(database).exec(QStringLiteral("UPDATE entries SET reason = 'x' WHERE id = 2")));
    }
    QSqlDatabase::removeDatabase(QStringLiteral("raw"));
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("Verif&y the chain")), Qt::LeftButton);
    QTRY_VERIFY(window.message()->tone() == Tone::Danger);
    QVERIFY2(window.message()->text().contains(QStringLiteral("row 2")), qPrintable(window.message()->text()));
}

void AuditWindowTest::exportWritesAFile()
{
    fill();
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    const QString path = m_folder->filePath(QStringLiteral("out.csv"));
    window.exportTo(path);
    QTRY_VERIFY(window.message()->tone() == Tone::Positive);
    QFile written(path);
    QVERIFY(written.open(QIODevice::ReadOnly));
    const QByteArray text = written.readAll();
    QVERIFY(text.contains("\"lock:2\""));
    QVERIFY(!text.contains("payload"));
    window.exportTo(QStringLiteral("/proc/lockscope/out.csv"));
    QTRY_VERIFY(window.message()->tone() == Tone::Danger);
}

void AuditWindowTest::restoreAsksAndActs()
{
    fill();
    FakeDeployment deployment({});
    RestoreResult done;
    done.outcome = RestoreOutcome::Restored;
    done.restoreId = 9;
    done.ttlMs = 5000;
    deployment.setRestoreResult(done);
    Session session;
    session.setDeployment(&deployment);
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    select(window, 0);
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("&Restore…")), Qt::LeftButton);
    RestoreDialog* dialog = window.restoreDialog();
    QVERIFY(dialog);
    QTRY_COMPARE(deployment.restores().size(), 1);
    QVERIFY(deployment.restores().first().planOnly);
    QTRY_VERIFY(dialog->message()->text().contains(QStringLiteral("key is free")));
    const auto* reason = dialog->findChild<QLineEdit*>();
    QTRY_VERIFY(reason->height() >= reason->sizeHint().height()); // the dialog has made room for the message
    auto* restore = named<QPushButton>(*dialog, QStringLiteral("Re&store"));
    QVERIFY(reason->text().startsWith(u"undo: "));
    dialog->findChild<QLineEdit*>()->clear();
    QVERIFY(!restore->isEnabled());
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("it was alive"));
    QTRY_VERIFY(restore->isEnabled());
    QTest::mouseClick(restore, Qt::LeftButton);
    QTRY_COMPARE(deployment.restores().size(), 2);
    QCOMPARE(deployment.restores().last().auditId, window.model()->entryAt(0) ? qint64(3) : qint64(0));
    QCOMPARE(deployment.restores().last().reason, QStringLiteral("it was alive"));
    QVERIFY(!deployment.restores().last().planOnly);
    QTRY_VERIFY(dialog->message()->tone() == Tone::Positive);
}

void AuditWindowTest::anEntryOfAnotherServerComesHereOnlyIfWanted()
{
    const auto there = SandboxServer::start();
    const auto here = SandboxServer::start();
    VERIFY_RESULT(there);
    VERIFY_RESULT(here);
    const auto open = [this](const SandboxServer& server) {
        DeploymentOptions options;
        options.specs = { server.spec() };
        options.watchLocks = false;
        options.auditFile = file();
        std::unique_ptr<LiveDeployment> deployment = std::move(*LiveDeployment::create(options));
        deployment->start();
        return deployment;
    };
    BlockingClient((*there)->socketPath()).run({ "SET", "lock:a", "theirs", "PX", "600000" });
    ForceReleaseRequest request;
    request.targets = { { "lock:a", FamilyId::None, {}, true } };
    request.reason = QStringLiteral("worker is dead");
    const auto other = open(**there);
    const auto released = other->forceRelease(request);
    QTRY_VERIFY(released.isFinished());
    const auto entries = AuditLog(file()).entries({});
    VERIFY_RESULT(entries);
    const auto deployment = open(**here);
    Session session;
    session.setDeployment(deployment.get());
    RestoreDialog dialog(session, entries->first());
    dialog.show();
    auto* elsewhere = dialog.findChild<QCheckBox*>();
    QTRY_VERIFY(elsewhere->isVisible());
    QVERIFY(!elsewhere->isChecked());
    QVERIFY(elsewhere->text().contains((*here)->socketPath()));
    auto* restore = named<QPushButton>(dialog, QStringLiteral("Re&store"));
    dialog.findChild<QLineEdit*>()->setText(QStringLiteral("moved"));
    QVERIFY(!restore->isEnabled());
    elsewhere->click();
    QTRY_VERIFY(restore->isEnabled());
    restore->click();
    QTRY_COMPARE(dialog.message()->tone(), Tone::Positive);
    QCOMPARE(BlockingClient((*here)->socketPath()).run({ "GET", "lock:a" }).text, QByteArray("theirs"));
}

void AuditWindowTest::aSilentServerIsAskedUntilItAnswers()
{
    FakeDeployment deployment({});
    deployment.setRestoreResult(fail(ErrorKind::Timeout));
    AuditEntry entry;
    entry.id = 1;
    entry.key = "lock:a";
    Session session;
    session.setDeployment(&deployment);
    RestoreDialog dialog(session, entry);
    dialog.show();
    QTRY_VERIFY(dialog.message()->text().contains(QStringLiteral("not responding. Retrying")));
    RestoreResult possible;
    possible.outcome = RestoreOutcome::Possible;
    deployment.setRestoreResult(possible);
    QTRY_COMPARE(dialog.message()->tone(), Tone::Info);
    QVERIFY(std::ranges::all_of(deployment.restores(), &RestoreRequest::planOnly));
}

void AuditWindowTest::enterNeverRestores()
{
    fill();
    FakeDeployment deployment({});
    RestoreResult done;
    done.outcome = RestoreOutcome::Restored;
    deployment.setRestoreResult(done);
    Session session;
    session.setDeployment(&deployment);
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    select(window, 0);
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("&Restore…")), Qt::LeftButton);
    RestoreDialog* dialog = window.restoreDialog();
    QTRY_COMPARE(deployment.restores().size(), 1);
    auto* reason = dialog->findChild<QLineEdit*>();
    QTest::keyClicks(reason, QStringLiteral("why not"));
    auto* button = named<QPushButton>(*dialog, QStringLiteral("Re&store"));
    QTRY_VERIFY(button->isEnabled());
    QTest::keyClick(reason, Qt::Key_Return);
    QTest::keyClick(reason, Qt::Key_Enter);
    QTest::keyClick(button, Qt::Key_Return);
    QVERIFY(dialog->isVisible());
    QCOMPARE(deployment.restores().size(), 1);
}

void AuditWindowTest::controlEnterRestores()
{
    FakeDeployment deployment({});
    RestoreResult possible;
    possible.outcome = RestoreOutcome::Possible;
    deployment.setRestoreResult(possible);
    AuditEntry entry;
    entry.id = 1;
    entry.key = "lock:a";
    Session session;
    session.setDeployment(&deployment);
    RestoreDialog dialog(session, entry);
    dialog.show();

    auto* reason = dialog.findChild<QLineEdit*>();
    reason->setText(QStringLiteral("it was alive"));
    QTRY_VERIFY(named<QPushButton>(dialog, QStringLiteral("Re&store"))->isEnabled());
    QTest::keyClick(reason, Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY(!deployment.restores().last().planOnly);
}

void AuditWindowTest::whatCannotComeBackIsGrey()
{
    fill();
    FakeDeployment deployment({});
    Session session;
    session.setDeployment(&deployment);
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    auto* restore = named<QPushButton>(window, QStringLiteral("&Restore…"));
    select(window, 2); // an arming
    QVERIFY(!restore->isEnabled());
    QVERIFY(!restore->toolTip().isEmpty());
    select(window, 0);
    QVERIFY(restore->isEnabled());
    session.setDeployment(nullptr);
    QVERIFY(!restore->isEnabled());
}

void AuditWindowTest::aReadOnlyConnectionRefuses()
{
    fill();
    FakeDeployment::Options options;
    options.environment = Environment::Production;
    FakeDeployment deployment(options);
    RestoreResult done;
    done.outcome = RestoreOutcome::Restored;
    deployment.setRestoreResult(done);
    Session session;
    session.setDeployment(&deployment);
    AuditWindow window(session, file());
    window.show();
    QTRY_COMPARE(window.model()->rowCount(), 3);
    select(window, 0);
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("&Restore…")), Qt::LeftButton);
    RestoreDialog* dialog = window.restoreDialog();
    QTRY_COMPARE(deployment.restores().size(), 1);
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("it was alive"));
    auto* restore = named<QPushButton>(*dialog, QStringLiteral("Re&store"));
    QVERIFY(!restore->isEnabled());
    QTRY_VERIFY(says(*dialog, QStringLiteral("Enable writes first")));
    auto* strip = dialog->findChild<EnvironmentStrip*>();
    QVERIFY(strip && strip->isVisible());
    QCOMPARE(strip->word(), QStringLiteral("PRODUCTION"));
    QVERIFY(deployment.arm({ QStringLiteral("why") }).isFinished());
    QVERIFY(restore->isEnabled());
}

void AuditWindowTest::aHundredThousandEntriesDoNotStutter()
{
    const AuditLog log(file());
    AuditIntent intent;
    intent.action = auditaction::forceRelease;
    intent.key = "lock:many";
    intent.reason = QStringLiteral("r");
    VERIFY_RESULT(AuditAppender(log.file()).appendIntents(QList<AuditIntent>(100'000, intent)));
    const Session session;
    AuditWindow window(session, file());
    window.show();
    QTRY_VERIFY(window.model()->rowCount() > 0);
    QTRY_COMPARE_WITH_TIMEOUT(window.model()->total(), 100'000, 30000);
    // Only what was scrolled to is there: the rest stays in the file.
    QVERIFY(window.model()->rowCount() <= 4 * AuditModel::pageSize);
    const int before = window.model()->rowCount();
    window.view()->scrollToBottom();
    QTRY_VERIFY_WITH_TIMEOUT(window.model()->rowCount() > before, 30000);
    QTest::mouseClick(named<QPushButton>(window, QStringLiteral("Verif&y the chain")), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(window.message()->tone() == Tone::Positive, 60000);
}

} // namespace lockscope

QTEST_MAIN(lockscope::AuditWindowTest)
#include "tst_auditwindow.moc"
