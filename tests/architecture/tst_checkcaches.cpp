// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testprograms.h"

#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

struct Outcome {
    int status = -1;
    QByteArray output;
};

/// Two small checkouts, `first` and `second`, that have the project's scripts and share their caches.
class TwoCheckouts {
public:
    TwoCheckouts()
    {
        for (const QByteArray& checkout : { "first/"_ba, "second/"_ba }) {
            for (const char* script : { "scripts/lint_cache.py", "scripts/lint_cpp.py", "scripts/lint_includes.py",
                     "scripts/lint_names.py", "cmake/cachedcompile.sh", ".ci/run" })
                write(checkout + script, fileContents(sourceDir("/") + QLatin1StringView(script)));

            write(checkout + ".clang-tidy", "Checks: '-*,modernize-use-nullptr'\n");
            write(checkout + "core/old.h", "#pragma once\nusing Handle = long;\n");
            write(checkout + "core/new.h", "#pragma once\n#include \"old.h\"\ninline Handle none() { return 0; }\n");
            write(checkout + "core/new.cpp", "#include <new.h>\ntypedef int Count;\nconst char* name = __FILE__;\n");
            write(checkout + "build/compile_commands.json",
                R"([{"command": "c++ -I)" + path(checkout).toUtf8() + R"(core -c new.cpp"}])");
        }
    }

    void write(const QByteArray& name, const QByteArray& text) const
    {
        QDir().mkpath(QFileInfo(path(name)).path());
        if (!writeFile(path(name), text)
            || !QFile::setPermissions(path(name), QFile::permissions(path(name)) | QFile::ExeOwner))
            qFatal("cannot write %s", name.constData());
    }

    [[nodiscard]] Outcome run(const QByteArray& checkout, const QByteArray& line) const
    {
        QProcessEnvironment environment;
        environment.insert(u"PATH"_s, path("bin") + u':' + qEnvironmentVariable("PATH"));
        environment.insert(u"XDG_CACHE_HOME"_s, path("cache"));
        environment.insert(u"HOME"_s, path("home"));

        QProcess shell;
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(path(checkout));
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s, { u"-c"_s, QString::fromUtf8(line) }, QIODevice::ReadOnly);
        return shell.waitForFinished(120'000) ? Outcome { shell.exitCode(), shell.readAll() } : Outcome();
    }

    /// `damage`: "overwritten" replaces the contents of each entry, and "not a folder" makes the cache unusable.
    void damageCaches(const QByteArray& damage) const
    {
        for (QDirIterator files(path("cache"), QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
            write(files.next().toUtf8(), "\xff damaged");
        if (damage == "not a folder") {
            QDir(path("cache")).removeRecursively();
            write("cache", {});
        }
    }

private:
    [[nodiscard]] QString path(const QByteArray& name) const
    {
        return QDir(QDir(m_folder.path()).canonicalPath()).filePath(QString::fromUtf8(name));
    }

    QTemporaryDir m_folder;
};

constexpr const char* lintCpp = "python3 -B scripts/lint_cpp.py build core/new.cpp core/new.h";
constexpr const char* compileThroughCache
    = R"(cd build && top=${PWD%/build} && ../cmake/cachedcompile.sh ccache "$top" \
    c++ -g -ffile-prefix-map="$top"=. -I"$top/core" -c "$top/core/new.cpp" -o new.o && test -s new.o)";

} // namespace

#define VERIFY_OUTCOME(call, expectedStatus, text)                                                                     \
    do {                                                                                                               \
        const Outcome outcome = (call);                                                                                \
        QVERIFY2(outcome.status == (expectedStatus) && outcome.output.contains(text), outcome.output.constData());     \
    } while (false)

#define SKIP_WITHOUT_LINTERS()                                                                                         \
    do {                                                                                                               \
        SKIP_WITHOUT(u"clang++-22"_s);                                                                                 \
        SKIP_WITHOUT(u"clang-tidy-22"_s);                                                                              \
    } while (false)

/// The caches of CI save time in another checkout, and never change a result.
class CheckCachesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWarmLintCacheHidesNoFinding_data();
    void aWarmLintCacheHidesNoFinding();
    void aFileIsLintedAgainIfAnInputChanges();
    void aMissingIncludeIsFound();
    void namesCollideAcrossBatches();
    void objectsAreSharedBetweenCheckouts();
    void aDamagedCacheOnlyCostsTime_data();
    void aDamagedCacheOnlyCostsTime();
    void everyStepIsTimedAndCanFailTheRun_data();
    void everyStepIsTimedAndCanFailTheRun();
};

void CheckCachesTest::aWarmLintCacheHidesNoFinding_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<QByteArray>("text");

    QTest::newRow("source") << "core/new.cpp"_ba
                            << "int* pointer = 0;\n"_ba;
    QTest::newRow("header") << "core/new.h"_ba
                            << "#pragma once\ninline int* none() { return 0; }\n"_ba;
    QTest::newRow("header that is not linted") << "core/old.h"_ba
                                               << "#pragma once\nusing Handle = void*;\n"_ba;
    QTest::newRow("stricter configuration") << ".clang-tidy"_ba
                                            << "Checks: '-*,modernize-use-using'\n"_ba;
    QTest::newRow("another version") << "../bin/clang-tidy-22"_ba
                                     << "#!/bin/sh\necho 'core/new.h:1:1: warning: new'\n"_ba;
}

void CheckCachesTest::aWarmLintCacheHidesNoFinding()
{
    SKIP_WITHOUT_LINTERS();
    QFETCH(const QByteArray, file);
    QFETCH(const QByteArray, text);
    const TwoCheckouts checkouts;
    VERIFY_OUTCOME(checkouts.run("first", lintCpp), 0, "0 of 1 batches were unchanged");
    VERIFY_OUTCOME(checkouts.run("second", lintCpp), 0, "1 of 1 batches were unchanged");

    checkouts.write("second/" + file, text);
    VERIFY_OUTCOME(checkouts.run("second", lintCpp), 1, "warning");
    VERIFY_OUTCOME(checkouts.run("second", lintCpp), 1, "warning");
}

void CheckCachesTest::aFileIsLintedAgainIfAnInputChanges()
{
    const TwoCheckouts checkouts;
    checkouts.write("bin/linter", "#!/bin/sh\necho \"checking $*.\"\n[ $1 = --version ] || ! grep bad \"$@\"\n");
    const QByteArray lint = "python3 -B scripts/lint_cache.py --input .clang-tidy linter -- core/new.h core/old.h";
    VERIFY_OUTCOME(checkouts.run("first", lint), 0, "checking core/new.h core/old.h.");
    QCOMPARE(checkouts.run("second", lint).output, QByteArray());

    checkouts.write("second/core/old.h", "bad");
    VERIFY_OUTCOME(checkouts.run("second", lint), 1, "checking core/old.h.");
    VERIFY_OUTCOME(checkouts.run("second", lint), 1, "checking core/old.h.");

    checkouts.write("first/.clang-tidy", "stricter");
    VERIFY_OUTCOME(checkouts.run("first", lint), 0, "checking core/new.h core/old.h.");
}

void CheckCachesTest::aMissingIncludeIsFound()
{
    SKIP_WITHOUT(u"clang++-22"_s);
    SKIP_WITHOUT(u"git"_s);
    constexpr const char* check = "python3 -B scripts/lint_includes.py build $(git write-tree)";
    const TwoCheckouts checkouts;
    checkouts.write("first/core/user.cpp", "#include \"new.h\"\nHandle handle;\n");
    VERIFY_OUTCOME(checkouts.run("first", "git init -q && git add core"), 0, "");
    VERIFY_OUTCOME(checkouts.run("first", check), 0, "compiling 0 changed files");

    checkouts.write("first/core/added.cpp", "#include \"old.h\"\nHandle added;\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 0, "compiling 1 changed files");
    checkouts.write("first/core/added.cpp", "Handle added;\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 1, "core/added.cpp does not compile by itself");

    // So many files would share a precompiled header.
    for (int i = 0; i < 8; ++i)
        checkouts.write("first/ui/" + QByteArray::number(i) + ".cpp", "#include <cstddef>\nstd::size_t size;\n");
    checkouts.write("first/ui/lacking.cpp", "std::size_t size;\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 1, "ui/lacking.cpp does not compile by itself");

    checkouts.write("first/core/new.h", "#pragma once\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 1, "core/user.cpp does not compile by itself");
}

void CheckCachesTest::namesCollideAcrossBatches()
{
    SKIP_WITHOUT(u"clang++-22"_s);
    constexpr const char* check = "python3 -B scripts/lint_names.py build";
    const TwoCheckouts checkouts;
    checkouts.write("first/build/compile_commands.json",
        R"([{"command": "c++", "file": "build/lockscope_core.dir/Unity/0.cxx"},
            {"command": "c++", "file": "build/lockscope_fast.dir/Unity/0.cxx"},
            {"command": "c++", "file": "build/lockscope_ui.dir/Unity/0.cxx"}])");
    for (const QByteArray& target : { "core"_ba, "fast"_ba, "ui"_ba })
        checkouts.write("first/build/lockscope_" + target + ".dir/Unity/0.cxx", "#include \"" + target + ".cpp\"\n");

    checkouts.write("first/core.cpp", "namespace { int most; }\n");
    checkouts.write("first/fast.cpp", "namespace { int least; }\n");
    checkouts.write("first/ui.cpp", "namespace { int most; }\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 0, "in 2 libraries");

    checkouts.write("first/fast.cpp", "namespace { int most; }\n");
    VERIFY_OUTCOME(checkouts.run("first", check), 1, "fast.cpp:1:17: error: redefinition of 'most'");
}

void CheckCachesTest::objectsAreSharedBetweenCheckouts()
{
    SKIP_WITHOUT(u"ccache"_s);
    const TwoCheckouts checkouts;
    VERIFY_OUTCOME(checkouts.run("first", compileThroughCache), 0, "");
    VERIFY_OUTCOME(checkouts.run("second", compileThroughCache), 0, "");
    VERIFY_OUTCOME(checkouts.run("second", "ccache --print-stats"), 0, "\ncache_miss\t1\n");

    checkouts.write("second/core/old.h", "#error changed\n");
    VERIFY_OUTCOME(checkouts.run("second", compileThroughCache), 1, "changed");
}

void CheckCachesTest::aDamagedCacheOnlyCostsTime_data()
{
    QTest::addColumn<QByteArray>("damage");
    QTest::newRow("overwritten") << "overwritten"_ba;
    QTest::newRow("not a folder") << "not a folder"_ba;
}

void CheckCachesTest::aDamagedCacheOnlyCostsTime()
{
    SKIP_WITHOUT_LINTERS();
    SKIP_WITHOUT(u"ccache"_s);
    QFETCH(const QByteArray, damage);
    const TwoCheckouts checkouts;
    VERIFY_OUTCOME(checkouts.run("first", lintCpp), 0, "");
    VERIFY_OUTCOME(checkouts.run("first", compileThroughCache), 0, "");

    checkouts.damageCaches(damage);
    VERIFY_OUTCOME(checkouts.run("second", lintCpp), 0, "0 of 1 batches were unchanged");
    VERIFY_OUTCOME(checkouts.run("second", compileThroughCache), 0, "");
    VERIFY_OUTCOME(checkouts.run("second", "nm build/new.o"), 0, "name");
}

void CheckCachesTest::everyStepIsTimedAndCanFailTheRun_data()
{
    QTest::addColumn<QByteArray>("failing");
    for (const char* step : { "none", "linters", "tests", "servers", "libraries", "sanitizers" })
        QTest::newRow(step) << QByteArray(step);
}

void CheckCachesTest::everyStepIsTimedAndCanFailTheRun()
{
#ifndef Q_OS_LINUX
    QSKIP(".ci/run needs Linux");
#endif
    QFETCH(const QByteArray, failing);
    const TwoCheckouts checkouts;
    checkouts.write("first/scripts/packages.sh", R"(packages_build=() packages_run=() packages_test=()
        packages_lint=() packages_sanitize=()
        say() { echo "$*"; }; complain() { echo "$*"; }
        ensure_toolchain() { :; }; ensure_packages() { :; }; build_preset() { :; })");
    checkouts.write("first/tests/libraries/run.sh", "#!/bin/sh\n");
    checkouts.write("first/scripts/try-servers.sh", "#!/bin/sh\n[ $FAILING != servers ]\n");
    checkouts.write("first/scripts/lint.sh", "#!/bin/sh\n[ $FAILING != linters ]\n");
    checkouts.write(
        "bin/ctest", "#!/bin/sh\necho '1/1 Test #4: tst_slow ...***Failed  100.20 sec'; [ $FAILING != sanitizers ]");
    checkouts.write("first/test.sh", R"(#!/bin/sh
        if [ "$1" = --libraries ]; then exec [ $FAILING != libraries ]; fi
        for n in $(seq 12); do echo " $n/12 Test  #$n: tst_n$n ......   Passed   $n.50 sec"; done
        [ $FAILING != tests ])");

    const Outcome run = checkouts.run("first", "FAILING=" + failing + " .ci/run");
    const QByteArray summary = run.output.mid(run.output.indexOf("the ten slowest")).simplified();
    QCOMPARE(run.status, failing == "none" ? 0 : 1);
    QVERIFY2(summary.contains("tests: 100 s tst_slow (sanitizers) 12 s tst_n12 (tests)"), summary.constData());
    QCOMPARE(summary.count("tst_"), 10);
    for (const QByteArray& step : { "linters"_ba, "tests"_ba, "servers"_ba, "libraries"_ba, "sanitizers"_ba }) {
        const QByteArray line = " s " + step + (step == failing ? " FAILED" : " passed");
        QVERIFY2(summary.contains(line), summary.constData());
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CheckCachesTest)
#include "tst_checkcaches.moc"
