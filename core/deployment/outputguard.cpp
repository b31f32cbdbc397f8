// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/outputguard.h"

#include "alerts/alertstate.h"
#include "audit/auditlog.h"
#include "base/platform/hostsystem.h"
#include "families/familyfilewatcher.h"
#include "recording/segmentfile.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <cerrno>

#include <sys/file.h>

namespace lockscope {

namespace {

struct OutputGuardText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::OutputGuard)
};

/// The absolute path without symbolic links, also for a file that does not exist yet.
QString resolvedOutputPath(const QString& path)
{
    constexpr int mostLinks = 40;
    QFileInfo file(path);
    for (int links = 0; links < mostLinks && !file.exists() && file.isSymLink(); ++links)
        file = QFileInfo(file.symLinkTarget());
    if (const QString canonical = file.canonicalFilePath(); !canonical.isEmpty())
        return canonical;
    const QString folder = QFileInfo(file.path()).canonicalFilePath();
    return QDir(folder.isEmpty() ? file.absolutePath() : folder).filePath(file.fileName());
}

bool isOneOfFiles(const QString& resolved, const QStringList& files)
{
    return std::ranges::any_of(
        files, [&resolved](const QString& file) { return !file.isEmpty() && resolvedOutputPath(file) == resolved; });
}

/// Empty for pipes and devices, which must not be read.
QByteArray startOfFile(const QString& path)
{
    constexpr qint64 inspectedBytes = 65'536;
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) ? file.read(inspectedBytes) : QByteArray();
}

/// Another process may use another log, so the content counts as well as the path. No export is an SQLite database.
bool isAuditFile(const QString& resolved)
{
    static const QRegularExpression companion(QStringLiteral("(\\.head|-wal|-shm|-journal)\\z"));
    const QString database = QString(resolved).remove(companion);
    return isOneOfFiles(database, { AuditLog::standardFile(), qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE") })
        || startOfFile(database).startsWith("SQLite format 3");
}

bool isConfigurationFile(const QString& resolved)
{
    static const QRegularExpression section(QStringLiteral("^[ \\t]*\\[(rule|hook|family) [^\\]\\n]+\\]"),
        QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);
    const QDir folder(configFolder());
    QStringList files { standardAlertFile(), standardFamilyFile() };
    for (const char* name : { "connections.json", "marks.json", "lockscope.ini", "alerts.conf", "families.conf" })
        files += folder.filePath(QLatin1StringView(name));
    return isOneOfFiles(resolved, files) || QString::fromUtf8(startOfFile(resolved)).contains(section);
}

bool isInRecordingsFolder(const QString& resolved)
{
    const QDir data(dataFolder());
    return isOneOfFiles(QFileInfo(resolved).path(), { data.filePath(QStringLiteral("recordings")) });
}

/// The writer of a recording holds an exclusive flock(), which is also visible from its own process.
bool isLiveRecording(const QString& resolved)
{
    QFile file(resolved);
    return startOfFile(resolved).startsWith(segmentfile::magic) && file.open(QIODevice::ReadOnly)
        && ::flock(file.handle(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

/// Empty: Lockscope does not use the file.
QString refusalOfOutput(const QString& resolved, const QStringList& inputs, OutputUse use)
{
    if (isAuditFile(resolved))
        return OutputGuardText::tr("%1 is part of an audit log or another database. Choose another file");
    if (isConfigurationFile(resolved))
        return OutputGuardText::tr("%1 is a Lockscope configuration file. Choose another file");
    const bool isStored = isInRecordingsFolder(resolved);
    if (isStored && (resolved.endsWith(u".alerts.json") || resolved.endsWith(u".silences.json")))
        return OutputGuardText::tr("%1 stores alerts or silences. Choose another file");
    if (use == OutputUse::Replace && isLiveRecording(resolved))
        return OutputGuardText::tr("%1 is in use by an active recording. Choose another file");
    if (use == OutputUse::Replace && isStored && QFileInfo::exists(resolved))
        return OutputGuardText::tr("%1 stores a connection's recording. Choose another file");
    if (QFileInfo(resolved).isFile() && isOneOfFiles(resolved, inputs))
        return OutputGuardText::tr("%1 is also an input file for this operation. Choose another file");
    return {};
}

} // namespace

Status checkOutputFile(const QString& path, const QStringList& inputs, OutputUse use)
{
    const QString refusal = path.isEmpty() ? QString() : refusalOfOutput(resolvedOutputPath(path), inputs, use);
    return refusal.isEmpty() ? Status() : fail(ErrorKind::Usage, refusal.arg(path));
}

} // namespace lockscope
