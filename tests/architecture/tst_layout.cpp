// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"

#include <QDirIterator>
#include <QMap>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace {

/// The text of each source file, by its path from the project's root.
using Sources = QMap<QString, QString>;

Sources projectSources()
{
    Sources sources;
    const QDir root(lockscope::sourceDir());
    for (const QString& top : { u"core"_s, u"ui"_s, u"app"_s }) {
        for (QDirIterator files(root.filePath(top), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            QFile file(files.next());
            if (file.open(QIODevice::ReadOnly))
                sources.insert(root.relativeFilePath(file.fileName()), QString::fromUtf8(file.readAll()));
        }
    }
    return sources;
}

QString folderOf(const QString& path) { return path.section(u'/', 0, -2); }

/// The parts of each large module, lowest first. A part includes only earlier parts. "." is the module's own folder.
QStringList partsOf(const QString& module)
{
    static const QMap<QString, QString> parts {
        { u"core/base"_s, u"text platform . platform/desktop files config async"_s },
        { u"core/locks"_s, u"names . status changes evidence"_s },
        { u"core/families"_s, u"model heuristics declared libraries jobs ."_s },
        { u"core/trace"_s, u"effects sums waits keys commands guards node analysis"_s },
        { u"core/operations"_s, u"model inspect execute restore release lease ."_s },
        { u"core/lab"_s, u"model strategies faults servers adapters checks programs referee clients like report ."_s },
        { u"ui/common"_s, u"style widgets ."_s },
        { u"app/cli"_s, u"output options session tui commands ."_s },
    };
    return parts.value(module).split(u' ', Qt::SkipEmptyParts);
}

QString partOf(const QString& path)
{
    const QString part = folderOf(path).section(u'/', 2);
    return part.isEmpty() ? u"."_s : part;
}

/// A registry lists the members that later parts define, and some members look each other up in it.
bool isRegistration(const QString& path, const QString& included)
{
    return path == u"core/lab/model/fault.cpp" || path == u"core/lab/model/strategyregistry.cpp"
        || (path.endsWith(u".cpp") && included == u"core/families/familyregistry.h");
}

QStringList includesAgainstTheOrder(const Sources& sources)
{
    static const QRegularExpression include(u"#include \"([^\"]+\\.h)\""_s);
    QStringList faults;
    for (auto file = sources.begin(); file != sources.end(); ++file) {
        const QString module = file.key().section(u'/', 0, 1);
        const QStringList parts = partsOf(module);
        if (parts.isEmpty())
            continue;
        const qsizetype rank = parts.indexOf(partOf(file.key()));
        if (rank < 0)
            faults.append(file.key() + u" is in an unknown part"_s);
        for (auto matches = include.globalMatch(file.value()); matches.hasNext();) {
            const QString included = module.section(u'/', 0, 0) + u'/' + matches.next().captured(1);
            if (included.section(u'/', 0, 1) == module && parts.indexOf(partOf(included)) > rank
                && !isRegistration(file.key(), included))
                faults.append(file.key() + u" includes "_s + included);
        }
    }
    return faults;
}

/// For each folder of `ui`, the other folders whose headers it includes. A subfolder counts as its parent.
QMap<QString, QSet<QString>> includesOfUiFolders(const Sources& sources)
{
    static const QRegularExpression include(u"#include \"([^\"]+\\.h)\""_s);
    QMap<QString, QSet<QString>> includes;
    for (auto file = sources.begin(); file != sources.end(); ++file) {
        if (!file.key().startsWith(u"ui/"))
            continue;

        const QString folder = file.key().section(u'/', 1, 1);
        for (auto matches = include.globalMatch(file.value()); matches.hasNext();) {
            // Some folders of core have the same names, so the header itself must be in ui.
            const QString header = u"ui/"_s + matches.next().captured(1);
            const QString other = header.section(u'/', 1, 1);
            if (other != folder && sources.contains(header))
                includes[folder].insert(other);
        }
    }
    return includes;
}

/// The folders of `ui` that include themselves through other folders.
QStringList uiFoldersInCycles(const Sources& sources)
{
    QMap<QString, QSet<QString>> reachable = includesOfUiFolders(sources);
    const QStringList folders = reachable.keys();
    for (const QString& via : folders) {
        for (const QString& folder : folders) {
            if (reachable.value(folder).contains(via))
                reachable[folder].unite(reachable.value(via));
        }
    }

    QStringList cyclic = folders;
    cyclic.removeIf([&reachable](const QString& folder) { return !reachable.value(folder).contains(folder); });
    return cyclic;
}

/// Classes of different libraries may have the same name.
QString libraryOf(const QString& path)
{
    const bool isInSubfolder = path.startsWith(u"app/") || path.startsWith(u"core/lab/");
    return path.section(u'/', 0, isInSubfolder ? 1 : 0);
}

/// `library: Class` for each class whose member functions are defined in more than one .cpp file.
QStringList classesThatSpanFiles(const Sources& sources)
{
    // Only definitions start in the first column.
    static const QRegularExpression definition(
        uR"(^(?![\s/#}])[^={\n]*?\b([A-Z]\w*(?:::[A-Z]\w*)*)::(?:~?\w+|operator[^(\n]*)\()"_s,
        QRegularExpression::MultilineOption);
    QMap<QString, QString> firstFiles;
    QStringList spanning;
    for (auto file = sources.begin(); file != sources.end(); ++file) {
        if (!file.key().endsWith(u".cpp"))
            continue;
        for (auto matches = definition.globalMatch(file.value()); matches.hasNext();) {
            const QString name = libraryOf(file.key()) + u": "_s + matches.next().captured(1);
            if (!firstFiles.contains(name))
                firstFiles.insert(name, file.key());
            else if (firstFiles.value(name) != file.key() && !spanning.contains(name))
                spanning.append(name);
        }
    }
    return spanning;
}

/// `path: name` for each file of verdicts, advice or roles that names a lock library, even in a comment.
QStringList libraryNamesInVerdicts(const Sources& sources)
{
    static const QRegularExpression library(
        uR"((?<![a-z])(arq|asynq|bull|celery|distributedlock|gitlab|hangfire|huey|kombu|laravel|machinery|mediawiki|)"
        uR"(nextcloud|pottery|redbeat|redis-py|redisson|redsync|resque|rq|rueidis|shedlock|sidekiq|spring|symfony))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QStringList places { u"core/assessment/"_s, u"core/alerts/"_s, u"core/families/lockrole"_s,
        u"core/families/library"_s, u"core/families/separatelocks"_s, u"core/watch/holds/"_s, u"core/watch/job"_s };
    QStringList found;
    for (auto file = sources.begin(); file != sources.end(); ++file) {
        if (file.key().endsWith(u".txt")
            || std::ranges::none_of(places, [&file](const QString& place) { return file.key().startsWith(place); }))
            continue;
        if (const QRegularExpressionMatch match = library.match(file.value()); match.hasMatch())
            found += file.key() + u": "_s + match.captured();
    }
    return found;
}

/// `path: Class` for each search of the object tree, in the programs, for a class of the project.
QStringList searchesForOwnClasses(const Sources& sources)
{
    static const QRegularExpression search(uR"(\bfindChild(?:ren)?<\s*(?:const )?(?!Q[A-Z])([A-Z]\w*)\s*\*)"_s);
    QStringList found;
    for (auto file = sources.begin(); file != sources.end(); ++file) {
        if (file.key().startsWith(u"core/"))
            continue;
        for (auto matches = search.globalMatch(file.value()); matches.hasNext();)
            found += file.key() + u": "_s + matches.next().captured(1);
    }
    return found;
}

} // namespace

class LayoutTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void noClassSpansFiles();
    void partsIncludeOnlyEarlierParts();
    void uiFoldersHaveNoIncludeCycle();
    void controllersDoNotSearchForEachOther();
    void verdictsNameNoLibrary();
    void writersUsePublicTokens();
    void marginsComeFromTheStyle();
    void fileNamesAreValidOnWindows();

private:
    Sources m_sources;
};

void LayoutTest::initTestCase()
{
    m_sources = projectSources();
    QVERIFY2(m_sources.size() > 100, "the sources were not found");
}

void LayoutTest::noClassSpansFiles()
{
    // If a class grows too large for one file, extract a class that owns its state.
    QCOMPARE(classesThatSpanFiles(m_sources).join(u", "_s), QString());

    const Sources sample {
        { u"app/cli/a.cpp"_s, u"void Session::open()\n"_s },
        { u"core/a.cpp"_s,
            u"Judge::Judge(int n)\nvoid Link::Private::send()\nvoid Clock::tick()\nvoid Row::fill()\n"_s },
        { u"core/a.h"_s, u"inline void Clock::stop()\n"_s },
        { u"core/b.cpp"_s, u"Clock::Time Judge::due() const\nvoid Pipe::Private::send()\n    Clock::tick();\n"_s },
        { u"core/c.cpp"_s, u"int n = Clock::now();\nint f() { return Clock::now(); }\nbool Row::operator<(Row r)\n"_s },
        { u"ui/a.cpp"_s, u"void Session::open()\n"_s },
    };
    QCOMPARE(classesThatSpanFiles(sample).join(u", "_s), u"core: Judge, core: Row"_s);
}

void LayoutTest::partsIncludeOnlyEarlierParts()
{
    const QStringList faults = includesAgainstTheOrder(m_sources);
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));

    const Sources sample { { u"app/cli/commands/a.cpp"_s, u"#include \"cli/output/b.h\""_s },
        { u"app/cli/misc/c.cpp"_s, {} }, { u"app/cli/output/b.h"_s, u"#include \"cli/run.h\""_s } };
    const QStringList expected { u"app/cli/misc/c.cpp is in an unknown part"_s,
        u"app/cli/output/b.h includes app/cli/run.h"_s };
    QCOMPARE(includesAgainstTheOrder(sample), expected);
}

void LayoutTest::uiFoldersHaveNoIncludeCycle()
{
    QVERIFY(includesOfUiFolders(m_sources).value(u"shell"_s).contains(u"tab"_s));
    QCOMPARE(uiFoldersInCycles(m_sources).join(u", "_s), QString());

    const Sources sample {
        { u"core/d/value.h"_s, {} },
        { u"ui/a/a.h"_s, u"#include \"b/b.h\"\n#include \"d/value.h\""_s },
        { u"ui/b/b.h"_s, u"#include \"c/part/c.h\""_s },
        { u"ui/c/part/c.h"_s, u"#include \"a/a.h\""_s },
        { u"ui/d/d.cpp"_s, u"#include \"d/d.h\""_s },
        { u"ui/d/d.h"_s, u"#include \"a/a.h\""_s },
    };
    QCOMPARE(uiFoldersInCycles(sample).join(u", "_s), u"a, b, c"_s);
}

void LayoutTest::controllersDoNotSearchForEachOther()
{
    // Pass a controller or a part to the constructor that needs it, and get a page from PageList::page().
    QStringList found = searchesForOwnClasses(m_sources);
    // These look for widgets that come and go, of which there may be any number.
    for (const char* allowed :
        { "ui/audit/auditwindow.cpp: BatchRestoreDialog", "ui/operations/heldlocksquestion.cpp: Question",
            "ui/shell/shellwindow.cpp: DeploymentTab", "ui/tab/bannerarea.cpp: MessageStrip",
            "ui/tab/framedwindows.cpp: EnvironmentStrip", "ui/tab/framedwindows.cpp: WindowFrame" })
        found.removeOne(QString::fromLatin1(allowed));
    QCOMPARE(found.join(u", "_s), QString());

    const Sources sample { { u"ui/tab/a.cpp"_s, u"window->findChild<RowControl*>(); findChildren<QLabel*>();"_s },
        { u"app/gui/b.cpp"_s, u"tab->findChildren<const Session *>()"_s } };
    QCOMPARE(searchesForOwnClasses(sample).join(u", "_s), u"app/gui/b.cpp: Session, ui/tab/a.cpp: RowControl"_s);
}

void LayoutTest::verdictsNameNoLibrary()
{
    // Add the knowledge to a [library] section of shipped.conf, and ask families/libraryhabits.h.
    QCOMPARE(libraryNamesInVerdicts(m_sources).join(u", "_s), QString());

    const Sources sample { { u"core/assessment/a.cpp"_s, u"key.startsWith(\"huey.results\")"_s },
        { u"core/families/libraries/b.cpp"_s, u"huey"_s } };
    QCOMPARE(libraryNamesInVerdicts(sample), QStringList { u"core/assessment/a.cpp: huey"_s });
}

/// The modules that store or report holds derive nothing from a token, except through families/publictoken.h.
void LayoutTest::writersUsePublicTokens()
{
    static const QRegularExpression writer(
        u"^core/(alerts|assessment|doctor|memory|problems|problemlines|recording|reports|sharing|trace|trends)/.*cpp$"_s);
    static const QRegularExpression derivation(
        uR"(secretvalue\.h|[ (](tokenFingerprint|tokenPrintOf)\((?!token\.bytes\(\))|[.>]ownerHints\([^)])"_s);

    QStringList files;
    for (const auto& [path, text] : m_sources.asKeyValueRange()) {
        if (path.contains(writer) && text.contains(derivation))
            files += path;
    }

    const QStringList exceptions {
        u"core/alerts/alertcondition.cpp"_s, // compares
        u"core/assessment/search/storednames.cpp"_s, // compares
        u"core/memory/stalledages.cpp"_s, // compares
        u"core/memory/takenholds.cpp"_s, // Lockscope's own token
        u"core/problems/followedholds.cpp"_s, // compares
        u"core/recording/lockhistory.cpp"_s, // a search
        u"core/recording/recordedlock.cpp"_s, // the definition
        u"core/reports/lockjson.cpp"_s, // `list`, `show` and `watch` print the token itself
        u"core/trace/commands/commandtext.cpp"_s, // CommandJudge has chosen the tokens
    };
    QCOMPARE(files, exceptions);
}

void LayoutTest::marginsComeFromTheStyle()
{
    static const QRegularExpression literalMargin(
        uR"((setContentsMargins\([^;]*|(paddedLayout<\w+>\([^{;()]*(\(\))?,|QMargins \w+)\s*\{[^}]*)\b[1-9])"_s);
    QVERIFY(u"box->setContentsMargins(0, 3, 0, 0);"_s.contains(literalMargin));
    QVERIFY(u"paddedLayout<QVBoxLayout>(this, { 0, 6, 0, 0 });"_s.contains(literalMargin));

    QStringList files;
    for (const auto& [path, text] : m_sources.asKeyValueRange()) {
        if (path.startsWith(u"ui/") && text.contains(literalMargin))
            files += path;
    }
    QCOMPARE(files, QStringList());
}

void LayoutTest::fileNamesAreValidOnWindows()
{
    static const QRegularExpression invalid(
        uR"(^(con|prn|aux|nul|com\d|lpt\d)(\.|$)|[<>:"|?*\\]|[ .]$)"_s, QRegularExpression::CaseInsensitiveOption);
    const QDir root(lockscope::sourceDir());
    QSet<QString> seen; // macOS and Windows ignore case
    for (const char* top : { "app", "cmake", "core", "docs", "resources", "scripts", "tests", "ui" }) {
        QDirIterator entries(root.filePath(QLatin1StringView(top)), QDir::AllEntries | QDir::NoDotAndDotDot,
            QDirIterator::Subdirectories);
        while (entries.hasNext()) {
            const QString path = entries.next();
            QVERIFY2(!entries.fileName().contains(invalid) && !seen.contains(path.toLower()), qPrintable(path));
            seen.insert(path.toLower());
        }
    }
    QVERIFY(seen.size() > m_sources.size());
}

QTEST_GUILESS_MAIN(LayoutTest)
#include "tst_layout.moc"
