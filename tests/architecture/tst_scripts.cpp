// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testprograms.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <algorithm>
#include <memory>
#include <optional>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

struct ScriptResult {
    int status = -1;
    QByteArray errors;
    QByteArray calls; ///< one line for each call of a stub
};

/// Shell code that answers `cmake --version`.
QByteArray cmakeVersionReply(const QByteArray& version)
{
    return "[ \"$1\" != --version ] || { echo cmake version " + version + "; exit; }\n";
}

/// A copy of the scripts on a simulated system. Its PATH has a few POSIX tools, and stubs that only log their calls.
class StubSystem {
public:
    /// `traits`: the words that addTrait() knows, separated by spaces.
    explicit StubSystem(const QByteArray& traits)
    {
        for (const char* file : { "run.sh", "test.sh", "scripts/packages.sh", "scripts/install.sh", "environment.yml",
                 "CMakePresets.json" })
            write("checkout/"_ba + file, fileContents(sourceDir("/") + QLatin1StringView(file)));
        environment.insert(u"PATH"_s, path("bin"));
        environment.insert(u"SYSTEM"_s, m_folder.path());
        stub("uname", "echo Linux");
        stub("id", "echo 1000");
        stub("ctest", "");
        addCompiler("g++ (GCC)", "16.2.0");
        stub("cmake",
            R"([ "$1" = --preset ] || exit 0
            mkdir -p build/$2/app/gui build/$2/app/cli && touch build/$2/build.ninja
            ln -sf "$SYSTEM/program" build/$2/app/gui/lockscope
            ln -sf "$SYSTEM/program" build/$2/app/cli/lockscope-cli)");
        write("program", "#!/bin/sh\necho \"started ${0##*/build/} $* with $PATH\" >>\"$SYSTEM/calls\"\n");
        for (const char* tool : { "cat", "dirname", "env", "grep", "ln", "mkdir", "mktemp", "nice", "readlink", "rm",
                 "sed", "sort", "touch" })
            link(tool);
        link(QStandardPaths::findExecutable(u"perl"_s).isEmpty() ? "flock" : "perl");
        for (const QByteArray& trait : traits.split(' '))
            addTrait(trait);
    }

    [[nodiscard]] QString path(const QByteArray& name) const { return m_folder.filePath(QString::fromUtf8(name)); }

    void write(const QByteArray& name, const QByteArray& text) const
    {
        QDir().mkpath(QFileInfo(path(name)).path());
        QFile file(path(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) < 0
            || !file.setPermissions(file.permissions() | QFile::ExeOwner))
            qFatal("cannot write %s", name.constData());
    }

    void stub(const QByteArray& name, const QByteArray& body) const
    {
        const QByteArray version = name == "cmake" ? cmakeVersionReply("4.4.4") : QByteArray();
        write("bin/" + name, "#!/bin/sh\n" + version + "echo \"" + name + " $*\" >>\"$SYSTEM/calls\"\n" + body + '\n');
    }

    /// Starts a script of the checkout. $LOCKSCOPE_TEST_BASH can name another bash, such as version 3.2.
    [[nodiscard]] std::unique_ptr<QProcess> start(const QByteArray& line) const
    {
        auto process = std::make_unique<QProcess>();
        process->setProcessEnvironment(environment);
        process->setWorkingDirectory(m_folder.path());
        process->start(qEnvironmentVariable("LOCKSCOPE_TEST_BASH", u"bash"_s),
            QString::fromUtf8(QByteArray("checkout/" + line)).split(u' '), QIODevice::ReadOnly);
        return process;
    }

    [[nodiscard]] ScriptResult run(const QByteArray& line) const
    {
        QFile::remove(path("calls"));
        const std::unique_ptr<QProcess> process = start(line);
        if (!process->waitForFinished(60'000))
            return {};
        return { process->exitCode(), process->readAllStandardError(), fileContents(path("calls")) };
    }

    QProcessEnvironment environment; ///< of the scripts

private:
    void link(const QByteArray& tool) const
    {
        QFile::link(QStandardPaths::findExecutable(QString::fromUtf8(tool)), path("bin/" + tool));
    }

    void addCompiler(const QByteArray& name, const QByteArray& version) const
    {
        write("bin/c++", "#!/bin/sh\n[ \"$1\" = -dumpversion ] && echo " + version + " || echo '" + name + "'\n");
    }

    /// `qt`: the version of every package.
    void addDebian(const QByteArray& qt, bool isInstalled) const
    {
        const QByteArray version = "version=" + qt + '\n';
        stub("apt-cache", version + R"(printf '%s:\n  Installed: (none)\n  Candidate: %s\n' $2 $version)");
        stub("apt-get", "");
        stub("dpkg-query",
            isInstalled ? QByteArray(
                version + R"(case $3 in *Version*) echo $version ;; *) shift 3; printf 'installed:%s ' "$@" ;; esac)")
                        : "exit 1"_ba);
    }

    void addTrait(const QByteArray& trait) const
    {
        if (trait.endsWith("debian"))
            addDebian(trait.contains("old") ? "6.2.4+dfsg-2" : "6.4.2+dfsg-10", trait.contains("installed"));
        else if (trait == "gcc-14")
            addCompiler("c++ (Debian 14.2.0-19) 14.2.0", "14");
        else if (trait == "clang-22")
            addCompiler("Debian clang version 22.1.8", "22.1.8");
        else if (trait == "no-compiler")
            QFile::remove(path("bin/c++"));
        else if (trait == "cmake-3")
            write("bin/cmake", "#!/bin/sh\n" + cmakeVersionReply("3.31.6"));
        else if (trait == "macos")
            stub("uname", "echo Darwin");
        else if (trait == "root")
            stub("id", "echo 0");
        else if (trait == "sudo")
            stub("sudo", R"([ "$1" != -n ] && exec "$@")"); // needs a password
        else if (trait == "refusing-sudo")
            stub("sudo", "exit 1");
        else if (trait == "failing-apt")
            stub("apt-get", "exit 100");
        else if (trait == "no-lists")
            stub("apt-cache", R"(case $(cat "$SYSTEM/calls") in *update*) printf 'x:\n\n  Candidate: 6.2\n' ;; esac)");
        else if (trait == "failing-conda")
            stub("conda", "mkdir -p \"$4\"; exit 1");
        else
            stub(trait, "mkdir -p \"$4\""); // a conda tool
        link("true");
    }

    QTemporaryDir m_folder;
};

/// Shell code that waits until the test writes the file `finish`.
QByteArray untilFinish()
{
    return R"(while [ -d "$SYSTEM" ] && [ ! -e "$SYSTEM/finish" ]; do ')"
        + QStandardPaths::findExecutable(u"sleep"_s).toUtf8() + "' 0.05; done";
}

} // namespace

/// How run.sh, test.sh and CMake choose and check their dependencies.
class ScriptsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void choosesTheDependencies_data();
    void choosesTheDependencies();
    void saysWhatIsMissing_data();
    void saysWhatIsMissing();
    void theAdviceNamesAnInstallCommand();
    void robotoIsOptional();
    void packagesEnableNoService();
    void macosMustStartAndStayAwake();
    void theEnvironmentIsCreatedOnce();
    void anEnvironmentOnlySparesTheSudoPassword();
    void anActiveEnvironmentIsLeftOutOfTheBuild();
    void twoScriptsCreateOneEnvironment();
    void anUnusablePathIsRefused();
    void theWindowNeedsNoDisplayVariableOnMacos();
    void theProgramsAreBuiltOnceBeforeTheStart();
    void aFailedBuildIsReported();
    void bothProgramsAreInstalledWithoutRoot();
    void oneBuildRunsAtATime();
    void namedTestsBuildOnlyThemselves();
    void builtGroupsShareOneRun();
    void onlyThePlainCommandOmitsSlowTests();
    void thePartsOfATestRunEverythingOnce();
    void onlyTheLibrarySuiteNeedsToolchains();
    void theManifestsSecretHasNoNewline();
    void theScriptsAvoidNewerShellFeatures();
    void anOldToolGivesOneMessage_data();
    void anOldToolGivesOneMessage();
};

void ScriptsTest::choosesTheDependencies_data()
{
    QTest::addColumn<QByteArray>("traits");
    QTest::addColumn<QByteArray>("option");
    QTest::addColumn<QByteArray>("installer"); // empty: nothing is installed
    const auto row = [](const QByteArray& traits, const QByteArray& installer, const QByteArray& option = {}) {
        QTest::newRow(QByteArray(traits + option).constData()) << traits << option << installer;
    };
    row("installed-debian micromamba", "");
    row("installed-debian", "", " --no-install");
    row("debian root micromamba", "apt-get");
    row("debian sudo micromamba", "apt-get");
    row("debian micromamba", "micromamba");
    row("debian refusing-sudo mamba conda", "mamba");
    row("old-debian root conda", "conda");
    row("debian gcc-14 root micromamba", "micromamba");
    row("installed-debian clang-22 micromamba", "");
    row("installed-old-debian root micromamba mamba conda", "micromamba");
    row("debian no-lists root micromamba", "micromamba");
    row("installed-debian root micromamba", "micromamba", " --conda");
    row("root micromamba", "micromamba");
    row("macos conda", "conda");
}

void ScriptsTest::choosesTheDependencies()
{
    QFETCH(const QByteArray, traits);
    QFETCH(const QByteArray, option);
    QFETCH(const QByteArray, installer);
    const bool usesConda = !installer.isEmpty() && installer != "apt-get";
    const QByteArray preset = usesConda ? "conda" : "release";
    for (const QByteArray& script : { "run.sh --screenshot a.png"_ba, "test.sh"_ba, "test.sh -R name"_ba }) {
        const StubSystem system(traits);
        const ScriptResult result = system.run(script + option);
        const QByteArray progress
            = script == "test.sh" ? QByteArray("test.sh: configuring build/" + preset + '\n') : QByteArray();
        QVERIFY2(result.status == 0 && result.errors == progress, result.errors.constData());
        QCOMPARE(result.calls.contains("apt-get install"), installer == "apt-get");
        QCOMPARE(result.calls.count(" create --yes "), usesConda ? 1 : 0);
        QCOMPARE(QByteArray('\n' + result.calls).contains(QByteArray('\n' + installer + " create --yes ")), usesConda);
        const QByteArray last = script.startsWith("run")
            ? QByteArray("started " + preset + "/app/gui/lockscope --screenshot a.png --sandbox with ")
            : QByteArray("ctest --preset " + (script.contains("-R") && !usesConda ? "dev"_ba : preset));
        QVERIFY2(result.calls.contains(last), result.calls.constData());
        QVERIFY(!result.calls.contains("--conda") && !result.calls.contains("--no-install "));
    }
}

void ScriptsTest::saysWhatIsMissing_data()
{
    QTest::addColumn<QByteArray>("traits");
    QTest::addColumn<QByteArray>("option");
    QTest::addColumn<QByteArray>("reason");
    QTest::addColumn<QByteArray>("advice");
    const auto row = [](const QByteArray& traits, const QByteArray& option, const QByteArray& reason,
                         const QByteArray& advice = "install micromamba, mamba or conda") {
        QTest::newRow(QByteArray(traits + option).constData()) << traits << option << reason << advice;
    };
    row("macos", "", "does not use Debian packages");
    row("debian", "", "root access is needed to install the missing packages: binutils");
    row("old-debian root", "", "needs Qt 6.4 or later, but this system has 6.2.4");
    row("debian root gcc-14", "", "needs GCC 16 or later, but this system has 14");
    row("debian root no-compiler", "", "needs GCC 16 or later, but none was found");
    row("installed-debian cmake-3", "", "needs CMake 4.4 or later, but this system has 3.31.6");
    row("installed-debian", " --conda", "--conda was specified");
    row("debian root micromamba", " --no-install", "missing packages: binutils", "without --no-install");
    row("debian failing-apt root", "", "apt-get update failed");
}

void ScriptsTest::saysWhatIsMissing()
{
    QFETCH(const QByteArray, traits);
    QFETCH(const QByteArray, option);
    QFETCH(const QByteArray, reason);
    QFETCH(const QByteArray, advice);
    const bool triesApt = traits.contains("failing-apt");
    for (const QByteArray& script : { "run.sh"_ba, "test.sh"_ba }) {
        const ScriptResult result = StubSystem(traits).run(script + option);
        QCOMPARE(result.status, 2);
        const QByteArrayList lines = result.errors.trimmed().split('\n');
        QVERIFY2(lines.size() == (triesApt ? 3 : 2) && lines.first().contains(reason) && lines.last().contains(advice),
            result.errors.constData());
        QCOMPARE(result.calls.contains("apt-get"), triesApt);
        QVERIFY(!result.calls.contains("create --yes") && !result.calls.contains("--preset"));
    }
}

void ScriptsTest::theAdviceNamesAnInstallCommand()
{
    QVERIFY(StubSystem("macos brew").run("run.sh").errors.endsWith(": brew install micromamba\n"));
    QVERIFY(StubSystem("root").run("test.sh").errors.contains("curl -fL https://micro.mamba.pm/install.sh"));
}

void ScriptsTest::robotoIsOptional()
{
    const auto installsRoboto = [](const StubSystem& system) {
        const ScriptResult result = system.run("run.sh --version");
        const auto isInstallation = [](const QByteArray& call) {
            return call.startsWith("apt-get install") && call.contains("fonts-roboto-unhinted");
        };
        return result.status == 0 ? std::optional(std::ranges::any_of(result.calls.split('\n'), isInstallation))
                                  : std::nullopt;
    };
    QCOMPARE(installsRoboto(StubSystem("debian root")), std::optional(true));

    const StubSystem unoffered("debian root");
    unoffered.stub("apt-cache", "");
    QCOMPARE(installsRoboto(unoffered), std::optional(false));

    const StubSystem lacksOnlyRoboto("debian root");
    lacksOnlyRoboto.stub("dpkg-query",
        R"(case $3 in *Version*) echo 9:99 ;; *) shift 3; printf 'installed:%s ' "$@" | sed s/roboto// ;; esac)");
    QCOMPARE(installsRoboto(lacksOnlyRoboto), std::optional(false));
}

void ScriptsTest::packagesEnableNoService()
{
    const StubSystem system("debian root");
    QVERIFY(QFile::link(sourceDir("/scripts/noservices"), system.path("checkout/scripts/noservices")));
    for (const char* helper : { "deb-systemd-helper", "deb-systemd-invoke", "update-rc.d", "invoke-rc.d" })
        system.stub(helper, "");
    system.stub("apt-get", R"([ "$1" = install ] || exit 0
        for option; do case $option in DPkg::Path=*) first=${option#*=}; PATH=${first%%:*}:$PATH ;; esac; done
        deb-systemd-helper enable a.service && update-rc.d a defaults
        deb-systemd-invoke restart a.service && invoke-rc.d a start)");

    const ScriptResult result = system.run("test.sh");
    QCOMPARE(result.status, 0);
    QVERIFY(result.calls.contains("deb-systemd-helper update-state a.service\nupdate-rc.d a defaults-disabled\n"));
    QVERIFY(!result.calls.contains("invoke"));
    QVERIFY(!result.calls.contains("openssh-server"));
}

void ScriptsTest::macosMustStartAndStayAwake()
{
    QVERIFY(fileContents(sourceDir("/resources/macos/Info.plist.in")).contains("<key>NSAppSleepDisabled</key><true/>"));

    const QByteArray workflow = fileContents(sourceDir("/.github/workflows/ci.yml"));
    QVERIFY(workflow.indexOf("continue-on-error") > workflow.lastIndexOf("- run: ./test.sh"));
}

void ScriptsTest::theEnvironmentIsCreatedOnce()
{
    const StubSystem system("failing-conda");
    QCOMPARE(system.run("run.sh --version").status, 2);
    system.stub("conda", "mkdir -p \"$4\"");
    QVERIFY(system.run("run.sh --version").calls.contains("conda create --yes"));

    const ScriptResult again = system.run("run.sh --version --no-install");
    QCOMPARE(again.status, 0);
    QVERIFY(!again.calls.contains("create --yes"));
    // The user's own programs come first.
    const QString path
        = system.path("bin") + u':' + QFileInfo(system.path("checkout/build/conda-env")).canonicalFilePath();
    QVERIFY2(again.calls.endsWith(QByteArray(" with " + path.toUtf8() + "/bin\n")), again.calls.constData());

    system.write(
        "checkout/environment.yml", "dependencies:\n  - sel(linux): gxx >=16\n  - sel(osx): cxx-compiler\n  - ninja\n");
    const ScriptResult changed = system.run("run.sh --version");
    QVERIFY(changed.calls.contains(" --override-channels --channel conda-forge gxx >=16 ninja\n"));
    QVERIFY(changed.calls.contains("cmake --preset conda"));
}

void ScriptsTest::anEnvironmentOnlySparesTheSudoPassword()
{
    for (const auto& [traits, preset] :
        { std::pair("debian root conda", "release"), { "debian sudo conda", "conda" } }) {
        const StubSystem system(traits);
        QCOMPARE(system.run("test.sh -N --conda").status, 0);
        const ScriptResult result = system.run("test.sh -N");
        QVERIFY2(result.calls.contains(QByteArray("ctest --preset "_ba + preset)), result.calls.constData());
    }
}

void ScriptsTest::anActiveEnvironmentIsLeftOutOfTheBuild()
{
    for (const char* line : { "test.sh -N", "test.sh -N --conda" }) {
        StubSystem system("installed-debian");
        system.write("active/bin/cmake", "#!/bin/sh\nexit 1\n");
        system.write("active/tool", "#!/bin/sh\nmkdir -p \"$4\"\n");
        system.stub("ctest", R"(echo "flags: [$CXXFLAGS]" >>"$SYSTEM/calls")");
        system.environment.insert(u"PATH"_s, system.path("active/bin") + u':' + system.path("bin"));
        system.environment.insert(u"CONDA_PREFIX"_s, system.path("active"));
        system.environment.insert(u"MAMBA_EXE"_s, system.path("active/tool"));
        system.environment.insert(u"CXXFLAGS"_s, u"-isystem other"_s);
        const ScriptResult result = system.run(line);
        QVERIFY2(result.status == 0 && result.calls.endsWith("flags: []\n"),
            QByteArray(result.errors + result.calls).constData());
    }
}

void ScriptsTest::twoScriptsCreateOneEnvironment()
{
    const StubSystem system("root");
    system.stub("conda", untilFinish() + "\nmkdir -p \"$4\"");
    const auto creations = [&system] { return fileContents(system.path("calls")).count("conda create"); };
    const std::unique_ptr<QProcess> first = system.start("test.sh -N");
    QTRY_COMPARE_WITH_TIMEOUT(creations(), 1, 60'000);
    const std::unique_ptr<QProcess> second = system.start("test.sh -N");
    QTRY_VERIFY_WITH_TIMEOUT(second->peek(1000).contains("waiting for the environment"), 60'000);
    system.write("finish", {});
    QTRY_VERIFY_WITH_TIMEOUT(first->state() == QProcess::NotRunning && second->state() == QProcess::NotRunning, 60'000);
    QCOMPARE(creations(), 1);
    QCOMPARE(second->exitCode(), 0);
}

void ScriptsTest::anUnusablePathIsRefused()
{
    for (const char* folder : { "a,b", "a[1]", "a:b", "a;b" }) {
        const StubSystem system("conda");
        QVERIFY(QDir().rename(system.path("checkout"), system.path(folder)));
        QVERIFY(QFile::link(system.path(folder), system.path("checkout")));
        const ScriptResult result = system.run("test.sh -N");
        QVERIFY2(result.status == 2 && result.errors.contains("move the checkout"), result.errors.constData());
        QVERIFY(!result.calls.contains("conda create"));
    }
}

void ScriptsTest::theWindowNeedsNoDisplayVariableOnMacos()
{
    for (const auto& [traits, program] : { std::pair("macos conda", "gui/lockscope --sandbox"),
             std::pair("conda", "cli/lockscope-cli --uri sandbox:?workload=demo watch") }) {
        const StubSystem system(traits);
        system.write("checkout/link/.keep", {});
        QVERIFY(QFile::link(u"../run.sh"_s, system.path("checkout/link/start")));
        const ScriptResult result = system.run("link/start");
        QVERIFY2(result.calls.contains(QByteArray("started conda/app/"_ba + program)),
            QByteArray(result.errors + result.calls).constData());
    }
}

void ScriptsTest::theProgramsAreBuiltOnceBeforeTheStart()
{
    const StubSystem system("macos conda");
    for (const int configurations : { 1, 0 }) {
        const QByteArray calls = system.run("run.sh").calls;
        QCOMPARE(calls.count("cmake --preset"), configurations);
        QCOMPARE(calls.count("cmake --build"), 1);
        const qsizetype build = calls.indexOf("--target lockscope lockscope-cli manual");
        QVERIFY2(build >= 0 && build < calls.indexOf("started conda/app/gui/lockscope"), calls.constData());
    }
}

void ScriptsTest::aFailedBuildIsReported()
{
    const StubSystem system("macos conda");
    QCOMPARE(system.run("run.sh").status, 0);
    system.stub("cmake", "echo 'out of memory' >&2; exit 1");
    const ScriptResult result = system.run("run.sh");
    QVERIFY2(result.errors.contains("out of memory") && result.errors.contains("the build failed"),
        result.errors.constData());
    QVERIFY(result.status != 0 && !result.calls.contains("started"));
}

void ScriptsTest::bothProgramsAreInstalledWithoutRoot()
{
    for (const auto& [traits, preset] :
        { std::pair("installed-debian sudo", "release"), std::pair("conda", "conda") }) {
        StubSystem system(traits);
        system.environment.insert(u"HOME"_s, system.path("home"));
        const ScriptResult result = system.run("scripts/install.sh");
        const QByteArray prefix = system.path("home/.local").toUtf8();
        QVERIFY2(result.status == 0
                && result.calls.endsWith(QByteArray("/build/"_ba + preset + " --prefix " + prefix + '\n')),
            QByteArray(result.errors + result.calls).constData());
        QVERIFY(!result.calls.contains("sudo") && result.errors.contains("not on your PATH"));
    }
}

void ScriptsTest::onlyTheLibrarySuiteNeedsToolchains()
{
    const StubSystem system("root debian");
    system.write("checkout/tests/libraries/run.sh", "#!/bin/sh\necho \"suite $*\" >>\"$SYSTEM/calls\"\nexit 2\n");
    const QByteArray plain = system.run("test.sh").calls;
    QVERIFY2(plain.contains("ctest") && !plain.contains("suite"), plain.constData());

    const ScriptResult lacking = system.run("test.sh --libraries huey");
    QVERIFY2(
        lacking.calls.endsWith("suite --check\n") && !lacking.calls.contains("--build"), lacking.calls.constData());
    QCOMPARE(lacking.status, 2);

    system.write("checkout/tests/libraries/run.sh",
        "#!/bin/sh\necho \"suite $*\" >>\"$SYSTEM/calls\"\n[ $1 = --check ] || exit 7\n");
    const ScriptResult result = system.run("test.sh --libraries huey");
    QVERIFY2(result.calls.endsWith("suite build/release/app/cli/lockscope-cli huey\n"), result.calls.constData());
    QCOMPARE(result.status, 7);
}

/// The recorder reads the password from a variable, where a final newline would be part of it.
void ScriptsTest::theManifestsSecretHasNoNewline()
{
    const StubSystem system("debian");
    system.write("FILE", "secret\n");
    const QString manifest
        = QString::fromUtf8(fileContents(sourceDir("/resources/kubernetes/lockscope-recorder.yaml")));
    const QString command = manifest.split(u'\n').filter(u"create secret"_s).value(0).mid(1);
    QProcess shell;
    shell.setWorkingDirectory(system.path(""));
    shell.start(u"sh"_s, { u"-c"_s, u"kubectl() { for last; do :; done; cat \"${last##*=}\"; }; "_s + command });
    QVERIFY(shell.waitForFinished(60'000));
    QCOMPARE(shell.readAllStandardOutput(), "secret"_ba);
}

void ScriptsTest::namedTestsBuildOnlyThemselves()
{
    const StubSystem system("installed-debian");
    system.stub("ctest", R"(case $* in
        *other*) exit 8 ;;
        *-N) printf 'Test project x\n  Test   #7: tst_one\n  Test #130: tst_two_part1\n  Test #131: tst_off (Disabled)\n' ;;
        *) exit 3 ;;
        esac)");
    for (const auto& [line, preset] :
        { std::pair("test.sh -R name", "dev"), { "test.sh --release -R name", "release" } }) {
        const ScriptResult result = system.run(line);
        const QByteArray build = "cmake --build --preset "_ba + preset + " --target ";
        QVERIFY2(result.calls.contains(QByteArray(build + "tst_one tst_two --")), result.calls.constData());
        QCOMPARE(result.calls.count("cmake --build"), result.calls.count(build));
        QVERIFY(result.calls.endsWith("-R name\n") && !result.calls.contains("--release"));
        QCOMPARE(result.status, 3);
    }
    const ScriptResult none = system.run("test.sh -R other");
    QVERIFY(none.status == 8 && none.calls.count("cmake --build") == 1);

    system.stub("cmake", "case $* in *tst_one*) exit 1 ;; esac");
    const ScriptResult broken = system.run("test.sh -R name");
    QVERIFY(broken.status == 1 && !broken.calls.endsWith("-R name\n"));
}

void ScriptsTest::builtGroupsShareOneRun()
{
    SKIP_WITHOUT(u"dpkg"_s);
    const StubSystem system("installed-debian");
    const ScriptResult result = system.run("test.sh");
    QCOMPARE(result.status, 0);
    QVERIFY2(result.calls.contains("--label-regex app|core|ui|architecture|docs|fuzz|integration --"),
        result.calls.constData());
    QCOMPARE(result.calls.count("ctest --preset"), 1);

    system.stub("ctest", "case $* in *--label-regex*) exit 8 ;; esac");
    QCOMPARE(system.run("test.sh").status, 8);

    // The groups that were built are still tested.
    system.stub("cmake", "case $* in *tests_of_core*) exit 1 ;; esac");
    const ScriptResult broken = system.run("test.sh");
    QVERIFY2(broken.status == 1 && broken.calls.contains("--label-regex app --"), broken.calls.constData());
}

void ScriptsTest::onlyThePlainCommandOmitsSlowTests()
{
    const StubSystem system("installed-debian");
    for (const char* line : { "test.sh", "test.sh -E name" })
        QVERIFY2(system.run(line).calls.contains("--parallel 12 --label-exclude slow"), line);

    for (const char* line : { "test.sh --all", "test.sh -R name", "test.sh -L seeded" }) {
        const QByteArray calls = system.run(line).calls;
        QVERIFY2(calls.contains("--label-exclude sample") && !calls.contains("slow") && !calls.contains("--all"), line);
    }
    QVERIFY(fileContents(sourceDir("/.ci/run")).contains("./test.sh --all"));
}

void ScriptsTest::thePartsOfATestRunEverythingOnce()
{
    SKIP_WITHOUT(u"python3"_s);
    const StubSystem system("conda");
    system.stub("program", R"sh(case $1 in
        -functions) printf '%s()\n' plain rows twins again ;;
        -datatags) printf 'Test %s\n' plain 'rows a b' 'rows c:d' 'rows e' 'twins x' 'twins x' 'again c:d' ;;
        *) printf '%s,' "$@"; exit 3 ;;
        esac)sh");
    const auto runPart = [&system](const QString& arguments) {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SYSTEM"_s, system.path({}));
        process.setProcessEnvironment(environment);
        process.start(u"python3"_s,
            QStringList { sourceDir("/tests/support/runpart.py"), system.path("bin/program") } + arguments.split(u' '));
        process.waitForFinished(60'000);
        return QByteArray(process.readAllStandardOutput() + QByteArray::number(process.exitCode()));
    };

    QCOMPARE(runPart(u"rows 1 2"_s), "plain,rows:c:d,twins,again:c:d,3"_ba); // equal tags stay together
    QCOMPARE(runPart(u"rows 2 2"_s), "rows:a b,rows:e,3"_ba);
    QCOMPARE(runPart(u"functions 2 2"_s), "rows,again,3"_ba);
    QCOMPARE(runPart(u"functions 5 5"_s), "1"_ba); // without arguments, the program would run everything again

    QCOMPARE(runPart(u"rows 1 1 only rows:e twins"_s), "rows:e,twins,3"_ba);
    QCOMPARE(runPart(u"rows 1 1 except rows:e twins"_s), "plain,rows:a b,rows:c:d,again:c:d,3"_ba);
    QCOMPARE(runPart(u"rows 1 1 only rows"_s), "rows:a b,rows:c:d,rows:e,3"_ba);
    QCOMPARE(runPart(u"rows 1 1 except rows:... twins again"_s), "plain,rows:a b,3"_ba);
    QCOMPARE(runPart(u"rows 1 1 except renamed"_s), "1"_ba);
}

void ScriptsTest::oneBuildRunsAtATime()
{
    const StubSystem system("conda");
    QCOMPARE(system.run("test.sh -N").status, 0);
    system.stub("cmake", untilFinish());
    const auto builds = [&system] { return fileContents(system.path("calls")).count("cmake --build"); };
    const std::unique_ptr<QProcess> first = system.start("test.sh -N");
    QTRY_COMPARE_WITH_TIMEOUT(builds(), 2, 60'000);
    const std::unique_ptr<QProcess> second = system.start("test.sh -N");
    QTRY_VERIFY_WITH_TIMEOUT(second->peek(1000).contains("waiting for the build"), 60'000);
    QCOMPARE(builds(), 2);
    system.write("finish", {});
    QTRY_VERIFY_WITH_TIMEOUT(first->state() == QProcess::NotRunning && second->state() == QProcess::NotRunning, 60'000);
    QCOMPARE(builds(), 3);
    QCOMPARE(second->exitCode(), 0);
}

/// The stubs show which programs the scripts need, but not what bash 3.2 or a BSD tool would reject.
void ScriptsTest::theScriptsAvoidNewerShellFeatures()
{
    static const QRegularExpression newer(
        uR"(mapfile|readarray|BASHPID|coproc|readlink -f|realpath|sed -[iEr]|(declare|local) -[Agn]|exec \{|&>>|\|&|;;&|\[\[ -v |\$\{\w+(,,|\^\^|@\w)|\[-1\])"_s);
    for (const char* file : { "run.sh", "test.sh", "scripts/packages.sh", "scripts/install.sh" }) {
        const QString text = QString::fromUtf8(fileContents(sourceDir("/") + QLatin1StringView(file)));
        QVERIFY(!text.isEmpty());
        QCOMPARE(newer.match(text).captured(), QString());
    }
}

void ScriptsTest::anOldToolGivesOneMessage_data()
{
    QTest::addColumn<QByteArray>("compiler");
    QTest::addColumn<QByteArray>("qt");
    QTest::addColumn<QByteArray>("message");
    const auto row = [](const QByteArray& compiler, const QByteArray& qt, const QByteArray& message) {
        QTest::newRow(QByteArray(compiler + ", Qt " + qt).constData()) << compiler << qt << message;
    };
    row("GNU 15.2.0", "6.2.4", "needs GCC 16 or later, but this system has 15.2.0.");
    row("Clang 14.0.6", "6.4.2", "needs Clang 22 or later, but this system has 14.0.6.");
    row("GNU 16.1.0", "6.2.4", "needs Qt 6.4 or later, but this system has 6.2.4.");
    row("GNU 16.1.0", "", "needs Qt 6.4 or later, but none was found.");
    row("GNU 16.1.0", "6.4.2", "");
    row("Clang 22.1.8", "6.4.2", "");
}

void ScriptsTest::anOldToolGivesOneMessage()
{
    QFETCH(const QByteArray, compiler);
    QFETCH(const QByteArray, qt);
    QFETCH(const QByteArray, message);
    const StubSystem system("root");
    const QByteArrayList words = compiler.split(' ');
    system.write("check.cmake",
        "cmake_minimum_required(VERSION 4.4)\nset(CMAKE_CXX_COMPILER_ID " + words[0]
            + ")\nset(CMAKE_CXX_COMPILER_VERSION " + words[1]
            + ")\nset(CMAKE_PREFIX_PATH ${CMAKE_CURRENT_LIST_DIR}/qt)\n"
            + "set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)\nset(CMAKE_FIND_USE_CMAKE_ENVIRONMENT_PATH OFF)\n"
            + "include([[" + sourceDir().toUtf8() + "/cmake/LockscopeRequirements.cmake]])\n");
    if (!qt.isEmpty()) {
        system.write("qt/Qt6Config.cmake", {});
        system.write("qt/Qt6ConfigVersion.cmake",
            "set(PACKAGE_VERSION " + qt + ")\nif(NOT PACKAGE_VERSION VERSION_LESS PACKAGE_FIND_VERSION)\n"
                + "set(PACKAGE_VERSION_COMPATIBLE TRUE)\nendif()\n");
    }
    QProcess cmake;
    cmake.start(QStringLiteral(LOCKSCOPE_CMAKE), { u"-P"_s, system.path("check.cmake") });
    QVERIFY(cmake.waitForFinished(60'000));
    const QByteArray errors = cmake.readAllStandardError();
    QVERIFY2(errors.contains(message) && errors.count("CMake ") == (message.isEmpty() ? 0 : 1), errors.constData());
    QCOMPARE(cmake.exitCode() == 0, message.isEmpty());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ScriptsTest)
#include "tst_scripts.moc"
