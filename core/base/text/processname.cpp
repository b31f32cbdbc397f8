// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/processname.h"

#include "base/text/letters.h"

#include <QCoreApplication>
#include <QSysInfo>

#include <algorithm>
#include <array>

#include <pwd.h>
#include <unistd.h>

namespace lockscope {

namespace {

constexpr qsizetype longestPart = 64;

QByteArray plainWord(const QString& name)
{
    QByteArray word = name.toUtf8().left(longestPart);
    std::replace_if(
        word.begin(), word.end(),
        [](char c) { return !isLetter(c) && !isDigit(c) && c != '.' && c != '-' && c != '_'; }, '-');
    return word.isEmpty() ? QByteArray("unknown") : word;
}

} // namespace

QString accountName() { return accountName(getuid()); }

QString accountName(uid_t user)
{
    passwd entry {};
    passwd* found = nullptr;
    std::array<char, 4096> buffer {};
    if (getpwuid_r(user, &entry, buffer.data(), buffer.size(), &found) == 0 && found)
        return QString::fromLocal8Bit(found->pw_name);
    return QString::number(user);
}

QByteArray processName()
{
    // Asking for the account can take its time where a directory server has it.
    static const QByteArray place = plainWord(accountName()) + '@' + plainWord(QSysInfo::machineHostName());
    return place + ':' + QByteArray::number(QCoreApplication::applicationPid());
}

} // namespace lockscope
