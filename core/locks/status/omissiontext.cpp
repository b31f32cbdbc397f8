// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/omissiontext.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace lockscope {

namespace {

constexpr int longestNameShown = 60;
constexpr qsizetype mostNumbersShown = 8;

QString omissionText(const char* text, int count)
{
    return QCoreApplication::translate("lockscope::Omissions", text, nullptr, count);
}

QString numbers(const QList<qint32>& databases)
{
    QStringList texts;
    for (const qint32 database : databases.mid(0, mostNumbersShown))
        texts += QString::number(database);
    if (databases.size() > mostNumbersShown)
        texts += QStringLiteral("\u2026");
    return texts.join(QStringLiteral(", "));
}

/// What all names begin with, up to the end of a part: `lock:`.
QByteArray commonBeginning(const QList<QByteArray>& keys)
{
    QByteArray common = keys.value(0);
    for (const QByteArray& key : keys) {
        qsizetype length = 0;
        while (length < std::min(common.size(), key.size()) && common[length] == key[length])
            ++length;
        common.truncate(length);
    }
    const auto isSeparator = [](char c) { return c == ':' || c == '/' || c == '.' || c == '-' || c == '_'; };
    while (!common.isEmpty() && !isSeparator(common.back()))
        common.chop(1);
    return common;
}

QString namesText(const WatchStatus& status)
{
    QStringList names;
    for (const QByteArray& key : status.unreadableKeys)
        names += displayText(key, longestNameShown);
    if (status.unreadable > quint64(names.size()))
        names += QStringLiteral("\u2026");
    return names.join(QStringLiteral(", "));
}

} // namespace

QString foundText(const WatchStatus& status, qsizetype locks)
{
    const QString found = QCoreApplication::translate("lockscope::Cli", "%n locks", nullptr, int(locks));
    if (status.possible == 0)
        return found;
    return found + QStringLiteral("; ")
        + omissionText(QT_TRANSLATE_N_NOOP("lockscope::Omissions", "%n keys may be locks"), int(status.possible));
}

QString rightToRead(const WatchStatus& status)
{
    // `…has no permissions to run the 'getrange' command`
    static const QRegularExpression command(QStringLiteral("run the '([^']+)'"));
    if (const QRegularExpressionMatch refused = command.match(status.refusal.value_or(Error()).detail);
        refused.hasMatch())
        return QLatin1Char('+') + refused.captured(1);
    // Redis 6 has no read-only key patterns.
    const QLatin1StringView rule(status.serverVersion.startsWith("6.") ? "~" : "%R~");
    const QList<QByteArray>& keys = status.unreadableKeys;
    if (keys.size() == 1)
        return rule + displayText(keys.first(), longestNameShown);
    return rule + displayText(commonBeginning(keys), longestNameShown) + QLatin1Char('*');
}

QStringList omissionTexts(const WatchStatus& status, const QString& user)
{
    QStringList texts;
    if (status.unreadable > 0) {
        const QString account = user.isEmpty() ? QStringLiteral("default") : user;
        texts += omissionText(QT_TRANSLATE_N_NOOP("lockscope::Omissions",
                                  "%n keys could not be read and may include locks: %1. To grant this user the missing "
                                  "permission, run ACL SETUSER %2 '%3'"),
            int(status.unreadable))
                     .arg(namesText(status), account, rightToRead(status));
    }
    if (!status.databasesLeftOut.isEmpty()) {
        const int count = int(status.databasesLeftOut.size());
        texts += textForProgram(omissionText(QT_TRANSLATE_N_NOOP("lockscope::Omissions",
                                                 "%n non-empty databases were not scanned: %1. Select them with --db"),
                                    count),
            omissionText(QT_TRANSLATE_N_NOOP("lockscope::Omissions",
                             "%n non-empty databases were not scanned: %1. Select them in “Databases to watch”"),
                count))
                     .arg(numbers(status.databasesLeftOut));
    }
    return texts;
}

QString sampledOutText(const WatchStatus& status)
{
    return status.sampledOut == 0 ? QString() : sampledKeysSpot(status.sampledOut).message;
}

std::optional<BlindSpot> otherDatabasesSpot(const WatchStatus& status)
{
    // coverageOf() names the databases that were wanted.
    QList<DatabaseKeys> others = status.elsewhere;
    others.removeIf([&status](const DatabaseKeys& found) { return status.databasesLeftOut.contains(found.database); });
    if (others.isEmpty())
        return {};

    QStringList names;
    for (const DatabaseKeys& found : others.mid(0, mostNumbersShown))
        names += omissionText(QT_TRANSLATE_N_NOOP("lockscope::Omissions", "%1 (%n keys)"), int(found.keys))
                     .arg(found.database);
    if (others.size() > mostNumbersShown)
        names += QStringLiteral("\u2026");

    const QString text = textForProgram(QCoreApplication::translate("lockscope::Omissions",
                                            "other databases contain keys: %1. To include them, add --db all"),
        QCoreApplication::translate("lockscope::Omissions",
            "other databases contain keys: %1. To include them, edit the connection and set “Databases to watch” to "
            "all"));
    return BlindSpot { BlindSpot::Kind::DatabasesLeftOut, text.arg(names.join(QStringLiteral(", "))), false };
}

QString nonLocksText(quint64 keys)
{
    if (keys == 0)
        return {};
    return QCoreApplication::translate(
        "lockscope::Omissions", "%n matching keys are not locks", nullptr, pluralCount(keys));
}

QStringList omissionRemarks(const WatchStatus& status)
{
    QStringList remarks;
    if (status.nonLocks > 0)
        remarks += nonLocksText(status.nonLocks);
    if (const std::optional<BlindSpot> others = otherDatabasesSpot(status))
        remarks += others->message;
    return remarks;
}

} // namespace lockscope
