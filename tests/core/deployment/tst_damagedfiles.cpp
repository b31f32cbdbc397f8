// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "memory/agefile.h"
#include "memory/holdtimes.h"
#include "memory/leadfile.h"
#include "memory/memoryfiles.h"
#include "memory/recordingplace.h"
#include "problems/incidentwriter.h"
#include "recording/announcements/announcementwriter.h"
#include "recording/evidencefile.h"
#include "support/testfiles.h"
#include "watch/holds/holdhistory.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// Reads and saves one kind of stored file, as the programs do.
using StoreWriter = void (*)(const QString& file);

QList<ConnectionSpec> storedSpecs() { return { parseConnectionUri(u"redis://127.0.0.1:1"_s).value() }; }
EvidenceMoment storedNow() { return EvidenceMoment::of(SystemClock::instance()); }

void updateAges(const QString& file) { std::ignore = saveAges(file, {}, storedNow()); }
void updateLeads(const QString& file) { std::ignore = saveLeads(file, {}, storedNow().wallMs); }
void updateEvents(const QString& file) { std::ignore = saveEvents(file, {}, storedNow().wallMs, {}); }

void updateIncidents(const QString&)
{
    ProblemLog log;
    IncidentWriter writer(standardRecording(storedSpecs()), {});
    writer.setOwnsRecording(true, log);
    writer.save(log, storedNow(), true, true);
}

void updateActions(const QString&)
{
    AnnouncementNews news;
    news.received.emplace_back().receivedMs = storedNow().wallMs;
    AnnouncementWriter writer(standardRecording(storedSpecs()), {});
    writer.take(news);
    writer.tick(storedNow().wallMs, true);
}

void updateEvidence(const QString& file)
{
    LedgerEntries entries;
    entries[{ 0, "lock:a" }].changedAt = storedNow().steady;
    EvidenceFile evidence(file);
    std::ignore = evidence.takeChanges();
    evidence.save(entries);
}

void updateHoldTimes(const QString&)
{
    const auto history = std::make_shared<HoldHistory>();
    HoldTimesKeeper keeper(storedSpecs(), history);
    std::ignore = keeper.follow({ { { .runId = "a" } } });
    keeper.setMaySave(true);
    history->note("lock:a", Milliseconds(1000));
    keeper.setMaySave(false);
}

} // namespace

class DamagedFilesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noWriterDestroysWhatItCannotRead_data();
    void noWriterDestroysWhatItCannotRead();
    void validJsonWithoutItsListIsDamaged();
};

void DamagedFilesTest::noWriterDestroysWhatItCannotRead_data()
{
    QTest::addColumn<StoreWriter>("update");
    QTest::newRow("ages") << &updateAges;
    QTest::newRow("leads") << &updateLeads;
    QTest::newRow("events") << &updateEvents;
    QTest::newRow("incidents") << &updateIncidents;
    QTest::newRow("actions") << &updateActions;
    QTest::newRow("evidence") << &updateEvidence;
    QTest::newRow("holds") << &updateHoldTimes;
}

void DamagedFilesTest::noWriterDestroysWhatItCannotRead()
{
    QFETCH(StoreWriter, update);
    const QTemporaryDir data;
    qputenv("XDG_DATA_HOME", data.path().toUtf8());
    const QString base = standardRecording(storedSpecs()).section(u'.', 0, -2);
    const QString file = u"%1.%2.json"_s.arg(base, QLatin1StringView(QTest::currentDataTag()));
    QVERIFY(makeFolderOf(file));

    const QByteArray truncated = R"({"version":1,"entries":[)";
    for (const QByteArray& damaged : { truncated, "damaged again"_ba }) {
        QVERIFY(writeFile(file, damaged));
        update(file);
        QVERIFY(fileContents(file).trimmed().endsWith('}'));
    }
    QCOMPARE(fileContents(file + u".damaged"), truncated);
    QCOMPARE(fileContents(file + u".damaged-2"), "damaged again");

    // Neither a sound file nor that of a later version is set aside.
    update(file);
    const QByteArray later = R"({"version":99})";
    QVERIFY(writeFile(file, later));
    update(file);
    QCOMPARE(fileContents(file), later);
    QVERIFY(!QFile::exists(file + u".damaged-3"));
}

void DamagedFilesTest::validJsonWithoutItsListIsDamaged()
{
    const QTemporaryDir data;
    qputenv("XDG_DATA_HOME", data.path().toUtf8());
    const QString base = standardRecording(storedSpecs()).section(u'.', 0, -2);
    QVERIFY(makeFolderOf(base));

    const QByteArray damaged = R"({"version":1,"misspelled":[{}]})";
    QVERIFY(writeFile(base + u".incidents.json", damaged));
    QVERIFY(writeFile(base + u".actions.json", damaged));
    updateIncidents({});
    updateActions({});

    QCOMPARE(fileContents(base + u".incidents.json.damaged"), damaged);
    QCOMPARE(fileContents(base + u".actions.json.damaged"), damaged);
}

QTEST_GUILESS_MAIN(DamagedFilesTest)
#include "tst_damagedfiles.moc"
