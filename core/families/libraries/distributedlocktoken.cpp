// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraries/distributedlocktoken.h"

#include "base/randomtoken.h"

#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "families/model/elements.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr qsizetype guidLength = 32;
constexpr const char* machineRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a machine name and process ID in DistributedLock's format");

} // namespace

bool isDistributedLockToken(QByteArrayView bytes)
{
    const qsizetype guid = bytes.size() - guidLength;
    if (guid < 4 || bytes[guid - 1] != '_')
        return false;
    const QByteArrayView process = bytes.first(guid - 1);
    const qsizetype mark = process.lastIndexOf('_');
    return mark > 0 && isDigits(process.sliced(mark + 1), 10)
        && std::all_of(bytes.begin() + guid, bytes.end(), [](char c) { return isDigit(c) || (c >= 'a' && c <= 'f'); });
}

QList<OwnerHint> distributedLockOwnerHints(const QByteArray& token)
{
    if (!isDistributedLockToken(token))
        return {};
    const QByteArray process = token.chopped(guidLength + 1);
    const qsizetype mark = process.lastIndexOf('_');
    return { { "host", displayText(process.first(mark), 80), machineRule },
        { "pid", QString::fromLatin1(process.sliced(mark + 1)), machineRule } };
}

QByteArray distributedLockOperatorToken(QByteArray who)
{
    for (char& c : who) {
        const bool plain = isLetter(c) || isDigit(c) || c == '.';
        c = plain ? c : '-';
    }
    return "lockscope-" + who + '_' + QByteArray::number(QCoreApplication::applicationPid()) + '_'
        + randomToken().first(32);
}

} // namespace lockscope
