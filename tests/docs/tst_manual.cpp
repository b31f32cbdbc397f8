// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commandline.h"
#include "cli/run.h"
#include "cli/session/sharedoptions.h"
#include "errors/errortext.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"

#include <QBuffer>
#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace lockscope;
using namespace lockscope::cli;

namespace {

QDir source() { return QDir(sourceDir()); }

/// A block between fences, without the blanks that stand before it in a list.
struct Block {
    QString language;
    QStringList lines;
};

struct Page {
    QString text; ///< without its blocks
    QList<Block> blocks;
};

Page readPage(const QString& path)
{
    QFile file(source().filePath(path));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    Page page;
    bool isInBlock = false;
    for (const QString& line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        const QString bare = line.trimmed();
        if (bare.startsWith(QLatin1StringView("```"))) {
            isInBlock = !isInBlock;
            if (isInBlock)
                page.blocks.append({ bare.mid(3).section(u' ', 0, 0), {} });
        } else if (isInBlock) {
            page.blocks.last().lines.append(bare);
        } else {
            page.text += line + u'\n';
        }
    }
    return page;
}

/// Every page of the project.
QStringList allPages()
{
    QStringList pages = source().entryList({ QStringLiteral("*.md") }, QDir::Files);
    for (const char* folder : { "docs", "resources", "tests" }) {
        QDirIterator files(source().filePath(QString::fromLatin1(folder)), { QStringLiteral("*.md") }, QDir::Files,
            QDirIterator::Subdirectories);
        while (files.hasNext())
            pages += source().relativeFilePath(files.next());
    }
    pages.sort();
    return pages;
}

/// The pages of the reference, without its index and those that a script generates.
QStringList writtenReferencePages()
{
    QStringList pages = allPages();
    pages.removeIf([](const QString& path) {
        return !path.startsWith(u"docs/reference/") || path.endsWith(u"/README.md")
            || readPage(path).text.contains(u"`scripts/update-docs.sh` generates this page");
    });
    return pages;
}

/// Includes the words of the blocks.
qsizetype wordCountOf(const Page& page)
{
    QString whole = page.text;
    for (const Block& block : page.blocks)
        whole += block.lines.join(u'\n') + u'\n';
    return whole.simplified().count(u' ') + 1;
}

/// The anchors that a page's headings get where it is shown.
QStringList anchorsOf(const QString& path)
{
    static const QRegularExpression heading(QStringLiteral("^#+ (.*)$"), QRegularExpression::MultilineOption);
    static const QRegularExpression dropped(
        QStringLiteral("[^\\w\\- ]"), QRegularExpression::UseUnicodePropertiesOption);
    QStringList anchors;
    auto matches = heading.globalMatch(readPage(path).text);
    while (matches.hasNext())
        anchors += matches.next().captured(1).toLower().remove(dropped).replace(u' ', u'-');
    return anchors;
}

/// The files that a page links to, relative to the root of the project.
QStringList filesLinkedFrom(const QString& page)
{
    static const QRegularExpression link(QStringLiteral(R"(\]\(([^)#\s]+))"));
    QStringList files;
    for (auto matches = link.globalMatch(readPage(page).text); matches.hasNext();)
        files += QDir::cleanPath(QFileInfo(page).path() + QLatin1Char('/') + matches.next().captured(1));
    return files;
}

/// Why a link leads nowhere; empty where it leads somewhere, or out of the project.
QString faultOf(const QString& page, const QString& target)
{
    if (target.contains(QLatin1StringView("://")))
        return {};
    const QString file = target.section(u'#', 0, 0);
    const QString anchor = target.section(u'#', 1);
    const QString path = file.isEmpty() ? page : QDir::cleanPath(QFileInfo(page).path() + QLatin1Char('/') + file);
    if (!QFileInfo::exists(source().filePath(path)))
        return target + QStringLiteral(": no such file");
    return anchor.isEmpty() || anchorsOf(path).contains(anchor) ? QString()
                                                                : target + QStringLiteral(": no such heading");
}

/// The lines that a reader types, of the blocks for a shell.
QStringList commandsOf(const Page& page)
{
    QStringList commands;
    for (const Block& block : page.blocks) {
        const bool isConsole = block.language == QLatin1StringView("console");
        if (!isConsole && block.language != QLatin1StringView("sh"))
            continue;
        for (const QString& line : block.lines) {
            const QString typed = !isConsole               ? line
                : line.startsWith(QLatin1StringView("$ ")) ? line.mid(2)
                                                           : QString();
            if (typed.startsWith(QLatin1StringView("lockscope-cli")))
                commands += typed;
        }
    }
    return commands;
}

QStringList numbersIn(const QString& text)
{
    static const QRegularExpression number(QStringLiteral("\\d+([.,]\\d+)*"));
    QStringList numbers;
    for (const QRegularExpressionMatch& match : number.globalMatch(text))
        numbers += match.captured();
    return numbers;
}

/// The first block of a page that has this line.
QByteArray blockWith(const QString& path, const char* line)
{
    for (const Block& block : readPage(path).blocks) {
        if (block.lines.contains(QString::fromLatin1(line)))
            return block.lines.join(u'\n').toUtf8() + '\n';
    }
    return {};
}

} // namespace

/// The pages of the manual: their links lead somewhere, and what they tell people to type is understood.
class ManualTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void linksLeadSomewhere_data();
    void linksLeadSomewhere();
    void commandsAreUnderstood_data();
    void commandsAreUnderstood();
    void theReadmeLeadsToEveryPage_data();
    void theReadmeLeadsToEveryPage();
    void theReadmeBeginsWithCommandsOfTheCheckout();
    void theReadmeRepeatsOnlyMeasuredFigures();
    void theAnimationIsSmall();
    void eachJobHasAShortPage_data();
    void eachJobHasAShortPage();
    void eachReferencePageIsShortAndHasAnExample_data();
    void eachReferencePageIsShortAndHasAnExample();
    void theReferenceKeepsItsWordBudget();
    void publishedPagesKeepTheirPaths();
    void everyCommandAndOptionIsOnAPage();
    void everyErrorStandsBesideItsStatus();
    void theChineseWordForLibraryIsUnambiguous();
    void whatPeopleSearchForIsOnItsPage();
    void theExampleOfAFamilyIsGood();

private:
    [[nodiscard]] QStringList typedArguments(const QString& command) const;
    void write(const QString& name, const QByteArray& bytes) const;

    QTemporaryDir m_folder; ///< where the commands are typed
};

void ManualTest::write(const QString& name, const QByteArray& bytes) const
{
    const QFileInfo file(m_folder.filePath(name));
    QVERIFY(QDir().mkpath(file.path()));
    QFile written(file.filePath());
    QVERIFY(written.open(QIODevice::WriteOnly) && written.write(bytes) == bytes.size());
}

/// The files that the pages' commands name, as the pages show them, and a shell that finds no program but ours.
void ManualTest::initTestCase()
{
    write(QStringLiteral("password.txt"), "secret\n");
    write(QStringLiteral("families.conf"),
        blockWith(QStringLiteral("docs/reference/families-file.md"), "[family billing]"));
    write(QStringLiteral("config/lockscope/connections.json"),
        blockWith(QStringLiteral("docs/reference/files.md"), "\"version\": 1,"));
    write(QStringLiteral("bin/lockscope-cli"), "#!/bin/sh\nprintf '%s\\0' \"$@\" >\"$TYPED\"\n");
    QVERIFY(QFile::setPermissions(m_folder.filePath(QStringLiteral("bin/lockscope-cli")),
        QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    QVERIFY(QDir::setCurrent(m_folder.path()));
    qputenv("XDG_CONFIG_HOME", m_folder.filePath(QStringLiteral("config")).toUtf8());
    qputenv("REDISCLI_AUTH", "secret"); // so that no command has to print the password of a saved connection
    qunsetenv("LOCKSCOPE_URI");
    qunsetenv("LOCKSCOPE_ENVIRONMENT");
    qunsetenv("LOCKSCOPE_FAMILIES_FILE");
}

void ManualTest::linksLeadSomewhere_data()
{
    QTest::addColumn<QString>("page");
    for (const QString& page : allPages())
        QTest::newRow(qPrintable(page)) << page;
}

void ManualTest::linksLeadSomewhere()
{
    QFETCH(const QString, page);
    static const QRegularExpression code(QStringLiteral("`[^`\n]*`"));
    static const QRegularExpression link(QStringLiteral("\\]\\(([^)\\s]+)\\)"));
    QStringList faults;
    auto matches = link.globalMatch(readPage(page).text.remove(code));
    while (matches.hasNext())
        faults += faultOf(page, matches.next().captured(1));
    faults.removeAll(QString());
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
}

/// What a shell makes of a line.
QStringList ManualTest::typedArguments(const QString& command) const
{
    const QString typed = m_folder.filePath(QStringLiteral("typed"));
    QFile::remove(typed);
    QProcess shell;
    QProcessEnvironment environment;
    environment.insert(QStringLiteral("PATH"), m_folder.filePath(QStringLiteral("bin")));
    environment.insert(QStringLiteral("TYPED"), typed);
    environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C.UTF-8"));
    shell.setProcessEnvironment(environment);
    shell.start(QStringLiteral("/bin/sh"),
        { QStringLiteral("-c"), command + QStringLiteral("\nwait") }); // for a command that ends in &
    if (!QTest::qWaitFor([&shell] { return shell.state() == QProcess::NotRunning; }, leastPatienceMs))
        return {};
    QFile file(typed);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QStringList arguments = QString::fromUtf8(file.readAll()).split(QChar::Null);
    arguments.removeLast(); // behind the last end
    return arguments;
}

void ManualTest::commandsAreUnderstood_data()
{
    QTest::addColumn<QString>("command");
    for (const QString& page : allPages()) {
        for (const QString& command : commandsOf(readPage(page)))
            QTest::addRow("%s: %s", qPrintable(page), qPrintable(command)) << command;
    }
}

void ManualTest::commandsAreUnderstood()
{
    QFETCH(const QString, command);
    write(QStringLiteral("token.txt"), "0c5e8a36-7f0b-4d0e-9d57-2f6f3a1f6c11\n"); // some lines write it
    const QStringList arguments = typedArguments(command);
    QVERIFY2(!arguments.isEmpty(), "the shell did not start it");
    const Result<ParsedCommandLine> parsed = parseCommandLine(arguments);
    VERIFY_RESULT(parsed);
}

void ManualTest::theReadmeLeadsToEveryPage_data()
{
    QTest::addColumn<QString>("readme");
    QTest::newRow("English") << QStringLiteral("README.md");
    QTest::newRow("Chinese") << QStringLiteral("README.zh-CN.md");
}

void ManualTest::theReadmeLeadsToEveryPage()
{
    QFETCH(const QString, readme);
    QStringList reached = filesLinkedFrom(readme);
    for (const QString& index : { QStringLiteral("docs/README.md"), QStringLiteral("docs/reference/README.md") }) {
        QVERIFY2(filesLinkedFrom(readme).contains(index), qPrintable(index));
        reached += filesLinkedFrom(index);
    }

    for (const QString& page : allPages()) {
        if (!page.contains(u'/') || (page.startsWith(u"docs/") && !page.startsWith(u"docs/adr/")))
            QVERIFY2(page == readme || reached.contains(page), qPrintable(page));
    }
}

void ManualTest::everyCommandAndOptionIsOnAPage()
{
    QString manual;
    for (const QString& page : allPages()) {
        const Page read = readPage(page);
        manual += read.text;
        for (const Block& block : read.blocks)
            manual += block.lines.join(u'\n') + u'\n';
    }
    static const QRegularExpression between(QStringLiteral("[^\\w-]+"));
    const QStringList words = manual.split(between);
    const auto check = [&words](const std::vector<Option>& options) {
        for (const Option& option : options)
            QVERIFY2(words.contains(QStringLiteral("--") + QString::fromLatin1(option.name)), option.name);
    };
    Invocation nobody;
    check(sharedOptions(nobody));
    for (const CommandPointer& command : allCommands()) {
        QVERIFY2(manual.contains(u'`' + command->name()), command->facts().name);
        check(command->options());
    }
}

void ManualTest::everyErrorStandsBesideItsStatus()
{
    const QStringList lines = readPage(QStringLiteral("docs/reference/json.md")).text.split(u'\n');
    for (int kind = 0; kind < errorKindCount; ++kind) {
        const QString row = QStringLiteral("| %1 | ").arg(exitStatus(ErrorKind(kind)));
        const QString name = u'`' + QString(errorName(ErrorKind(kind))) + u'`';
        QVERIFY2(std::any_of(lines.begin(), lines.end(),
                     [&](const QString& line) { return line.startsWith(row) && line.contains(name); }),
            qPrintable(row + name));
    }
}

void ManualTest::theExampleOfAFamilyIsGood()
{
    QBuffer out;
    QBuffer err;
    QVERIFY(out.open(QIODevice::WriteOnly) && err.open(QIODevice::WriteOnly));
    const QStringList check { QStringLiteral("families"), QStringLiteral("--check"), QStringLiteral("families.conf") };
    QVERIFY2(run(check, { &out, &err, false }) == 0, err.data().constData());
}

void ManualTest::theReadmeBeginsWithCommandsOfTheCheckout()
{
    for (const char* readme : { "README.md", "README.zh-CN.md" }) {
        QStringList programs;
        for (const Block& block : readPage(QString::fromLatin1(readme)).blocks) {
            for (const QString& line : block.lines)
                programs += line.section(u' ', 0, 0);
        }
        QCOMPARE(programs.mid(0, 4).join(u' '), u"./run.sh ./test.sh scripts/install.sh lockscope-cli");
        for (const QString& script : programs.mid(0, 3))
            QVERIFY2(QFileInfo(source().filePath(script)).isExecutable(), qPrintable(script));
    }
}

void ManualTest::theReadmeRepeatsOnlyMeasuredFigures()
{
    static const QRegularExpression resultCell(
        QStringLiteral("^\\| [^\\[|]+ \\| ([^|]*\\d[^|]*) \\|$"), QRegularExpression::MultilineOption);
    const QStringList measured = numbersIn(readPage(QStringLiteral("docs/performance.md")).text);

    const auto headlinesOf = [](const QString& readme) {
        const QString text = readPage(readme).text;
        QStringList numbers;
        for (const QRegularExpressionMatch& row : resultCell.globalMatch(text))
            numbers += numbersIn(row.captured(1));
        numbers.sort();
        return numbers;
    };

    const QStringList headlines = headlinesOf(QStringLiteral("README.md"));
    QVERIFY(!headlines.isEmpty());
    for (const QString& number : headlines)
        QVERIFY2(measured.contains(number), qPrintable(number));
    QCOMPARE(headlinesOf(QStringLiteral("README.zh-CN.md")), headlines);
}

void ManualTest::theAnimationIsSmall()
{
    const QString animation = QStringLiteral("docs/images/release.gif");
    QVERIFY(filesLinkedFrom(QStringLiteral("README.md")).contains(animation));

    const qint64 bytes = QFileInfo(source().filePath(animation)).size();
    QVERIFY2(bytes > 0 && bytes < 1'000'000, qPrintable(QString::number(bytes)));
}

void ManualTest::eachJobHasAShortPage_data()
{
    QTest::addColumn<QString>("path");
    for (const char* job : { "installing", "tutorial", "watch-locks", "release-a-lock", "find-out-why",
             "test-your-own-lock", "test-a-library", "team", "how-lockscope-decides" })
        QTest::newRow(job) << QStringLiteral("docs/%1.md").arg(QLatin1StringView(job));
}

void ManualTest::eachJobHasAShortPage()
{
    QFETCH(const QString, path);
    const Page page = readPage(path);
    QVERIFY(filesLinkedFrom(QStringLiteral("docs/README.md")).contains(path));
    QVERIFY(!commandsOf(page).isEmpty());

    const qsizetype words = wordCountOf(page);
    QVERIFY2(words < 700, qPrintable(QStringLiteral("%1 words; leave out details").arg(words)));
}

void ManualTest::eachReferencePageIsShortAndHasAnExample_data()
{
    QTest::addColumn<QString>("path");
    for (const QString& path : writtenReferencePages())
        QTest::newRow(qPrintable(path)) << path;
}

void ManualTest::eachReferencePageIsShortAndHasAnExample()
{
    QFETCH(const QString, path);
    const Page page = readPage(path);
    QVERIFY2(!page.blocks.isEmpty(), "show the ordinary case in a code block");

    const qsizetype words = wordCountOf(page);
    QVERIFY2(words <= 2'200, qPrintable(QStringLiteral("%1 words; move rules beside their code").arg(words)));
}

/// A limit for each page alone could be met by adding pages.
void ManualTest::theReferenceKeepsItsWordBudget()
{
    qsizetype words = 0;
    for (const QString& path : writtenReferencePages())
        words += wordCountOf(readPage(path));
    QVERIFY2(
        words > 0 && words <= 23'000, qPrintable(QStringLiteral("%1 words; move rules beside their code").arg(words)));
}

/// Messages, alerts and users' runbooks link to these pages.
void ManualTest::publishedPagesKeepTheirPaths()
{
    for (const char* page :
        { "access-rights", "glossary", "runbook", "tutorial", "incidents/deadlock", "incidents/job-has-not-run",
            "incidents/locks-vanished", "incidents/requests-time-out", "incidents/work-ran-twice" })
        QVERIFY2(source().exists(QStringLiteral("docs/%1.md").arg(QLatin1StringView(page))), page);
}

void ManualTest::whatPeopleSearchForIsOnItsPage()
{
    const std::pair<const char*, const char*> facts[] = { { "docs/reference/recorder.md", "default retention" },
        { "docs/reference/alerts.md", "silence the [system service]" },
        { "docs/runbook.md", "connections add NAME --writable" },
        { "docs/reference/installation.md", "apt install ./lockscope-cli_" },
        { "docs/reference/recorder.md", "rule_files" }, { "docs/reference/command-line.md", "default TTL" },
        { "docs/reference/command-line.md", "--token-file -" }, { "docs/reference/servers.md", "MemoryDB" },
        { "docs/reference/servers.md", "Upstash" } };
    for (const auto& [page, fact] : facts)
        QVERIFY2(readPage(QString::fromLatin1(page)).text.contains(QLatin1StringView(fact)), fact);
}

void ManualTest::theChineseWordForLibraryIsUnambiguous()
{
    for (const char* path : { "README.zh-CN.md", "resources/translations/lockscope_zh_CN.ts" }) {
        const QString text = readPage(QString::fromLatin1(path)).text;
        // These two characters also mean "lock the database".
        QVERIFY2(!text.isEmpty() && !text.contains(u"\u9501\u5e93"), path);
    }
}

QTEST_GUILESS_MAIN(ManualTest)
#include "tst_manual.moc"
