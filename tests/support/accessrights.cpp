// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/accessrights.h"

#include <QFile>
#include <QRegularExpression>

namespace lockscope {

namespace {

/// Empty where there is no such file; every test asks for lines that must be there.
QList<QByteArray> linesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().split('\n') : QList<QByteArray>();
}

bool isUserLine(const QByteArray& line) { return line.startsWith("ACL SETUSER "); }

} // namespace

QMap<QByteArray, AclWords> aclLines(const QString& file)
{
    QMap<QByteArray, AclWords> lines;
    for (const QByteArray& line : linesOf(file)) {
        if (isUserLine(line) && line.contains(" reset "))
            lines.insert(line.split(' ').value(2), line.split(' '));
    }
    return lines;
}

QList<AclWords> aclLinesUnder(const QString& file, const char* heading)
{
    QList<AclWords> lines;
    bool isWanted = false;
    for (const QByteArray& line : linesOf(file)) {
        if (line.startsWith('#'))
            isWanted = line.mid(line.indexOf(' ') + 1) == heading;
        else if (isWanted && isUserLine(line))
            lines.append(line.split(' '));
    }
    return lines;
}

AclWords grantsOf(const AclWords& line) { return line.mid(3); }

AclWords libraryGrants(const QString& file)
{
    AclWords grants;
    static const QRegularExpression row(QStringLiteral("^\\|[^|]+\\| `([~&][^`]+)` \\|$"));
    for (const QByteArray& line : linesOf(file)) {
        if (const QRegularExpressionMatch match = row.match(QString::fromUtf8(line)); match.hasMatch())
            grants += match.captured(1).toUtf8().split(' ');
    }
    return grants;
}

AclWords adapted(AclWords words, int database, bool everyKey)
{
    for (QByteArray& word : words) {
        word.replace("@0__", QByteArray("@" + QByteArray::number(database) + "__"));
        if (everyKey)
            word.replace("lock:*", "*");
    }
    return words;
}

} // namespace lockscope
