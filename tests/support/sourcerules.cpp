// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/sourcerules.h"

#include <QDirIterator>
#include <QFileInfo>
#include <QHash>
#include <QLibraryInfo>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// Which floor of the house a room is on. A room includes lower floors and itself, never a neighbour.
const QHash<QString, int>& floors()
{
    static const QHash<QString, int> floors {
        { QStringLiteral("base"), 1 },
        { QStringLiteral("errors"), 2 },
        { QStringLiteral("redis"), 3 },
        { QStringLiteral("locks"), 3 },
        { QStringLiteral("families"), 4 },
        { QStringLiteral("audit"), 4 },
        { QStringLiteral("connections"), 4 },
        { QStringLiteral("assessment"), 5 },
        { QStringLiteral("watch"), 6 },
        { QStringLiteral("trace"), 6 },
        { QStringLiteral("operations"), 7 },
        { QStringLiteral("table"), 6 },
        { QStringLiteral("demo"), 7 },
        { QStringLiteral("recording"), 7 },
        { QStringLiteral("problems"), 8 },
        { QStringLiteral("trends"), 9 },
        { QStringLiteral("lab"), 9 },
        { QStringLiteral("alerts"), 9 },
        { QStringLiteral("doctor"), 9 },
        { QStringLiteral("problemlines"), 10 },
        { QStringLiteral("reports"), 11 },
        { QStringLiteral("memory"), 12 },
        { QStringLiteral("deployment"), 13 },
        { QStringLiteral("sharing"), 14 },
        { QStringLiteral("ui"), 15 },
        { QStringLiteral("app"), 16 },
    };
    return floors;
}

/// All of core that the programs see: whole rooms, and of the others the headers of values, requests and words.
bool isOpenTo(const QString& include, const QString& target)
{
    static const QStringList openRooms { QStringLiteral("base"), QStringLiteral("errors"), QStringLiteral("locks"),
        QStringLiteral("families"), QStringLiteral("connections"), QStringLiteral("assessment"),
        QStringLiteral("table"), QStringLiteral("recording"), QStringLiteral("alerts"), QStringLiteral("reports"),
        QStringLiteral("deployment"), QStringLiteral("sharing"), QStringLiteral("problems"), QStringLiteral("trends"),
        QStringLiteral("problemlines"), QStringLiteral("memory"), QStringLiteral("ui"), QStringLiteral("app") };
    static const QStringList openHeaders { QStringLiteral("redis/connectionuri.h"),
        QStringLiteral("redis/addressparts.h"), QStringLiteral("redis/urioption.h"),
        QStringLiteral("redis/environment.h"), QStringLiteral("redis/serverfacts.h"),
        QStringLiteral("redis/writeaccess.h"), QStringLiteral("watch/watchoptions.h"),
        QStringLiteral("audit/auditentry.h"), QStringLiteral("operations/release/acttext.h"),
        QStringLiteral("operations/lease/ownlease.h"), QStringLiteral("operations/release/releaseselection.h"),
        QStringLiteral("operations/model/holderask.h"), QStringLiteral("operations/inspect/inspectionrecord.h"),
        QStringLiteral("operations/model/lockoperation.h"), QStringLiteral("operations/release/releasereview.h"),
        QStringLiteral("operations/model/restorable.h"), QStringLiteral("operations/model/restorerequest.h"),
        QStringLiteral("operations/model/safetysettings.h"), QStringLiteral("doctor/doctorreport.h"),
        QStringLiteral("operations/release/releasechallenge.h"), QStringLiteral("operations/model/leftovernote.h"),
        QStringLiteral("operations/restore/publicentry.h"), QStringLiteral("operations/release/guardedhold.h"),
        QStringLiteral("operations/model/actanswer.h"), QStringLiteral("operations/release/selectedhosts.h"),
        QStringLiteral("redis/uridatabase.h"), QStringLiteral("operations/release/holdercensus.h") };
    return openRooms.contains(target) || openHeaders.contains(include)
        || (target == QLatin1String("lab")
            && include.contains(QLatin1String("/stress"))); // its configuration, run and reports
}

struct Exception {
    QString path;
    QString word;
};

/// Files that may block or move threads, and why.
bool isExcepted(const QString& path, const QString& word)
{
    static const QList<Exception> exceptions {
        // The places that start threads and hand live objects over.
        { QStringLiteral("core/deployment/"), QStringLiteral("moveToThread") },
        { QStringLiteral("core/lab/"), QStringLiteral("moveToThread") },
        // Waits for exec, and for a killed child: a few milliseconds as a rule.
        { QStringLiteral("core/base/platform/childprocess"), QStringLiteral("waitFor") },
        // Runs ps where there is no /proc.
        { QStringLiteral("core/base/platform/processtree"), QStringLiteral("waitFor") },
        // Blocks by design; the window calls it in a worker thread.
        { QStringLiteral("core/connections/passwordcommand"), QStringLiteral("waitFor") },
        { QStringLiteral("core/redis/kube/kubectl"), QStringLiteral("waitFor") },
        // Runs once the event loop has ended: background work may still read the application's translations.
        { QStringLiteral("core/base/async/workerpool"), QStringLiteral("waitForDone") },
    };
    return std::any_of(exceptions.begin(), exceptions.end(),
        [&](const Exception& exception) { return path.startsWith(exception.path) && word.startsWith(exception.word); });
}

/// The room of a source file by its path; empty for tests, `?` for a folder that is none.
QString roomOf(const QString& path)
{
    const QStringList parts = path.split(QLatin1Char('/'));
    if (parts.first() != QLatin1String("core"))
        return parts.first() == QLatin1String("tests") ? QString() : parts.first();
    return floors().contains(parts.value(1)) ? parts.at(1) : QStringLiteral("?");
}

/// The same lines without what stands in comments, strings and character constants.
QString withoutCommentsAndStrings(QString text)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"RX(//[^\n]*|/\*.*?\*/|R"([^(\s]*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+')RX"),
        QRegularExpression::DotMatchesEverythingOption);
    QString code;
    qsizetype from = 0;
    for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        code += QStringView(text).mid(from, match.capturedStart() - from);
        code += QString(match.capturedView().count(QLatin1Char('\n')), QLatin1Char('\n'));
        from = match.capturedEnd();
    }
    return code + QStringView(text).mid(from);
}

/// `QtWidgets` or `QtGui` where an include in angle brackets names something of them, else empty.
QString graphicalModule(const QString& name)
{
    static const QStringList modules { QStringLiteral("QtGui"), QStringLiteral("QtWidgets"), QStringLiteral("QtSvg") };
    static const QString headers = QLibraryInfo::path(QLibraryInfo::HeadersPath);
    for (const QString& module : modules) {
        if (name.startsWith(module + QLatin1Char('/'))
            || QFile::exists(headers + QLatin1Char('/') + module + QLatin1Char('/') + name))
            return module;
    }
    return {};
}

} // namespace

QStringList SourceRules::faults()
{
    m_faults.clear();
    m_filesRead = 0;
    const QDir root(m_root);
    for (const QString& folder :
        { QStringLiteral("core"), QStringLiteral("ui"), QStringLiteral("app"), QStringLiteral("tests") }) {
        QDirIterator files(root.filePath(folder), { QStringLiteral("*.h"), QStringLiteral("*.cpp") }, QDir::Files,
            QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            const QString path = root.relativeFilePath(file.fileName());
            if (!file.open(QIODevice::ReadOnly)) {
                m_faults.append(path + QStringLiteral(":1: cannot be read"));
                continue;
            }
            ++m_filesRead;
            checkFile({ path, QString::fromUtf8(file.readAll()), roomOf(path) });
        }
    }
    std::sort(m_faults.begin(), m_faults.end());
    return m_faults;
}

void SourceRules::checkFile(const File& file)
{
    checkShape(file);
    if (file.room == QLatin1String("?"))
        return complain(
            file, 1, file.path.section(QLatin1Char('/'), 0, 1) + QStringLiteral(" is no room of the house"));
    if (file.room.isEmpty())
        return; // tests include whatever they test
    static const QRegularExpression include(QStringLiteral(R"(^\s*#\s*include\s*([<"])([^>"]+)[>"])"));
    int line = 0;
    for (const QString& text : file.text.split(QLatin1Char('\n'))) {
        ++line;
        const QRegularExpressionMatch match = include.match(text);
        if (!match.hasMatch())
            continue;
        if (match.capturedView(1) == QLatin1String("\""))
            checkOwnInclude(file, line, match.captured(2));
        else
            checkForeignInclude(file, line, match.captured(2));
    }
    checkCode(file);
    checkTexts(file);
    checkTips(file);
    checkWrites(file);
    checkIcons(file);
    checkPlatform(file);
}

void SourceRules::checkShape(const File& file)
{
    if (!file.text.startsWith(QLatin1String("// SPDX-License-Identifier: GPL-3.0-or-later\n")))
        complain(file, 1, QStringLiteral("the first line is not the SPDX line"));
}

void SourceRules::checkForeignInclude(const File& file, int line, const QString& name)
{
    if (name.startsWith(QLatin1String("hiredis/")) && file.room != QLatin1String("redis"))
        complain(file, line, QStringLiteral("only core/redis uses hiredis"));
    if (!file.path.startsWith(QLatin1String("core/")))
        return;
    if (const QString module = graphicalModule(name); !module.isEmpty())
        complain(file, line, QStringLiteral("core may not use %1: %2").arg(module, name));
}

void SourceRules::checkOwnInclude(const File& file, int line, const QString& name)
{
    if (name.endsWith(QLatin1String(".moc")) || name.startsWith(QLatin1String("moc_")))
        return;
    const QString target = roomOfInclude(name);
    if (target.isEmpty())
        return complain(file, line, name + QStringLiteral(" names no file of ours"));
    if (target == file.room)
        return;
    if (floors().value(target) >= floors().value(file.room))
        return complain(file, line, QStringLiteral("%1 may not include %2: %3").arg(file.room, target, name));
    if (!file.path.startsWith(QLatin1String("core/")) && !isOpenTo(name, target))
        complain(file, line, QStringLiteral("%1 may not include %2, which is internal to core").arg(file.room, name));
}

void SourceRules::checkCode(const File& file)
{
    static const QRegularExpression words(
        QStringLiteral(R"(\b(moveToThread|QEventLoop|processEvents|waitFor[A-Z]\w*)\b)"));
    const QString code = withoutCommentsAndStrings(file.text);
    for (auto matches = words.globalMatch(code); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const QString word = match.captured();
        const bool moves = word == QLatin1String("moveToThread");
        // The programs' main.cpp and cli::run own the event loop.
        if (isExcepted(file.path, word) || (!moves && file.room == QLatin1String("app")))
            continue;
        const int line = int(QStringView(code).left(match.capturedStart()).count(QLatin1Char('\n'))) + 1;
        complain(file, line,
            (moves ? QStringLiteral("only deployment and lab move objects: ")
                   : QStringLiteral("no nested event loop: "))
                + word);
    }
}

void SourceRules::checkTexts(const File& file)
{
    static const QRegularExpression hidden(
        QStringLiteral(R"RX(\b(?:tr|translate)\(\s*(?:"[^"]*"\s*,\s*)?QT_(?:TR|TRANSLATE)_N?_?NOOP)RX"));
    for (auto matches = hidden.globalMatch(file.text); matches.hasNext();) {
        const auto line = QStringView(file.text).left(matches.next().capturedStart()).count(QLatin1Char('\n')) + 1;
        complain(file, int(line), QStringLiteral("lupdate does not see a text marked inside tr() or translate()"));
    }
}

/// Qt takes a tool tip for HTML where it looks like it, and keys, tokens and errors may look like anything.
void SourceRules::checkTips(const File& file)
{
    static const QRegularExpression tip(QStringLiteral(R"(\bsetToolTip\([^;]*;)"));
    static const QRegularExpression foreign(
        QStringLiteral(R"(\b(?:displayText|fromUtf8|errorMessage|toHtmlEscaped)\()"));
    const QString code = withoutCommentsAndStrings(file.text);
    for (auto matches = tip.globalMatch(code); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (!foreign.match(match.captured()).hasMatch() || match.captured().contains(QLatin1String("plainTip(")))
            continue;
        const auto line = QStringView(code).left(match.capturedStart()).count(QLatin1Char('\n')) + 1;
        complain(file, int(line), QStringLiteral("text of others goes into a tool tip through plainTip()"));
    }
}

/// What writes a file in a way of its own loses it on a full disk.
void SourceRules::checkWrites(const File& file)
{
    // A database that others may make at the same moment; standard output; bytes in memory.
    static const QStringList exceptions { QStringLiteral("core/audit/auditappender.cpp"),
        QStringLiteral("app/cli/main.cpp"), QStringLiteral("ui/common/savedlayout.cpp") };
    static const QRegularExpression words(QStringLiteral(R"(\b(QSaveFile|QSettings|ofstream|fopen|WriteOnly)\b)"));
    const QString code = withoutCommentsAndStrings(file.text);
    for (auto matches = words.globalMatch(code); matches.hasNext() && !exceptions.contains(file.path);) {
        const QRegularExpressionMatch match = matches.next();
        const auto line = QStringView(code).left(match.capturedStart()).count(QLatin1Char('\n')) + 1;
        complain(file, int(line), QStringLiteral("files are written with base/files/savefile.h: ") + match.captured());
    }
    static const QRegularExpression saveDialog(QStringLiteral(R"(\b(AcceptSave|getSaveFileName)\b)"));
    if (const qsizetype at = code.indexOf(saveDialog); at >= 0 && !file.path.endsWith(u"common/widgets/savedialog.cpp"))
        complain(file, int(QStringView(code).left(at).count(u'\n')) + 1,
            QStringLiteral("output files are chosen with common/widgets/savedialog.h"));
}

/// Qt reads SVG files by a plugin, which Debian 13 has in a package of its own.
void SourceRules::checkIcons(const File& file)
{
    static const QRegularExpression read(
        QStringLiteral(R"RX(\bQ(?:Icon|Pixmap|Image)(?: \w+)?\((?:QStringLiteral\()?"[^"]*\.svg")RX"));
    for (auto matches = read.globalMatch(file.text); matches.hasNext();) {
        const auto line = QStringView(file.text).left(matches.next().capturedStart()).count(QLatin1Char('\n')) + 1;
        complain(file, int(line), QStringLiteral("icons are painted with common/style/icons.h"));
    }
}

/// A port to another system should change one folder. A list of calls cannot be complete, so the headers in
/// sys/ are limited to a few portable ones.
void SourceRules::checkPlatform(const File& file)
{
    if (file.path.startsWith(QLatin1String("core/base/platform/")))
        return;
    const auto reject = [&](const QString& text, const QRegularExpression& pattern, const QString& rule) {
        for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
            const QRegularExpressionMatch match = matches.next();
            const auto line = QStringView(text).left(match.capturedStart()).count(QLatin1Char('\n')) + 1;
            complain(file, int(line), rule + QStringLiteral(" in core/base/platform: ") + match.captured());
        }
    };
    static const QRegularExpression headers(
        QStringLiteral(R"((?<=include <)(?:sys/(?!(?:file|ioctl|socket|stat|types|un)\.)\w+|(?:linux|asm|mach)/\w+)"
                       R"(|malloc|sched|endian|byteswap|spawn|windows)\.h(?=>))"));
    static const QRegularExpression paths(QStringLiteral(R"RX("/(?:proc|sys)\b)RX"));
    static const QRegularExpression calls(QStringLiteral(
        R"(\b(?:Q_OS_\w+|__linux__|__APPLE__|__GLIBC__|LOCKSCOPE_LINUX_CALLS|Qt?DBus\w*|CLOCK_[A-Z_]+|SOCK_(?:CLOEXEC|NONBLOCK))"
        R"(|O_(?:TMPFILE|PATH|DIRECT)|F_OFD_\w+|POLLRDHUP|TCP_[A-Z_]+|RWF_\w+|p(?:read|write)v2|pipe2|dup3|accept4|ppoll|prctl|gettid|syscall)"
        R"(|(?:posix_)?f(?:allocate|advise)|fdatasync|renameat2|memrchr|st_[acm]tim|si_code|environ|\w+_np)\b)"));
    static const QRegularExpression children(QStringLiteral(
        R"((?<!include <)\bQProcess\b(?!::)|\bstartDetached\b|(?<![\w.>:])(?:::kill|(?:::)?(?:v?fork|exec[lv][pe]?|posix_spawnp?)"
        R"(|popen|system|killpg|waitpid|setsid|setpgid))\()"));
    const QString code = withoutCommentsAndStrings(file.text);
    reject(code, headers, QStringLiteral("this system header belongs"));
    reject(file.text, paths, QStringLiteral("system-specific paths belong"));
    reject(code, calls, QStringLiteral("system-specific code belongs"));
    reject(code, children, QStringLiteral("child processes are handled"));
}

void SourceRules::complain(const File& file, int line, const QString& what)
{
    m_faults.append(QStringLiteral("%1:%2: %3").arg(file.path).arg(line).arg(what));
}

QString SourceRules::roomOfInclude(const QString& name) const
{
    for (const QString& top : { QStringLiteral("core"), QStringLiteral("ui"), QStringLiteral("app") }) {
        const QString path = top + QLatin1Char('/') + name;
        if (QFile::exists(m_root + QLatin1Char('/') + path))
            return roomOf(path);
    }
    return {};
}

} // namespace lockscope
