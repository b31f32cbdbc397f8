// SPDX-License-Identifier: GPL-3.0-or-later

// The audit log where disks are full, programs are killed, and several of them write.
#include "audit/auditappender.h"
#include "audit/auditlog.h"
#include "support/auditsupport.h"
#include "support/savetrials.h"
#include "support/testsupport.h"

#include <QFileInfo>
#include <QTemporaryDir>

#include <csignal>
#include <functional>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace lockscope;

namespace {

/// A child process; answers how it ended, as waitpid() tells it.
int inChild(const std::function<bool()>& work)
{
    const pid_t child = ::fork();
    if (child == 0)
        ::_exit(work() ? 0 : 1);
    int status = 0;
    ::waitpid(child, &status, 0);
    return status;
}

} // namespace

class AuditStorageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void severalProgramsNeverShareAWriteAheadLog();
    void aLogOfAnEarlierVersionLeavesItsWriteAheadLog();
    void aReaderOfAnEarlierVersionKeepsNobodyFromWriting();
    void aKillLeavesTheLogWhole();
    void aFullDiskAndAReadOnlyFolderAreNamed();
    void aDamagedHeadIsTold();

private:
    [[nodiscard]] QString file() const { return m_folder->filePath(QStringLiteral("audit.sqlite")); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

// SQLite's WAL-reset bug damages a file that several programs write in that mode.
void AuditStorageTest::severalProgramsNeverShareAWriteAheadLog()
{
    constexpr int programs = 4;
    constexpr int each = 25;
    // As an earlier version left it: every program finds the other mode and wants to change it.
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent() }));
    rawSql(file(), { QStringLiteral("PRAGMA journal_mode = WAL") });
    QList<pid_t> children;
    for (int i = 0; i < programs; ++i) {
        const pid_t child = ::fork();
        if (child == 0) {
            bool isGood = true;
            for (int n = 0; n < each && isGood; ++n)
                isGood = AuditAppender(file()).appendIntents({ exampleIntent() }).has_value();
            ::_exit(isGood ? 0 : 1);
        }
        children += child;
    }
    for (const pid_t child : std::as_const(children)) {
        int status = -1;
        ::waitpid(child, &status, 0);
        QCOMPARE(status, 0);
    }
    const Result<AuditVerdict> verdict = AuditLog(file()).inspect();
    VERIFY_RESULT(verdict);
    QVERIFY2(verdict->whole, qPrintable(verdict->fault));
    QCOMPARE(verdict->rows, 1 + programs * each);
    QCOMPARE(rawSql(file(), { QStringLiteral("PRAGMA integrity_check") }).toString(), QStringLiteral("ok"));
    QVERIFY(rawSql(file(), { QStringLiteral("PRAGMA journal_mode") }).toString() != QStringLiteral("wal"));
}

void AuditStorageTest::aLogOfAnEarlierVersionLeavesItsWriteAheadLog()
{
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent("lock:before") }));
    // Its program was killed: the last entry is in the write-ahead log alone.
    const int killed = inChild([this] {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("earlier"));
        database.setDatabaseName(file());
        QSqlQuery query(database.open() ? database : QSqlDatabase());
        query.exec(QStringLiteral("PRAGMA journal_mode = WAL"));
        query.exec(QStringLiteral("PRAGMA application_id = 7"));
        ::raise(SIGKILL);
        return false;
    });
    QVERIFY(WIFSIGNALED(killed));
    QVERIFY(QFile::exists(file() + QStringLiteral("-wal")));
    QCOMPARE(*AuditLog(file()).count({}), 1);
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent("lock:after") }));
    QVERIFY(!QFile::exists(file() + QStringLiteral("-wal")));
    QCOMPARE(rawSql(file(), { QStringLiteral("PRAGMA application_id") }).toInt(), 7);
    VERIFY_RESULT(AuditLog(file()).verify());
}

void AuditStorageTest::aReaderOfAnEarlierVersionKeepsNobodyFromWriting()
{
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent() }));
    {
        QSqlDatabase reader = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("reader"));
        reader.setDatabaseName(file());
        QVERIFY(reader.open());
        QSqlQuery query(reader);
        QVERIFY(query.exec(QStringLiteral("PRAGMA journal_mode = WAL")));
        QVERIFY(query.exec(QStringLiteral("SELECT * FROM entries")) && query.next());
        VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent() }));
    }
    QSqlDatabase::removeDatabase(QStringLiteral("reader"));
    QCOMPARE(*AuditLog(file()).count({}), 2);
    VERIFY_RESULT(AuditLog(file()).verify());
}

void AuditStorageTest::aKillLeavesTheLogWhole()
{
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent() }));
    // Wherever the kernel ends it: in the journal, and in the file itself.
    for (const rlim_t limit : { 600, 5000, 50'000, 300'000, 1'000'000 }) {
        const int status = inChild([this, limit] {
            const rlimit small { limit, limit };
            const rlimit noCore { 0, 0 };
            ::setrlimit(RLIMIT_CORE, &noCore);
            ::setrlimit(RLIMIT_FSIZE, &small);
            std::signal(SIGXFSZ, SIG_DFL);
            AuditIntent large = exampleIntent();
            large.reason = QString(3'000'000, QLatin1Char('x'));
            return AuditAppender(file()).appendIntents({ large }).has_value();
        });
        QVERIFY(WIFSIGNALED(status));
        const Result<qint64> count = AuditLog(file()).count({});
        VERIFY_RESULT(count);
        QCOMPARE(*count, 1);
        VERIFY_RESULT(AuditLog(file()).verify());
    }
    VERIFY_RESULT(AuditAppender(file()).appendIntents({ exampleIntent() }));
    VERIFY_RESULT(AuditLog(file()).verify());
}

void AuditStorageTest::aFullDiskAndAReadOnlyFolderAreNamed()
{
    const auto isToldBy = [](const Result<QList<qint64>>& written, const char* cause) {
        return !written && errorMessage(written.error()).contains(QLatin1StringView(cause));
    };
    for (const bool isFull : { true, false }) {
        SmallDisk disk;
        const AuditLog log(disk.path(QStringLiteral("audit.sqlite")));
        VERIFY_RESULT(AuditAppender(log.file()).appendIntents({ exampleIntent() }));
        if (isFull)
            disk.fill();
        else if (::geteuid() != 0 || !disk.makeReadOnly()) // a folder's mode does not protect the files in it
            QSKIP("a read-only file system needs the permission to mount");
        const auto written = AuditAppender(log.file()).appendIntents({ exampleIntent() });
        QVERIFY2(isToldBy(written, isFull ? disk.fullCause() : "read-only"),
            written ? "written" : qPrintable(errorMessage(written.error())));
        // Reading goes on, and the file beside the log still says how far it has come.
        QCOMPARE(*log.count({}), 1);
        VERIFY_RESULT(log.verify());
        QVERIFY(QFileInfo(auditHeadFile(log.file())).size() > 0);
    }
}

void AuditStorageTest::aDamagedHeadIsTold()
{
    const AuditLog log(file());
    VERIFY_RESULT(AuditAppender(log.file()).appendIntents({ exampleIntent() }));
    QVERIFY(QFile::resize(auditHeadFile(file()), 0));
    const Result<AuditVerdict> verdict = log.inspect();
    VERIFY_RESULT(verdict);
    QVERIFY(!verdict->whole);
    QVERIFY2(verdict->fault.contains(QStringLiteral(".head")), qPrintable(verdict->fault));
    VERIFY_RESULT(AuditAppender(log.file()).appendIntents({ exampleIntent() }));
    VERIFY_RESULT(log.verify());
}

QTEST_GUILESS_MAIN(AuditStorageTest)
#include "tst_auditstorage.moc"
