// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/version.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testprograms.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QMimeDatabase>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

/// `cmake --install` gives programs that run without the checkout, and a desktop application that is found.
class InstallTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void everyFileIsThere_data();
    void everyFileIsThere();
    void nothingNeedsTheCheckout();
    void noLibraryComesFromTheCheckout();
    void noLibraryComesFromTheCompiler();
    void thePackagesAgreeWithTheBuild();
    void programsAreFoundUnderAnyFolder_data();
    void programsAreFoundUnderAnyFolder();
    void theServicesAreConfined_data();
    void theServicesAreConfined();
    void theUserServiceNeedsNoUserNamespace();
    void theServiceHasAStaticGroup();
    void theCliRuns();
    void theCliHasAllItNeeds();
#ifdef LOCKSCOPE_HAS_GUI
    void theProgramRuns();
    void theManualsOptionsOmitDependencies();
    void theProgramHasAllItNeeds();
    void recordingsAreRecognised();
    void theDesktopFileIsValid();
    void theMetainfoIsValid();
#endif

private:
    [[nodiscard]] QString installed(const char* path) const { return m_prefix.filePath(QString::fromUtf8(path)); }

    QTemporaryDir m_prefix;
};

namespace {

struct Ended {
    int status = -1;
    QString output;
};

/// As on another machine: in the root folder, with a home of its own.
Ended run(const QString& program, const QStringList& arguments, const QString& language = QStringLiteral("en"))
{
    static const QTemporaryDir home;
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const char* name : { "HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME" })
        environment.insert(QString::fromLatin1(name), home.path());
    environment.insert(QStringLiteral("LOCKSCOPE_LANGUAGE"), language);
    process.setProcessEnvironment(environment);
    process.setWorkingDirectory(QDir::rootPath());
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments, QIODevice::ReadOnly);
    if (!process.waitForFinished(60000))
        return { -1,
            program + QStringLiteral(": ") + process.errorString()
                + QStringLiteral(" (./test.sh installs what the tests need)") };
    return { process.exitCode(), QString::fromUtf8(process.readAll()) };
}

} // namespace

void InstallTest::initTestCase()
{
    const Ended install = run(QStringLiteral(LOCKSCOPE_CMAKE),
        { QStringLiteral("--install"), lockscope::buildDir(), QStringLiteral("--prefix"), m_prefix.path() });
    QVERIFY2(install.status == 0, qPrintable(install.output));
}

/// Neither as a file to open nor as a place where libraries are looked for.
void InstallTest::nothingNeedsTheCheckout()
{
#ifndef NDEBUG
    QSKIP("for debuggers, this build names its sources");
#endif
    int files = 0;
    for (QDirIterator installed(m_prefix.path(), QDir::Files, QDirIterator::Subdirectories); installed.hasNext();) {
        QFile file(installed.next());
        // Conda writes the path of its environment into libraries; noLibraryComesFromTheCheckout() covers these.
        if (file.fileName().contains(u"/lib/lockscope/") && !installed.fileName().startsWith(u"lockscope"))
            continue;
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray bytes = file.readAll();
        for (const QByteArray& folder : { lockscope::sourceDir("/").toUtf8(), lockscope::buildDir("/").toUtf8() })
            QVERIFY2(!bytes.contains(folder), qPrintable(file.fileName()));
        ++files;
    }
    QVERIFY(files >= 5);
}

void InstallTest::noLibraryComesFromTheCheckout()
{
    QStringList arguments { QStringLiteral("LD_DEBUG=files"), QStringLiteral("PATH=/usr/bin:/bin") };
#ifdef LOCKSCOPE_HAS_GUI
    arguments << installed("bin/lockscope") << QStringLiteral("--screenshot") << installed("loaded.png")
              << lockscope::sourceDir("/tests/core/recording/samples/version1.lockrec");
#else
    arguments << installed("bin/lockscope-cli") << QStringLiteral("--version");
#endif
    const Ended started = run(QStringLiteral("env"), arguments);
    QVERIFY2(started.status == 0, qPrintable(started.output.right(2000)));
    const QStringList loaded = started.output.split(u'\n').filter(QStringLiteral("calling init:"));
    if (loaded.isEmpty())
        QSKIP("the dynamic linker of glibc is not installed");
    QCOMPARE(loaded.filter(lockscope::sourceDir("/")), QStringList());
}

/// The libstdc++ of Debian is older than the compiler's.
void InstallTest::noLibraryComesFromTheCompiler()
{
#if !defined(Q_OS_LINUX) || defined(Q_CC_CLANG) || defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    QSKIP("only GCC on Linux links the runtime statically, and not with sanitizers");
#endif
    if (QFileInfo::exists(installed("lib/lockscope/bin")))
        QSKIP("a conda installation carries its runtime");
    SKIP_WITHOUT(QStringLiteral("readelf"));
    QStringList arguments { QStringLiteral("--dynamic"), installed("bin/lockscope-cli") };
#ifdef LOCKSCOPE_HAS_GUI
    arguments << installed("bin/lockscope");
#endif
    const Ended listed = run(QStandardPaths::findExecutable(QStringLiteral("readelf")), arguments);
    QVERIFY2(listed.status == 0 && listed.output.contains(u"libQt6Core"), qPrintable(listed.output));
    static const QRegularExpression runtime(QStringLiteral(R"(libstdc\+\+|libgcc_s|\(RPATH\)|\(RUNPATH\))"));
    QCOMPARE(listed.output.split(u'\n').filter(runtime), QStringList());
}

void InstallTest::everyFileIsThere_data()
{
    QTest::addColumn<QString>("path");
    const auto row = [](const char* path) { QTest::newRow(path) << QString::fromUtf8(path); };
    row("bin/lockscope-cli");
    row("share/man/man1/lockscope-cli.1");
    row("share/bash-completion/completions/lockscope-cli");
    row("share/zsh/site-functions/_lockscope-cli");
    row("share/fish/vendor_completions.d/lockscope-cli.fish");
    row("share/lockscope/prometheus-rules.yml");
    row("share/lockscope/grafana-dashboard.json");
    row("share/lockscope/output.schema.json");
    row("lib/systemd/system/lockscope-record@.service");
    row("lib/systemd/user/lockscope-record.service");
    row("lib/sysusers.d/lockscope.conf");
    row("share/lockscope/lockscope-recorder.yaml");
#ifdef LOCKSCOPE_HAS_GUI
    row("bin/lockscope");
    row("share/man/man1/lockscope.1");
    row("share/applications/org.lockscope.Lockscope.desktop");
    row("share/icons/hicolor/scalable/apps/org.lockscope.Lockscope.svg");
    row("share/metainfo/org.lockscope.Lockscope.metainfo.xml");
    row("share/mime/packages/org.lockscope.Lockscope.xml");
    row("share/icons/hicolor/scalable/mimetypes/application-x-lockscope-recording.svg");
#endif
}

void InstallTest::everyFileIsThere()
{
    QFETCH(QString, path);
    QVERIFY(QFileInfo(m_prefix.filePath(path)).size() > 0);
}

void InstallTest::theCliRuns()
{
    const Ended version = run(installed("bin/lockscope-cli"), { QStringLiteral("--version") });
    QVERIFY2(version.status == 0, qPrintable(version.output));
    QVERIFY2(version.output.contains(lockscope::productVersion()), qPrintable(version.output));
}

void InstallTest::programsAreFoundUnderAnyFolder_data()
{
    QTest::addColumn<QString>("launcher");
    for (const char* launcher : {
             "lib/systemd/system/lockscope-record@.service",
             "lib/systemd/user/lockscope-record.service",
#ifdef LOCKSCOPE_HAS_GUI
             "share/applications/org.lockscope.Lockscope.desktop",
#endif
         })
        QTest::newRow(launcher) << QString::fromLatin1(launcher);
}

/// By systemd and by desktops, which look in the system's folders only.
void InstallTest::programsAreFoundUnderAnyFolder()
{
    QFETCH(QString, launcher);
    QFile file(m_prefix.filePath(launcher));
    QVERIFY(file.open(QIODevice::ReadOnly));
    static const QRegularExpression started(
        QStringLiteral("^Exec[A-Za-z]*=\"([^\"]+)\""), QRegularExpression::MultilineOption);
    const QString program = started.match(QString::fromUtf8(file.readAll())).captured(1);
    QVERIFY2(program.startsWith(m_prefix.path()) && QFileInfo(program).isExecutable(), qPrintable(program));
}

void InstallTest::theServicesAreConfined_data()
{
    QTest::addColumn<QString>("unit");
    QTest::addColumn<int>("mostExposure"); // ten times as systemd shows it
    QTest::newRow("system") << QStringLiteral("lib/systemd/system/lockscope-record@.service") << 20;
    // systemd-analyze rates this unit as if it ran as root, with all capabilities.
    QTest::newRow("user") << QStringLiteral("lib/systemd/user/lockscope-record.service") << 65;
}

void InstallTest::theServicesAreConfined()
{
    QFETCH(QString, unit);
    const QString analyze = QStandardPaths::findExecutable(QStringLiteral("systemd-analyze"));
    if (analyze.isEmpty())
        QSKIP("the package systemd is not installed");
    QFETCH(int, mostExposure);
    const Ended judged = run(analyze,
        { QStringLiteral("security"), QStringLiteral("--offline=yes"),
            QStringLiteral("--threshold=%1").arg(mostExposure), QStringLiteral("--no-pager"),
            m_prefix.filePath(unit) });
    QVERIFY2(judged.status == 0, qPrintable(judged.output));
}

/// In a user namespace, root's files belong to nobody, and ssh rejects its system configuration.
void InstallTest::theUserServiceNeedsNoUserNamespace()
{
    QFile file(installed("lib/systemd/user/lockscope-record.service"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    static const QRegularExpression setting(
        QStringLiteral("^(Private|Protect|ProcSubset|Capability|Ambient|Bind|Temporary|Root|\\w+Paths)\\w*="),
        QRegularExpression::MultilineOption);
    QCOMPARE(setting.match(QString::fromUtf8(file.readAll())).captured(), QString());
}

void InstallTest::theServiceHasAStaticGroup()
{
    const QString sysusers = QStandardPaths::findExecutable(QStringLiteral("systemd-sysusers"));
    if (sysusers.isEmpty())
        QSKIP("the package systemd is not installed");
    const QTemporaryDir root;
    QVERIFY(QDir(root.path()).mkdir(QStringLiteral("etc")));
    const Ended created = run(sysusers,
        { QStringLiteral("--dry-run"), QStringLiteral("--root"), root.path(),
            installed("lib/sysusers.d/lockscope.conf") });
    QVERIFY2(created.output.contains(u"group 'lockscope'") && created.output.contains(u"user 'lockscope'"),
        qPrintable(created.output));
}

/// debian/ repeats what CMakeLists.txt and scripts/packages.sh say.
void InstallTest::thePackagesAgreeWithTheBuild()
{
    const auto textOf = [](const char* path) -> QString {
        QFile file(lockscope::sourceDir("/") + QString::fromLatin1(path));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    };
    const QString changes = textOf("debian/changelog");
    QVERIFY2(
        changes.startsWith(QStringLiteral("lockscope (%1)").arg(lockscope::productVersion())), qPrintable(changes));
    static const QRegularExpression list(QStringLiteral("packages_build=\\(([^)]*)\\)"));
    static const QRegularExpression remark(QStringLiteral("#[^\n]*"));
    const QString needed = list.match(textOf("scripts/packages.sh")).captured(1).remove(remark);
    const QString control = textOf("debian/control");
    QVERIFY(needed.contains(QStringLiteral("ninja-build")));
    for (const QString& package : needed.simplified().split(QLatin1Char(' '))) {
        const bool isBuildEssential = package == u"binutils" || package == u"libc6-dev";
        QVERIFY2(isBuildEssential || control.contains(package), qPrintable(package));
    }
}

/// Scripts, families, translations, and the sandbox.
void InstallTest::theCliHasAllItNeeds()
{
    const QString cli = installed("bin/lockscope-cli");
    const Ended held = run(cli,
        { QStringLiteral("--uri"), QStringLiteral("sandbox:"), QStringLiteral("acquire"), QStringLiteral("lock:a"),
            QStringLiteral("--"), QStringLiteral("echo"), QStringLiteral("held") });
    QVERIFY2(held.status == 0 && held.output.contains(QStringLiteral("held")), qPrintable(held.output));
    const Ended families = run(cli, { QStringLiteral("families") });
    QVERIFY2(families.output.contains(QStringLiteral("sidekiq-throttled")), qPrintable(families.output));
    const Ended chinese = run(cli, { QStringLiteral("--help") }, QStringLiteral("zh_CN"));
    QVERIFY2(chinese.output.contains(QStringLiteral("锁")), qPrintable(chinese.output));
}

#ifdef LOCKSCOPE_HAS_GUI
void InstallTest::theProgramHasAllItNeeds()
{
    const QString picture = m_prefix.filePath(QStringLiteral("window.png"));
    const Ended painted
        = run(installed("bin/lockscope"), { QStringLiteral("--sandbox"), QStringLiteral("--screenshot"), picture });
    // Qt names what it misses, an icon say, by its place in the program.
    QVERIFY2(painted.status == 0 && !painted.output.contains(QStringLiteral(":/")), qPrintable(painted.output));
    QVERIFY(QFileInfo(picture).size() > 0);
}

void InstallTest::theProgramRuns()
{
    const Ended version = run(installed("bin/lockscope"), { QStringLiteral("--version") });
    QVERIFY2(version.status == 0, qPrintable(version.output));
    QVERIFY2(version.output.contains(lockscope::productVersion()), qPrintable(version.output));
}

/// By its name, and by how it begins.
void InstallTest::theManualsOptionsOmitDependencies()
{
    const QByteArray manual = lockscope::fileContents(lockscope::sourceDir("/docs/reference/installation.md"));
    const QByteArray cache = lockscope::fileContents(lockscope::buildDir("/CMakeCache.txt"));
    const QTemporaryDir build;
    QStringList arguments { QStringLiteral("-S") + lockscope::sourceDir(), QStringLiteral("-B") + build.path(),
        QStringLiteral("-GNinja"), QStringLiteral("-DLOCKSCOPE_TESTS=OFF") };
    static const QRegularExpression toolchain(
        QStringLiteral("^(CMAKE_(C|CXX)_COMPILER|CMAKE_PREFIX_PATH|LOCKSCOPE_CONDA_ENVIRONMENT):.*"),
        QRegularExpression::MultilineOption);
    for (const QRegularExpressionMatch& entry : toolchain.globalMatch(QString::fromUtf8(cache)))
        arguments += QStringLiteral("-D") + entry.captured();

    for (const auto& [option, definition] :
        { std::pair("-DCMAKE_DISABLE_FIND_PACKAGE_Qt6Keychain=ON", "LOCKSCOPE_NO_KEYCHAIN"),
            std::pair("-DLOCKSCOPE_DBUS=OFF", "LOCKSCOPE_NO_DBUS") }) {
        QVERIFY2(manual.contains(option), option);
        const Ended cmake = run(QStringLiteral(LOCKSCOPE_CMAKE), arguments + QStringList(QString::fromLatin1(option)));
        QVERIFY2(cmake.status == 0, qPrintable(cmake.output));
        QVERIFY2(lockscope::fileContents(build.filePath(QStringLiteral("build.ninja"))).contains(definition), option);
    }
}

void InstallTest::recordingsAreRecognised()
{
    qputenv("XDG_DATA_DIRS", QFile::encodeName(installed("share") + QStringLiteral(":/usr/share")));
    const QMimeDatabase types;
    const QString wanted = QStringLiteral("application/x-lockscope-recording");
    QCOMPARE(types.mimeTypeForFile(QStringLiteral("night.lockrec"), QMimeDatabase::MatchExtension).name(), wanted);
    QCOMPARE(types.mimeTypeForData(QByteArray("LOCKSCOPE-RECORDING\n\0\1", 22)).name(), wanted);
}

void InstallTest::theDesktopFileIsValid()
{
    SKIP_WITHOUT(QStringLiteral("desktop-file-validate"));
    const Ended validation = run(
        QStringLiteral("desktop-file-validate"), { installed("share/applications/org.lockscope.Lockscope.desktop") });
    QVERIFY2(validation.status == 0 && validation.output.isEmpty(), qPrintable(validation.output));
}

void InstallTest::theMetainfoIsValid()
{
    SKIP_WITHOUT(QStringLiteral("appstreamcli"));
    const Ended validation = run(QStringLiteral("appstreamcli"),
        { QStringLiteral("validate"), QStringLiteral("--no-net"), QStringLiteral("--no-color"),
            installed("share/metainfo/org.lockscope.Lockscope.metainfo.xml") });
    QVERIFY2(validation.output.contains(QStringLiteral("alidation")), qPrintable(validation.output));
    for (const QString& line : validation.output.split(QLatin1Char('\n'))) {
        // The project has no home page to name yet; newer versions of the tool warn of that.
        const bool excused = line.contains(QStringLiteral("url-homepage-missing"));
        const bool fault = line.startsWith(QStringLiteral("E:")) || line.startsWith(QStringLiteral("W:"));
        QVERIFY2(excused || !fault, qPrintable(validation.output));
    }
}
#endif

QTEST_GUILESS_MAIN(InstallTest)
#include "tst_install.moc"
