// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"

#include "support/savetrials.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFileInfo>

#include <sys/stat.h>
#include <unistd.h>

using namespace lockscope;

namespace {

int modeOf(const QString& path)
{
    struct stat found { };
    return ::stat(QFile::encodeName(path).constData(), &found) == 0 ? int(found.st_mode & 0777) : -1;
}

} // namespace

class SaveFileTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void keepsTheOldFileWhateverFails();
    void writesNothingWithoutCommit();
    void keepsPermissions();
    void followsLinks();
    void writesPipesAndDevicesInPlace();
    void doesNotReplaceItsOwnOutput();
    void namesTheCause_data();
    void namesTheCause();
    void namesTheOwner();
    void tellsBeforehand();
    void makesFolders();
    void tellsWhoKeepsItLocked();

private:
    [[nodiscard]] QString path(const QString& name) const { return m_folder->filePath(name); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

void SaveFileTest::init() { m_folder = std::make_unique<QTemporaryDir>(); }

void SaveFileTest::keepsTheOldFileWhateverFails()
{
    VERIFY_SAVES_SAFELY(QStringLiteral("list"), "what was there\n",
        [](const QString& file) { return saveFile(file, QByteArray(100'000, 'x')); });
    // The last piece, which is written when all of it has been taken, counts like the others.
    SmallDisk disk;
    VERIFY_RESULT(saveFile(disk.path(QStringLiteral("list")), "old"));
    disk.fill();
    QVERIFY(!saveFile(disk.path(QStringLiteral("list")), "a line of twenty bytes and more"));
    QCOMPARE(fileContents(disk.path(QStringLiteral("list"))), QByteArray("old"));
}

void SaveFileTest::writesNothingWithoutCommit()
{
    {
        SaveFile file(path(QStringLiteral("new")));
        file.write("half");
    }
    QVERIFY(QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot).isEmpty());
}

void SaveFileTest::keepsPermissions()
{
    VERIFY_RESULT(saveFile(path(QStringLiteral("file")), "one"));
    QCOMPARE(modeOf(path(QStringLiteral("file"))), 0600);
    QCOMPARE(::chmod(QFile::encodeName(path(QStringLiteral("file"))).constData(), 0644), 0);
    VERIFY_RESULT(saveFile(path(QStringLiteral("file")), "two"));
    QCOMPARE(fileContents(path(QStringLiteral("file"))), QByteArray("two"));
    QCOMPARE(modeOf(path(QStringLiteral("file"))), 0644);
}

void SaveFileTest::followsLinks()
{
    QVERIFY(QDir(m_folder->path()).mkdir(QStringLiteral("dotfiles")));
    const QString link = path(QStringLiteral("link"));
    QCOMPARE(::symlink("dotfiles/file", QFile::encodeName(link).constData()), 0);
    for (const QByteArray& text : { QByteArray("first"), QByteArray("second") }) { // the first makes the file
        VERIFY_RESULT(saveFile(link, text));
        QVERIFY(QFileInfo(link).isSymLink());
        QCOMPARE(fileContents(path(QStringLiteral("dotfiles/file"))), text);
    }
    QCOMPARE(::symlink("round", QFile::encodeName(path(QStringLiteral("round"))).constData()), 0);
    QVERIFY(!saveFile(path(QStringLiteral("round")), "text"));
}

void SaveFileTest::writesPipesAndDevicesInPlace()
{
    int ends[2] {};
    QCOMPARE(::pipe(ends), 0);
    VERIFY_RESULT(saveFile(QStringLiteral("/dev/fd/%1").arg(ends[1]), "through"));
    char read[16] {};
    QCOMPARE(::read(ends[0], read, sizeof read), 7);
    QCOMPARE(QByteArray(read), QByteArray("through"));
    ::close(ends[0]);
    ::close(ends[1]);
    const Status full = saveFile(QStringLiteral("/dev/full"), "text");
    QVERIFY(!full);
    QVERIFY2(full.error().detail.contains(QStringLiteral("space")), qPrintable(full.error().detail));
}

// `--report /dev/stdout >>log`: what the log has already stays there.
void SaveFileTest::doesNotReplaceItsOwnOutput()
{
    const QString log = path(QStringLiteral("log"));
    VERIFY_RESULT(saveFile(log, "line one\n"));
    const int before = ::dup(STDOUT_FILENO);
    QFile redirected(log);
    QVERIFY(redirected.open(QIODevice::Append));
    ::dup2(redirected.handle(), STDOUT_FILENO);
    const Status saved = saveFile(QStringLiteral("/dev/stdout"), "the report\n");
    const Status possible = canSaveFile(QStringLiteral("/dev/stdout"));
    ::dup2(before, STDOUT_FILENO);
    ::close(before);
    VERIFY_RESULT(saved);
    VERIFY_RESULT(possible);
    QCOMPARE(fileContents(log), QByteArray("line one\nthe report\n"));
}

void SaveFileTest::namesTheCause_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("cause");
    QTest::newRow("no folder") << QStringLiteral("nowhere/file") << QStringLiteral("does not exist");
    QTest::newRow("a folder") << QStringLiteral(".") << QStringLiteral("the path is a folder");
    QTest::newRow("no name") << QString() << QStringLiteral("folder");
}

void SaveFileTest::namesTheCause()
{
    QFETCH(QString, name);
    QFETCH(QString, cause);
    const QString file = name.isEmpty() ? QString() : path(name);
    const Status saved = saveFile(file, "text");
    QVERIFY(!saved);
    QCOMPARE(saved.error().kind, ErrorKind::Storage);
    QVERIFY2(saved.error().detail.contains(cause), qPrintable(saved.error().detail));
    QVERIFY(saved.error().detail.startsWith(file));
}

void SaveFileTest::namesTheOwner()
{
    if (::geteuid() != 0)
        QSKIP("only root can make a file that belongs to somebody else");
    constexpr uid_t somebody = 65534;
    const QString file = path(QStringLiteral("file"));
    VERIFY_RESULT(saveFile(file, "old"));
    QCOMPARE(::chmod(QFile::encodeName(file).constData(), 0644), 0);
    QCOMPARE(::chmod(QFile::encodeName(m_folder->path()).constData(), 0755), 0);
    QCOMPARE(::seteuid(somebody), 0);
    const Status changed = saveFile(file, "new");
    const Status made = saveFile(path(QStringLiteral("another")), "new");
    QCOMPARE(::seteuid(0), 0);
    QVERIFY(!changed);
    QVERIFY2(
        changed.error().detail.contains(QStringLiteral("file belongs to root")), qPrintable(changed.error().detail));
    QVERIFY(!made);
    QVERIFY2(made.error().detail.contains(QStringLiteral("folder belongs to root")), qPrintable(made.error().detail));
    QCOMPARE(fileContents(file), QByteArray("old"));

    // What root saves for somebody stays theirs.
    QCOMPARE(::chown(QFile::encodeName(file).constData(), somebody, somebody), 0);
    VERIFY_RESULT(saveFile(file, "new"));
    QCOMPARE(QFileInfo(file).ownerId(), uint(somebody));
}

void SaveFileTest::tellsBeforehand()
{
    const QString file = path(QStringLiteral("file"));
    VERIFY_RESULT(canSaveFile(file));
    QVERIFY(!QFileInfo::exists(file));
    QVERIFY(!canSaveFile(path(QStringLiteral("nowhere/file"))));
    SmallDisk disk;
    if (disk.makeReadOnly()) // root can write into any folder where it may not mount one
        QVERIFY(!canSaveFile(disk.path(QStringLiteral("file"))));
}

void SaveFileTest::makesFolders()
{
    const QString file = path(QStringLiteral("one/two/file"));
    VERIFY_RESULT(makeFolderOf(file));
    VERIFY_RESULT(makeFolderOf(file));
    VERIFY_RESULT(saveFile(file, "text"));
    QCOMPARE(modeOf(path(QStringLiteral("one"))), 0700);
    const Status below = makeFolderOf(file + QStringLiteral("/three"));
    QVERIFY(below); // it is there, though it is a file: saving tells that
    QVERIFY(!saveFile(file + QStringLiteral("/three"), "text"));
}

void SaveFileTest::tellsWhoKeepsItLocked()
{
    const QString file = path(QStringLiteral("file"));
    FileLock mine(file);
    VERIFY_RESULT(mine.take());
    FileLock other(file);
    const Status taken = other.take(std::chrono::milliseconds(0));
    QVERIFY(!taken);
    QVERIFY2(taken.error().detail.contains(QString::number(::getpid())), qPrintable(taken.error().detail));
}

QTEST_GUILESS_MAIN(SaveFileTest)
#include "tst_savefile.moc"
